// The outcome for two documents once the differences with evidence of equivalence are normalized.

import type { Action, Outcome } from "../generated/types.js";
import type { ComparedResource } from "../report.js";
import { type Difference, diagnosisOf, suggestionOf } from "../text/differences.js";
import { isCleared } from "../text/labels.js";
import { isLess } from "../text/verdict.js";

export interface Normalization {
  outcome: Outcome;
  remaining: Difference[];
  /** Whether any normalized difference is only likely to be equivalent. */
  isLikely: boolean;
}

const hasRule = (difference: Difference): boolean => (suggestionOf(difference)?.grade ?? "ask") !== "ask";

const isNormalized = (difference: Difference): boolean =>
  hasRule(difference) && isCleared(diagnosisOf(difference));

export function normalize(resource: ComparedResource, differences: readonly Difference[]): Normalization {
  const isResolved = (difference: Difference) => difference.class === "spurious" || isNormalized(difference);
  const remaining = differences.filter((difference) => !isResolved(difference));
  const isLikely = differences.some((each) => isResolved(each) && diagnosisOf(each).reallyChanges !== "no");
  if (!differences.some(isNormalized)) return { outcome: resource.verdict, remaining, isLikely };
  return {
    outcome: restore(resource.suggested.likely, remaining.filter(hasRule), resource.verdict),
    remaining,
    isLikely,
  };
}

/** The core's outcome accepts every suggested rule. This adds back the differences whose rule has no evidence. */
function restore(accepted: Outcome, differences: readonly Difference[], verdict: Outcome): Outcome {
  if (differences.length === 0) return accepted;
  const forcing = differences.filter(({ forcesReplace }) => forcesReplace);
  const floor = forcing.length > 0 ? "replace" : "update";
  const raise = (action: Action) => (isLess(action, floor) ? floor : action);
  const [action, atLeast] = [raise(accepted.action), raise(accepted.atLeast)];
  const keys = new Set([
    ...accepted.replaces,
    ...forcing.map(({ findings }) => String(findings[0]?.steps[0] ?? "")),
  ]);
  const replaces = verdict.replaces.filter((key) => keys.has(key));
  return { action, atLeast, certainty: action === atLeast ? "definite" : "possible", replaces };
}
