// @ts-check
// Maps the resource classes of a bridged Pulumi SDK to Terraform types. No code from the SDK runs.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { AWS_PREFIXES, AWS_TYPES, OMITTED, RENAMES } from "./pulumi-names.mjs";
import { expandNode, sortByKey } from "./table.mjs";

/**
 * @typedef {{ token: string, module: string, name: string, properties: string[] }} PulumiType
 * @typedef {(pulumi: PulumiType) => string | undefined} Resolver Finds the Terraform type of a class.
 * @typedef {{ current: string, past?: { name: string }[] }} TokenHistory
 * @typedef {{ "auto-aliasing": { resources: Record<string, TokenHistory> } }} BridgeMetadata
 * @typedef {import("./table.mjs").TypeRow} TypeRow
 */

/** @param {string} name */
const fold = (name) => name.toLowerCase().replaceAll("_", "");

/**
 * @param {string} folder An unpacked SDK.
 * @returns {PulumiType[]}
 */
export function readPulumiTypes(folder) {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) =>
    file.endsWith(".js"),
  );
  return files.flatMap((file) => {
    const code = readFileSync(join(folder, file), "utf8");
    const [, pkg, module, name] = code.match(/__pulumiType = '(\w+):(\w+)\/\w+:(\w+)'/) ?? [];
    if (!module || !name) return [];
    const properties = [...code.matchAll(/resourceInputs\["(\w+)"\] = state/g)].map(
      ([, property = ""]) => property,
    );
    return [{ token: `${pkg}:${module}:${name}`, module, name, properties }];
  });
}

/**
 * Joins the classes of an SDK's releases, so that a class or a property that the newest one drops keeps its facts.
 *
 * @param {PulumiType[]} classes
 * @returns {PulumiType[]}
 */
export function mergeClasses(classes) {
  return [...Map.groupBy(classes, ({ token }) => token).values()].map((releases) =>
    releases.reduce((older, newer) => ({ ...newer, properties: [...older.properties, ...newer.properties] })),
  );
}

/**
 * @param {BridgeMetadata[]} releases The older release first.
 * @returns {Resolver}
 */
export function resolveByMetadata(releases) {
  const resources = releases.flatMap((metadata) => Object.entries(metadata["auto-aliasing"].resources));
  /** @type {Map<string, string>} */
  const types = new Map();
  for (const [type, { current, past = [] }] of resources) {
    // The bridge registers a type a second time, with this suffix, to keep a deprecated class.
    const original = type.replace(/_legacy$/, "");
    for (const token of [current, ...past.map(({ name }) => name)])
      types.set(token.replace(/\/\w+/, ""), original);
  }
  return ({ token }) => types.get(token);
}

/**
 * The AWS provider names a class after the rest of its type, behind one of its module's prefixes.
 *
 * @param {Iterable<string>} terraformTypes
 * @returns {Resolver}
 */
export function resolveByAwsNames(terraformTypes) {
  const types = new Map([...terraformTypes].map((type) => [fold(type), type]));
  return ({ token, module, name }) => {
    // Version 7 keeps the S3 classes of version 6 as deprecated copies.
    const current = module === "s3" ? name.replace(/V2$/, "") : name;
    const prefixes = [module, ...(AWS_PREFIXES[module] ?? [])];
    const matches = prefixes.flatMap((prefix) => types.get(fold(`aws${prefix}${current}`)) ?? []);
    return AWS_TYPES[token] ?? (matches.length === 1 ? matches[0] : undefined);
  };
}

/**
 * The folded names under which src/providers/facts/table.rs finds an attribute.
 *
 * @param {string} name
 * @param {import("./table.mjs").Node} node
 */
function spellings(name, node) {
  const plurals = /[LS]/.test(expandNode(node).is)
    ? [`${name}s`, `${name}es`, name.replace(/y$/, "ies")]
    : [];
  return [name, ...plurals].map(fold);
}

/**
 * @param {PulumiType[]} pulumiTypes
 * @param {Resolver} resolve
 * @param {Map<string, TypeRow>} rows
 * @param {Map<string, TypeRow>} olderRows Those of the provider's older release. The SDK may not have the newest one's yet.
 * @throws If an attribute of `olderRows` has no property of its own, which reveals a wrong type or an unknown rename.
 */
export function aliasRows(pulumiTypes, resolve, rows, olderRows) {
  /** @type {Map<string, import("./table.mjs").AliasRow>} */
  const aliases = new Map();
  const unmatched = [];
  for (const pulumi of pulumiTypes) {
    const type = resolve(pulumi) ?? "";
    const attributes = rows.get(type)?.attributes;
    if (!attributes) continue;
    const renames = sortByKey(Object.entries({ ...RENAMES["*"], ...RENAMES[type] })).filter(
      ([name, property]) => name in attributes && pulumi.properties.includes(property),
    );
    const names = Object.fromEntries(renames);
    const properties = new Set(pulumi.properties.map(fold));
    for (const [name, node] of Object.entries(olderRows.get(type)?.attributes ?? {})) {
      const isTaken = spellings(names[name] ?? name, node).some((spelling) => properties.delete(spelling));
      if (!isTaken && !OMITTED.test(`${type}.${name}`)) unmatched.push(`${pulumi.token}: ${type}.${name}`);
    }
    aliases.set(pulumi.token, { as: type, ...(renames.length > 0 && { names }) });
  }
  if (unmatched.length > 0) throw new Error(`attributes without a Pulumi property:\n${unmatched.join("\n")}`);
  return aliases;
}
