// Decides which values the added and removed objects show. Two streams of manifests fold most of them:
//
//   Service yard/old: DELETE, if pruned            folded, like every removed object
//   ConfigMap yard/env-5t9h7c2m4b: CREATE          a diff against its namesake with another hash
//     ~ data = { level = "low" -> "high" }
//   ClusterRole crane: CREATE                      never folded, because it grants access
//     + rules = […]
//   Deployment yard/hoist: CREATE                  folded, if the added objects are long together

import type { DiffRow } from "../../generated/types.js";
import { conclusionOf } from "../../model/conclusion.js";
import { isDefinition, kindOf, objectsOf, wholeObjectRows } from "../../model/line-diff.js";
import type { ComparedObject, PlainComparison } from "../../model/report.js";
import { groupBy, sumBy } from "../../text/collections.js";
import { parseJson } from "../values/json-format.js";

/** For all added objects together, as compact JSON. */
const MAX_ADDED_CHARACTERS = 1_000;

/** The suffix that kustomize derives from a generated object's content. */
const HASH = /-[2456789bcdfghkmt]{10}$/;

const GRANTING_KIND = /^(Cluster)?Role(Binding)?$|WebhookConfiguration$/;
const EXPOSED_SERVICE_TYPES: unknown[] = ["LoadBalancer", "NodePort"];
const HOST_ACCESS_KEYS = ["privileged", "hostPath", "hostNetwork", "hostPID", "hostIPC", "hostProcess"];

export interface ObjectValues {
  rows: readonly DiffRow[];
  /** Whether they show only on request. */
  isFolded: boolean;
}

/** Has no entry for an object that is on both sides. */
export function objectValues(whole: PlainComparison, folds: boolean): Map<ComparedObject, ObjectValues> {
  const objects = objectsOf(whole);
  const foldable = folds ? objects : [];

  const regenerated = regeneratedRows(foldable);
  const added = withVerdict(foldable, "create").filter((object) => !regenerated.has(object));
  const folded = new Set([...withVerdict(foldable, "delete"), ...bulkOf(added)]);

  const wholeRows = wholeObjectRows(whole);
  const values = new Map<ComparedObject, ObjectValues>();
  for (const object of objects) {
    const rows = regenerated.get(object) ?? wholeRows(object);
    if (rows.length > 0) values.set(object, { rows, isFolded: folded.has(object) });
  }
  return values;
}

const withVerdict = (objects: readonly ComparedObject[], verdict: "create" | "delete"): ComparedObject[] =>
  objects.filter(({ report }) => conclusionOf(report).expected.verdict === verdict);

/** The added objects that show only their titles. */
function bulkOf(added: readonly ComparedObject[]): ComparedObject[] {
  const parsed = added.map((object) => ({ object, values: addedValues(object) }));
  if (sumBy(parsed, ({ values }) => JSON.stringify(values).length) <= MAX_ADDED_CHARACTERS) return [];

  return parsed.filter(({ object, values }) => !mayGrantAccess(object, values)).map(({ object }) => object);
}

/** A secret is null, and a value that cannot be read is undefined. */
const addedValues = ({ report }: ComparedObject): unknown[] =>
  report.rows.map((row) => parseJson(row.new?.text ?? row.new?.redactedText ?? "null"));

function mayGrantAccess(object: ComparedObject, values: readonly unknown[]): boolean {
  // A CustomResourceDefinition grants nothing, even if its schema describes fields that control access.
  if (isDefinition(object)) return false;
  return GRANTING_KIND.test(kindOf(object) ?? "") || values.includes(undefined) || hasAccessSetting(values);
}

/** Searches every level, because a custom resource can hold the template of a pod or a Service. */
function hasAccessSetting(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return Object.entries(value).some(([key, inner]) => isAccessSetting(key, inner) || hasAccessSetting(inner));
}

function isAccessSetting(key: string, value: unknown): boolean {
  if (!value) return false;
  if (key === "type") return EXPOSED_SERVICE_TYPES.includes(value);
  if (key === "capabilities") return Boolean((value as { add?: unknown[] }).add?.length);
  return HOST_ACCESS_KEYS.includes(key);
}

/** The rows of each added ConfigMap that succeeds a removed one, with that one's `data` as the old value. */
function regeneratedRows(objects: readonly ComparedObject[]): Map<ComparedObject, DiffRow[]> {
  const hashed = objects.filter((object) => kindOf(object) === "ConfigMap" && HASH.test(object.name));
  const rows = new Map<ComparedObject, DiffRow[]>();

  for (const namesakes of groupBy(hashed, ({ name }) => name.replace(HASH, "")).values()) {
    const [removed] = withVerdict(namesakes, "delete");
    const [added] = withVerdict(namesakes, "create");
    if (namesakes.length === 2 && removed && added) rows.set(added, withOldData(added, removed));
  }
  return rows;
}

function withOldData(added: ComparedObject, removed: ComparedObject): DiffRow[] {
  const old = removed.report.rows.find(({ path }) => path === "data")?.old;

  return added.report.rows.map((row) => {
    // Show `data` as a change from the removed object only if both values are visible. A diff would present
    // redacted values as equal.
    if (row.path !== "data" || !old?.text || !row.new?.text) return row;
    return old.text === row.new.text ? row : { ...row, kind: "update", old };
  });
}
