// Finds the rows of a custom resource definition's schema that a report on two streams only counts.
//
//   ~ …openAPIV3Schema.properties.size.description                            counted
//   + …openAPIV3Schema.properties.color                                       counted: a new field
//   + …openAPIV3Schema.properties.ports["x-kubernetes-list-type"] = "atomic"  counted: the default
//   - …openAPIV3Schema.properties.description                                 shown: a field of that name
//   + …openAPIV3Schema.properties.size.maximum                                shown: it can reject an object

import type { DiffRow } from "../../generated/types.js";
import { segmentsOf } from "../../text/path-syntax.js";

const SCHEMA_ROOT = ".openAPIV3Schema";
const LIST_TYPE = '["x-kubernetes-list-type"]';

/** Stands for the name of a field, which can be spelled like a keyword. */
const FIELD = "field";

/** The steps that lead from one schema to another inside it. */
const NESTING = [FIELD, ".items", ".additionalProperties"];

/** Follows the number of these rows. */
export const schemaDetailsLabel = (count: number): string =>
  count === 1
    ? "new field, description or default list type"
    : "new fields, descriptions or default list types";

export function isSchemaDetail(row: DiffRow): boolean {
  if (row.forcesReplace || row.effect?.verdict === "rejected") return false;

  const steps = schemaSteps(row.path);
  const last = steps.pop();
  if (!steps.every((step) => NESTING.includes(step))) return false;
  if (last === ".description") return true;

  const isDefaultListType = last === LIST_TYPE && row.new?.text === '"atomic"';
  return row.kind === "add" && (last === FIELD || isDefaultListType);
}

/** The segments below the root of a schema, with {@link FIELD} for each `.properties.NAME`. */
function schemaSteps(path: string): string[] {
  const segments = segmentsOf(path);
  if (segments[0] !== "spec" || !segments.includes(SCHEMA_ROOT)) return [];

  const steps: string[] = [];
  for (const segment of segments.slice(segments.indexOf(SCHEMA_ROOT) + 1)) {
    if (steps.at(-1) === ".properties") steps[steps.length - 1] = FIELD;
    else steps.push(segment);
  }
  return steps;
}
