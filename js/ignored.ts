// Which properties of an object nobody compares.

import type { Step } from "./core/encode.js";
import { buffer, call, optionBuffers } from "./core/module.js";
import { Handle } from "./handle.js";
import { checkedOptions, type Options } from "./options.js";
import { fieldsOf } from "./rows.js";

/** Asks the core, which alone knows how rules apply, about a resource that has nothing else. */
export function isIgnored(steps: readonly Step[], { type, rules }: Options = {}): boolean {
  const given = checkedOptions({ type, rules });
  const around = (inner: unknown, key: Step) => (typeof key === "number" ? [inner] : { [key]: inner });
  const side = (value: number) => buffer(JSON.stringify(steps.reduceRight<unknown>(around, value)));
  const asked = new Handle(() =>
    call(({ ComparisonHandle }) => new ComparisonHandle(side(1), side(2), ...optionBuffers(given))),
  );
  const [, , resource] = asked.pairReport();
  asked.dispose();
  return resource !== null && fieldsOf(resource).counts.ignored === 1;
}
