// Compares what people paste, which may be only a part of two documents. It is for the CLI and the page, and not public:
// a provider acts on the verdict of `compare()`, so that reads only whole documents.

import {
  type EncodedDocument,
  encoded,
  type OptionDocuments,
  rereadableLength,
} from "../bridge/documents.js";
import { encoderState } from "../bridge/encoder-state.js";
import { Handle } from "../bridge/handle.js";
import { buffer, call, optionBuffers } from "../bridge/module.js";
import { checkedOptions } from "../bridge/options.js";
import type { BothSides } from "../generated/boundary.js";
import type { Format } from "../generated/types.js";
import { comparisonOf, withObjects } from "../lazy/reports.js";
import type { Options } from "../model/options.js";
import type { Comparison } from "../model/report.js";

/** Whether one input shows both sides in part, as a line diff does. */
export const isDiff = (text: EncodedDocument): boolean => call((module) => module.isDiff(buffer(text)));

/**
 * Decides whether one input holds both sides of a resource, or a diff of them. `format` is what the input has as
 * a plan.
 */
export function sidesIn(input: EncodedDocument, format: Format): BothSides | "diff" | null {
  const sides = call((module) => module.sidesIn(buffer(input), format));
  return sides ?? (format === "refused" && isDiff(input) ? "diff" : null);
}

/** Whether the inputs are documents to compare, even if some of their lines resemble the rows of a plan. */
export const areYamlDocuments = (first: EncodedDocument, second?: EncodedDocument): boolean =>
  call((module) => module.areYamlDocuments(buffer(first), second === undefined ? 0 : buffer(second)));

/** The text must pass {@link isDiff}. */
export function compareDiff(diff: EncodedDocument, options: Options): Comparison {
  const text = encoded(diff, "diff");
  const given = checkedOptions(options);

  const read = () =>
    call(({ ComparisonHandle }) => ComparisonHandle.ofDiff(buffer(text), ...optionBuffers(given)));
  const handle = new Handle(read, rereadableLength([text, ...given]));
  return withObjects(comparisonOf(handle, encoderState(options), options));
}

/**
 * Like `compare()`, but either document may lack its braces, be abbreviated with `...`, or be escaped. Streams
 * of manifests get `objects`. With `mayBeLabeled`, a sole `olds` and a sole `news` are labels instead of keys.
 * A gate must not allow that. With `isExcerpt`, the documents come from a longer text, and pass no gate.
 */
export function comparePasted(
  old: EncodedDocument,
  now: EncodedDocument,
  options: Options,
  { mayBeLabeled = false, isExcerpt = false } = {},
): Comparison {
  const [oldText, newText] = [encoded(old, "old"), encoded(now, "new")];
  const given = withFlags(options, { mayBeLabeled, isExcerpt });

  const read = () =>
    call(({ ComparisonHandle }) =>
      ComparisonHandle.ofPasted(buffer(oldText), buffer(newText), ...optionBuffers(given)),
    );
  const handle = new Handle(read, rereadableLength([oldText, newText, ...given]));
  return withObjects(comparisonOf(handle, encoderState(options), options));
}

/**
 * Like {@link comparePasted} if the inputs pass {@link areYamlDocuments}, but parses them only once. For a gate,
 * streams of manifests are searched for plans too.
 */
export function compareYaml(
  old: EncodedDocument,
  now: EncodedDocument,
  options: Options,
  isGated: boolean,
): Comparison | undefined {
  const given = withFlags(options, { mayBeLabeled: !isGated, isExcerpt: false });
  const held = call(({ ComparisonHandle }) =>
    ComparisonHandle.ofYaml(buffer(old), buffer(now), isGated, ...optionBuffers(given)),
  );
  return held && withObjects(comparisonOf(new Handle(() => held), encoderState(options), options));
}

function withFlags(options: Options, flags: { mayBeLabeled: boolean; isExcerpt: boolean }): OptionDocuments {
  const [rules, providerDiff, updateOutputs, remote, others] = checkedOptions(options);
  return [rules, providerDiff, updateOutputs, remote, { ...others, ...flags }];
}
