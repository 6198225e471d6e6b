// Decodes the resource rows written by src/wasm/rows.rs.

import type {
  Counts,
  Format,
  Happens,
  Outcome,
  ResourceFields,
  Stack,
  Summary,
  VerdictFields,
} from "./generated/types.js";

/** There is no resource if a document cannot be read. */
export type PairRow = [schema: number, identical: boolean, resource: ResourceRow | null];

export type PlanRow = [
  schema: number,
  format: Format,
  summary: Summary,
  resources: ResourceRow[],
  drift: ResourceRow[],
  outputs: ResourceRow[],
  stacks: Stack[],
];

/** An unchanged resource has no `change`. */
export type ResourceRow = [
  id: number,
  address: string,
  type: string,
  happens: HappensRow | null,
  unchanged: number,
  change: ChangeRow | null,
  stack: string,
];

/** The values of these fields, in this order. */
type ValuesOf<Fields, Names extends (keyof Fields)[]> = { [Index in keyof Names]: Fields[Names[Index]] };

type ChangeRow = [
  OutcomeRow,
  VerdictRow,
  CountsRow,
  ...ValuesOf<ResourceFields, ["updateBody", "causedBy", "previousAddress", "deposed", "deferred"]>,
  string | null,
];
type HappensRow = ValuesOf<Happens, ["action", "order", "certainty", "reasons"]>;
type OutcomeRow = ValuesOf<Outcome, ["action", "atLeast", "certainty", "replaces"]>;
type VerdictRow = [
  ...OutcomeRow,
  ...ValuesOf<VerdictFields, ["changes", "deleteBeforeReplace", "stables", "reasons", "changesId"]>,
];
type CountsRow = [number, number, number, number, number, number, number, number];

export const isUnchanged = ([, , , , , change]: ResourceRow) => change === null;

export function fieldsOf([
  id,
  address,
  type,
  happens,
  unchanged,
  change,
  stack,
]: ResourceRow): ResourceFields {
  const [plain, verdict, counts, updateBody, causedBy, previousAddress, deposed, deferred, constructPath] =
    change ?? noChange(unchanged);
  const fields: ResourceFields = {
    id,
    stack,
    address,
    type,
    previousAddress,
    deposed,
    deferred,
    happens: happens && happensOf(happens),
    plain: outcomeOf(plain),
    verdict: verdictOf(verdict),
    counts: countsOf(counts),
    causedBy,
    updateBody,
  };
  if (constructPath !== null) fields.constructPath = constructPath;
  return fields;
}

const noChange = (unchanged: number): ChangeRow => [
  ["no-op", "no-op", "definite", []],
  ["no-op", "no-op", "definite", [], false, false, [], [], false],
  [0, 0, 0, 0, 0, 0, unchanged, 0],
  null,
  null,
  null,
  null,
  null,
  null,
];

function happensOf([action, order, certainty, reasons]: HappensRow): Happens {
  return { action, order, certainty, reasons };
}

function outcomeOf([action, atLeast, certainty, replaces]: OutcomeRow): Outcome {
  return { action, atLeast, certainty, replaces };
}

function verdictOf(row: VerdictRow): VerdictFields {
  const [action, atLeast, certainty, replaces, changes, deleteBeforeReplace, stables, reasons, changesId] =
    row;
  return { action, atLeast, certainty, replaces, changes, deleteBeforeReplace, stables, reasons, changesId };
}

export function countsOf(row: CountsRow): Counts {
  const [real, spurious, unknown, masked, ignored, unmanaged, unchanged, spelling] = row;
  return { real, spurious, unknown, masked, ignored, unmanaged, unchanged, spelling };
}
