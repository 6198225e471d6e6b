// Converts what a host page passes to the element into text for its editors.

import { encodedSide } from "#package/bridge/documents.js";
import type { Source } from "../engine/source.js";

/** @throws TypeError for a value that `compare()` refuses. */
export function documentSource(value: unknown, name: string): Source {
  if (typeof value === "string" || isBlob(value)) return value;

  const json = encodedSide(value, name);
  if (typeof json !== "string") return new Blob([new Uint8Array(json)]);

  // Indent the JSON only if it survives parsing unchanged, because parsing rounds a large integer.
  const parsed: unknown = JSON.parse(json);
  return JSON.stringify(parsed) === json ? JSON.stringify(parsed, null, 2) : json;
}

/** Unlike `instanceof`, the tag also recognizes a file from another frame. */
const isBlob = (value: unknown): value is Blob =>
  /^\[object (?:Blob|File)\]$/.test(Object.prototype.toString.call(value));

/** Removes the indentation that a slot has in its page. */
export function withoutIndentation(text: string): string {
  const lines = text.split("\n");
  const indents = lines.map((line) => line.search(/\S/)).filter((indent) => indent >= 0);
  const common = indents.reduce((a, b) => Math.min(a, b), text.length);
  return lines
    .map((line) => line.slice(common))
    .join("\n")
    .trim();
}
