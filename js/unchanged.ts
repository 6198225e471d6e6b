// The parts of a resource in which nothing differs and to which nothing happens. Most are such, so the core is not asked, and no part
// waits to be read: fields that are set one by one are made many times faster than getters.

import type { Outcome, ResourceFields } from "./generated/types.js";
import type { ComparedResource, Resource, Verdict } from "./report.js";

type Unfinished<Kind> = { -readonly [Name in keyof Kind]: Kind[Name] };

/** Adds what its values come to. */
export function addEmptyParts(fields: object) {
  const resource = fields as Unfinished<ComparedResource>;
  (resource.verdict as Unfinished<Verdict>).detailedDiff = [];
  resource.reallyChanges = "no";
  resource.suggested = { certain: noOp(), likely: noOp() };
  resource.findings = [];
  resource.groups = [];
}

/** The same with what it has in a plan. */
export function unchangedResource(fields: ResourceFields): Resource {
  const resource = fields as Unfinished<Resource>;
  resource.because = [];
  resource.conversation = [];
  addEmptyParts(resource);
  resource.affects = { total: 0, hasMore: false, listed: [] };
  resource.atStake = null;
  resource.fixes = [];
  return resource;
}

const noOp = (): Outcome => ({ action: "no-op", atLeast: "no-op", certainty: "definite", replaces: [] });
