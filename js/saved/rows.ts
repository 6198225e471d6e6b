// Completes the rows of a stored report.

import type { DiffRow } from "../generated/types.js";
import { type Difference, diagnosisOf, differenceOf, differencesOf } from "../model/differences.js";
import type { Resource } from "../model/report.js";

type StoredRow = Omit<DiffRow, "findings"> & Partial<Pick<DiffRow, "findings">>;

/** Reports from before 0.6.0, and links without values, have no rows. They get one for each difference. */
export function derivedRows(resource: Pick<Resource, "findings" | "groups">): DiffRow[] {
  // A large group has no values of its own, so each of its findings gets a row instead.
  const split = (each: Difference) => (each.group?.old === null ? each.findings.map(differenceOf) : each);
  return differencesOf(resource).flatMap(split).map(rowOf);
}

function rowOf(difference: Difference): DiffRow {
  const { path, forcesReplace, finding, group } = difference;
  const { cause, reallyChanges, evidence, suggestion, old, new: now } = finding ?? group;

  // If one side stores only a hash of the other, the value is probably a secret, so omit the text of both.
  const isHashed = [...(suggestion?.rule ?? []), finding?.settledBy?.text].some((rule) =>
    rule?.includes("hash-of"),
  );
  return {
    label: path,
    path,
    findings: difference.findings.map(({ id }) => id),
    kind: diagnosisOf(difference).kind,
    old: old && isHashed ? { ...old, text: null } : old,
    new: now && isHashed ? { ...now, text: null } : now,
    class: difference.class,
    cause,
    reallyChanges,
    evidence,
    forcesReplace,
    computed: finding?.consequence === true,
  };
}

/**
 * Gives the rows of 0.6.0 the IDs of their findings, by matching their paths. The rows of a list that was compared
 * again go to the first difference in that list.
 */
export function withFindingIds(rows: readonly StoredRow[], differences: () => Difference[]): DiffRow[] {
  if (rows.every((row): row is DiffRow => row.findings !== undefined)) return [...rows];

  const byPlace = differencesByPlace(differences());
  return rows.map((row) => {
    const isInner = row.within !== undefined;
    const difference = byPlace.get(isInner ? `within ${row.within}` : `${row.kind} ${row.path}`);
    const ids = difference?.findings.map(({ id }) => id) ?? [];
    return { ...row, findings: isInner ? ids.slice(0, 1) : ids };
  });
}

function differencesByPlace(differences: readonly Difference[]): Map<string, Difference> {
  const byPlace = new Map<string, Difference>();
  for (const difference of differences) {
    const { path, findings } = difference;
    const places = [
      `${diagnosisOf(difference).kind} ${path}`,
      ...findings.map((finding) => `${finding.kind} ${finding.path}`),
      ...[...path.matchAll(/\[|$/g)].map(({ index }) => `within ${path.slice(0, index)}`),
    ];
    for (const place of places) if (!byPlace.has(place)) byPlace.set(place, difference);
  }
  return byPlace;
}
