// Serializes the old and the new document of one resource.

import { type EncodedDocument, encodedSide } from "./documents.js";
import { type Ignored, isPlainData, isPlainObject } from "./encode.js";
import type { EncoderState } from "./encoder-state.js";
import { compareData, hasSameText, type Likeness } from "./same-data.js";

export interface EncodedPair {
  oldText: EncodedDocument;
  newText: EncodedDocument;
  /** The old document, if it is an object of plain JSON data and no replacer applies. */
  oldData: Readonly<Record<string, unknown>> | undefined;
}

/** Compares two documents as plain data. With a replacer, or unless both are objects, they are "not-data". */
export function likenessOf(old: unknown, now: unknown, replacer: EncoderState["replacer"]): Likeness {
  const arePlain = replacer === undefined && isPlainObject(old) && isPlainObject(now);
  return arePlain ? compareData(old, now) : "not-data";
}

/**
 * Serializes both documents. Plain data takes the faster `JSON.stringify`, and only once if both sides are
 * the same.
 */
export function encodePair(
  old: unknown,
  now: unknown,
  encoder: EncoderState,
  ignored: Ignored,
  likeness = likenessOf(old, now, encoder.replacer),
): EncodedPair {
  const oldObject = encoder.replacer === undefined && isPlainObject(old) ? old : undefined;
  if (likeness !== "not-data") {
    const oldText = JSON.stringify(old);
    return { oldText, newText: hasSameText(likeness) ? oldText : JSON.stringify(now), oldData: oldObject };
  }

  // At least one side needs the general encoder.
  const oldData = oldObject && isPlainData(oldObject) ? oldObject : undefined;
  return {
    oldText: oldData ? JSON.stringify(oldData) : encodedSide(old, "old", encoder, ignored),
    newText: encodedSide(now, "new", encoder, ignored),
    oldData,
  };
}
