// Serializes the old and the new document of one resource.

import { type EncodedDocument, encodedSide } from "./documents.js";
import { isPlainData, isPlainObject, type Step } from "./encode.js";
import { isIgnored, type SampleTest } from "./ignored.js";
import type { LiveValues } from "./live-values.js";
import { compareData } from "./same-data.js";

export interface EncodedPair {
  oldText: EncodedDocument;
  newText: EncodedDocument;
  /** The old document, if it is an object of plain JSON data and no replacer applies. */
  oldData: Readonly<Record<string, unknown>> | undefined;
}

/**
 * Serializes both documents. Plain data takes the faster `JSON.stringify`, and only once if both sides are
 * the same.
 */
export function encodePair(
  old: unknown,
  now: unknown,
  live: LiveValues,
  isClassified: SampleTest,
): EncodedPair {
  const oldObject = live.replacer === undefined && isPlainObject(old) ? old : undefined;
  if (oldObject && isPlainObject(now)) {
    const result = compareData(oldObject, now);
    if (result !== "not-data") {
      const oldText = JSON.stringify(oldObject);
      return { oldText, newText: result === "same" ? oldText : JSON.stringify(now), oldData: oldObject };
    }
  }

  // At least one side needs the general encoder.
  const ignored = { depth: 1, has: (steps: readonly Step[]) => isIgnored(steps, isClassified) };
  const oldData = oldObject && isPlainData(oldObject) ? oldObject : undefined;
  return {
    oldText: oldData ? JSON.stringify(oldData) : encodedSide(old, "old", live, ignored),
    newText: encodedSide(now, "new", live, ignored),
    oldData,
  };
}
