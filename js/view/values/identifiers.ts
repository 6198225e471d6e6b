// Highlights a changed ID or hash whole. The characters that two of them share are a coincidence.

import type { ValueSpan } from "../types.js";

const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/;
/** The look-behind lets a match start only once in a run of characters, which keeps the search linear. */
const PADDED_BASE64 = /(?<![a-z\d+/])[a-z\d+/]{22,86}={1,2}(?![\w=])/;
/** From MD5 to SHA-512. A longer run is data, in which the change would be lost. */
const HASH = /(?<![a-z\d])[a-z\d]{32,128}(?![a-z\d])/;
const IDENTIFIER = new RegExp([UUID, PADDED_BASE64, HASH].map(({ source }) => source).join("|"), "gi");

/** Extends the changed spans to every identifier that they touch. The text stays the same. */
export function withWholeIdentifiers(spans: ValueSpan[]): ValueSpan[] {
  const text = spans.map((span) => span.text).join("");
  const identifiers = spans.length > 1 ? [...text.matchAll(IDENTIFIER)] : [];
  if (identifiers.length === 0) return spans;

  const isChanged = new Uint8Array(text.length);
  let offset = 0;
  for (const span of spans) {
    isChanged.fill(Number(span.changed), offset, offset + span.text.length);
    offset += span.text.length;
  }

  for (const { index, 0: identifier } of identifiers) {
    const characters = isChanged.subarray(index, index + identifier.length);
    if (characters.includes(1)) characters.fill(1);
  }
  return runsOf(text, isChanged);
}

function runsOf(text: string, isChanged: Uint8Array): ValueSpan[] {
  const runs: ValueSpan[] = [];
  let start = 0;
  while (start < text.length) {
    const changed = isChanged[start] === 1;
    const next = isChanged.indexOf(changed ? 0 : 1, start);
    const end = next === -1 ? text.length : next;
    runs.push({ text: text.slice(start, end), changed });
    start = end;
  }
  return runs;
}
