// @ts-check
// Joins a type's declared schema and its behavior into a table row.

import { correctionsFor } from "./corrections.mjs";
import { keywordFor } from "./keywords.mjs";
import { createNode, sortByKey } from "./table.mjs";

/**
 * @typedef {import("./schema.mjs").Declared} Declared
 * @typedef {import("./schema.mjs").Schema} Schema
 * @typedef {import("./schema.mjs").Behavior} Behavior
 * @typedef {import("./schema.mjs").Behaviors} Behaviors
 * @typedef {import("./table.mjs").Nodes} Nodes
 * @typedef {import("./table.mjs").Scalar} Scalar
 */

/**
 * @typedef {object} Fact
 * @property {string} name
 * @property {string} cost `!`, `#`, `?`, `#?` or nothing.
 * @property {string} presence `r`, `c`, `d`, `x` or nothing.
 * @property {string} shape
 * @property {boolean} sensitive
 * @property {Scalar | undefined} default
 * @property {string | undefined} equal
 * @property {Fact[] | undefined} children
 */

/** A type is cut off above the level that would exceed this. Only unrolled recursive schemas are that large. */
const MAX_BLOCKS = 400;

/** @type {Record<string, string>} */
const COSTS = { always: "!", length: "#", sometimes: "?" };
/** @type {Record<string, string>} */
const SHAPES = { list: "L", set: "S", map: "M" };

/**
 * The SDK converts a default to the attribute's type, so `Default: "true"` is valid for a bool.
 *
 * @param {Scalar | undefined} value
 * @param {Declared} declared
 */
function typedDefault(value, { nesting, primitive }) {
  if (value === undefined || nesting !== "single") return undefined;
  if (primitive === "string") return typeof value === "boolean" ? undefined : String(value);
  if (primitive === "number") return /^-?\d+(\.\d+)?$/.test(String(value)) ? Number(value) : undefined;
  return /^(true|false)$/.test(String(value)) ? String(value) === "true" : undefined;
}

/**
 * @param {Declared} declared
 * @param {Behavior | undefined} behavior
 * @param {boolean} isUnread
 */
function presenceOf(declared, behavior, isUnread) {
  if (declared.readOnly || behavior?.readOnly) return "x";
  if (declared.required || behavior?.required) return "r";
  // The JSON schema does not tell a computed value from one with a default.
  if (isUnread) return declared.computed ? "d" : "";
  if (behavior?.hasDefault) return typedDefault(behavior.staticDefault, declared) === undefined ? "d" : "";
  return behavior?.computed ? "c" : "";
}

/**
 * @param {Behavior | undefined} behavior
 * @param {Fact[] | undefined} children
 */
function costOf(behavior, children) {
  const own = COSTS[behavior?.forces ?? ""] ?? "";
  if (!children || own === "!") return own;
  const settable = children.filter(({ presence }) => presence !== "x");
  const alwaysHasForcingChild = settable.some(({ cost, presence }) => cost === "!" && presence === "r");
  if (settable.every(({ cost }) => cost === "!") && (own === "#" || alwaysHasForcingChild)) return "!";
  // The SDK plans an edited set element as a removal and an addition, which also changes its forcing fields.
  if (behavior?.hashes === "all" && alwaysHasForcingChild) return "!";
  const dependsOnSiblings = settable.some(mayForce) && settable.some(({ cost }) => cost !== "!");
  return behavior?.hashes && dependsOnSiblings ? `${own}?` : own;
}

/**
 * @param {Fact} fact
 * @returns {boolean}
 */
const mayForce = ({ cost, children = [] }) => cost !== "" || children.some(mayForce);

/**
 * @param {Fact} fact
 * @returns {boolean}
 */
const holdsSecret = ({ sensitive, children = [] }) => sensitive || children.some(holdsSecret);

