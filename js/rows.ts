// Decodes the resource rows written by src/wasm/rows.rs.

import type {
  Counts,
  Format,
  Happens,
  Outcome,
  ResourceFields,
  Stack,
  Summary,
  UpdateBody,
  VerdictFields,
} from "./generated/types.js";

/** There is no resource if a document cannot be read. */
export type PairRow = [schema: number, identical: boolean, resource: ResourceRow | null];

/** `sections` is the JSON text of {@link SectionRows}. */
export type PlanRow = [
  schema: number,
  format: Format,
  summary: Summary,
  stacks: Stack[],
  templates: [stack: string, resource: ResourceRow][],
  sections: string,
];

export type SectionRows = [resources: InstanceRow[], drift: InstanceRow[], outputs: InstanceRow[]];

/** The fields in which a resource differs from its template. */
export type InstanceRow = [id: number, address: string, unchanged: number, template: number];

/** An unchanged resource has no `change`. */
export type ResourceRow = [
  type: string | null,
  happens: HappensRow | null,
  unchanged: number,
  change: ChangeRow | null,
];

/** The values of these fields, in this order. */
type ValuesOf<Fields, Names extends (keyof Fields)[]> = { [Index in keyof Names]: Fields[Names[Index]] };

type ChangeRow = [
  OutcomeRow,
  VerdictRow,
  CountsRow,
  ValuesOf<UpdateBody, ["set", "unset", "withheld"]> | null,
  ...ValuesOf<ResourceFields, ["causedBy", "previousAddress", "deposed", "deferred"]>,
  string | null,
];
type HappensRow = ValuesOf<Happens, ["action", "order", "certainty", "reasons"]>;
type OutcomeRow = ValuesOf<Outcome, ["action", "atLeast", "certainty", "replaces"]>;
type VerdictRow = [
  ...OutcomeRow,
  ...ValuesOf<VerdictFields, ["changes", "deleteBeforeReplace", "stables", "reasons", "changesId"]>,
];
type CountsRow = [number, number, number, number, number, number, number, number];

export const isUnchanged = ([, , , change]: ResourceRow) => change === null;

/**
 * Decodes a row. Lists are copied, because resources share their template. The decoders index rows and avoid object
 * spread: destructuring is slow until it is optimized, and in Node 20 each spread copy gets its own hidden class.
 */
export function fieldsOf(row: ResourceRow, stack = "", instance?: InstanceRow): ResourceFields {
  const change = row[3] ?? NO_CHANGE;
  const updateBody = change[3];
  const causedBy = change[4];
  const fields: ResourceFields = {
    id: instance?.[0] ?? 0,
    stack,
    address: instance?.[1] ?? "",
    type: row[0] ?? "",
    previousAddress: change[5],
    deposed: change[6],
    deferred: change[7],
    happens: row[1] && happensOf(row[1]),
    plain: outcomeOf(change[0]),
    verdict: verdictOf(change[1]),
    counts: countsOf(change[2], instance?.[2] ?? row[2]),
    causedBy: causedBy && { address: causedBy.address, property: causedBy.property },
    updateBody: updateBody && {
      set: updateBody[0].slice(),
      unset: updateBody[1].slice(),
      withheld: updateBody[2].slice(),
    },
  };
  if (change[8] !== null) fields.constructPath = change[8];
  return fields;
}

export const NO_COUNTS: CountsRow = [0, 0, 0, 0, 0, 0, 0, 0];

const NO_CHANGE: ChangeRow = [
  ["no-op", "no-op", "definite", []],
  ["no-op", "no-op", "definite", [], false, false, [], [], false],
  NO_COUNTS,
  null,
  null,
  null,
  null,
  null,
  null,
];

export const happensOf = (row: HappensRow): Happens => ({
  action: row[0],
  order: row[1],
  certainty: row[2],
  reasons: row[3].slice(),
});

const outcomeOf = (row: OutcomeRow): Outcome => ({
  action: row[0],
  atLeast: row[1],
  certainty: row[2],
  replaces: row[3].slice(),
});

const verdictOf = (row: VerdictRow): VerdictFields => ({
  action: row[0],
  atLeast: row[1],
  certainty: row[2],
  replaces: row[3].slice(),
  changes: row[4],
  deleteBeforeReplace: row[5],
  stables: row[6].slice(),
  reasons: row[7].slice(),
  changesId: row[8],
});

export const countsOf = (row: CountsRow, unchanged: number): Counts => ({
  real: row[0],
  spurious: row[1],
  unknown: row[2],
  masked: row[3],
  ignored: row[4],
  unmanaged: row[5],
  unchanged,
  spelling: row[7],
});
