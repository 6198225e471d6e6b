// @ts-check
// Matches the resource classes of a bridged Pulumi SDK to Terraform types. No code from the SDK runs.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * @typedef {{ token: string, module: string, name: string, properties: string[] }} PulumiType
 * @typedef {{ type: string, name: string, attributes: string[], stems: Set<string> }} TerraformType
 * @typedef {import("./table.mjs").AliasRow} AliasRow
 */

/** The share of properties that must match. The closer the names, the more version skew is tolerated. */
const MIN_OVERLAP = { sameName: 0.5, sameWords: 0.7, relatedName: 0.9, duplicate: 1 };
/** A match by words must beat the runner-up's overlap by this much. */
const MIN_LEAD = 0.15;

/**
 * Common types that several Terraform types match equally well.
 *
 * @type {Record<string, string>}
 */
const AMBIGUOUS = { "azure:authorization:Assignment": "azurerm_role_assignment" };

/** @param {string} name */
const squash = (name) => name.toLowerCase().replaceAll("_", "");

/**
 * Ignores case, underscores and plurals.
 *
 * @param {string} name
 */
const stem = (name) =>
  squash(name)
    .replace(/ies$/, "y")
    .replace(/[es]+$/, "");

/** @param {string} name */
const wordsOf = (name) => name.split(/_|(?<=[a-z\d])(?=[A-Z])/).map(stem);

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
 * The Jaccard index of the two sets of property names.
 *
 * @param {PulumiType} pulumi
 * @param {TerraformType} terraform
 */
function overlap({ properties }, { stems }) {
  const own = new Set(properties.map(stem));
  const shared = [...own].filter((property) => stems.has(property)).length;
  return shared / (own.size + stems.size - shared);
}

/**
 * @param {PulumiType} pulumi
 * @param {TerraformType[]} candidates
 * @param {string} name
 * @param {number} minOverlap
 */
function matchName(pulumi, candidates, name, minOverlap) {
  const matches = candidates.filter(
    (each) => each.name === squash(name) && overlap(pulumi, each) >= minOverlap,
  );
  return matches.length === 1 ? matches[0] : undefined;
}

/**
 * Finds the type with the most similar properties among those whose name has every word of the class name.
 *
 * @param {PulumiType} pulumi
 * @param {TerraformType[]} candidates
 * @param {number} minOverlap
 */
function matchWords(pulumi, candidates, minOverlap) {
  const words = wordsOf(pulumi.name);
  const ranked = candidates
    .filter(({ name }) => words.every((word) => name.includes(word)))
    .map((candidate) => ({ candidate, score: overlap(pulumi, candidate) }))
    .sort((a, b) => b.score - a.score);
  const best = ranked[0]?.score ?? 0;
  if (best < minOverlap) return undefined;
  const close = ranked.filter(({ score }) => best - score < MIN_LEAD).map(({ candidate }) => candidate);
  if (close.length === 1) return close[0];
  const named = close.filter(({ name }) => name === squash(pulumi.name));
  return named.length === 1 ? named[0] : undefined;
}

/**
 * Pairs an attribute and a property that are both unmatched, if one name starts or ends with the other.
 *
 * @param {PulumiType} pulumi
 * @param {TerraformType} terraform
 */
function renames({ properties }, { attributes, stems }) {
  const propertyStems = new Set(properties.map(stem));
  const extra = properties.filter((property) => !stems.has(stem(property)));
  const missing = attributes.filter((attribute) => !propertyStems.has(stem(attribute)));
  /**
   * @param {string} a
   * @param {string} b
   */
  const extend = (a, b) => {
    const [long, short] = [wordsOf(a).join("_"), wordsOf(b).join("_")];
    return long.startsWith(`${short}_`) || long.endsWith(`_${short}`);
  };
  const pairs = missing.flatMap((attribute) =>
    extra
      .filter((name) => extend(name, attribute) || extend(attribute, name))
      .map((name) => ({ attribute, name })),
  );
  const certain = pairs.filter((pair) =>
    pairs.every(
      (other) => other === pair || (other.attribute !== pair.attribute && other.name !== pair.name),
    ),
  );
  return certain.length > 0
    ? { names: Object.fromEntries(certain.map((pair) => [pair.attribute, pair.name])) }
    : {};
}

/**
 * @param {PulumiType[]} pulumiTypes
 * @param {Map<string, import("./table.mjs").TypeRow>} rows
 * @returns {Map<string, AliasRow>}
 */
export function matchPulumiTypes(pulumiTypes, rows) {
  const terraformTypes = [...rows].map(([type, row]) => {
    const attributes = Object.keys(row.attributes).filter((name) => name !== "id");
    return {
      type,
      name: squash(type.replace(/^[a-z]+_/, "")),
      attributes,
      stems: new Set(attributes.map(stem)),
    };
  });
  const sameName = new Map(
    pulumiTypes.map((pulumi) => [
      pulumi,
      matchName(pulumi, terraformTypes, pulumi.module + pulumi.name, MIN_OVERLAP.sameName),
    ]),
  );
  const taken = new Set(sameName.values());
  const free = terraformTypes.filter((terraform) => !taken.has(terraform));
  /** @type {Map<string, AliasRow>} */
  const aliases = new Map();
  for (const pulumi of pulumiTypes) {
    const terraform =
      sameName.get(pulumi) ??
      matchWords(pulumi, free, MIN_OVERLAP.sameWords) ??
      // aws:lb:LoadBalancer is aws_lb, and aws:s3:BucketV2 is aws_s3_bucket.
      matchName(pulumi, free, pulumi.module, MIN_OVERLAP.relatedName) ??
      matchName(
        pulumi,
        terraformTypes,
        pulumi.module + pulumi.name.replace(/V2$/, ""),
        MIN_OVERLAP.duplicate,
      ) ??
      // A class that moved keeps a deprecated copy in its old module.
      matchWords(pulumi, terraformTypes, MIN_OVERLAP.duplicate) ??
      terraformTypes.find(({ type }) => type === AMBIGUOUS[pulumi.token]);
    if (terraform) aliases.set(pulumi.token, { as: terraform.type, ...renames(pulumi, terraform) });
  }
  return aliases;
}
