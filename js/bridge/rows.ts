// The results that src/wasm/rows.rs writes.

import type { Format, ReallyChanges, ResourceFields, Stack, SummaryFields } from "../generated/types.js";

/** The JSON text of {@link ResourceFields}. Each parse yields objects that no other resource shares. */
export type ResourceText = string;

/** Only the type and the number of attributes describe an unchanged resource. There is none if a document cannot be read. */
export type PairReportRow = [
  schema: number,
  identical: boolean,
  resource: ResourceText | [type: string, unchanged: number] | null,
];

/** `sections` is the JSON text of {@link SectionRows}. */
export type PlanRow = [
  schema: number,
  format: Format,
  summary: SummaryFields,
  stacks: Stack[],
  templates: [resource: ResourceText, isUnchanged: boolean][],
  sections: string,
];

export type SectionRows = [
  resources: InstanceRow[],
  drift: InstanceRow[],
  outputs: InstanceRow[],
  declarations: InstanceRow[],
];

/** The fields in which a resource differs from its template. */
export type InstanceRow = [id: number, address: string, unchanged: number, template: number];

/** Resources with the same `shape` change the same attributes in the same way. With the same `edit`, their values are equal too. */
export type GroupingKeys = Record<"shape" | "edit", string> & { values: ValueSketch[] };

/** One difference. `key` is equal if both displayed values are, and `text` is the start of one of them. */
export type ValueSketch = Record<"path" | "key" | "text", string>;

/** `fields` has the values of `FIELDS_TOGETHER`. */
export type AnalysisRow = [reallyChanges: ReallyChanges, grouping: GroupingKeys | null, fields: unknown[]];

export const fieldsOf = (text: ResourceText): ResourceFields => JSON.parse(text) as ResourceFields;
