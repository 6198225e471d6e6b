// The page's single verdict on two documents: a name, its reason and a footnote.

import { conclusionOf } from "../../compat/conclusion.js";
import type { ComparedResource } from "../../model/report.js";
import { isLess } from "../../model/verdict.js";
import { capitalize, withPeriod } from "../../text/strings.js";
import { joinRich, rich } from "../rich-text.js";
import type { PairVerdict, RichText } from "../types.js";
import { verdictLabel } from "./verdict.js";

export interface PairSummary {
  /** For example "Spurious replacement". */
  name: string;
  reason: RichText;
  /** For example "Based on your rules and a strict comparison." */
  basis: string;
  /** The verdict once the user's rules apply, such as "UPDATE OR REPLACE". */
  withRules: string;
}

export function pairSummary(
  resource: ComparedResource,
  { name, detail, explanation }: PairVerdict,
): PairSummary {
  const { expected, normalized, withRules, inferred } = conclusionOf(resource);
  const { verdict, coverage } = resource;
  const isLowered = !inferred && expected.verdict !== "rejected" && isLess(verdict.action, expected.action);
  const label = verdictLabel(withRules ?? (isLowered ? normalized : expected));
  const hasRuleOutcome = isLowered || withRules !== null;
  const premise = inferred
    ? "the inferred type and "
    : hasRuleOutcome || coverage?.hasCostRules
      ? "your rules and "
      : "";
  return {
    name,
    reason: joinRich([
      detail === "" ? [] : [withPeriod(capitalize(detail))],
      explanation,
      expected.action === "replace" && verdict.deleteBeforeReplace
        ? ["The old resource is destroyed first."]
        : [],
      hasRuleOutcome ? rich`With your rules: ${label.toLowerCase()}.` : [],
    ]),
    basis: `Based on ${premise}${(inferred ?? coverage)?.source ?? "a strict comparison"}.`,
    withRules: label,
  };
}
