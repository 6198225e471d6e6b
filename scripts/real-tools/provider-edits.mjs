// @ts-check
// Generates edits to every settable attribute of a resource, from its schema and the provider's validation.

import { valueAt, withValues } from "./provider-cases.mjs";
import { ZERO } from "./provider-state.mjs";

/**
 * @typedef {import("../provider-facts/schema.mjs").Declared} Declared
 * @typedef {import("../provider-facts/schema.mjs").Schema} Schema
 * @typedef {import("./provider-cases.mjs").Edit} Edit
 * @typedef {import("./provider-cases.mjs").Fields} Fields
 * @typedef {import("./provider-cases.mjs").Value} Value
 * @typedef {(document: Fields) => Promise<string[]>} Validate
 */

const MAX_ENUM_VALUES = 4;
/** An unconfigured AWS provider has no region to fall back on, and the others are not the resource's own. */
const SKIPPED = /^(id|region|tags_all|timeouts)$/;
/** Errors about other attributes than the one under test. */
const STRUCTURAL =
  /^(Missing|Conflicting|Insufficient|Invalid combination|Invalid Attribute Combination|Not enough)/;
const GROUP = "/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/app";

/** Common formats. `#` becomes 1 or 2. */
const STRINGS = [
  "example#",
  "arn:aws:iam::123456789012:role/example#",
  "10.#.0.0/16",
  "10.0.0.#",
  "2001:db8:#::/64",
  "00000000-0000-0000-0000-00000000000#",
  '{"Version":"2012-10-17","Id":"example#","Statement":[]}',
  "https://example.vault.azure.net/keys/example#/0123456789abcdef0123456789abcdef",
  `${GROUP}/providers/Microsoft.Compute/diskEncryptionSets/example#`,
  "2030-01-0#T00:00:00Z",
  "0#:00",
  "0#:00-0#:30",
  "sun:0#:00-sun:05:00",
  "PT#H",
  "#0s",
  "#0",
  "7.#",
  "/example#/",
  "Example-passw0rd-#",
];
const NUMBERS = [1, 2, 10, 30, 100, 300, 1024, 3600, 32768, 65536, 131072];

/**
 * The values that a validation error suggests.
 *
 * @param {string} error
 * @returns {{ choices?: string[], pattern?: string | undefined, bounds: number[] }}
 */
function hintsIn(error) {
  const [, list] = error.match(/one of:? \[(.*?)\]/) ?? [];
  const [pattern] = error.match(/\/subscriptions\/12345678-\S+/) ?? [];
  const bounds = error.match(/range \((\d+) - (\d+)\)/)?.slice(1) ?? [];
  const choices = list?.includes('"')
    ? [...list.matchAll(/"(.+?)"(?: |$)/g)].map(([, choice = ""]) => choice)
    : list?.split(" ");
  return { ...(choices && { choices }), pattern: pattern && `${pattern}#`, bounds: bounds.map(Number) };
}

/**
 * @param {Declared} declared
 * @param {Value[]} elements
 * @returns {Value}
 */
function collect({ nesting }, elements) {
  if (nesting === "single") return elements[0] ?? null;
  if (nesting !== "map") return elements;
  return Object.fromEntries(elements.map((element, index) => [`key${index + 1}`, element]));
}

/**
 * Scalars that the provider accepts for a leaf.
 *
 * @param {Declared} declared
 * @param {(value: Value) => Promise<string[]>} validate
 * @returns {Promise<Value[]>}
 */
async function scalarsFor(declared, validate) {
  if (declared.primitive === "bool") return [true, false];
  /** @param {Value} value */
  const errorsFor = async (value) =>
    (await validate(collect(declared, [value]))).filter((error) => !STRUCTURAL.test(error));
  const isNumber = declared.primitive === "number";
  const { choices, pattern, bounds } = hintsIn((await errorsFor(isNumber ? -7 : "example")).join("\n"));
  if (choices) return choices.slice(0, MAX_ENUM_VALUES).map((choice) => (isNumber ? Number(choice) : choice));
  const formats = pattern ? [pattern] : STRINGS;
  const candidates = isNumber
    ? [...NUMBERS, ...bounds]
    : formats.flatMap((format) => ["1", "2"].map((digit) => format.replaceAll("#", digit)));
  const valid = [];
  for (const candidate of candidates) {
    if (valid.length < 2 && (await errorsFor(candidate)).length === 0) valid.push(candidate);
  }
  return valid;
}

