// Builds the view of a whole report.

import { hasPlanErrors, isQuestion, isSmall } from "../model/actions.js";
import type { PlainPlan, PlainReport, Resource } from "../model/report.js";
import { isWholePlan } from "../model/resources.js";
import { emptyList, groupBy } from "../text/collections.js";
import { diagnosticRows } from "./diagnostics.js";
import { pairView } from "./pair/index.js";
import { listedDrift } from "./plan/drift.js";
import { shownDiagnostics } from "./plan/fragment.js";
import { causesHeadline } from "./plan/headline.js";
import { type Outline, outlineOf, stackOutlines } from "./plan/outline.js";
import { riskView } from "./plan/risk-view.js";
import { sectionRows } from "./plan/section.js";
import { isCompletePlan, planSummary } from "./plan/summary.js";
import { actionTotals, headlineOf, otherChanges } from "./plan/totals.js";
import { code } from "./rich-text.js";
import type { PlanView, ReportView, SectionView, ViewOptions } from "./types.js";

export function reportView(report: PlainReport, options: ViewOptions = {}): ReportView {
  return isWholePlan(report) && report.format !== "refused"
    ? planView(report, options)
    : pairView(report, options);
}

export function planView(report: PlainPlan, options: ViewOptions = {}): PlanView {
  const summary = planSummary(report, options);
  const outlines = stackOutlines(report);
  const isReview = options.isReview || options.gated || !isQuestion(report);
  return {
    kind: "plan",
    causes: causesHeadline([...outlines.values()]),
    isSmall: isSmall(report),
    isIncomplete: !isCompletePlan(report),
    summary,
    risk: riskView(report.resources, isCompletePlan(report)),
    sections: stackSections(report, outlines, summary.isFragment, { ...options, isReview }),
    resolved: emptyList(),
    diagnostics: diagnosticRows(shownDiagnostics(report, options), options),
  };
}

function stackSections(
  report: PlainPlan,
  outlines: ReadonlyMap<string, Outline>,
  isFragment: boolean,
  { verbose, isReview }: ViewOptions,
): SectionView[] {
  const byStack = (list: readonly Resource[]) => groupBy(list, ({ stack }) => stack);
  const [resources, drift, outputs] = [
    byStack(report.resources),
    byStack(report.drift),
    byStack(report.outputs),
  ];
  const stacks = new Map(report.stacks.map((stack) => [stack.name, stack]));
  const names = new Set([resources, stacks, drift, outputs].flatMap((map) => [...map.keys()]));
  // An error that no stack accounts for could belong to any of them.
  const hasStrayError = hasPlanErrors(report) && report.stacks.every(({ complete }) => complete);
  return [...names].map((name) => {
    const { tool, complete = false } = stacks.get(name) ?? {};
    const contents = {
      resources: resources.get(name) ?? [],
      drift: drift.get(name) ?? [],
      outputs: outputs.get(name) ?? [],
    };
    const isComplete = complete && !hasStrayError;
    const totals = actionTotals(contents.resources);
    const others = otherChanges({ ...contents, drift: listedDrift(contents, tool), diagnostics: [] });
    const headline = headlineOf(totals, others, { isComplete, isFragment });
    return {
      title: names.size > 1 ? code(name) : [],
      stack:
        names.size > 1
          ? {
              name,
              isUnchanged: isComplete && totals.length + others.length === 0,
              isComplete,
              risk: riskView(contents.resources, isComplete),
            }
          : null,
      headline,
      ...sectionRows(contents, outlines.get(name) ?? outlineOf([], []), {
        verbose,
        tool,
        isQuestion: !isReview,
        isReview,
        isFragment,
      }),
    };
  });
}
