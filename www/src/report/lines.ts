// Lists the rows of a table, before their values are formatted. Each is one row of the core. So a reordered
// list with one edit is one difference, and two lines:
//
//   env[name="WORKERS"].value   "4"  "8"   Changed
//   env                                    Order differs

import type { Finding, Group } from "#package/generated/types.js";
import { conclusionOf, engineKeys } from "#package/model/conclusion.js";
import { differencesOf, displayRank } from "#package/model/differences.js";
import type { Resource } from "#package/model/report.js";
import { rowsByDifference } from "#package/model/rows.js";
import { rowEffects } from "#package/view/pair/row-effects.js";
import { type PairRow, pairDiff } from "#package/view/pair/rows.js";
import type { ObjectLayout } from "#package/view/pair/stream.js";
import type { KeyEffect } from "#package/view/pair/verdict-terms.js";
import { shownDiagnosis } from "#package/view/values/attribute.js";
import { byGravity, diagnosisRank } from "./order.js";

export interface ListedRow extends Omit<PairRow, "open"> {
  key: string;
  /** Only for two documents. */
  effect?: KeyEffect;
  isEngineKey?: boolean;
  isSchemaDetail?: boolean;
}

export function planLines(resource: Resource): ListedRow[] {
  const assigned = [...rowsByDifference(resource.rows, differencesOf(resource))];
  const rows = assigned.flatMap(([source, own]) => own.map((row) => ({ row, source })));
  return withKeys(rows).sort(
    (a, b) => displayRank(a.row) - displayRank(b.row) || diagnosisRank(a.row) - diagnosisRank(b.row),
  );
}

/** Omits the open keys, which the question lists, and the rows that the `layout` prints once for several objects. */
export function pairLines(resource: Resource, layout: ObjectLayout | undefined): ListedRow[] {
  const effectOf = rowEffects(resource);
  const ofEngine = engineKeys(conclusionOf(resource));
  const settled = pairDiff(resource).rows.filter(({ row, open }) => !open && !layout?.foldedRows.has(row));

  return withKeys(settled)
    .map((line) => ({
      ...line,
      effect: effectOf(line.row),
      isEngineKey: ofEngine.has(line.row.path),
      isSchemaDetail: layout?.schemaDetails.has(line.row) === true,
      reallyChanges: shownDiagnosis(line.row).reallyChanges,
    }))
    .sort((a, b) => Number(isRejected(b)) - Number(isRejected(a)) || byGravity(a, b));
}

/** A rejected key comes first, because the verdict names it, and nothing else is applied. */
const isRejected = ({ row }: ListedRow): boolean => row.effect?.verdict === "rejected";

/**
 * A rule can change a row's path and its ID, so the key is its label. A removed and an
 * added element can share one, as can two hunks of a line diff: the second gets a number.
 */
function withKeys(rows: readonly Omit<ListedRow, "key">[]): ListedRow[] {
  const counts = new Map<string, number>();
  const lines: ListedRow[] = [];
  for (const each of rows) {
    const { label } = each.row;
    const count = (counts.get(label) ?? 0) + 1;
    counts.set(label, count);
    lines.push({ ...each, key: count === 1 ? label : `${label}[#${count}]` });
  }
  return lines;
}

export const citedFinding = ({ row, source }: ListedRow): Finding =>
  source.findings.find(({ id }) => id === row.findings[0]) as Finding;

/**
 * The finding or group whose message and suggestion describe the row, or the value around it. There is none if
 * the row cites a finding that is merely elsewhere in the same list.
 */
export function subjectOf(line: ListedRow): Finding | Group | undefined {
  const { row, source } = line;
  if (source.path === (row.within ?? row.path)) return source.finding ?? source.group;
  return row.within === undefined ? citedFinding(line) : undefined;
}
