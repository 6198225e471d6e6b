import { codePoint, INVISIBLE } from "#package/text/strings.js";

/** Plain text, or the code point of an invisible character. */
export type Part = string | { code: string };

/** Line breaks, tabs and the emoji in a comment's title are displayed as usual. */
const MARKED = new RegExp(`((?![\\n\\t]|(?<=## ⚠)\\uFE0F)(?:${INVISIBLE.source}))`, "u");

/** Splits text at invisible and bidirectional control characters. */
export function visible(text: string): Part[] {
  const parts = text.split(MARKED).map((part, index) => (index % 2 > 0 ? { code: codePoint(part) } : part));
  return parts.length === 1 ? parts : parts.filter((part) => part !== "");
}
