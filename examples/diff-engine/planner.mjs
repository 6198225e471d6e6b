// @ts-check
// Plans a deployment as a list that whyreplace can review.

import { diff, unknown } from "whyreplace/diff";
import { replacer, rules } from "./rules.mjs";

/** @typedef {import("whyreplace").PlanEntry} PlanEntry */
/** @typedef {{ type: string, id: string } & Record<string, unknown>} Resource A property may refer to another resource. */
/** @typedef {{ type: string, inputs: object, live: object }} Deployed The last inputs, and the API's response now. */

const STATEFUL_TYPES = ["Database"];

/** The tool never deletes these. It leaves the old object in place. */
const RETAINED_TYPES = ["Database"];

/**
 * @param {readonly Resource[]} desired
 * @param {ReadonlyMap<string, Deployed>} deployed By ID.
 * @returns {PlanEntry[]}
 */
export function plan(desired, deployed) {
  /** @type {Map<string, PlanEntry>} */
  const entries = new Map();
  for (const resource of inDependencyOrder(desired)) {
    entries.set(resource.id, planResource(resource, deployed.get(resource.id), entries));
  }

  for (const [address, { type, inputs }] of deployed) {
    if (entries.has(address)) continue;
    const stateful = STATEFUL_TYPES.includes(type);
    const retain = RETAINED_TYPES.includes(type);
    entries.set(address, { address, type, action: "delete", stateful, retain, old: inputs });
  }
  return [...entries.values()];
}

/**
 * @param {Resource} resource
 * @param {Deployed | undefined} deployed
 * @param {ReadonlyMap<string, PlanEntry>} planned The entries so far, which include its dependencies.
 * @returns {PlanEntry}
 */
function planResource(resource, deployed, planned) {
  const { type, id, ...properties } = resource;
  const resolved = Object.entries(properties).map(([name, value]) => [name, resolve(value, planned)]);
  const now = Object.fromEntries(resolved);

  const decision = deployed && diff(deployed.inputs, now, { type, rules, replacer, live: deployed.live });
  return {
    address: id,
    type,
    action: decision?.action ?? "create",
    stateful: STATEFUL_TYPES.includes(type),
    retain: RETAINED_TYPES.includes(type),
    dependsOn: dependenciesOf(resource).map((dependency) => dependency.id),
    old: deployed?.inputs,
    new: now,
    live: deployed?.live,
  };
}

/**
 * Replaces each reference with its ID. A resource that is created or replaced has none until the apply.
 * @param {unknown} value
 * @param {ReadonlyMap<string, PlanEntry>} planned
 * @returns {unknown}
 */
function resolve(value, planned) {
  if (Array.isArray(value)) return value.map((element) => resolve(element, planned));
  if (!isResource(value)) return value;

  const action = planned.get(value.id)?.action;
  return action === "create" || action === "replace" ? unknown() : value.id;
}

/**
 * Puts each resource after those that it refers to. References to resources outside the configuration are left alone.
 * @param {readonly Resource[]} resources
 * @returns {Set<Resource>}
 */
function inDependencyOrder(resources) {
  const byId = new Map(resources.map((resource) => [resource.id, resource]));
  /** @type {Set<Resource>} */
  const ordered = new Set();

  /** @param {Resource | undefined} resource */
  function visit(resource) {
    if (resource === undefined || ordered.has(resource)) return;
    for (const { id } of dependenciesOf(resource)) visit(byId.get(id));
    ordered.add(resource);
  }

  resources.forEach(visit);
  return ordered;
}

/** @type {(resource: Resource) => Resource[]} */
const dependenciesOf = (resource) => Object.values(resource).flat().filter(isResource);

/**
 * @param {unknown} value
 * @returns {value is Resource}
 */
function isResource(value) {
  return typeof value === "object" && value !== null && "id" in value;
}
