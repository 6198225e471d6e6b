// Counts the rows that a report folds.

import { groupBy, sumBy } from "../../text/collections.js";
import type { FoldedCount } from "../types.js";

const FOLDED_TEXT = {
  overflow: "over the limit",
  computed: "known after apply",
  default: "default or read-only",
  empty: "empty or unset",
  equivalent: "likely equivalent",
  ignored: "ignored by rule",
  sensitive: "not comparable",
  bookkeeping: "template bookkeeping",
  mirrored: "mirroring tags",
  destroyed: "of destroyed resources",
  repeated: "following from the edit",
} satisfies Record<FoldedCount["reason"], string>;

export const foldedCount = (reason: FoldedCount["reason"], count: number): FoldedCount => ({
  reason,
  count,
  text: `${count} ${FOLDED_TEXT[reason]}`,
});

export const foldedCounts = (
  byReason: ReadonlyMap<FoldedCount["reason"] | null, readonly unknown[]>,
  overflow: number,
): FoldedCount[] =>
  (Object.keys(FOLDED_TEXT) as FoldedCount["reason"][]).flatMap((reason) => {
    const count = reason === "overflow" ? overflow : (byReason.get(reason)?.length ?? 0);
    return count === 0 ? [] : foldedCount(reason, count);
  });

/** Adds up the counts of several resources. */
export const totalFolded = (counts: readonly FoldedCount[]): FoldedCount[] =>
  [...groupBy(counts, ({ reason }) => reason)].map(([reason, same]) =>
    foldedCount(
      reason,
      sumBy(same, ({ count }) => count),
    ),
  );
