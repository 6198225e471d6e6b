// The headline and alerts of a plan. They use the same impact assessment as the gates.

import {
  happensTo,
  hasAction,
  hasPlanErrors,
  isAvoidable,
  isPast,
  modifiesObject,
} from "../../model/actions.js";
import { isDestroyed, isLost, lacksImpactFacts } from "../../model/impact.js";
import type { PlainPlan, Resource } from "../../model/report.js";
import { groupBy, groupRunsBy, sumBy } from "../../text/collections.js";
import { pluralize } from "../../text/strings.js";
import { PREDICTION_CAVEAT } from "../../tools/predictions.js";
import { code, enumerate, MAX_NAMED, rich } from "../rich-text.js";
import type { PlanAlert, PlanSummary, RichText, ViewOptions } from "../types.js";
import { isShownAsFragment } from "./fragment.js";
import { actionLabel, nameList } from "./heading.js";
import { impactKey, impactText, sharesImpact } from "./impact.js";
import { mayWeaken } from "./security.js";
import { actionTotals, arePast, headlineOf } from "./totals.js";

/** Groups of resources that one alert describes. */
const MAX_DETAILS = 5;

export const isCompletePlan = (report: PlainPlan): boolean =>
  !hasPlanErrors(report) && report.stacks.every(({ complete }) => complete);

export function planSummary(report: PlainPlan, options: ViewOptions = {}): PlanSummary {
  const changes = report.resources.filter(hasAction);
  const isComplete = isCompletePlan(report);
  const caveat = PREDICTION_CAVEAT[report.format];
  const isFragment = isShownAsFragment(report, options);
  const totals = actionTotals(report.resources);
  return {
    subject: caveat ? "Prediction" : arePast(report.resources) ? "Changes" : "Plan",
    headline: headlineOf(totals, report, { isComplete, isFragment }),
    totals,
    dataLoss: dataLossCounts(changes),
    alerts: [
      ...(isComplete || isFragment ? [] : [incompleteAlert(report)]),
      ...deploymentAlerts(report),
      ...impactAlerts(changes, isComplete, options),
      ...(report.stacks.length > 1 ? securityAlerts(changes) : []),
      ...(caveat ? [planAlert("prediction", "note", [caveat])] : []),
    ],
    remarks: impactRemarks(changes, options),
    isFragment,
  };
}

/** Each stack ranks its own changes, so one in the last stack would be out of sight. */
function securityAlerts(changes: readonly Resource[]): PlanAlert[] {
  const weakening = changes.filter(mayWeaken);
  return weakening.length === 0
    ? []
    : [planAlert("security", "note", rich`May weaken security: ${nameList(weakening)}.`)];
}

export const dataLossCounts = (changes: readonly Resource[]): PlanSummary["dataLoss"] => ({
  yes: sumBy(changes, ({ impact }) => Number(impact.dataLoss === "yes")),
  possible: sumBy(changes, ({ impact }) => Number(impact.dataLoss === "possible")),
});

export const planAlert = (kind: PlanAlert["kind"], level: PlanAlert["level"], text: RichText): PlanAlert => ({
  kind,
  level,
  text,
  details: [],
  resources: [],
});

function incompleteAlert(report: PlainPlan): PlanAlert {
  const { stacks, diagnostics } = report;
  const partial = stacks.filter(({ complete }) => !complete);
  const isSubset = partial.length > 0 && partial.length < stacks.length;
  const plan = isSubset ? rich`The plan for ${enumerate(partial, ({ name }) => code(name))}` : "The plan";
  const warning = "It may omit changes, including destructive ones.";
  if (report.format in PREDICTION_CAVEAT)
    return planAlert("failed", "danger", rich`The prediction is incomplete. ${warning}`);
  if (diagnostics.some(({ code }) => code === "plan-incomplete"))
    return planAlert("failed", "danger", rich`${plan} failed or is truncated. ${warning}`);
  return diagnostics.some(
    ({ document, severity, code }) => document === "plan" && severity === "error" && code !== "plan-fragment",
  )
    ? planAlert("incomplete", "danger", rich`${plan} could not be read in full. ${warning}`)
    : planAlert("incomplete", "warning", rich`${plan} is partial. ${warning}`);
}

const deploymentAlerts = ({ diagnostics }: PlainPlan): PlanAlert[] =>
  diagnostics.some(({ code }) => code === "deployment-fails")
    ? [planAlert("failed", "danger", ["The deployment is expected to fail. See the warnings."])]
    : [];

