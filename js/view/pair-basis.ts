// How far a verdict on two documents can be trusted, and where it comes from.

import type { Coverage, Outcome } from "../generated/types.js";
import type { ComparedResource } from "../report.js";
import type { Difference } from "../text/differences.js";
import { outcomeText } from "../text/verdict.js";

/** The evidence that an update is in place: the user's rules, provider facts alone, or none. */
export type UpdateBasis = "rules" | "facts" | "none";

/** A report from an earlier release does not say whether it had cost rules. */
const NO_COVERAGE: Coverage = {
  type: "",
  hasCostRules: false,
  source: null,
  isManifest: false,
  forcing: [],
  conditional: [],
  unlisted: [],
  resolvedForcing: [],
  security: [],
  removed: [],
  unset: [],
};

export function coverageOf(resource: ComparedResource): Coverage {
  const coverage = resource.coverage ?? NO_COVERAGE;
  // A provider's own response is as good as a rule, and only a rule can have predicted a replacement.
  const isKnown =
    resource.happens !== null || (coverage === NO_COVERAGE && resource.plain.action === "replace");
  return isKnown ? { ...coverage, hasCostRules: true } : coverage;
}

/** Returns the differences that have a finding at one of the paths. */
export function listedIn(paths: readonly string[], differences: readonly Difference[]): Difference[] {
  const listed = new Set(paths);
  return differences.filter(({ findings }) => findings.some(({ path }) => listed.has(path)));
}

export function updateBasis(coverage: Coverage, differences: readonly Difference[]): UpdateBasis {
  if (listedIn(coverage.conditional, differences).length > 0) return "none";
  if (coverage.hasCostRules) return "rules";
  return coverage.source !== null && listedIn(coverage.unlisted, differences).length === 0 ? "facts" : "none";
}

/** For example "LIKELY UPDATE". */
export function outcomeLabel(outcome: Outcome, basis: UpdateBasis): string {
  if (outcome.action !== "update" || basis === "rules") return outcomeText(outcome);
  if (outcome.certainty === "possible")
    return basis === "facts" ? "possibly UPDATE" : "possibly UPDATE OR REPLACE";
  return basis === "facts" ? "LIKELY UPDATE" : "UPDATE OR REPLACE";
}
