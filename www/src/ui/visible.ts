// Characters that cannot be seen, or that move others, made visible.

import { codePoint, HIDDEN } from "#package/text/strings.js";

/** A stretch of text as it is, or one character that needs a mark. */
export type Part = string | { code: string };

/** Line breaks and tabs are layout. */
const MARKED = new RegExp(`((?![\\n\\t])(?:${HIDDEN.source}))`, "u");

/** The text in stretches, its hidden characters apart. */
export function visible(text: string): Part[] {
  // Between two matches stands what needs no mark.
  const parts = text.split(MARKED).map((part, index) => (index % 2 > 0 ? { code: codePoint(part) } : part));
  return parts.length === 1 ? parts : parts.filter((part) => part !== "");
}
