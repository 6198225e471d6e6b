// Counts the rows that a report folds.

import { groupBy, sumBy } from "../../text/collections.js";
import type { HiddenCount } from "../types.js";

const HIDDEN_TEXT = {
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
} satisfies Record<HiddenCount["reason"], string>;

export const hiddenCount = (reason: HiddenCount["reason"], count: number): HiddenCount => ({
  reason,
  count,
  text: `${count} ${HIDDEN_TEXT[reason]}`,
});

export const hiddenCounts = (
  byReason: ReadonlyMap<HiddenCount["reason"] | null, unknown[]>,
  overflow: number,
): HiddenCount[] =>
  (Object.keys(HIDDEN_TEXT) as HiddenCount["reason"][]).flatMap((reason) => {
    const count = reason === "overflow" ? overflow : (byReason.get(reason)?.length ?? 0);
    return count === 0 ? [] : hiddenCount(reason, count);
  });

/** Adds up the counts of several resources. */
export const totalHidden = (counts: readonly HiddenCount[]): HiddenCount[] =>
  [...groupBy(counts, ({ reason }) => reason)].map(([reason, same]) =>
    hiddenCount(
      reason,
      sumBy(same, ({ count }) => count),
    ),
  );
