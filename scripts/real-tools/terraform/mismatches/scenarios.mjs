// @ts-check
// Generates seeded accidents: one value in `triggers_replace` changes its type, beside a wanted edit to `input`.
//
// The seed chooses where the value comes from, what surrounds it, and what the wanted edit is. For example:
//   before: variable "kelp" { type = string }, triggers_replace = ["fixed", var.kelp], input = "amber"
//   after:  variable "kelp" { type = number }, triggers_replace = ["fixed", var.kelp], input = "birch"
//
// Real providers convert scalars, so each seed also has a variant with the trigger inside a JSON or YAML
// string.

import { randomOf } from "../random.mjs";

/** @typedef {"string" | "number" | "bool"} Type */
/** @typedef {string | number | boolean} Scalar */

/**
 * A configuration. The accident changes `value`, which the user supplies, and `type`, which the user declares.
 * @typedef {object} Setup
 * @property {keyof typeof ORIGINS} origin
 * @property {keyof typeof SHAPES} shape
 * @property {keyof typeof INPUTS} input
 * @property {string[]} names The resources with the mismatch.
 * @property {object | undefined} repeat Their `count` or `for_each`.
 * @property {string} key The name of the value.
 * @property {string} neighbor The expression beside it.
 * @property {Scalar} value
 * @property {Type} type
 * @property {Scalar} old The value before the accident.
 * @property {Scalar} second The old value of a second instance.
 * @property {string} wantedKey
 * @property {string} wanted The value that the user edits on purpose.
 * @property {boolean} isEdited
 * @property {Encoding} [encoding]
 * @property {boolean} [isSpaced] Whether the string has a blank after each colon.
 * @property {(use: string) => string} [rewrite] A fix's change to the value's expression.
 * @property {string} [pasted] A fix's HCL, which overrides arguments.
 */

/**
 * @typedef {object} Encoding
 * @property {string} name
 * @property {"jsonencode" | "yamlencode"} encode
 * @property {string} [under] The key that holds the string.
 * @property {boolean} [isReformatted] Whether the accident also changes the string's whitespace.
 */

/**
 * `path` leads to the mismatch, and `stringPath` to the string around it.
 * @typedef {{ label: string, path: string, stringPath?: string, before: Setup, after: Setup }} Scenario
 */

/**
 * @typedef {object} Origin
 * @property {string} use The value's expression.
 * @property {object} [variable]
 * @property {object} [locals]
 * @property {object} [output] The outputs of a module that supplies the value.
 * @property {object} [call] The arguments of a module that has the resources.
 * @property {object} [repeat]
 * @property {string} [input] Replaces the wanted edit.
 * @property {string} [whole] Replaces all of `triggers_replace`.
 */

export const CONVERSIONS = { string: "tostring", number: "tonumber", bool: "tobool" };

/** @type {(text: string) => string} */
const expression = (text) => `\${${text}}`;

/** @type {(type: Type, value: Scalar) => Scalar} */
const convert = (type, value) => (type === "string" ? String(value) : JSON.parse(String(value)));

/** @satisfies {Record<string, (setup: Omit<Setup, "origin" | "input">) => Origin>} */
const ORIGINS = {
  "a literal": ({ value }) => ({ use: JSON.stringify(value) }),
  "a variable's value": ({ key, value }) => ({ use: `var.${key}`, variable: { [key]: { default: value } } }),
  "a variable's type": ({ key, old, type }) => ({
    use: `var.${key}`,
    variable: { [key]: { type, default: old } },
  }),
  "a local value": ({ key, value }) => ({ use: `local.${key}`, locals: { [key]: value } }),
  "another resource": ({ type }) => ({ use: `${CONVERSIONS[type]}(terraform_data.base.output)` }),
  "a module's output": ({ key, value }) => ({ use: `module.source.${key}`, output: { [key]: { value } } }),
  "a module's argument": ({ key, value }) => ({
    use: `var.${key}`,
    variable: { [key]: {} },
    call: { [key]: value },
  }),
  "a module's variable": ({ key, old, type }) => ({
    use: `var.${key}`,
    variable: { [key]: { type } },
    call: { [key]: old },
  }),
  "each.value": ({ key, value, second, type }) => ({
    use: `each.value.${key}`,
    repeat: { for_each: { a: { [key]: value }, b: { [key]: convert(type, second) } } },
  }),
  "a list under count": ({ key, old, second, type }) => ({
    use: `var.${key}[count.index]`,
    variable: { [key]: { type: `list(${type})`, default: [old, second] } },
    repeat: { count: 2 },
  }),
  "an object with a wanted edit": ({ key, value, wantedKey, wanted }) => ({
    use: `var.settings.${key}`,
    variable: { settings: { default: { [key]: value, [wantedKey]: wanted } } },
    input: expression("var.settings"),
  }),
  "a whole object": ({ key, old, type }) => ({
    use: `var.settings.${key}`,
    variable: {
      settings: {
        type: `object({ ${key} = ${type}, other = string })`,
        default: { [key]: old, other: "fixed" },
      },
    },
    whole: expression("var.settings"),
  }),
};

