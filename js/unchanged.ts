// A fast path for unchanged resources. It skips the core and assigns plain fields, which is much faster than
// defining getters.

import { aliasAffects, aliasResource } from "./compat/aliases.js";
import type { ResourceAliases } from "./compat/types.js";
import type { Affects, Outcome, ResourceFields } from "./generated/types.js";
import { NO_IMPACT } from "./impact.js";
import type { ComparedResource, Resource, Verdict } from "./report.js";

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

/** Adds the empty comparison and plan fields. */
export function unchangedResource(fields: ResourceFields): Resource {
  const resource = fields as Unfinished<Resource>;
  aliasResource(resource);
  resource.because = [];
  resource.conversation = [];
  addEmptyParts(resource);
  resource.affects = NO_AFFECTS;
  resource.impact = NO_IMPACT;
  resource.atStake = null;
  resource.fixes = [];
  (resource as Partial<ResourceAliases>).proposed = resource.suggested;
  return resource;
}

const noOp = (): Outcome => ({ action: "no-op", atLeast: "no-op", certainty: "definite", replaces: [] });
