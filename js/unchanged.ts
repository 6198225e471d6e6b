// What is said of a resource in which nothing differs and to which nothing happens. Most are such, so the core sends only a short row
// (src/wasm/reports.rs), and no part of them waits to be read: plain fields are made many times faster than getters.

import type { Counts, Outcome } from "./generated/types.js";
import type { UnchangedPair, UnchangedRow } from "./handle.js";
import type { ComparedResource, Resource, Verdict } from "./report.js";

export const unchangedPair = ([type, unchanged]: UnchangedPair): ComparedResource => ({
  type,
  happens: null,
  plain: outcome(),
  verdict: verdict(),
  counts: counts(unchanged),
  updateBody: null,
  reallyChanges: "no",
  suggested: { certain: outcome(), likely: outcome() },
  findings: [],
  groups: [],
});

export const unchangedResource = ([id, address, type, unchanged, certainty]: UnchangedRow): Resource => ({
  id,
  address,
  type,
  previousAddress: null,
  deposed: null,
  deferred: null,
  happens: certainty === null ? null : { action: "no-op", order: null, certainty, reasons: [] },
  plain: outcome(),
  verdict: verdict(),
  counts: counts(unchanged),
  causedBy: null,
  updateBody: null,
  because: [],
  conversation: [],
  reallyChanges: "no",
  suggested: { certain: outcome(), likely: outcome() },
  findings: [],
  groups: [],
  affects: { total: 0, hasMore: false, listed: [] },
  atStake: null,
  fixes: [],
});

const outcome = (): Outcome => ({ action: "no-op", atLeast: "no-op", certainty: "definite", replaces: [] });

const verdict = (): Verdict => ({
  action: "no-op",
  atLeast: "no-op",
  certainty: "definite",
  replaces: [],
  changes: false,
  deleteBeforeReplace: false,
  stables: [],
  reasons: [],
  changesId: false,
  detailedDiff: [],
});

export const counts = (unchanged: number): Counts => ({
  real: 0,
  spurious: 0,
  unknown: 0,
  masked: 0,
  ignored: 0,
  unmanaged: 0,
  unchanged,
  spelling: 0,
});
