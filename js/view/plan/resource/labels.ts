// The name, symbol and action label of a resource.

import type { Action } from "../../../generated/types.js";
import {
  happensTo,
  hasAction,
  isDeclared,
  isInTemplate,
  isPast,
  isRevision,
  isRoutine,
} from "../../../model/actions.js";
import { dependsOnHiddenHandler } from "../../../model/buckets.js";
import { isNotableLoss } from "../../../model/impact.js";
import type { Resource } from "../../../model/report.js";
import { shortAddress, tableName } from "../../../text/names.js";
import { code, enumerate } from "../../rich-text.js";
import type { AttributeView, ResourceHeading, RichText } from "../../types.js";
import { spanText } from "../../values/display.js";
import { dataRiskOf } from "../summary/risks.js";

const ACTION_TERMS = {
  "no-op": { symbol: "", verb: "no changes", present: "no changes", noun: "change", past: "unchanged" },
  read: { symbol: "<=", verb: "read", present: "reads", noun: "read", past: "read" },
  import: { symbol: "<-", verb: "import", present: "imports", noun: "import", past: "imported" },
  create: { symbol: "+", verb: "create", present: "creates", noun: "creation", past: "created" },
  update: { symbol: "~", verb: "update", present: "updates", noun: "update", past: "updated" },
  replace: { symbol: "-/+", verb: "replace", present: "replaces", noun: "replacement", past: "replaced" },
  delete: { symbol: "-", verb: "destroy", present: "destroys", noun: "deletion", past: "deleted" },
  forget: {
    symbol: ".",
    verb: "remove from state",
    present: "removes from state",
    noun: "state removal",
    past: "removed from state",
  },
  move: { symbol: "->", verb: "move", present: "moves", noun: "move", past: "moved" },
} satisfies Record<
  Action | "move",
  { symbol: string; verb: string; present: string; noun: string; past: string }
>;

/** Returns the address for display. If `qualified`, it includes the stack in reports that have several. */
export function displayName(resource: Resource, qualified = true): string {
  const { address, qualifiedAddress, deposed, constructPath, constructName, shortName } = resource;
  const stack = resource.stackDisplayName ?? resource.stack;
  if (constructName) return qualified && qualifiedAddress ? `${stack}/${constructName}` : constructName;

  const ownName = shortName ?? shortAddress(address);
  const name = qualified && qualifiedAddress ? `[${stack}] ${ownName}` : ownName;
  if (constructPath) return `${name} [${constructPath}]`;
  return deposed === null ? name : `${name} (deposed ${deposed})`;
}

export const nameList = (resources: readonly Resource[], qualified = true): RichText =>
  enumerate(resources, (resource) => code(displayName(resource, qualified)));

export function resourceHeading(resource: Resource, qualified = false): ResourceHeading {
  const { address, constructName, type } = resource;
  const unusualOrder = unusualOrderOf(resource);
  return {
    id: resource.id,
    name: displayName(resource, qualified),
    ...(isInTemplate(resource) && { type }),
    ...(constructName && constructName !== address && { logicalId: address }),
    stack: resource.stack,
    action: happensTo(resource).action,
    symbol: symbolOf(resource),
    ...labelsOf(resource),
    ...(unusualOrder && { unusualOrder }),
    destructive: isNotableLoss(resource),
    dataLoss: dataLossOf(resource),
  };
}

/** A template's revision has a label of its own. Other tools keep their word for it. */
function labelsOf(resource: Resource): Pick<ResourceHeading, "label" | "isLabelNoun" | "routine"> {
  const label = actionLabel(resource);
  if (!isRoutine(resource) || happensTo(resource).action !== "replace") return { label };
  return isDeclared(resource)
    ? { label: revisionLabel(resource), isLabelNoun: true }
    : { label, routine: routineNoun(resource) };
}

export const routineNoun = (resource: Resource): string =>
  isRevision(resource) ? "new revision" : "new upload";

