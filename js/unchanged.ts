// A fast path for unchanged resources. It skips the core and assigns plain fields, which is much faster than
// defining getters.

import { aliasAffects } from "./compat/aliases.js";
import type { ResourceAliases } from "./compat/types.js";
import type { Affects, Outcome } from "./generated/types.js";
import { NO_IMPACT } from "./impact.js";
import type { ComparedResource, Resource, Verdict } from "./report.js";
import { countsOf, happensOf, type InstanceRow, NO_COUNTS, type ResourceRow } from "./rows.js";

type Unfinished<Kind> = { -readonly [Name in keyof Kind]: Kind[Name] };

/** Shared, because adding the array aliases to every unchanged resource would slow down large plans. */
const NO_AFFECTS: Affects = Object.freeze(
  aliasAffects({ total: 0, hasMore: false, listed: Object.freeze([]) as never }),
);

/** Adds the empty comparison fields. */
export function addEmptyParts(fields: object) {
  const resource = fields as Unfinished<ComparedResource>;
  (resource.verdict as Unfinished<Verdict>).detailedDiff = [];
  resource.reallyChanges = "no";
  resource.suggested = { certain: noOp(), likely: noOp() };
  resource.findings = [];
  resource.groups = [];
}

/** Builds the resource in one literal, so that all fields are allocated at once. */
export function unchangedResource(
  row: ResourceRow,
  stack: string,
  instance: InstanceRow,
): Resource & ResourceAliases {
  const happens = row[1] && happensOf(row[1]);
  const plain = noOp();
  const suggested = { certain: noOp(), likely: noOp() };
  return {
    id: instance[0],
    stack,
    address: instance[1],
    type: row[0] ?? "",
    previousAddress: null,
    deposed: null,
    deferred: null,
    happens,
    plain,
    verdict: unchangedVerdict(),
    counts: countsOf(NO_COUNTS, instance[2]),
    causedBy: null,
    updateBody: null,
    raw: plain,
    stated: happens,
    because: [],
    conversation: [],
    reallyChanges: "no",
    suggested,
    findings: [],
    groups: [],
    affects: NO_AFFECTS,
    impact: NO_IMPACT,
    atStake: null,
    fixes: [],
    proposed: suggested,
  };
}

const unchangedVerdict = (): Verdict => ({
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

const noOp = (): Outcome => ({ action: "no-op", atLeast: "no-op", certainty: "definite", replaces: [] });
