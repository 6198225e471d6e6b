// Builds the view of a whole report.

import { isSmall, mayOmitDeletions } from "../model/actions.js";
import type { PlainPlan, PlainReport } from "../model/report.js";
import { isWholePlan } from "../model/resources.js";
import { emptyList } from "../text/collections.js";
import { diagnosticRows } from "./diagnostics.js";
import { pairView } from "./pair/index.js";
import { sectionRows } from "./plan/outline/stack-rows.js";
import type { OutlinedStack } from "./plan/outline/stacks.js";
import { stacksOf } from "./plan/outline/stacks.js";
import { causesHeadline } from "./plan/summary/cause-count.js";
import { shownDiagnostics } from "./plan/summary/fragment.js";
import { riskView } from "./plan/summary/risk-view.js";
import { isCompletePlan, planSummary } from "./plan/summary/summary.js";
import { twinsText } from "./plan/summary/totals.js";
import { rich } from "./rich-text.js";
import { assetsHeadline } from "./template/asset-plan.js";
import type { PlanView, ReportView, ViewOptions } from "./types.js";

export function reportView(report: PlainReport, options: ViewOptions = {}): ReportView {
  return isWholePlan(report) && report.format !== "refused"
    ? planView(report, options)
    : pairView(report, options);
}

export function planView(report: PlainPlan, options: ViewOptions = {}): PlanView {
  const stacks = stacksOf(report, options);
  return {
    kind: "plan",
    ...planHeading(report, stacks, options),
    isSmall: isSmall(report),
    sections: stacks.map((stack) => ({
      ...stack.heading,
      ...sectionRows(stack, stack.outline, stack.options),
    })),
    resolved: emptyList(),
    diagnostics: diagnosticRows(shownDiagnostics(report, options), options),
  };
}

export type PlanHeading = Pick<PlanView, "causes" | "isIncomplete" | "summary" | "risk">;

/** The statements about a plan as a whole. */
export function planHeading(
  report: PlainPlan,
  stacks: readonly OutlinedStack[],
  options: ViewOptions,
): PlanHeading {
  const isComplete = isCompletePlan(report);
  const risk = riskView(report.resources, isComplete && !mayOmitDeletions(report), report.stacks);
  const isRoutine = isComplete && risk.worst === "none";
  const headline = isRoutine ? assetsHeadline(report, stacks) : risk.headline;
  return {
    causes: causesHeadline(stacks.map(({ outline }) => outline)),
    isIncomplete: !isComplete,
    summary: planSummary(report, options),
    risk: { ...risk, headline: headline.length > 0 ? rich`${headline}${twinsText(report)}` : [] },
  };
}
