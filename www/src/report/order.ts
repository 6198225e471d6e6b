// The order of a table's rows.

import { isCleared } from "#package/model/labels.js";
import { ancestorsOf } from "#package/text/path-syntax.js";
import { EFFECTS } from "#package/view/pair/verdict-terms.js";
import type { Row } from "./types.js";

const MAX_ANCESTORS = 8;

type Ranked = Pick<Row, "effect" | "reallyChanges" | "isEngineKey">;

/** Sorts by effect, and then changed values before undecided and equivalent ones. Pulumi's own keys are last. */
export const byGravity = (a: Ranked, b: Ranked): number =>
  effectRank(a) - effectRank(b) || diagnosisRank(a) - diagnosisRank(b);

const effectRank = ({ effect }: Ranked): number => EFFECTS.indexOf(effect?.kind ?? "ignored");

export function diagnosisRank(row: Omit<Ranked, "effect">): number {
  if (row.isEngineKey) return 3;
  if (row.reallyChanges === "yes") return 0;
  return isCleared(row) ? 2 : 1;
}

/** Sorts rows as they were before a rule change, so that none moves. A new row follows its nearest ancestor. */
export function keepOrder<Keyed extends Pick<Row, "key">>(
  previous: readonly Keyed[],
  rows: readonly Keyed[],
): Keyed[] {
  const ranks = new Map(previous.map(({ key }, index) => [key, index]));
  for (const [index, { key }] of previous.entries()) {
    for (const ancestor of withAncestors(key)) if (!ranks.has(ancestor)) ranks.set(ancestor, index);
  }

  const rankOf = ({ key }: Keyed) => {
    const nearest = withAncestors(key).find((ancestor) => ranks.has(ancestor)) ?? "";
    return (ranks.get(nearest) ?? previous.length) + (nearest === key ? 0 : 0.5);
  };
  return rows
    .map((row) => ({ row, rank: rankOf(row) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ row }) => row);
}

/** For `a.b[0]`, returns `a.b[0]`, `a.b` and `a`. */
export function withAncestors(path: string): string[] {
  return [path, ...ancestorsOf(path).reverse()].slice(0, MAX_ANCESTORS);
}
