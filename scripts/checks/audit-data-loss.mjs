// @ts-check
// Checks data/impact/ against provider schemas, using the last build. See data/README.md.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { review } from "whyreplace";
import { root, runAsScript } from "../process.mjs";
import { parseSchemas } from "../provider-facts/schema.mjs";

/**
 * @typedef {import("../provider-facts/schema.mjs").Schema} Schema
 * @typedef {{ reason: string, settings: Record<string, string> }} Review Space-separated attribute names by type pattern.
 * @typedef {{ setting: string }} SettingTest
 * @typedef {{ of: string, property?: string, if?: SettingTest[] }} Rule
 * @typedef {{ updates?: Rule[], deletions?: Rule[] }} Category
 */

/** Words that suggest a deletion, retention, snapshot or force-destroy setting. */
const SUSPICIOUS_NAME =
  /(^|_)(delet(e|ed|ion)|destroy|destruction|purge|retain|retention|snapshots?|backups?|preserve|terminat(e|ion))(_|$)/;

/** @param {string} name */
const readData = (name) => JSON.parse(readFileSync(join(root, "data", "impact", name), "utf8"));

/**
 * Lists the dotted paths of all attributes and blocks.
 *
 * @param {Schema} schema
 * @param {(name: string, declared: import("../provider-facts/schema.mjs").Declared) => boolean} keep
 * @returns {string[]}
 */
function pathsOf(schema, keep) {
  return [...schema].flatMap(([name, declared]) => {
    if (!keep(name, declared)) return [];
    return [name, ...pathsOf(declared.children ?? new Map(), keep).map((path) => `${name}.${path}`)];
  });
}

/** @param {Schema} schema */
function suspiciousSettings(schema) {
  const settable = pathsOf(schema, (name, { readOnly }) => !readOnly && name !== "timeouts");
  // The name of a block stands for its attributes.
  const names = settable.map((path) => path.split(".").find((name) => SUSPICIOUS_NAME.test(name)));
  return [...new Set(names)].filter((name) => name !== undefined);
}

/**
 * Reviews a plan that deletes every type.
 *
 * @param {string[]} types
 */
function classify(types) {
  const change = { actions: ["delete"], before: {}, after: null };
  const changes = types.map((type) => ({ address: `${type}.a`, mode: "managed", type, change }));
  const { resources } = review({ format_version: "1.2", resource_changes: changes });
  return new Map(
    resources.map(({ type, impact, atStake }) => {
      if (impact.unknownType) return [type, "unknown"];
      return [type, atStake === null ? "stateless" : "stateful"];
    }),
  );
}

/**
 * @param {string} pattern
 * @param {string} type
 */
const matches = (pattern, type) => new RegExp(`^${pattern.replaceAll("*", ".*")}$`).test(type);

/**
 * Returns the paths that the catalog reads, by type.
 *
 * @param {Category[]} categories
 */
function catalogPaths(categories) {
  const rules = categories.flatMap(({ updates = [], deletions = [] }) => [...updates, ...deletions]);
  return rules.flatMap(({ of, property, if: tests = [] }) => {
    const paths = property ? [property] : tests.map(({ setting }) => setting);
    return of.split(" ").flatMap((type) => paths.map((path) => ({ type, path })));
  });
}

/**
 * Whether a path exists, or leads into a map or a JSON string. The core ignores plurals.
 *
 * @param {Schema | undefined} schema
 * @param {string[]} names
 * @returns {boolean}
 */
function hasPath(schema, [name, ...rest]) {
  if (!schema || name === undefined) return true;
  const declared = schema.get(name) ?? schema.get(`${name}s`);
  return declared !== undefined && hasPath(declared.children, rest);
}

/** @param {Map<string | null, string>} classes */
function printCoverage(classes) {
  /** @type {Record<string, Record<string, number>>} */
  const table = {};
  for (const [type, name] of classes) {
    const provider = type?.split("_")[0] ?? "";
    const row = table[provider] ?? { stateful: 0, stateless: 0, unknown: 0 };
    table[provider] = { ...row, [name]: (row[name] ?? 0) + 1 };
  }
  console.table(table);
}

/** @param {string[]} files */
function main(files) {
  if (files.length === 0) throw new Error("usage: npm run check -- data-loss SCHEMA_JSON...");
  const schemas = new Map(files.flatMap((file) => [...parseSchemas(readFileSync(file, "utf8"))]));
  const classes = classify([...schemas.keys()]);
  printCoverage(classes);

  /** @type {Review[]} */
  const reviews = readData("reviewed.json");
  const reviewed = reviews.flatMap(({ settings }) => Object.entries(settings));
  const read = catalogPaths(readData("categories.json"));
  /** @type {string[]} */
  const problems = [];
  for (const [type, schema] of schemas) {
    const paths = read.filter((each) => each.type === type).map(({ path }) => path.split("."));
    const missing = paths.filter((path) => !hasPath(schema, path));
    problems.push(...missing.map((path) => `${type}: no attribute ${path.join(".")}`));
    if (classes.get(type) !== "stateless") continue;
    const excused = reviewed
      .filter(([pattern]) => matches(pattern, type))
      .flatMap(([, names]) => names.split(" "));
    const open = suspiciousSettings(schema).filter((name) => ![...excused, ...paths.flat()].includes(name));
    if (open.length > 0) problems.push(`${type}: unreviewed ${open.join(" ")}`);
  }
  if (problems.length > 0) throw new Error(problems.join("\n"));
}

await runAsScript(import.meta.url, main);
