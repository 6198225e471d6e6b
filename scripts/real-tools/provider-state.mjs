// @ts-check
// The values that Terraform passes to a provider, and how it reads the provider's plan.

import { UNKNOWN } from "../provider-facts/wire.mjs";
import { valueAt } from "./provider-cases.mjs";

/**
 * @typedef {import("../provider-facts/schema.mjs").Declared} Declared
 * @typedef {import("../provider-facts/schema.mjs").Schema} Schema
 * @typedef {import("./provider-cases.mjs").Fields} Fields
 * @typedef {import("./provider-cases.mjs").Value} Value
 */

/** @type {Record<string, Value>} */
export const ZERO = { string: "", number: 0, bool: false };

/**
 * Builds an object with every attribute of a schema.
 *
 * @param {Schema} schema
 * @param {Value} object
 * @param {(declared: Declared, value: Value, name: string) => Value} build
 * @returns {Fields}
 */
const mapFields = (schema, object, build) =>
  Object.fromEntries(
    [...schema].map(([name, declared]) => [name, build(declared, valueAt(object, [name]), name)]),
  );

/**
 * Maps the objects of a nested block or attribute, and leaves other values unchanged.
 *
 * @param {Declared} declared
 * @param {Value} value
 * @param {(children: Schema, object: Value, steps: string[]) => Value} build
 * @returns {Value}
 */
function mapObjects({ children, nesting }, value, build) {
  if (!children || value === null || value === UNKNOWN) return value;
  if (nesting === "single") return build(children, value, []);
  if (Array.isArray(value)) return value.map((object, index) => build(children, object, [`${index}`]));
  return Object.fromEntries(
    Object.entries(value).map(([key, object]) => [key, build(children, object, [key])]),
  );
}

/**
 * A document as a configuration, in which omitted attributes are null and omitted blocks are empty.
 *
 * @param {Schema} schema
 * @param {Value} document
 * @returns {Fields}
 */
export const configOf = (schema, document) =>
  mapFields(schema, document, (declared, value) =>
    value === null && declared.kind === "block" && declared.nesting !== "single"
      ? []
      : mapObjects(declared, value, configOf),
  );

/**
 * The state after a planned creation. No cloud is asked, so computed values are empty.
 *
 * @param {Schema} schema
 * @param {Value} planned
 * @returns {Fields}
 */
export const stateOf = (schema, planned) =>
  mapFields(schema, planned, (declared, value) => {
    if (value !== UNKNOWN && !(value === null && declared.computed))
      return mapObjects(declared, value, stateOf);
    if (declared.nesting === "single") return ZERO[declared.primitive ?? ""] ?? null;
    return declared.nesting === "map" ? {} : [];
  });

/**
 * Sorts sets and maps, so that equal objects have equal JSON.
 *
 * @param {Schema} schema
 * @param {Value} object
 * @returns {Fields}
 */
const canonical = (schema, object) =>
  mapFields(schema, object, (declared, raw) => {
    const value = mapObjects(declared, raw, canonical);
    if (value === null || typeof value !== "object") return value;
    if (declared.nesting === "map") return Object.fromEntries(Object.entries(value).sort());
    const isSet = declared.nesting === "set" && Array.isArray(value);
    return isSet ? value.map((element) => JSON.stringify(element)).sort() : value;
  });

/**
 * @param {Value} a
 * @param {Value} b
 */
const isEqual = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/**
 * Terraform's proposed new state: the configuration, with prior values for omitted computed attributes.
 *
 * @param {Schema} schema
 * @param {Value} config
 * @param {Value} prior
 * @returns {Fields}
 */
export const propose = (schema, config, prior) =>
  mapFields(schema, config, (declared, value, name) => {
    const before = valueAt(prior, [name]);
    if (value === null) return declared.computed ? before : null;
    return mapObjects(declared, value, (children, object, steps) => {
      if (declared.nesting !== "set") return propose(children, object, valueAt(before, steps));
      // An element of a set continues the prior element from which it differs only by omission.
      /** @param {Value} element */
      const matches = (element) =>
        isEqual(canonical(children, propose(children, object, element)), canonical(children, element));
      return (Array.isArray(before) ? before.find(matches) : undefined) ?? object;
    });
  });

/**
 * Terraform ignores a forcing path whose value does not change.
 *
 * @param {Schema} schema
 * @param {Value} prior
 * @param {{ planned: Value, forcing: string[][] }} plan
 * @returns {import("./provider-cases.mjs").Answer}
 */
export function actionOf(schema, prior, { planned, forcing }) {
  const [before, after] = [canonical(schema, prior), canonical(schema, planned)];
  if (forcing.some((steps) => !isEqual(valueAt(before, steps), valueAt(after, steps)))) return "replace";
  return isEqual(before, after) ? "no-op" : "update";
}
