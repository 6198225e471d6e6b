// Finds broad grants in displayed text, so that no abbreviation cuts them.

import { elide } from "./text-diff.js";

/** The most characters that are kept before and after a grant. */
const CONTEXT = 32;

/** The offset of the first grant, or -1. It is a whole string, a flag that is on, or an address range among other words. */
function offsetOf(text: string, grants: readonly string[]): number {
  const offsets = grants.map((grant) =>
    Math.max(
      text.indexOf(`"${grant}"`),
      text.indexOf(`${grant} = true`),
      /\/\d$/.test(grant) ? text.indexOf(grant) : -1,
    ),
  );
  return offsets.find((offset) => offset >= 0) ?? -1;
}

export const hasGrant = (text: string, grants: readonly string[]): boolean => offsetOf(text, grants) >= 0;

/** Like `elide`, but keeps a grant and the whole words around it. */
export function elideAround(text: string, context: number, grants: readonly string[]): string {
  const [offset, elided] = [offsetOf(text, grants), elide(text, context)];
  if (offset < 0 || hasGrant(elided, grants)) return elided;
  const start = Math.max(0, offset - CONTEXT);
  const end = offset + Math.max(...grants.map(({ length }) => length)) + CONTEXT;
  const [before, rest] = [text.slice(start, offset), text.slice(offset, end)];
  return (
    (start > 0 ? before.replace(/^[^\s,]*[\s,]?/, "…") : before) +
    (end < text.length ? `${rest.replace(/[\s,][^\s,]*$/, "")}…` : rest)
  );
}

/** The path of the block that has an attribute. */
export const blockOf = (path: string): string => path.replace(/[^.]*$/, "");
