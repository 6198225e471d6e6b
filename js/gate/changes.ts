// The changes that a gate tests. Two documents have one, with an impact like that of a plan's resource.

import { decidedOutcome, pairImpact } from "../bridge/source.js";
import type { Outcome } from "../generated/types.js";
import type { GateCondition } from "../model/gate.js";
import { NO_IMPACT } from "../model/impact.js";
import { isUnchangedLossyHook } from "../model/manifests.js";
import type { Comparison, Report, Resource } from "../model/report.js";
import { isPlan, resourcesOf } from "../model/resources.js";
import { aboutData, aboutReplacements, isAboutData, meets } from "./conditions.js";

/** For two documents, a gate tests what the stated rules and facts decide. Any doubt beyond that is an obstacle. */
export function gatedResources(report: Report, failOn: readonly GateCondition[]): readonly Resource[] {
  if (isPlan(report)) return report.resources;
  return resourcesOf(report).map((resource) => withOutcome(resource, report, gatedOutcome(report, failOn)));
}

/** Helm deletes a hook's data even if the hook is unchanged. A gate on data counts that as an update, as for an edited hook. */
function gatedOutcome(report: Comparison, failOn: readonly GateCondition[]): Outcome {
  const decided = decidedOutcome(report);
  const losesData = decided.action === "no-op" && isUnchangedLossyHook(report.conclusion);
  return losesData && failOn.some(isAboutData) ? { ...decided, action: "update" } : decided;
}

/** The first condition that a replacement would meet. For a plan, that of any of its resources may. */
export function metByReplacement(
  report: Report,
  failOn: readonly GateCondition[],
): GateCondition | undefined {
  const [ofReplacement, ofData] = [aboutReplacements(failOn), aboutData(failOn)];
  if (ofReplacement !== undefined || ofData === undefined || isPlan(report)) return ofReplacement ?? ofData;

  const replaced = resourcesOf(report).map((resource) =>
    withOutcome(Object.assign(resource, { happens: null }), report, { action: "replace" }),
  );
  return failOn.find((condition) => replaced.some((resource) => meets(resource, condition)));
}

function withOutcome(resource: Resource, report: Comparison, outcome: Partial<Outcome>): Resource {
  const verdict = { ...report.verdict, ...outcome };
  const { action } = resource.happens ?? verdict;

  const isDestroyed = action === "replace" || action === "delete";
  const assessed = isDestroyed || action === "update" ? pairImpact(report, isDestroyed) : null;
  const [impact, atStake] = assessed ?? [NO_IMPACT, null];
  return Object.assign(resource, { verdict, impact, atStake });
}
