// Separates the keys that only Old has, and that the core leaves open, from the other differences.

import type { Conclusion, DiffRow } from "../generated/types.js";
import { withWildcards } from "../text/path-syntax.js";
import type { Difference } from "./differences.js";

/** The conclusion if the service sets all open keys. */
export function withoutOpenKeys(conclusion: Conclusion): Conclusion {
  const { open, ...others } = conclusion;
  return open === undefined
    ? conclusion
    : { ...others, expected: open.expected, normalized: open.normalized };
}

/** The paths of the findings of all open keys. */
export const openPaths = ({ open }: Conclusion): Set<string> =>
  new Set(open?.keys.flatMap(({ paths }) => paths));

/** The pattern of the open key at each of those paths. */
export const openPatterns = ({ open }: Conclusion): Map<string, string> =>
  new Map(open?.keys.flatMap(({ pattern, paths }) => paths.map((path) => [path, pattern] as const)));

/** The differences that have a finding other than an open key. */
export function settledDifferences(conclusion: Conclusion, differences: readonly Difference[]): Difference[] {
  const open = openPaths(conclusion);
  return differences.filter(({ findings }) => !findings.every(({ path }) => open.has(path)));
}

/** The rows that show an open key, each with its pattern. A row can pair other elements than its findings do. */
export function openRows(conclusion: Conclusion, rows: readonly DiffRow[]): Map<DiffRow, string> {
  const byPath = openPatterns(conclusion);
  const patterns = new Set(byPath.values());

  const patternOf = (row: DiffRow): string | undefined => {
    if (row.within === undefined) return byPath.get(row.path);
    if (row.kind !== "delete" || row.class === "ignored") return undefined;
    return [withWildcards(row.path), row.path].find((pattern) => patterns.has(pattern));
  };

  const byRow = new Map<DiffRow, string>();
  for (const row of patterns.size > 0 ? rows : []) {
    const pattern = patternOf(row);
    if (pattern !== undefined) byRow.set(row, pattern);
  }
  return byRow;
}
