// @ts-check
// The card of one resource: its action, its cause, its values and the advice.

import { element } from "./element.js";
import { valuesView } from "./values.js";

/** @import { Fix, PlainPlan, PlanCause, Resource } from "whyreplace" */

const ADVICE_LABELS = { recommended: "Fix", "if-unintended": "If unintended", "if-intended": "If intended" };

/**
 * An entry of a tool's own list may state no action. The rules then decide.
 * @param {Resource} resource
 */
const outcomeOf = (resource) => resource.happens ?? resource.verdict;

/** @param {Resource} resource */
const keepsObject = (resource) => ["no-op", "read"].includes(outcomeOf(resource).action);

/** @param {Resource} resource */
export const isChange = (resource) => !keepsObject(resource) || resource.previousAddress !== null;

/** @param {Resource} resource */
export const isDestructive = (resource) => ["replace", "delete"].includes(outcomeOf(resource).action);

/** @param {Resource} resource */
export function nameOf({ shortName, constructName, address, deposed }) {
  const name = shortName ?? constructName ?? address;
  return deposed === null ? name : `${name} (deposed ${deposed})`;
}

/**
 * The label of a change, such as "replace" or "possible update".
 * @param {Resource} resource
 */
export function actionOf(resource) {
  if (keepsObject(resource)) return "move";

  const { action, certainty } = outcomeOf(resource);
  const label = certainty === "possible" ? `possible ${action}` : action;
  return resource.deferred === null ? label : `deferred ${label}`;
}

/**
 * @param {Resource} resource
 * @param {PlainPlan} plan
 * @param {Set<string>} shownAdvice The advice of earlier cards. This card adds its own.
 */
export function cardView(resource, plan, shownAdvice) {
  const badge = element("b", [actionOf(resource)], outcomeOf(resource).action);
  const stack = plan.stacks.length > 1 ? ` in ${resource.stack}` : "";
  const card = element("article", [element("h2", [badge, ` ${nameOf(resource)}${stack}`])]);

  const cause = plan.causes.find(({ forces }) => forces.includes(resource.id));
  const origin = originOf(resource, cause, plan);
  if (origin !== undefined) card.append(element("p", [origin]));

  card.append(valuesView(resource, isDestructive(resource)));

  // One fix can cover many resources, as the `moved` block of a renamed module does, so show it only once.
  for (const fix of adviceFor(resource, cause)) {
    const content = fix.snippets[0]?.code ?? fix.text;
    if (!shownAdvice.has(content)) card.append(adviceView(fix));
    shownAdvice.add(content);
  }
  return card;
}

/**
 * Says where a change comes from, if the plan shows that.
 * @param {Resource} resource
 * @param {PlanCause | undefined} cause
 * @param {PlainPlan} plan
 */
function originOf({ previousAddress, successor, causedBy, stack }, cause, { resources }) {
  if (previousAddress !== null) return `Moves from ${previousAddress}`;

  const renamed = resources.find(({ id }) => id === successor);
  if (renamed) return `Likely successor: ${nameOf(renamed)}`;

  if (causedBy) {
    const root = resources.find((each) => each.stack === stack && each.address === causedBy.address);
    return `Follows from ${root ? nameOf(root) : causedBy.address}`;
  }

  if (cause === undefined || cause.sources.length === 0) return undefined;
  const sources = cause.sources.map(({ block, name }) => `${block} ${name}`.trim()).join(", ");
  return cause.probable ? `Likely follows from ${sources}` : `Follows from ${sources}`;
}

/**
 * A cause's advice takes the place of its resources' own. A resource that only follows from another gets
 * none.
 * @param {Resource} resource
 * @param {PlanCause | undefined} cause
 */
function adviceFor(resource, cause) {
  if (cause === undefined) return [];

  const fixes = cause.fixes.length > 0 ? cause.fixes : resource.fixes;
  return fixes.filter(({ primary }) => primary);
}

/** @param {Fix} fix */
function adviceView({ when, text, cost, snippets: [snippet] }) {
  const prose = `${ADVICE_LABELS[when] ?? "Advice"}: ${text} ${cost}`.replaceAll("`", "");
  const view = element("section", [element("p", [prose])], "advice");
  if (snippet) view.append(element("pre", [snippet.code]));
  return view;
}
