// Derives the effect of each differing key for a report whose rows lack one, such as a report that an earlier release saved.

import { conclusionOf } from "../../compat/conclusion.js";
import type { Conclusion, Coverage, KeyReasonKind } from "../../generated/types.js";
import { type Difference, diagnosisOf, listedIn } from "../../model/differences.js";
import type { ComparedResource } from "../../model/report.js";
import { causesOf, isUnaligned, isUncomparable } from "./conclusion.js";
import { type KeyEffect, NOT_COMPARED } from "./row-effects.js";

/** Labels each difference with its effect, such as "Forces replacement" or "Likely no change". */
export function keyEffects(
  resource: ComparedResource,
  differences: readonly Difference[],
): Map<Difference, KeyEffect> {
  const conclusion = conclusionOf(resource);
  const { expected, inferred } = conclusion;
  const coverage = inferred ?? resource.coverage;
  const { causes, conditional, unlisted, unset, converted, unmatched, doubted } = keySets(
    conclusion,
    coverage,
    differences,
  );

  const hasVerdict = !isUnaligned(conclusion) && ["no-op", "update", "replace"].includes(expected.action);
  const noChange: KeyEffect = {
    kind: "no-op",
    text: inferred || expected.isAssumed ? "Likely no change" : "No change",
  };

  const effectOf = (key: Difference): KeyEffect => {
    if (key.class === "ignored") return NOT_COMPARED;
    if (!hasVerdict) return { kind: "undecided", text: "Unknown" };
    if (expected.verdict === "rejected" && causes.has(key)) return { kind: "replace", text: "Rejected" };

    if (converted.has(key)) return { ...noChange, note: "converted" };
    const isSettled = key.class === "spurious" && key.findings[0]?.settledBy?.source !== undefined;
    if (!causes.has(key) && (isSettled || unset.has(key) || expected.action === "no-op")) return noChange;

    const isHidden = isUncomparable(key);
    if (key.forcesReplace || (expected.action === "replace" && causes.has(key))) {
      if (isHidden || expected.certainty === "possible")
        return { kind: "replace", text: "May force replacement" };
      const isLikely = expected.verdict === "likely-replace" || doubted.has(key);
      return { kind: "replace", text: isLikely ? "Likely forces replacement" : "Forces replacement" };
    }

    const isDefinite = expected.verdict === "update" || coverage?.hasCostRules;
    const lacksFacts = !coverage?.source || unlisted.has(key);
    if (conditional.has(key) || unmatched.has(key) || (!isDefinite && lacksFacts))
      return { kind: "undecided", text: isHidden ? "May update or replace" : "Updates or replaces" };

    // The findings do not say which values an inferred type treats as equal.
    const mayBeEqual = inferred && diagnosisOf(key).reallyChanges !== "yes" && !causes.has(key);
    if (isHidden || mayBeEqual) return { kind: "update", text: "May update in place" };
    return { kind: "update", text: isDefinite ? "Updates in place" : "Likely updates in place" };
  };

  return new Map(differences.map((difference) => [difference, effectOf(difference)]));
}

/** Sorts the differences into overlapping sets, by what the conclusion and the coverage say about their paths. */
function keySets(
  { expected, inferred, reasons }: Conclusion,
  coverage: Coverage | undefined,
  differences: readonly Difference[],
) {
  const at = (paths: readonly string[] = []) => new Set(listedIn(paths, differences));
  const withReason = (...kinds: KeyReasonKind[]) =>
    at(reasons.flatMap(({ kind, path }) => (kinds.includes(kind) ? path : [])));

  return {
    causes: inferred ? new Set(causesOf(expected, differences)) : at(expected.paths),
    conditional: at(coverage?.conditional),
    unlisted: at(coverage?.unlisted),
    unset: at(inferred?.unset),
    converted: withReason("converted"),
    unmatched: withReason("unmatched"),
    doubted: withReason("suppressed", "unevaluated", "unrecorded", "live-only", "zero-value", "other-format"),
  };
}
