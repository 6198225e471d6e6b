// Words the core's conclusion about two documents: a headline, at most two outcomes and a fix.

import type { Conclusion, PredictedVerdict, Prediction } from "../../generated/types.js";
import { conclusionOf } from "../../model/conclusion.js";
import { type Difference, isServerSet } from "../../model/differences.js";
import { isTypeMismatch } from "../../model/labels.js";
import type { ComparedResource } from "../../model/report.js";
import { rowsOf } from "../../model/rows.js";
import { ACTION, isLess, ORDER } from "../../model/verdict.js";
import { pluralize, textFor } from "../../text/strings.js";
import { PAIR_TOOL_NAMES } from "../../tools/index.js";
import { joinRich, rich } from "../rich-text.js";
import type { OutcomeView, PairVerdict, VerdictOptions } from "../types.js";
import { explanationText } from "./explanation.js";
import { eachKeyText, fixSections } from "./fix.js";
import { changedHeadline, type Headline, unchangedHeadline } from "./headline.js";

export const AS_WRITTEN = "As written";
export const AFTER_NORMALIZING = "After normalizing";

const VERDICT = {
  "no-change": ACTION["no-op"],
  "likely-no-change": "LIKELY NO CHANGE",
  update: ACTION.update,
  "likely-update": "LIKELY UPDATE",
  "update-or-replace": "UPDATE OR REPLACE",
  "likely-replace": "LIKELY REPLACE",
  replace: ACTION.replace,
  rejected: "REJECTED",
  create: ACTION.create,
  delete: ACTION.delete,
} satisfies Record<PredictedVerdict, string>;

/** "Possibly" takes the place of "likely". */
const UNHEDGED: Partial<Record<PredictedVerdict, string>> = {
  "likely-no-change": "NO CHANGE",
  "likely-update": "UPDATE",
  "likely-replace": "REPLACE",
};

export function pairVerdict(
  resource: ComparedResource,
  differences: readonly Difference[],
  isIdentical = false,
  options: VerdictOptions = {},
): PairVerdict {
  const conclusion = conclusionOf(resource);
  const compared = differences.filter((difference) => difference.class !== "ignored");
  const hasBothSides = resource.plain.action === "update" || resource.plain.action === "replace";
  const mismatches = rowsOf(resource).filter(isTypeMismatch);
  const {
    name,
    detail = "",
    counted = [],
  }: Headline = hasBothSides && compared.length > 0
    ? changedHeadline(conclusion, compared, mismatches.length)
    : { name: unchangedHeadline(resource, conclusion, isIdentical) };

  const coverage = conclusion.inferred ?? resource.coverage;
  const unset = coverage?.unset.length ?? 0;
  const ignored = resource.counts.ignored - unset - differences.filter(isServerSet).length;

  return {
    headline: detail === "" ? name : `${name}: ${detail}`,
    name,
    detail: counted.length > 0 && options.surface === "page" ? "" : detail,
    explanation: joinRich([
      counted,
      explanationText(conclusion, resource.coverage, compared, mismatches, options),
      // The page's table lists or counts them.
      ignored > 0 && options.surface !== "page"
        ? rich`${pluralize(ignored, "difference")} ignored by rule.`
        : [],
    ]),
    ...outcomes(resource, conclusion),
    fix: fixSections(conclusion, coverage?.type ?? "", options),
  };
}

function outcomes(
  resource: ComparedResource,
  { tool, expected, normalized, withRules }: Conclusion,
): Pick<PairVerdict, "outcomes" | "note"> {
  const isSpurious = expected.verdict !== "rejected" && isLess(normalized.action, expected.action);
  const prefix = isSpurious ? `${normalized.isAssumed ? "likely " : ""}spurious: ` : "";
  const first = outcomeView(
    tool === null ? AS_WRITTEN : textFor(PAIR_TOOL_NAMES, tool),
    expected,
    resource,
    prefix,
  );
  const second = outcomeView(AFTER_NORMALIZING, normalized, resource);
  const third = withRules && outcomeView("With your rules", withRules, resource);
  return {
    outcomes: first.text === second.text || expected.verdict === "rejected" ? [first] : [first, second],
    note: third ? rich`${third.name} alone: ${third.text} (${third.detail}).` : [],
  };
}

function outcomeView(
  name: string,
  prediction: Prediction,
  resource: ComparedResource,
  prefix = "",
): OutcomeView {
  const { verdict, action, certainty, atLeast, paths } = prediction;
  const keys = eachKeyText(paths.length > 0 || action !== "replace" ? paths : resource.plain.replaces);
  const details = [
    keys.length === 0 ? [] : rich`${prefix}${keys}`,
    action === "replace" && resource.verdict.deleteBeforeReplace ? [ORDER["delete-first"]] : [],
    isPossible(prediction) ? rich`at least ${textFor(ACTION, atLeast)}` : [],
  ];
  return {
    name,
    action,
    certainty,
    verdict,
    text: verdictLabel(prediction),
    detail: joinRich(details, "; "),
  };
}

const isPossible = ({ certainty, verdict }: Prediction): boolean =>
  certainty === "possible" && verdict !== "rejected";

export function verdictLabel(prediction: Prediction): string {
  const label = textFor(VERDICT, prediction.verdict);
  return isPossible(prediction) ? `possibly ${UNHEDGED[prediction.verdict] ?? label}` : label;
}