/** @param {Schema} schema */
const settable = (schema) => [...schema].filter(([, { readOnly, writeOnly }]) => !readOnly && !writeOnly);

/**
 * Up to a few valid elements of an attribute or block. An object has its required attributes, or else its first one.
 *
 * @param {Declared} declared
 * @param {(value: Value) => Promise<string[]>} validate Validates a document that has only this value.
 * @returns {Promise<Value[]>}
 */
async function elementsFor(declared, validate) {
  if (!declared.children) return scalarsFor(declared, validate);
  const children = settable(declared.children);
  const required = children.filter(([, child]) => child.required);
  /** @type {Fields[]} */
  const objects = [{}, {}];
  for (const [name, child] of required.length > 0 ? required : children.slice(0, 1)) {
    const elements = await elementsFor(child, (value) => validate(collect(declared, [{ [name]: value }])));
    for (const [index, object] of objects.entries()) {
      if (elements.length > 0) object[name] = collect(child, [elements[index] ?? elements[0] ?? null]);
    }
  }
  return objects;
}

/**
 * The values between which an attribute or block changes: omitted, the current one, others, and a longer one.
 *
 * @param {Declared} declared
 * @param {Value} current
 * @param {Value[]} elements
 */
function variantsOf(declared, current, elements) {
  const singles = elements.map((element) => collect(declared, [element]));
  const [first = null] = singles;
  // Edits inside a block belong to its children.
  const variants = [null, current, ...(declared.children ? [current ?? first] : singles)];
  if (declared.nesting !== "single" && !declared.atMostOne && elements.length > 1) {
    variants.push(
      Array.isArray(current) ? [...current, elements[1] ?? null] : collect(declared, elements.slice(0, 2)),
    );
  }
  if (Array.isArray(current) && current.length > 1)
    variants.push(current.slice(0, -1), [...current].reverse());
  const distinct = [...new Map(variants.map((variant) => [JSON.stringify(variant), variant])).values()];
  return distinct.filter((variant) => variant !== null || !declared.required);
}

/**
 * Every change between two variants of each attribute, and between its zero value and none. Missing parent blocks are added to both
 * documents.
 *
 * @param {Schema} root
 * @param {Fields} base
 * @param {Validate} validateRoot
 */
export async function generateEdits(root, base, validateRoot) {
  /** @type {Edit[]} */
  const edits = [];
  /**
   * @param {Schema} schema
   * @param {string} prefix
   * @param {Fields} parents
   * @param {Validate} validateObject
   */
  async function visit(schema, prefix, parents, validateObject) {
    const document = withValues(base, parents);
    for (const [name, declared] of settable(schema)) {
      const path = prefix + name;
      if (SKIPPED.test(path)) continue;
      /** @param {Value} value */
      const validate = (value) => validateObject({ [name]: value });
      const current = valueAt(document, path.split("."));
      const elements = await elementsFor(declared, validate);
      const variants = variantsOf(declared, current, elements);
      const common = { ...(Object.keys(parents).length > 0 && { with: parents }), path };
      for (const old of variants) {
        for (const now of variants.filter((variant) => variant !== old))
          edits.push({ ...common, old, new: now });
      }
      const zero = declared.nesting === "single" ? ZERO[declared.primitive ?? ""] : undefined;
      if (zero !== undefined && !declared.required && !variants.includes(zero))
        edits.push({ ...common, old: zero, new: null }, { ...common, old: null, new: zero });
      if (!declared.children || declared.nesting === "map") continue;
      const withBlock = current ? parents : { ...parents, [path]: collect(declared, elements.slice(0, 1)) };
      const inside = declared.nesting === "single" ? `${path}.` : `${path}.0.`;
      await visit(declared.children, inside, withBlock, (object) => validate(collect(declared, [object])));
    }
  }
  await visit(root, "", {}, validateRoot);
  return edits;
}
