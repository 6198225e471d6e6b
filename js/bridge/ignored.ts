// Determines which properties of an input object the rules ignore.

import type { Options } from "../model/options.js";
import { rereadableLength } from "./documents.js";
import type { Step } from "./encode.js";
import { Handle } from "./handle.js";
import { buffer, call, optionBuffers } from "./module.js";
import { checkedOptions } from "./options.js";
import { fieldsOf } from "./rows.js";

/** Whether the rules ignore a path. Runs the core on a document that contains only that path. */
export function isIgnored(steps: readonly Step[], { type, rules }: Options = {}): boolean {
  const given = checkedOptions({ type, rules });
  const around = (inner: unknown, key: string | number) =>
    typeof key === "number" ? [inner] : { [key]: inner };
  // To ask whether an object is a reference, compare an ID with an object that holds it: only the `ref` rule
  // makes those equal. For any other path, compare 1 with 2.
  const last = steps.at(-1);
  const isReference = typeof last === "object";
  const [old, now] = isReference
    ? ["a", Object.fromEntries(last.candidates.map((key) => [key, "a"]))]
    : [1, 2];
  const keys = steps.filter((step) => typeof step !== "object");
  const side = (value: unknown) => buffer(JSON.stringify(keys.reduceRight<unknown>(around, value)));
  const asked = new Handle(
    () =>
      call(
        ({ ComparisonHandle }) =>
          new ComparisonHandle(side(old), side(now), true, true, ...optionBuffers(given)),
      ),
    rereadableLength(given),
  );
  const [, , resource] = asked.pairReport();
  asked.dispose();
  return (
    typeof resource === "string" && fieldsOf(resource).counts[isReference ? "spurious" : "ignored"] === 1
  );
}
