// States the worst consequence of a plan or stack.

import { happensTo, hasAction, isPast } from "../../model/actions.js";
import { isLost, lacksImpactFacts } from "../../model/impact.js";
import type { Resource } from "../../model/report.js";
import { outermostModule } from "../../text/names.js";
import { pluralize } from "../../text/strings.js";
import { code, enumerate, joinRich, rich } from "../rich-text.js";
import type { RichText, RiskView } from "../types.js";
import { actionTerms, displayName, nameList } from "./heading.js";
import { mayWeaken } from "./security.js";
import { looksAvoidable, unknownTypesText } from "./summary.js";

type Risk = RiskView["worst"];

/** Worst first. */
export const RISKS: readonly Risk[] = [
  "data-loss",
  "not-copied",
  "possible-data-loss",
  "destruction",
  "security",
  "none",
];

const DATA_LABELS: Partial<Record<Risk, string>> = {
  "data-loss": "Data loss",
  "not-copied": "Data is not copied",
  "possible-data-loss": "Possible data loss",
};

export const hasDataRisk = ({ worst }: RiskView): boolean => worst in DATA_LABELS;

export function riskView(resources: readonly Resource[], isComplete: boolean): RiskView {
  const changes = resources.filter(hasAction);
  const unknown = changes.filter(lacksImpactFacts);
  const affected: Record<Risk, Resource[]> = {
    "data-loss": changes.filter(({ impact }) => impact.dataLoss === "yes"),
    "not-copied": changes.filter(leavesDataBehind),
    "possible-data-loss": changes.filter(
      (each) => each.impact.dataLoss === "possible" && !lacksImpactFacts(each),
    ),
    destruction: changes.filter((each) => isLost(each) && !isPast(each)),
    security: changes.filter(mayWeaken),
    none: [],
  };
  const worst = RISKS.find((risk) => affected[risk].length > 0) ?? "none";
  const possible = worst === "possible-data-loss" ? 0 : affected["possible-data-loss"].length;
  const notCopied = worst === "not-copied" ? 0 : affected["not-copied"].length;
  const otherLabel = destructionLabel(affected.destruction, isComplete && unknown.length === 0);
  return {
    worst,
    headline: headlineOf(worst, affected[worst]),
    security: securityText(changes, worst),
    data: joinRich([
      notCopied === 0 ? [] : [`Data is not copied in ${pluralize(notCopied, "other replacement")}.`],
      possible === 0 ? [] : [`Possible data loss in ${pluralize(possible, "resource")}.`],
      unknown.length === 0 ? [] : unknownTypesText(unknown),
      worst === "destruction" && isComplete && unknown.length === 0 ? [`${otherLabel}.`] : [],
    ]),
    label: (DATA_LABELS[worst] ?? otherLabel) + (affected.security.length > 0 ? "; may weaken security" : ""),
  };
}

function destructionLabel(destroyed: readonly Resource[], isKnown: boolean): string {
  if (!isKnown) return "Unknown effect on data";
  const stateful = destroyed.filter(({ atStake }) => atStake !== null && atStake.holdsData !== "no").length;
  return stateful === 0
    ? "No known data loss"
    : `${pluralize(stateful, "stateful resource")} affected, with a safeguard`;
}

/** Whether a safeguard keeps the old data, but the replacement does not get it. */
function leavesDataBehind(resource: Resource): boolean {
  const { atStake, impact } = resource;
  if (atStake?.holdsData !== "surely" || impact.dataLoss !== "no") return false;
  return happensTo(resource).action === "replace" && !atStake.ending.startsWith("refused");
}

function headlineOf(risk: Risk, resources: readonly Resource[]): RichText {
  const [first] = resources;
  if (first === undefined) return [];
  if (risk === "destruction") return destructionText(resources);
  if (risk === "security") return [`${pluralize(resources.length, "change")} may weaken security`];
  const name = code(displayName(first));
  if (risk === "not-copied") {
    return resources.length === 1
      ? rich`${name} ${fateOf(first)}, and its data is not copied`
      : rich`Data is not copied in ${resources.length} replacements${typesText(resources)}`;
  }
  const label = DATA_LABELS[risk] ?? "";
  return resources.length === 1
    ? rich`${label}: ${name} ${fateOf(first)}`
    : rich`${label} in ${resources.length} resources${typesText(resources)}`;
}

function typesText(resources: readonly Resource[]): RichText {
  const types = [...new Set(resources.map(({ type }) => type))];
  return types.includes("") ? [] : rich`: ${enumerate(types, code)}`;
}

/** For example "will be replaced". */
function fateOf(resource: Resource): string {
  const { action, certainty } = happensTo(resource);
  const { past } = actionTerms(action);
  if (isPast(resource)) return `was ${past}`;
  const fate = `${certainty === "possible" ? "may" : "will"} be ${action === "delete" ? "destroyed" : past}`;
  return resource.deferred === null ? fate : `${fate} in a later run`;
}

/** For example "6 destructive changes in `module.alb`; 4 look avoidable". */
function destructionText(resources: readonly Resource[]): RichText {
  const [first] = resources;
  if (first && resources.length === 1)
    return rich`${code(displayName(first))} ${fateOf(first)}${avoidableText(resources)}`;
  const outcomes = resources.map(happensTo);
  const noun = outcomes.every(({ action }) => action === "replace") ? "replacement" : "destructive change";
  const possible = outcomes.filter(({ certainty }) => certainty === "possible").length;
  const count =
    possible === resources.length
      ? pluralize(possible, `possible ${noun}`)
      : `${possible > 0 ? "Up to " : ""}${pluralize(resources.length, noun)}`;
  const module = outermostModule(first?.address ?? "");
  const isInModule = module !== "" && resources.every(({ address }) => outermostModule(address) === module);
  return rich`${count}${isInModule ? rich` in ${code(module)}` : ""}${avoidableText(resources)}`;
}

function avoidableText(resources: readonly Resource[]): string {
  const count = resources.filter(looksAvoidable).length;
  if (count === 0) return "";
  if (count === resources.length) return count === 1 ? "; it looks avoidable" : "; all look avoidable";
  return `; ${count} ${count === 1 ? "looks" : "look"} avoidable`;
}

function securityText(changes: readonly Resource[], worst: Risk): RichText {
  const settings = changes.flatMap(({ securityChanges }) => securityChanges);
  const weakening = settings.filter((setting) => setting.mayWeaken);
  if (weakening.length === 0)
    return settings.length === 0 || worst in DATA_LABELS ? [] : ["Changes security settings."];
  const grants = enumerate([...new Set(weakening.flatMap((setting) => setting.grants))], code);
  if (worst === "security") return grants.length === 0 ? [] : rich`Adds ${grants}.`;
  const withoutGrants = changes.filter(
    (each) => mayWeaken(each) && each.securityChanges.every((setting) => setting.grants.length === 0),
  );
  if (grants.length === 0) return rich`May weaken security: ${nameList(withoutGrants)}.`;
  const others = withoutGrants.length === 0 ? "" : rich`; see also ${nameList(withoutGrants)}`;
  return rich`May weaken security: adds ${grants}${others}.`;
}
