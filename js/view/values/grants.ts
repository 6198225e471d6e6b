// Finds broad grants in displayed text, so that no abbreviation cuts them.

import { elide } from "./text-diff.js";

/** The characters that are kept before and after a grant. */
const CONTEXT = 24;

/** The offset of the first grant, or -1. It is a whole string, a flag that is on, or an address range among other words. */
function offsetOf(text: string, grants: readonly string[]): number {
  const offsets = grants.map((grant) =>
    Math.max(
      text.indexOf(`"${grant}"`),
      text.indexOf(`${grant} = true`),
      grant.endsWith("/0") ? text.indexOf(grant) : -1,
    ),
  );
  return offsets.find((offset) => offset >= 0) ?? -1;
}

export const hasGrant = (text: string, grants: readonly string[]): boolean => offsetOf(text, grants) >= 0;

/** Like `elide`, but keeps the words around a grant. */
export function elideAround(text: string, context: number, grants: readonly string[]): string {
  const [offset, elided] = [offsetOf(text, grants), elide(text, context)];
  if (offset < 0 || hasGrant(elided, grants)) return elided;
  const before = text.slice(0, Math.max(0, offset - CONTEXT)).search(/[^\s,]*$/);
  const rest = text.slice(offset + 2 * CONTEXT).search(/[\s,]/);
  const after = rest < 0 ? text.length : offset + 2 * CONTEXT + rest;
  return `${before > 0 ? "…" : ""}${text.slice(before, after)}${after < text.length ? "…" : ""}`;
}

/** The path of the block that has an attribute. */
export const blockOf = (path: string): string => path.replace(/[^.]*$/, "");
