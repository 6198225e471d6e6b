// The page's single verdict on two documents: a name, its reason and a footnote.

import type { Conclusion, Prediction } from "../../generated/types.js";
import { conclusionOf, lacksSchema } from "../../model/conclusion.js";
import { withoutOpenKeys } from "../../model/open-keys.js";
import type { ComparedResource } from "../../model/report.js";
import { isLess } from "../../model/verdict.js";
import { capitalize, joined, pluralize, withPeriod } from "../../text/strings.js";
import { joinRich } from "../rich-text.js";
import type { PairVerdict, RichText } from "../types.js";
import { mayOpenKeyPreventUpdate } from "./headline.js";
import { AFTER_NORMALIZING, AS_WRITTEN, verdictLabel } from "./verdict.js";

export interface PairSummary {
  /** For example "Spurious replacement". */
  name: string;
  reason: RichText;
  /** For example "Based on your rules and a strict comparison." */
  basis: string;
  /** The outcomes as written and after normalizing. Empty if normalizing changes nothing. */
  stages: Stage[];
  /** The outcome that decides the symbol and the color. */
  sign: Pick<Prediction, "verdict" | "action">;
}

export interface Stage extends Pick<Prediction, "verdict" | "action"> {
  name: string;
  text: string;
}

function stagesOf({ expected, normalized }: Conclusion): Stage[] {
  const isStillOpen = normalized.verdict === "update-or-replace";
  const hasFewerKeys = isStillOpen && normalized.paths.length < expected.paths.length;
  if (
    expected.verdict === "rejected" ||
    (verdictLabel(expected) === verdictLabel(normalized) && !hasFewerKeys)
  )
    return [];

  const stage = (name: string, prediction: Prediction): Stage => ({
    name,
    verdict: prediction.verdict,
    action: prediction.action,
    text: capitalize(verdictLabel(prediction).toLowerCase()),
  });
  const after = stage(AFTER_NORMALIZING, normalized);
  if (isStillOpen) after.text = pluralize(normalized.paths.length, "key still differs", "keys still differ");
  return [stage(AS_WRITTEN, expected), after];
}

/** It is undecided if the open keys alone make a change, or could turn an update into a replacement. */
function signOf(conclusion: Conclusion): PairSummary["sign"] {
  const { verdict, action } = withoutOpenKeys(conclusion).expected;
  const restsOnOpenKeys = action === "no-op" || (action === "update" && mayOpenKeyPreventUpdate(conclusion));
  const isUndecided = conclusion.open !== undefined && verdict !== "rejected" && restsOnOpenKeys;
  return { verdict: isUndecided ? "update-or-replace" : verdict, action };
}

export function pairSummary(
  resource: ComparedResource,
  { name, detail, explanation }: PairVerdict,
): PairSummary {
  const conclusion = conclusionOf(resource);
  const { expected, withRules, inferred } = conclusion;
  const { verdict, coverage } = resource;
  const isLowered = !inferred && expected.verdict !== "rejected" && isLess(verdict.action, expected.action);
  const source = lacksSchema(conclusion) ? null : (inferred ?? coverage)?.source;
  const premises = [
    (isLowered || withRules !== null || coverage?.hasCostRules) && "your rules",
    inferred !== undefined && "the inferred type",
    lacksSchema(conclusion) && "the rules for any object's metadata",
    source ?? "a strict comparison",
  ];

  return {
    name,
    reason: joinRich([
      detail === "" ? [] : [withPeriod(capitalize(detail))],
      explanation,
      expected.action === "replace" && verdict.deleteBeforeReplace
        ? ["The old resource is destroyed first."]
        : [],
    ]),
    basis: `Based on ${joined(premises.filter((each) => typeof each === "string"))}.`,
    stages: stagesOf(conclusion),
    sign: signOf(conclusion),
  };
}
