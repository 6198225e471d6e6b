// Builds the view of a new plan relative to a previous one.

import { happensTo, hasAction, mayOmitDeletions } from "../../../model/actions.js";
import {
  areComparable,
  type ComparedPlans,
  type Fate,
  type Loss,
  type Obstacle,
} from "../../../model/compared-plans.js";
import { isLost } from "../../../model/impact.js";
import type { Resource } from "../../../model/report.js";
import { groupBy, truncate } from "../../../text/collections.js";
import { pluralize } from "../../../text/strings.js";
import { diagnosticRows } from "../../diagnostics.js";
import { limitOf } from "../../limits.js";
import { code, enumerate, fromMarkup, joinRich, rich } from "../../rich-text.js";
import type { PlanAlert, PlanSummary, PlanView, RichText, ViewOptions } from "../../types.js";
import { outlineOf } from "../outline/outline.js";
import { sectionRows } from "../outline/stack-rows.js";
import { actionLabel, displayName } from "../resource/labels.js";
import { hasDataRisk, riskView } from "./risk-view.js";
import { risksOf } from "./risks.js";
import { dataLossCounts, planAlert, riskAlerts, riskRemarks } from "./summary.js";
import { actionTotals } from "./totals.js";

const OBSTACLE_TEXT = {
  refused: "These plans cannot be compared: one of them could not be read.",
  "other-tool": "These plans cannot be compared: they come from different tools.",
  "other-stack":
    "These plans cannot be compared: their resources or resource IDs differ. They may belong to different stacks, or an apply may have run between them.",
  "no-overlap":
    "These plans cannot be compared: they change no resource in common. If they belong to one stack, include the `Refreshing state...` lines, or compare saved plans as JSON.",
  incomplete: "At least one plan is incomplete. It may omit changes, including destructive ones.",
  applied:
    "The state changed between these plans. Resources that the previous plan destroys may already be gone.",
} satisfies Record<Obstacle, string>;

const withFate = ({ losses }: ComparedPlans, ...fates: Fate[]): Loss[] =>
  losses.filter(({ fate }) => fates.includes(fate));

type TitledResources = [title: string, resources: Resource[]];

const withFateNow = (plans: ComparedPlans, fate: Fate): Resource[] =>
  withFate(plans, fate).flatMap((loss) => loss.new ?? []);

const newLosses = (plans: ComparedPlans): Resource[] => [
  ...withFateNow(plans, "new"),
  ...plans.newChanges.filter(isLost),
];

/** Returns the changes that the headline counts as new or remaining, by title. */
export const destructiveCategories = (plans: ComparedPlans): TitledResources[] => [
  ["New destructive changes", newLosses(plans)],
  ["Now destroyed instead of replaced", withFateNow(plans, "now-deleted")],
  ["Now replaced instead of destroyed", withFateNow(plans, "now-replaced")],
  ["Remaining from the previous plan", withFateNow(plans, "same")],
];

/** Returns the changes of the new plan by section title. */
const categoriesOf = (plans: ComparedPlans): TitledResources[] => [
  ...destructiveCategories(plans),
  ["Other new changes", plans.newChanges.filter((resource) => !isLost(resource))],
];

/** For resources that no row shows, or identifies as new. It names as many as a list would. */
export const allNames = (resources: readonly Resource[], options: ViewOptions = {}): RichText =>
  enumerate(resources, (each) => code(displayName(each)), { limit: limitOf("listed", options) });

export function comparisonSummary(plans: ComparedPlans, options: ViewOptions = {}): PlanSummary {
  const { obstacle } = plans;
  const isComparable = areComparable(plans);
  const changes = isComparable ? categoriesOf(plans).flatMap(([, resources]) => resources) : [];
  const unconfirmed = isComparable ? withFate(plans, "open") : [];
  const risks = risksOf(changes);

  return {
    subject: "Destructive changes",
    headline: isComparable ? comparisonHeadline(plans) : "Not compared",
    totals: actionTotals(changes),
    dataLoss: dataLossCounts(changes),
    alerts: [
      ...(obstacle === null ? [] : [obstacleAlert(obstacle, unconfirmed, options)]),
      ...riskAlerts(
        changes,
        risks,
        obstacle === null && unconfirmed.length === 0 && !mayOmitDeletions(plans),
        options,
      ),
      ...(obstacle === "applied" ? [] : unconfirmedAlerts(unconfirmed, options)),
    ],
    remarks: riskRemarks(risks, options),
    isFragment: false,
  };
}

