// Says what the edits of one section of a fix leave. Its count is one of rows, like the headline's.

import type { PairEdit, PairFix } from "../../generated/types.js";
import { segmentsOf } from "../../text/path-syntax.js";
import { pluralize } from "../../text/strings.js";
import type { RichText } from "../types.js";
import type { PairRow } from "./rows.js";

export const STILL_REPLACED: RichText = ["That alone does not avoid the replacement."];
export const REPLACED_IF_REMOVED = ["A key that only Old has still forces replacement if you removed it."];

/** The gravest thing that is left after the edits with this `when`. */
export function remainderText(fix: PairFix, when: PairEdit["when"], rows: readonly PairRow[]): RichText {
  const { edits, unavoidable, remaining, action } = fix;
  const own = edits.filter((edit) => edit.when === when);
  const isEdited = coveredBy(own.map(({ path }) => path));
  const others = edits.filter(({ path }) => !isEdited(path));

  const needsOthers = others.some(({ forcesReplace }) => forcesReplace);
  if (unavoidable.length > 0 || (needsOthers && edits[0]?.when === when)) return STILL_REPLACED;
  if (action === "replace") return REPLACED_IF_REMOVED;
  if (needsOthers) return ["The edits above are needed too."];

  // A converted key may also have a new value, but it is no other key.
  const isLeft = coveredBy([...remaining, ...others.map(({ path }) => path)]);
  const differing = rows.filter(({ row, source, open }) => !open && !isSettled(row) && isLeft(source.path));
  const converted = own.filter(({ path }) => isLeft(path));
  const count = differing.length - converted.flatMap((edit) => edit.inner ?? edit).length;
  if (count > 0) return [`${pluralize(count, "other key still differs", "other keys still differ")}.`];

  return converted.some(({ inner }) => inner) ? ["The formatting still differs."] : [];
}

const isSettled = ({ effect }: PairRow["row"]): boolean =>
  effect?.verdict === "no-change" || effect?.verdict === "likely-no-change";

/** Returns a test for whether a path is one of these, or below one. */
function coveredBy(paths: readonly string[]): (path: string) => boolean {
  const outer = new Set(paths.map((path) => segmentsOf(path).join("\0")));
  return (path) =>
    outer.has("") || segmentsOf(path).some((_, last, all) => outer.has(all.slice(0, last + 1).join("\0")));
}
