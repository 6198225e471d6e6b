// Uniform access to the resources of a plan or a pair of documents.

import { withDefaultFields } from "../generated/plan-fields.js";
import type { PlanFields, ValueChange } from "../generated/types.js";
import { assumedImpact } from "./impact.js";
import type { PlaceInPlan, PlainComparison, PlainPlan, PlainReport, Resource } from "./report.js";

export const isPlan = <Kind extends PlainReport>(report: Kind): report is Extract<Kind, PlainPlan> =>
  "resources" in report;

/** Whether the report is a plan, as opposed to a pair of documents or a diff log. */
export const isWholePlan = <Kind extends PlainReport>(report: Kind): report is Extract<Kind, PlainPlan> =>
  isPlan(report) && report.format !== "diff-log";

/** Returns a report's resources. A readable pair of documents has exactly one. */
export function resourcesOf(report: PlainReport): readonly Resource[] {
  if (isPlan(report)) return report.resources;
  return report.format === "refused" ? [] : [resourceOf(report)];
}

/** Returns a report's resources, drift, outputs and declarations. */
export const withOthers = (report: PlainReport): readonly Resource[] =>
  isPlan(report)
    ? [...report.resources, ...report.drift, ...report.outputs, ...(report.declarations ?? [])]
    : resourcesOf(report);

/** Whether a wrapper was removed from a document, or its shape was aligned with the other's. */
export const isUnwrapped = ({ diagnostics }: PlainReport): boolean =>
  diagnostics.some(({ code }) => code === "wrapper-skipped" || code === "shapes-aligned");

export const spellingsOf = (report: PlainReport): readonly ValueChange[] =>
  isPlan(report) ? [] : (report.spellings ?? []);

/** A comparison as a resource. What is made when it is first read still is. */
function resourceOf(comparison: PlainComparison): Resource {
  const { schema, version, format, identical, diagnostics, spellings, objects, ...fields } =
    Object.getOwnPropertyDescriptors(comparison);
  const place: Omit<Pick<Resource, PlaceInPlan>, keyof PlanFields> = {
    id: 0,
    stack: "",
    address: "",
    previousAddress: null,
    deposed: null,
    deferred: null,
    impact: assumedImpact({
      happens: comparison.happens,
      verdict: comparison.verdict,
      deferred: null,
    }),
    atStake: null,
    fixes: [],
    causedBy: null,
    affects: { total: 0, hasMore: false, listed: [] },
  };
  return Object.defineProperties(withDefaultFields(place), fields) as Resource;
}
