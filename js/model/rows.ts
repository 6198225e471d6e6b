// The rows of a resource's diff.

import type { AttributeValue, DiffRow } from "../generated/types.js";
import { happensTo } from "./actions.js";
import type { Difference } from "./differences.js";
import { lacksValues } from "./labels.js";
import type { Resource } from "./report.js";

/** Whether a resource is read with other inputs than last time, as when a stack reference names another stack. */
export function isEditedRead(resource: Resource): boolean {
  const hasOldInputs = happensTo(resource).action === "read" && resource.values.length === 0;
  return hasOldInputs && resource.rows.some((row) => row.kind === "update" && row.class === "real");
}

/** Whether a replacement names its changed keys, but shows none of their values. */
export function isValuelessReplacement(resource: Resource): boolean {
  if (happensTo(resource).action !== "replace") return false;

  const { rows } = resource;
  return rows.length > 0 && rows.every(lacksValues);
}

/** Compares the values of a destroyed resource and its successor by path, for a report without `successorRows`. */
export function rowsBetweenValues(destroyed: Resource, created: Resource): DiffRow[] {
  if (destroyed.values.length === 0 || created.values.length === 0) return [];

  const before = new Map(destroyed.values.map((each) => [each.path, each]));
  const after = new Map(created.values.map((each) => [each.path, each]));
  const unknown = created.values.filter(({ origin }) => origin === "computed");
  const textOf = (each: AttributeValue | undefined) =>
    each && (each.value.text ?? each.value.redactedText ?? "");

  return [...new Set([...after.keys(), ...before.keys()])].flatMap((path): DiffRow[] => {
    const [old, now] = [before.get(path), after.get(path)];
    if (textOf(old) === textOf(now) || (old?.origin !== "set" && now?.origin !== "set")) return [];
    return [
      {
        label: path,
        path,
        findings: [],
        kind: "update",
        old: old?.value ?? null,
        new: now?.value ?? null,
        class: "real",
        cause: "real",
        reallyChanges: "yes",
        evidence: null,
        forcesReplace: false,
        computed: path === "id" || unknown.some((outer) => covers(outer.path, path)),
      },
    ];
  });
}

/** Whether `inner` is `outer`, or a path below it. */
export const covers = (outer: string, inner: string): boolean =>
  outer === "" || (inner.startsWith(outer) && /^$|^[.[]/.test(inner.slice(outer.length)));

/** Assigns each row to the difference that has its findings. */
export function rowsByDifference(
  rows: readonly DiffRow[],
  differences: readonly Difference[],
): Map<Difference, DiffRow[]> {
  const assigned = new Map(differences.map((difference): [Difference, DiffRow[]] => [difference, []]));
  const byFinding = new Map(
    differences.flatMap((each) => each.findings.map(({ id }) => [id, each] as const)),
  );

  for (const row of rows) {
    const difference = byFinding.get(row.findings[0] ?? -1);
    if (difference !== undefined) assigned.get(difference)?.push(row);
  }
  return assigned;
}
