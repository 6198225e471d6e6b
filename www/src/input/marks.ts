// The marks that the rows of two documents put in the editors.

import { covers } from "#package/model/rows.js";
import { groupBy } from "#package/text/collections.js";
import type { Mark } from "../editor/types.js";
import { byGravity } from "../report/order.js";
import type { Column, QuestionKey, Row } from "../report/types.js";
import { rowLabel, symbolOf, toneOf } from "../table/diagnosis.js";

export function rowMarks(rows: readonly Row[], sides: readonly Column[], linkedRow?: string): Mark[] {
  const marked = rows.filter((row) => !hidesOtherMarks(row, rows));
  const marks = marked.sort(byGravity).flatMap((row) => {
    const mark = {
      path: row.key,
      tone: `${toneOf(row)} ${symbolOf(row)}`,
      title: `${row.path}: ${rowLabel(row)}`,
      isLinked: row.key === linkedRow,
    };
    return sides.flatMap((side) => row[side]?.range ?? []).map((range) => ({ ...mark, range }));
  });

  // The rows of one JSON string share its range. The gravest marks it, unless another has the focus.
  const byRange = groupBy(marks, ({ range }) => `${range.start.offset} ${range.end.offset}`);
  return [...byRange.values()].map((same) => same.find(({ isLinked }) => isLinked) ?? same[0]);
}

/** A mark for the order of a list would cover the values that change in it. */
function hidesOtherMarks(list: Row, rows: readonly Row[]): boolean {
  if (!list.isOrderOnly || list.embeddedIn) return false;
  return rows.some((row) => !row.isOrderOnly && covers(list.owner, row.path));
}

export function questionMarks({ pattern, ranges, isComputed, isComputedByType }: QuestionKey): Mark[] {
  const isSkipped = isComputed || isComputedByType;
  // Use the gray tone of ignored keys, so that the user's edit stands out from these marks.
  const tone = `ignored ${isSkipped ? "is-skipped" : "is-undecided"}`;
  const title = `${pattern}: ${isSkipped ? "Set by the service" : "Only in Old"}`;
  return ranges.map((range) => ({ path: pattern, tone, isLinked: false, range, title }));
}