export const revisionLabel = (resource: Resource): string =>
  happensTo(resource).certainty === "possible" ? "possible new revision" : "new revision";

function dataLossOf(resource: Resource): ResourceHeading["dataLoss"] {
  if (resource.impact.dataLoss === "no") return "no";

  const risk = dataRiskOf(resource);
  if (risk === "unknown") return risk;
  if (dependsOnHiddenHandler(resource)) return "possible";
  if (risk === "possible-data-loss" && resource.impact.dataLoss === "yes") return "possible";
  return risk === "data-loss" || risk === "possible-data-loss" || risk === "standing"
    ? resource.impact.dataLoss
    : "no";
}

/** Two states do not show whether an object was destroyed. */
export const onlyLeftState = (resource: Resource): boolean =>
  isPast(resource) &&
  happensTo(resource).action === "delete" &&
  !happensTo(resource).reasons.includes("deleted");

/** The name of a single object, unless its address or one of its rows has it. */
export function objectNameOf(
  resources: readonly Resource[],
  rows: readonly AttributeView[],
): Pick<ResourceHeading, "objectName"> {
  const [resource] = resources;
  if (resources.length > 1 || !resource?.objectName) return {};

  const { address, objectName } = resource;
  const quoted = JSON.stringify(objectName);
  const isInAddress = address.includes(quoted) || address.split(/[.:[]/).includes(objectName);
  const isInRow = rows.some((row) =>
    [row.old, row.new].some((value) => value && spanText(value.spans) === quoted),
  );
  return isInAddress || isInRow ? {} : { objectName };
}

export const mayLoseData = ({ dataLoss }: ResourceHeading): boolean =>
  dataLoss === "yes" || dataLoss === "possible";

/** An action from a newer release is shown by its name. */
export const actionTerms = (action: Action | "move") =>
  ACTION_TERMS[action] ?? { symbol: "?", verb: action, present: action, noun: action, past: action };

function termsOf(resource: Resource) {
  const { action } = happensTo(resource);
  return actionTerms(action === "no-op" && resource.previousAddress !== null ? "move" : action);
}

function symbolOf(resource: Resource): string {
  const { action, order, reasons } = happensTo(resource);
  if (action !== "replace") return termsOf(resource).symbol;
  if (reasons.includes("forget")) return "./+";
  if (order === null && isOfPulumi(resource)) return "+-";
  return order === "create-first" ? "+/-" : "-/+";
}

const isOfPulumi = ({ address }: Resource): boolean => tableName(address) !== undefined;

/** The order of a replacement, unless it is unknown or the tool's usual one. */
export function unusualOrderOf(resource: Resource): string | undefined {
  const { action, order } = happensTo(resource);
  if (action !== "replace") return undefined;

  const usuallyCreatesFirst = isOfPulumi(resource) || isInTemplate(resource);
  if (usuallyCreatesFirst) return order === "delete-first" ? "deletes first" : undefined;
  return order === "create-first" ? "creates first" : undefined;
}

/** For example "replace" or "may update". As a `statement`, a definite action is "replaces". */
export function actionLabel(resource: Resource, form: "label" | "statement" = "label"): string {
  const { action, certainty, reasons } = happensTo(resource);
  const terms = onlyLeftState(resource) ? ACTION_TERMS.forget : termsOf(resource);
  if (certainty === "past") return terms.past;

  const wording = form === "label" ? "verb" : "present";
  const verb = terms[wording];
  const importing = ACTION_TERMS.import[wording];
  if (resource.deferred !== null) return `${verb}, deferred`;
  if (!hasAction(resource)) return verb;
  if (action !== "import" && reasons.includes("importing")) return `${importing} and ${verb}`;
  if (action === "replace" && reasons.includes("forget")) return `${verb} without destroying`;
  return certainty === "possible" ? `may ${terms.verb}` : verb;
}
