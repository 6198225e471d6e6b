// @ts-check
// Joins a type's declared schema and its behavior into facts, and prunes those to a table row.

import { correctionsFor } from "./corrections.mjs";
import { comparisonOf } from "./keywords.mjs";
import { createNode, expandNode, sortByKey } from "./table.mjs";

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
 * @property {string} type `n`, `b`, `y` or nothing.
 * @property {boolean} sensitive
 * @property {Scalar | undefined} default
 * @property {string | undefined} equal
 * @property {boolean} isLenient Whether the provider may ignore differences that `equal` does not.
 * @property {Fact[] | undefined} children
 *
 * @typedef {{ sdk: boolean, facts: Fact[] }} TypeFacts
 */

/** A type is cut off above the level that would exceed this. Only unrolled recursive schemas are that large. */
const MAX_BLOCKS = 400;

/** @type {Record<string, string>} */
const COSTS = { always: "!", length: "#", sometimes: "?" };
/** @type {Record<string, string>} */
const SHAPES = { list: "L", set: "S", map: "M" };
/** @type {Record<string, string>} */
const TYPES = { string: "", number: "n", bool: "b" };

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
export const mayForce = ({ cost, children = [] }) => cost !== "" || children.some(mayForce);

/**
 * @param {Fact} fact
 * @returns {boolean}
 */
export const holdsSecret = ({ sensitive, children = [] }) => sensitive || children.some(holdsSecret);

/**
 * @param {Fact} fact
 * @returns {boolean}
 */
const holdsLenient = ({ isLenient, children = [] }) => isLenient || children.some(holdsLenient);

/**
 * @typedef {object} Context What an attribute inherits.
 * @property {boolean} isUnread
 * @property {boolean} isReadOnly
 * @property {boolean} isLenient A block's diff-suppress function sees every change inside it.
 * @property {Behavior["hashes"]} hashes The strictest hash of the enclosing sets.
 */

/**
 * A set hashes its elements before a diff-suppress function sees them. The function has no effect if the hash
 * covers every field, and an unknown one otherwise.
 *
 * @param {Declared} declared
 * @param {string[]} functions
 * @param {Context} context
 */
function compare({ nesting, children }, functions, { hashes, isReadOnly }) {
  if (isReadOnly || hashes === "all") return { equal: undefined, isLenient: false };
  if (hashes || children || nesting === "set") return { equal: undefined, isLenient: functions.length > 0 };
  return comparisonOf(functions);
}

/**
 * @param {Schema} schema
 * @param {Behaviors | undefined} behaviors
 * @param {Context} context
 * @returns {Fact[]}
 */
function collectFacts(schema, behaviors, context) {
  return sortByKey(schema).map(([name, declared]) => {
    const behavior = behaviors?.get(name);
    const presence = context.isReadOnly ? "x" : presenceOf(declared, behavior, context.isUnread);
    const isReadOnly = presence === "x";
    const comparison = compare(declared, behavior?.normalizers ?? [], { ...context, isReadOnly });
    const isLenient = !isReadOnly && (context.isLenient || comparison.isLenient);
    const hashes = context.hashes === "all" ? "all" : (behavior?.hashes ?? context.hashes);
    const children =
      declared.children &&
      collectFacts(declared.children, behavior?.children, { ...context, isReadOnly, isLenient, hashes });
    const cost = context.isUnread ? "?" : costOf(behavior, children);
    const isSingleton = /list|set/.test(declared.nesting) && (declared.atMostOne || behavior?.atMostOne);
    return {
      name,
      cost: isReadOnly ? "" : cost,
      presence,
      shape: (SHAPES[declared.nesting] ?? "") + (isSingleton ? "1" : ""),
      type: children || isReadOnly ? "" : (TYPES[declared.primitive ?? ""] ?? "y"),
      sensitive: Boolean(declared.sensitive || declared.writeOnly || behavior?.sensitive),
      default: presence === "" ? typedDefault(behavior?.staticDefault, declared) : undefined,
      equal: comparison.equal,
      isLenient,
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
 * @returns {import("./table.mjs").Node}
 */
function toNode(fact, levels, isForced) {
  const forces = isForced || fact.cost === "!";
  let flags = (isForced ? "" : fact.cost) + fact.presence + fact.shape + fact.type;
  if (fact.sensitive) flags += "s";
  if (fact.isLenient && (forces || fact.cost.includes("#"))) flags += "~";
  if (!fact.children) return createNode(flags, { default: fact.default, equal: fact.equal });
  if (levels === 1 && fact.children.length > 0) {
    if (!forces && fact.children.some(mayForce)) flags += "?";
    if (forces && holdsLenient(fact)) flags += "~";
    if (holdsSecret(fact)) flags += "s";
    return createNode(fact.presence === "x" ? flags : `${flags}y`, {});
  }
  /** @type {Nodes} */
  const children = {};
  for (const child of fact.children) {
    if (fact.presence === "x" && (fact.sensitive || !holdsSecret(child))) continue;
    const node = toNode(child, levels - 1, forces);
    const isPlainString = typeof node === "string" && /^r?L?$/.test(node);
    if (!isPlainString) children[child.name] = node;
  }
  return { ...expandNode(createNode(flags, {})), in: children };
}

/**
 * @param {string} type
 * @param {Schema} schema
 * @param {import("./inspect.mjs").Inspected | undefined} inspected Undefined if the type could not be read.
 * @returns {TypeFacts}
 */
export function describeType(type, schema, inspected) {
  const context = { isUnread: !inspected, isReadOnly: false, isLenient: false, hashes: undefined };
  const correct = correctionsFor(type, schema, inspected);
  const facts = collectFacts(schema, inspected?.behaviors, context)
    .filter(({ name }) => name !== "timeouts")
    .map((fact) => ({ ...fact, ...correct(fact) }));
  return { sdk: Boolean(inspected?.sdk), facts };
}

/**
 * @param {TypeFacts} type
 * @returns {import("./table.mjs").TypeRow}
 */
function toRow({ sdk, facts }) {
  const levels = depthLimit(facts);
  return {
    ...(sdk && { sdk }),
    attributes: Object.fromEntries(facts.map((fact) => [fact.name, toNode(fact, levels, false)])),
  };
}

/**
 * @param {Map<string, TypeFacts>} types
 * @returns {Map<string, import("./table.mjs").TypeRow>}
 */
export const toRows = (types) => new Map([...types].map(([name, type]) => [name, toRow(type)]));
