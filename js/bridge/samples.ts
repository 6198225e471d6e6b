// Compares the sample documents of ignored.ts in the large module.

import type { Options } from "../model/options.js";
import { rereadableLength } from "./documents.js";
import { Handle } from "./handle.js";
import type { SampleTest } from "./ignored.js";
import { buffer, call, optionBuffers } from "./module.js";
import { checkedOptions } from "./options.js";
import { fieldsOf } from "./rows.js";

export function sampleTest(options: Options | undefined): SampleTest {
  return (old, now, expected) => {
    const given = checkedOptions({ type: options?.type, rules: options?.rules });
    const compare = () =>
      call(
        ({ ComparisonHandle }) =>
          new ComparisonHandle(buffer(old), buffer(now), true, true, ...optionBuffers(given)),
      );

    const handle = new Handle(compare, rereadableLength(given));
    const [, , resource] = handle.pairReport();
    handle.dispose();
    return typeof resource === "string" && fieldsOf(resource).counts[expected] === 1;
  };
}