/**
 * @param {Schema} schema
 * @param {Behaviors | undefined} behaviors
 * @param {{ isUnread: boolean, isInSet: boolean, isReadOnly: boolean }} context
 * @returns {Fact[]}
 */
function collectFacts(schema, behaviors, context) {
  return sortByKey(schema).map(([name, declared]) => {
    const behavior = behaviors?.get(name);
    const presence = context.isReadOnly ? "x" : presenceOf(declared, behavior, context.isUnread);
    const isReadOnly = presence === "x";
    const isInSet = context.isInSet || declared.nesting === "set";
    const children =
      declared.children &&
      collectFacts(declared.children, behavior?.children, { ...context, isInSet, isReadOnly });
    const cost = context.isUnread ? "?" : costOf(behavior, children);
    const isSingleton = /list|set/.test(declared.nesting) && (declared.atMostOne || behavior?.atMostOne);
    // A set hashes its elements before a diff-suppress function sees them.
    const canSuppress = behavior && !isInSet && !isReadOnly && !children;
    return {
      name,
      cost: isReadOnly ? "" : cost,
      presence,
      shape: (SHAPES[declared.nesting] ?? "") + (isSingleton ? "1" : ""),
      sensitive: Boolean(declared.sensitive || declared.writeOnly || behavior?.sensitive),
      default: presence === "" ? typedDefault(behavior?.staticDefault, declared) : undefined,
      equal: canSuppress ? keywordFor(behavior.normalizers) : undefined,
      children,
    };
  });
}

/**
 * The number of levels to list.
 *
 * @param {Fact[]} facts
 */
function depthLimit(facts) {
  let depth = 0;
  for (let level = facts, blocks = 0; level.length > 0; depth++) {
    const parents = level.filter(({ children, presence }) => children && presence !== "x");
    blocks += parents.length;
    if (blocks > MAX_BLOCKS) return Math.max(depth, 1);
    level = level.flatMap(({ children = [] }) => children);
  }
  return depth;
}

/**
 * @param {Fact} fact
 * @param {number} levels
 * @param {boolean} isForced Whether an ancestor has `!`.
 */
function toNode(fact, levels, isForced) {
  let flags = (isForced ? "" : fact.cost) + fact.presence + fact.shape + (fact.sensitive ? "s" : "");
  const forces = isForced || fact.cost === "!";
  /** @type {Nodes} */
  const children = {};
  if (levels === 1) {
    if (!forces && fact.children?.some(mayForce)) flags += "?";
    if (holdsSecret(fact)) flags += "s";
  } else if (fact.presence === "x") {
    const secrets = fact.children?.filter(holdsSecret) ?? [];
    for (const child of fact.sensitive ? [] : secrets)
      children[child.name] = toNode(child, levels - 1, forces);
  } else {
    for (const child of fact.children ?? []) {
      const node = toNode(child, levels - 1, forces);
      const isPlainLeaf = !child.children && typeof node === "string" && /^[rLM]*$/.test(node);
      if (!isPlainLeaf) children[child.name] = node;
    }
  }
  return createNode(flags, { default: fact.default, equal: fact.equal, in: children });
}

/**
 * @param {string} type
 * @param {Schema} schema
 * @param {import("./inspect.mjs").Inspected | undefined} inspected Undefined if the type could not be read.
 * @returns {import("./table.mjs").TypeRow}
 */
export function describeType(type, schema, inspected) {
  const context = { isUnread: !inspected, isInSet: false, isReadOnly: false };
  const correct = correctionsFor(type, schema, inspected);
  const facts = collectFacts(schema, inspected?.behaviors, context)
    .filter(({ name }) => name !== "timeouts")
    .map((fact) => ({ ...fact, ...correct(fact) }));
  const levels = depthLimit(facts);
  return {
    ...(inspected?.sdk && { sdk: true }),
    attributes: Object.fromEntries(facts.map((fact) => [fact.name, toNode(fact, levels, false)])),
  };
}
