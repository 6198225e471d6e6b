// Counts the rows that a report folds.

import { groupBy, sumBy } from "../../text/collections.js";
import { firstOf, joined, pluralize } from "../../text/strings.js";
import type { FoldedCount } from "../types.js";

const MAX_SECRETS = 6;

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
  "own-drift": "set by another resource",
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

/** Names the secrets among the rows that are not comparable. */
export function withSecrets(folded: FoldedCount, secrets: string[]): FoldedCount {
  if (folded.reason !== "sensitive" || secrets.length === 0) return folded;

  const names = [...new Set(secrets)];
  const named = `${joined(firstOf(names, MAX_SECRETS))} ${verb(names.length)} not comparable`;
  const others = folded.count - secrets.length;
  const rest = others > 0 ? `, nor ${verb(others)} ${pluralize(others, "other")}` : "";
  return { ...folded, secrets, text: named + rest };
}

const verb = (count: number): string => (count === 1 ? "is" : "are");

/** Adds up the counts of several resources. */
export function totalFolded(counts: readonly FoldedCount[]): FoldedCount[] {
  return [...groupBy(counts, ({ reason }) => reason)].map(([reason, same]) => {
    const total = sumBy(same, ({ count }) => count);
    const secrets = same.flatMap((each) => each.secrets ?? []);
    return withSecrets(foldedCount(reason, total), secrets);
  });
}
