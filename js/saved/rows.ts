// Gives the rows of a report from 0.6.0 the IDs of their findings, by matching their paths.

import type { DiffRow } from "../generated/types.js";
import { type Difference, diagnosisOf } from "../model/differences.js";

type StoredRow = Omit<DiffRow, "findings"> & Partial<Pick<DiffRow, "findings">>;

/** The rows of a list that was compared again go to the first difference in that list. */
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
