// Finds the rows that a fix names. A report shows them even if they are equivalent.

import type { DiffRow } from "../../generated/types.js";
import type { Resource } from "../../model/report.js";
import { keysOf, leadingPath } from "../../text/path-syntax.js";
import { fromMarkup } from "../rich-text.js";

/** Whether a fix that even a review prints names the row, a part of it or a value that contains it. */
export function isNamedByFix(row: DiffRow, { fixes }: Resource): boolean {
  const printed = fixes.filter(
    ({ primary, when, notable }) => primary && (when === "recommended" || notable),
  );
  const namedPaths = printed
    .flatMap(({ text }) => fromMarkup(text))
    .flatMap((part) => (typeof part === "string" ? [] : leadingPath(part.code)));

  return namedPaths.some((path) => overlap(keysOf(path), keysOf(row.path)));
}

/** Whether one list of keys starts with the other. */
function overlap(first: readonly string[], second: readonly string[]): boolean {
  const length = Math.min(first.length, second.length);
  return length > 0 && first.slice(0, length).every((key, index) => key === second[index]);
}