export function impactAlerts(
  changes: readonly Resource[],
  isComplete: boolean,
  { gated }: ViewOptions,
): PlanAlert[] {
  const byKind = groupBy(changes, (resource) => impactKind(resource, gated));
  const alerts = IMPACT_ALERTS.flatMap(([kind, level, describe]) => {
    const resources = byKind.get(kind);
    if (resources === undefined) return [];
    return { kind, level, text: [describe(resources.length)], ...impactDetails(resources) };
  });
  const destructive = changes.filter((resource) => isLost(resource) && !isPast(resource));
  const isStateless =
    isComplete && alerts.length === 0 && destructive.length > 0 && !changes.some(lacksImpactFacts);
  return [
    ...alerts,
    ...avoidableAlerts(destructive),
    ...(isStateless ? [planAlert("stateless", "note", ["No known stateful resources are destroyed."])] : []),
  ];
}

/** Without a gate, an unknown type gets a remark instead of an alert. */
export function impactRemarks(changes: readonly Resource[], { gated }: ViewOptions): RichText[] {
  const unknown = gated ? [] : changes.filter(lacksImpactFacts);
  return unknown.length === 0 ? [] : [unknownTypesText(unknown)];
}

const IMPACT_ALERTS: [PlanAlert["kind"], PlanAlert["level"], (count: number) => string][] = [
  ["data-loss", "danger", (count) => `Data loss in ${pluralize(count, "resource")}.`],
  ["possible-data-loss", "warning", (count) => `Possible data loss in ${pluralize(count, "resource")}.`],
  ["protected", "warning", (count) => `${pluralize(count, "stateful resource")} affected, with a safeguard.`],
  ["deferred", "warning", (count) => `${pluralize(count, "destructive change")} deferred to a later run.`],
];

function impactKind(resource: Resource, gated = false): PlanAlert["kind"] | null {
  const { impact, atStake } = resource;
  if (impact.dataLoss !== "no" && (gated || !lacksImpactFacts(resource)))
    return impact.dataLoss === "yes" ? "data-loss" : "possible-data-loss";
  if (impact.destruction === "deferred") return "deferred";
  return isDestroyed(resource) && atStake !== null && atStake.holdsData !== "no" ? "protected" : null;
}

function impactDetails(resources: readonly Resource[]): Pick<PlanAlert, "details" | "resources"> {
  const actionKey = (resource: Resource) => {
    const { action, certainty } = happensTo(resource);
    return `${action} ${certainty}`;
  };
  const groups = groupRunsBy(
    resources,
    (resource) => `${actionKey(resource)} ${impactKey(resource)}`,
    (a, b) => sharesImpact(a, b) && actionKey(a) === actionKey(b),
  );
  const shown = [...groups.values()].slice(0, MAX_DETAILS);
  const omitted = resources.length - sumBy(shown, ({ length }) => length);
  const details = shown.map(
    (group) => rich`${nameList(group)} (${actionLabel(group[0])})${groupImpact(group)}`,
  );
  return {
    details: omitted === 0 ? details : [...details, [pluralize(omitted, "more resource")]],
    resources: shown.flatMap((group) =>
      group.slice(0, group.length > MAX_NAMED + 1 ? MAX_NAMED : undefined).map(({ id }) => id),
    ),
  };
}

function groupImpact(group: [Resource, ...Resource[]]): RichText {
  const [first] = group;
  if (first.atStake !== null) return rich`: ${impactText(first)}`;
  if (first.impact.dataLoss === "no") return [];
  if (!first.impact.unknownType) return [": The effect on data is unknown."];
  return rich`: ${unknownTypesText(group)}`;
}

export function unknownTypesText(resources: readonly Resource[]): RichText {
  const types = [...new Set(resources.map(({ type }) => type))];
  const names = enumerate(types, (type) => (type === "" ? ["this resource"] : code(type)));
  return rich`It is unknown whether ${names} ${types.length === 1 ? "is" : "are"} stateful.`;
}

export const looksAvoidable = (resource: Resource): boolean =>
  modifiesObject(resource) && isAvoidable(resource);

function avoidableAlerts(destructive: readonly Resource[]): PlanAlert[] {
  const count = destructive.filter(looksAvoidable).length;
  if (count === 0) return [];
  const share = count === destructive.length ? "" : `${count} of `;
  const changes = pluralize(destructive.length, "destructive change");
  return [
    planAlert("avoidable", "note", rich`${share}${changes} ${count === 1 ? "looks" : "look"} avoidable.`),
  ];
}
