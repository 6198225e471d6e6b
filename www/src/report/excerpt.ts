// The lines around an error, truncated to a window around its column.

import type { Position } from "whyreplace";

export interface Excerpt {
  lines: { number: number; text: string }[];
  /** The position of the caret within `lines`. */
  caret: { line: number; column: number };
}

/** The number of characters shown on each side of the error. */
const REACH = 40;

/** Lines may end with CR, LF or CRLF. */
export function excerpt(text: string, { offset, line }: Position): Excerpt {
  const start = lineStart(text, offset);
  const before = start > 0 ? 1 : 0;
  const first = before && lineStart(text, start - (text.endsWith("\r\n", start) ? 2 : 1));
  const from = Math.max(0, offset - start - REACH);
  const to = from + 2 * REACH;
  const cut = (text: string) =>
    `${from > 0 && text ? "…" : ""}${text.slice(from, to)}${text.length > to ? "…" : ""}`;
  const lines = text.slice(first).split(/\r\n?|\n/, before + 2);
  return {
    lines: lines.map((text, index) => ({ number: line - before + index, text: cut(text) })),
    caret: { line: before, column: Math.min(offset - start, REACH + 1) },
  };
}

function lineStart(text: string, offset: number): number {
  const head = text.slice(0, offset);
  return Math.max(head.lastIndexOf("\n"), head.lastIndexOf("\r")) + 1;
}
