// @ts-check
// Measures type inference on the distinct configurations in folders of Terraform plans, Pulumi previews and CloudFormation templates.
// Usage: node scripts/checks/type-inference.mjs FOLDER...

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { resourceTypes } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { fittingTypes } from "#package/facts/fitting-types.js";
import { runAsScript } from "../process.mjs";

/** @typedef {{ type: string, keys: string[] }} Configuration */

/**
 * @param {unknown} value
 * @returns {Configuration[]}
 */
function configurationsIn(value) {
  if (typeof value !== "object" || value === null) return [];
  const { Type, type = Type, mode, Properties, inputs, expressions } = Object(value);
  const attributes = expressions ?? inputs ?? Properties;
  if (typeof type !== "string" || !attributes || mode === "data")
    return Object.values(value).flatMap(configurationsIn);
  const keys = Object.keys(attributes).filter((key) => !key.startsWith("__"));
  return [{ type: type.replace(/\/\w+/, ""), keys: keys.sort() }];
}

/** @type {(file: string) => unknown} */
function parsed(file) {
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return null;
  }
}

await runAsScript(import.meta.url, (/** @type {string[]} */ folders) => {
  const files = folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true }).map((name) => join(folder, String(name))),
  );
  const covered = new Set(resourceTypes(facts));
  const all = files
    .filter((file) => file.endsWith(".json"))
    .flatMap((file) => configurationsIn(parsed(file)));
  const eligible = all.filter(({ type, keys }) => covered.has(type) && keys.length >= 3);
  const distinct = new Map(eligible.map((each) => [JSON.stringify(each), each]));
  const counts = { inferred: 0, wrong: 0, suggested: 0, missed: 0 };
  for (const { type, keys } of distinct.values()) {
    const types = fittingTypes(facts, keys).slice(0, 3);
    /** @type {keyof typeof counts} */
    let result = types.includes(type) ? "suggested" : "missed";
    if (types.length === 1) result = types[0] === type ? "inferred" : "wrong";
    counts[result] += 1;
    if (result !== "inferred") console.log(`${result}: ${type} as [${types}] from ${keys}`);
  }
  console.log(`${distinct.size} configurations:`, counts);
});
