// Passes objects to `resource_diff::diff`, which makes the decision.

import { type Ignored, jsonText, UNWRAP } from "../bridge/encode.js";
import { encodePair, likenessOf } from "../bridge/encode-pair.js";
import { encoderState, unwrapSecrets } from "../bridge/encoder-state.js";
import { isIgnored, missingKeyTest, type PathTest, type SampleTest } from "../bridge/ignored.js";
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
 * diff({ name: "a" }, { name: "a" }, { rules, live: { name: "A" } }).unrepaired; // ["name"]
 * ```
 *
 * `changes-id` acts as `mutable`, and the keyword `secret` has no effect, because the result has no values. A
 * `secret()` is compared by its content, and a `Date` as its ISO string. An ignored property, an object under `ref`
 * and a key that only a response has may hold values that JSON lacks, unless a rule may make a part of them count.
 *
 * The whole rule set is checked when that object is first passed. Later calls read only `*` and the type's entry,
 * and notice edits to them.
 *
 * @throws TypeError instead of guessing, for:
 * - An invalid option or document, such as null, an invalid `Date`, hidden state or a stored `"[secret]"`.
 * - A rule of any type that is invalid or has no effect, such as `imutable`, `$.name`, or `immutable` inside an
 *   ignored key.
 * - A rule with a wrong path, such as `regoin` when `region` changes, or `disks.0.type` on a list.
 * - A replacement by a rule that cannot read the value, such as `"10Gi"` under `increase-only`, or `string` on an
 *   object.
 * - An ambiguous order, such as `"14.9"` against `"14.10"` under a bare `increase-only`.
 * - A `set` that is reordered and edited, if matching its elements differently would avoid replacement.
 * - An added or removed element of a `keyed` list, if only a member would force replacement and the list's key has no cost.
 * - A replacement that may not be an edit: with `oldIs: "state"`, a nested key that only `old` has, and with
 *   `"inputs"`, an added `write-only` value.
 */
export function diff<Word extends string = string>(
  old: object,
  now: object,
  options: DiffOptions<Word>,
): Diff {
  checkDocument(old, "old");
  checkDocument(now, "new");
  checkOptions(options);

  const { rules, type, live, replacer } = options;
  const likeness = likenessOf(old, now, replacer);
  const decide = () => decideInModule(old, now, options, likeness);
  const isUnchanged = likeness === "same" && live === undefined;
  return isUnchanged ? unchangedDiff(old, rulesFor(rules, type), type, decide) : decide();
}

function decideInModule(old: object, now: object, options: DiffOptions, likeness: Likeness): Diff {
  const { oldText, newText, liveText, afterApplyText } = encodeAll(old, now, options, likeness);
  const { rules, type, oldIs } = options;
  const { handle } = rulesFor(rules, type);

  const result: Diff | string = runtime.call(() => {
    const [oldBuffer, newBuffer] = [runtime.buffer(oldText), runtime.buffer(newText)];
    if (liveText === undefined) return handle.diff(oldBuffer, newBuffer, type, oldIs === "state");

    const afterApply = afterApplyText === undefined ? undefined : runtime.buffer(afterApplyText);
    return handle.diffLive(oldBuffer, newBuffer, type, runtime.buffer(liveText), afterApply);
  });

  if (typeof result === "string") throw new TypeError(result);
  return result;
}

/** Encodes as `compare` does, but throws where that reports hidden state. */
function encodeAll(old: object, now: object, options: DiffOptions, likeness: Likeness) {
  const encoder = encoderState(options);
  const ignored: Ignored = { depth: 1, has: (steps) => isIgnored(steps, sampleTest(options)) };
  const { oldText, newText } = encodePair(old, now, encoder, ignored, likeness);

  const response = (name: "live" | "liveAfterApply") => {
    const document = options[name];
    if (options.live === undefined || document === undefined || document === null) return undefined;

    let lacksKey: PathTest | undefined;
    const has: Ignored["has"] = (steps, path) => {
      lacksKey ??= missingKeyTest(JSON.parse(newText as string, unwrapSecrets));
      return lacksKey(steps) || ignored.has(steps, path);
    };
    return jsonText(document, name, encoder, { depth: 1, has });
  };
  const texts = { oldText, newText, liveText: response("live"), afterApplyText: response("liveAfterApply") };

  const hidden = encoder.warnings[0];
  if (hidden !== undefined) {
    const name = hidden.document === "plan" ? "a response" : hidden.document;
    throw new TypeError(`${name}: ${hidden.message}; ${UNWRAP}`);
  }
  return texts;
}

function sampleTest({ rules, type }: DiffOptions): SampleTest {
  return (old, now, expected) => {
    const { handle } = rulesFor(rules, type);
    const classify = () => handle.classifySample(runtime.buffer(old), runtime.buffer(now), type);
    return runtime.call(classify) === expected;
  };
}
