// Loads the impacts of a plan's resources. Summaries and gates read all of them, so they are fetched in batches.

import type { ImpactRows } from "../generated/boundary.js";
import type { Impact, Stake } from "../generated/types.js";
import { NO_IMPACT } from "../model/impact.js";
import type { Handle } from "./handle.js";

export type Assessment = readonly [Impact, Stake | null];

const BATCH_SIZE = 128;
const NONE: Assessment = [NO_IMPACT, null];

/** In a batch, similar resources share one assessment, which takes about 1 KB. */
const batchesByHandle = new WeakMap<Handle, Map<number, ImpactRows>>();

/** @internal */
export function assessmentOf(handle: Handle, id: number): Assessment {
  const batches = batchesByHandle.get(handle) ?? new Map<number, ImpactRows>();
  const start = id - (id % BATCH_SIZE);
  let batch = batches.get(start);
  if (batch === undefined) {
    batch = handle.use((held) => held.impacts(start, start + BATCH_SIZE));
    batchesByHandle.set(handle, batches.set(start, batch));
  }
  const [assessments, indexes] = batch;
  const assessment = assessments[indexes[id - start] as number];
  return assessment === null ? NONE : (assessment as Assessment);
}
