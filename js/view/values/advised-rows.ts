// Finds the rows that a fix names. A report shows them even if they are equivalent.

import type { DiffRow } from "../../generated/types.js";
import type { Resource } from "../../model/report.js";
import { leadingPath, plainSegmentsOf } from "../../text/path-syntax.js";
import { fromMarkup } from "../rich-text.js";

/** Whether a recommended or notable fix names the row, a part of it or a value that contains it. */
export function isNamedByFix(row: DiffRow, { fixes }: Resource): boolean {
  const printed = fixes.filter(
    ({ primary, when, notable }) => primary && (when === "recommended" || notable),
  );
  const namedPaths = printed
    .flatMap(({ text }) => fromMarkup(text))
    .flatMap((part) => (typeof part === "string" ? [] : leadingPath(part.code)));

  // A fix selects a list element by index or by members, so compare both the row's path and its label.
  return namedPaths.some((path) => overlap(path, row.path) || overlap(path, row.label));
}

/** Whether one path starts with the other. */
function overlap(first: string, second: string): boolean {
  const [left, right] = [plainSegmentsOf(first), plainSegmentsOf(second)];
  const shared = left.slice(0, right.length);
  return shared.length > 0 && shared.every((segment, index) => segment === right[index]);
}
