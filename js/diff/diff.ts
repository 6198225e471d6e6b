// Passes two objects to `resource_diff::diff`, which makes the decision.

import type { Ignored } from "../bridge/encode.js";
import { type EncodedPair, encodePair, likenessOf } from "../bridge/encode-pair.js";
import { isIgnored, type SampleTest } from "../bridge/ignored.js";
import type { LiveValues } from "../bridge/live-values.js";
import type { Likeness } from "../bridge/same-data.js";
import { checkDocument, checkOptions } from "./arguments.js";
import { runtime } from "./module.js";
import { rulesFor } from "./rules.js";
import type { Diff, DiffOptions } from "./types.js";
import { unchangedDiff } from "./unchanged.js";

/**
 * Decides what an existing resource needs, from its old and new properties.
 *
 * ```js
 * const rules = { "*": { name: "immutable" } };
 * diff({ name: "a" }, { name: "b" }, { rules, oldIs: "inputs" }).action; // "replace"
 * ```
 *
 * @throws TypeError for an invalid rule, option or document.
 */
export function diff<Word extends string = string>(
  old: object,
  now: object,
  options: DiffOptions<Word>,
): Diff {
  checkDocument(old, "old");
  checkDocument(now, "new");
  checkOptions(options);

  const { rules, type, replacer } = options;
  const likeness = likenessOf(old, now, replacer);
  const decide = () => decideInModule(encodeStrictly(old, now, options, likeness), options);
  return likeness === "same" ? unchangedDiff(old, rulesFor(rules, type), type, decide) : decide();
}

function decideInModule({ oldText, newText }: EncodedPair, options: DiffOptions): Diff {
  const { rules, type, oldIs } = options;
  const { handle } = rulesFor(rules, type);
  const result: Diff | string = runtime.call(() =>
    handle.diff(runtime.buffer(oldText), runtime.buffer(newText), type, oldIs === "state"),
  );

  if (typeof result === "string") throw new TypeError(result);
  return result;
}

/** Encodes as `compare` does, but throws where that warns of hidden state. */
function encodeStrictly(old: object, now: object, options: DiffOptions, likeness: Likeness): EncodedPair {
  const live: LiveValues = {
    replacer: options.replacer,
    warnings: [],
    dropped: [],
    hasSecrets: false,
    isStrict: true,
  };
  const ignored: Ignored = { depth: 1, has: (steps) => isIgnored(steps, sampleTest(options)) };
  const pair = encodePair(old, now, live, ignored, likeness);

  const hidden = live.warnings[0];
  if (hidden !== undefined)
    throw new TypeError(`${hidden.document}: ${hidden.message}; pass a \`replacer\` that returns its data`);
  return pair;
}

function sampleTest({ rules, type }: DiffOptions): SampleTest {
  return (old, now, expected) => {
    const { handle } = rulesFor(rules, type);
    const classify = () => handle.classifySample(runtime.buffer(old), runtime.buffer(now), type);
    return runtime.call(classify) === expected;
  };
}