/**
 * The path of the mismatch inside `triggers_replace`, and that attribute around the value and a neighbor.
 * @satisfies {Record<string, { path(key: string): string, around(value: string, other: string, key: string): unknown }>}
 */
const SHAPES = {
  scalar: { path: () => "", around: (value) => value },
  object: { path: (key) => `.${key}`, around: (value, other, key) => ({ [key]: value, other }) },
  tuple: { path: () => "[1]", around: (value, other) => [other, value] },
  nested: {
    path: (key) => `.parts[0].${key}`,
    around: (value, other, key) => ({ other, parts: [{ [key]: value }] }),
  },
};

/**
 * The wanted edits. The last two also hold a copy of the value that changes its type.
 * @satisfies {Record<string, (setup: Omit<Setup, "origin" | "input">, copy: string) => unknown>}
 */
const INPUTS = {
  scalar: ({ wanted }) => wanted,
  "changed key": ({ wantedKey, wanted }) => ({ [wantedKey]: wanted }),
  "changed element": ({ wanted }) => ["fixed", wanted],
  "changed key and a copy": ({ key, wantedKey, wanted }, copy) => ({ [key]: copy, [wantedKey]: wanted }),
  "added key and a copy": ({ key, wantedKey, wanted, isEdited }, copy) => ({
    [key]: copy,
    ...(isEdited && { [wantedKey]: wanted }),
  }),
};

/** @type {Encoding[]} */
const ENCODINGS = [
  { name: "JSON", encode: "jsonencode" },
  { name: "YAML under a key", encode: "yamlencode", under: "config" },
  { name: "JSON under a key", encode: "jsonencode", under: "config" },
  { name: "YAML", encode: "yamlencode" },
  { name: "reformatted JSON", encode: "jsonencode", isReformatted: true },
];

const NEIGHBORS = ["fixed", expression("var.region"), expression("terraform_data.base.id")];
const REPEATS = [undefined, undefined, { count: 2 }, { for_each: { a: 1, b: 2 } }];

/** @type {<Table extends object>(table: Table) => (keyof Table)[]} */
const keysOf = (table) => /** @type {never[]} */ (Object.keys(table));

/** @type {(seed: number, isEncoded: boolean) => Scenario} */
export function scenarioOf(seed, isEncoded) {
  const plain = plainScenario(seed);
  if (!isEncoded) return plain;

  const encoding = /** @type {Encoding} */ (ENCODINGS[seed % ENCODINGS.length]);
  const stringPath = encoding.under ? `triggers_replace.${encoding.under}` : "triggers_replace";
  return {
    label: `${plain.label}, in ${encoding.name}`,
    path: plain.path.replace("triggers_replace", `${stringPath}.body`),
    stringPath,
    before: { ...plain.before, encoding, isSpaced: encoding.isReformatted === true },
    after: { ...plain.after, encoding },
  };
}

/**
 * Consecutive seeds go through all origins.
 * @type {(seed: number) => Scenario}
 */
