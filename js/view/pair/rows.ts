// The one list of rows of two documents. The headline counts it, and every output prints it.
//
//   ~ shards           = "4" -> 4        the causes of a replacement or rejection
//   ~ ttl              = 60 -> 90        real changes, and then the other differences
//   ? tasks[*].retries = 2               the keys only in Old, each once for all elements that have it

import type { Conclusion, DiffRow, OpenKey } from "../../generated/types.js";
import { conclusionOf, isKnownChange } from "../../model/conclusion.js";
import { type Difference, differencesOf } from "../../model/differences.js";
import { openPatterns } from "../../model/open-keys.js";
import type { ComparedResource } from "../../model/report.js";
import { rowsByDifference } from "../../model/rows.js";
import { groupBy, type NonEmpty } from "../../text/collections.js";
import { withWildcards } from "../../text/path-syntax.js";

export interface PairRow {
  row: DiffRow;
  source: Difference;
  /** Set for a key only in Old. One row stands for all list elements that have the key. */
  open?: { key: OpenKey; members: NonEmpty<DiffRow> };
  /** Whether its doubt cannot matter: only New has the value, and a real change has the same effect. */
  isMoot?: boolean;
}

/** Both lists are in display order. */
export interface PairDiff {
  differences: readonly Difference[];
  rows: readonly PairRow[];
}

const diffs = /* @__PURE__ */ new WeakMap<ComparedResource, PairDiff>();

/** Builds the rows of a resource on first use. */
export function pairDiff(resource: ComparedResource): PairDiff {
  const diff = diffs.get(resource) ?? buildDiff(resource);
  diffs.set(resource, diff);
  return diff;
}

function buildDiff(resource: ComparedResource): PairDiff {
  const conclusion = conclusionOf(resource);
  const differences = causesFirst(differencesOf(resource), conclusion);
  const assigned = [...rowsByDifference(resource.rows, differences)];
  const all = assigned.flatMap(([source, rows]) => rows.map((row) => ({ row, source })));

  const byPattern = groupByOpenKey(all, conclusion);
  const settled = withMootDoubts(byPattern.get(undefined) ?? []);

  const keys = [...(conclusion.open?.keys ?? [])];
  keys.sort((a, b) => Number(b.forcesReplace) - Number(a.forcesReplace));
  const open = keys.flatMap((key) => openKeyRow(key, byPattern.get(key.pattern) ?? []));

  return { differences, rows: [...settled, ...open] };
}

function causesFirst(differences: Difference[], { expected }: Conclusion): Difference[] {
  const { action, verdict, paths } = expected;
  const causes = new Set(action === "replace" || verdict === "rejected" ? paths : []);
  const rank = (each: Difference) => (causes.has(each.path) ? 2 : Number(isKnownChange(each)));
  return differences.sort((a, b) => rank(b) - rank(a));
}

/** Groups the rows by the pattern of the open key that they show. The other rows are under `undefined`. */
function groupByOpenKey(
  rows: readonly PairRow[],
  conclusion: Conclusion,
): Map<string | undefined, PairRow[]> {
  const byPath = openPatterns(conclusion);
  const patterns = new Set(byPath.values());

  return groupBy(rows, ({ row }) => {
    if (row.within === undefined) return byPath.get(row.path);
    if (row.kind !== "delete" || row.class === "ignored") return undefined;

    // Match an inner row by pattern, and not by a finding's path: the two can pair different list elements.
    return [withWildcards(row.path), row.path].find((pattern) => patterns.has(pattern));
  });
}

/** A key without a row of its own is part of a value that another row shows whole. */
function openKeyRow(key: OpenKey, [first, ...others]: readonly PairRow[]): PairRow[] {
  if (first === undefined) return [];
  return [{ ...first, open: { key, members: [first.row, ...others.map(({ row }) => row)] } }];
}

function withMootDoubts(rows: readonly PairRow[]): PairRow[] {
  const edits = rows.filter(({ row }) => row.reallyChanges === "yes");
  const effectsOfEdits = new Set(edits.map(({ row }) => row.effect?.verdict));

  return rows.map((each) => {
    const { kind, reallyChanges, forcesReplace, effect } = each.row;
    const isDoubtfulAddition = kind === "add" && reallyChanges === "unknown" && !forcesReplace;
    return { ...each, isMoot: isDoubtfulAddition && effectsOfEdits.has(effect?.verdict) };
  });
}

/** The rows of some differences, without the keys only in Old. */
export function rowsIn(differences: readonly Difference[], rows: readonly PairRow[]): PairRow[] {
  const sources = new Set(differences);
  return rows.filter(({ source, open }) => sources.has(source) && !open);
}