/** After an apply, this names the resources that may be gone. */
function obstacleAlert(obstacle: Obstacle, unconfirmed: readonly Loss[], options: ViewOptions): PlanAlert {
  const named = obstacle === "applied" ? unconfirmed.flatMap(({ old }) => old ?? []) : [];
  const details = named.length > 0 ? [allNames(named, options)] : [];
  return { ...planAlert("obstacle", "danger", fromMarkup(OBSTACLE_TEXT[obstacle])), details };
}

function comparisonHeadline(plans: ComparedPlans): string {
  const isCertain = plans.obstacle === null;
  const counts = Object.entries({
    new: newLosses(plans).length,
    remaining: withFate(plans, "same", "now-deleted", "now-replaced").length,
    unconfirmed: withFate(plans, "open").length,
    "no longer planned": withFate(plans, "gone").length,
  });
  if (counts.every(([, count]) => count === 0)) return isCertain ? "None in either plan" : "Unknown";

  const shown = counts.filter(([name, count]) => count > 0 || (isCertain && name === "new"));
  return shown.map(([name, count]) => `${count} ${name}`).join(", ");
}

const UNCONFIRMED_TEXT = {
  missing: "no longer managed, or missing from the new plan",
  applied: "the previous change may already have been made",
  read: "only refreshed",
  deferred: "deferred to a later run",
  created: "no longer in state, and planned for creation",
};

function unconfirmedReason({ new: now }: Loss): keyof typeof UNCONFIRMED_TEXT {
  if (now === null) return "missing";
  if (now.deferred !== null) return "deferred";

  const { action } = happensTo(now);
  if (action === "create") return "created";
  return action === "read" ? "read" : "applied";
}

function unconfirmedAlerts(losses: readonly Loss[], options: ViewOptions): PlanAlert[] {
  if (losses.length === 0) return [];

  const groups = groupBy(losses, unconfirmedReason);
  const details = [...groups].map(
    ([reason, group]) =>
      rich`${allNames(
        group.flatMap(({ old }) => old ?? []),
        options,
      )}: ${UNCONFIRMED_TEXT[reason]}`,
  );
  const text = rich`The new plan does not confirm that ${pluralize(losses.length, "resource")} will be kept.`;
  return [{ ...planAlert("incomplete", "warning", text), details }];
}

export function comparedPlansView(plans: ComparedPlans, { verbose, gated }: ViewOptions = {}): PlanView {
  const isComparable = areComparable(plans);
  const options = { verbose, isReview: true, qualified: true, shownAdvice: new Map<string, Resource>() };
  const categories = isComparable ? categoriesOf(plans).filter(([, { length }]) => length > 0) : [];

  const isComplete = plans.obstacle === null && withFate(plans, "open").length === 0;
  const risk = riskView(
    categories.flatMap(([, resources]) => resources),
    isComplete && !mayOmitDeletions(plans),
  );

  return {
    kind: "plan",
    causes: "",
    isSmall: false,
    isIncomplete: plans.obstacle === "incomplete" || plans.obstacle === "refused",
    summary: comparisonSummary(plans, { gated, verbose }),
    risk: {
      ...risk,
      headline: [],
      data: joinRich([hasDataRisk(risk) ? rich`${risk.headline}.` : [], risk.data]),
    },
    sections: categories.map(([title, resources]) => ({
      title: [title],
      stack: null,
      headline: actionTotals(resources)
        .map(({ text }) => text)
        .join(", "),
      ...sectionRows({ resources, drift: [], outputs: [] }, outlineOf(resources, plans.causes), options),
    })),
    resolved: truncate(isComparable ? withFate(plans, "gone") : [], limitOf("listed", options), resolvedText),
    diagnostics: diagnosticRows(plans.diagnostics, options),
  };
}

function resolvedText({ old, new: now }: Loss): RichText {
  if (old === null) return [];
  const name = displayName(old);
  const outcome = now !== null && hasAction(now) ? actionLabel(now) : "no changes";
  const move = now !== null && displayName(now) !== name ? rich`, moved to ${code(displayName(now))}` : "";
  return rich`${code(name)} (was: ${actionLabel(old)}; now: ${outcome}${move})`;
}