function plainScenario(seed) {
  const { below, word } = randomOf(seed);
  /** @type {<T>(all: T[], index?: number) => T} */
  const pick = (all, index = below(all.length)) => /** @type {never} */ (all[index % all.length]);

  const number = 1000 + below(8000);
  /** @type {[Type, Scalar, Scalar]} */
  const [bare, first, second] = below(3) === 0 ? ["bool", true, false] : ["number", number, number + 1];
  /** @type {[Type, Type]} */
  const [from, to] = below(2) === 0 ? [bare, "string"] : ["string", bare];

  const origin = pick(keysOf(ORIGINS), seed);
  const shared = {
    origin,
    shape: origin === "a whole object" ? "object" : pick(keysOf(SHAPES)),
    input: pick(keysOf(INPUTS)),
    names: Array.from({ length: pick([1, 1, 2]) }, word),
    repeat: pick(REPEATS),
    key: word(),
    neighbor: pick(NEIGHBORS),
    old: convert(from, first),
    second: convert(from, second),
    wantedKey: word(),
  };
  return {
    label: `seed ${seed}, ${origin}, ${shared.shape}, ${from} to ${to}, input: ${shared.input}`,
    path: `triggers_replace${SHAPES[shared.shape].path(shared.key)}`,
    before: { ...shared, value: shared.old, type: from, wanted: word(), isEdited: false },
    after: { ...shared, value: convert(to, first), type: to, wanted: word(), isEdited: true },
  };
}

/** @type {(setup: Setup) => Origin} */
const originOf = (setup) => ({ repeat: setup.repeat ?? {}, ...ORIGINS[setup.origin](setup) });

/** @type {(setup: Setup) => string} */
function neighborOf(setup) {
  const { whole, repeat = {} } = originOf(setup);
  if (whole) return expression("var.settings.other");
  if ("count" in repeat) return expression(`"n${expression("count.index")}"`);
  return "for_each" in repeat ? expression("each.key") : setup.neighbor;
}

/**
 * Whether the value's own expression has a reference, and whether all of `triggers_replace` has one.
 * @type {(setup: Setup) => { inValue: boolean, inAttribute: boolean }}
 */
export function referencesOf(setup) {
  const inValue = setup.origin !== "a literal";
  const inNeighbor = setup.shape !== "scalar" && neighborOf(setup) !== "fixed";
  return { inValue, inAttribute: inValue || inNeighbor };
}

/**
 * Converts a value of Terraform's JSON syntax to an expression.
 * @type {(value: unknown) => string}
 */
function hcl(value) {
  if (typeof value === "string") return /^\$\{(.*)\}$/.exec(value)?.[1] ?? JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(hcl).join(", ")}]`;

  const members = Object.entries(Object(value)).map(([key, member]) => `${key} = ${hcl(member)}`);
  return `{ ${members.join(", ")} }`;
}

/** @type {(body: unknown, setup: Setup) => unknown} */
function encoded(body, { encoding, isSpaced }) {
  if (!encoding) return body;

  const call = `${encoding.encode}(${hcl({ body })})`;
  const string = expression(isSpaced ? `replace(${call}, ":", ": ")` : call);
  return encoding.under ? { [encoding.under]: string } : string;
}

/** @type {(setup: Setup) => import("../workspace.mjs").Files} */
export function configuration(setup) {
  const { key, names, rewrite, pasted = "" } = setup;
  const { use, variable, locals, output, call, repeat, input, whole } = originOf(setup);

  const written = SHAPES[setup.shape].around(expression(rewrite?.(use) ?? use), neighborOf(setup), key);
  const members = {
    ...repeat,
    triggers_replace: encoded(whole && !rewrite ? whole : written, setup),
    input: input ?? INPUTS[setup.input](setup, expression(use)),
  };
  const resources = {
    base: { input: setup.old },
    ...Object.fromEntries(names.map((name) => [name, members])),
  };
  const main = {
    variable: { region: { default: "west" }, ...variable },
    locals,
    module: output && { source: { source: "./source" } },
    resource: { terraform_data: resources },
  };

  const isPastedInModule = call !== undefined && !/^module /m.test(pasted);
  return {
    "main.tf.json": JSON.stringify(call ? { module: { app: { source: "./app", ...call } } } : main),
    "app/main.tf.json": JSON.stringify(main),
    "source/main.tf.json": JSON.stringify({ output }),
    [isPastedInModule ? "app/override.tf" : "override.tf"]: pasted,
  };
}
