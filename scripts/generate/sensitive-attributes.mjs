// @ts-check
// Writes data/sensitive/providers.tsv from the provider facts: the sensitive attributes whose names do not give them away.
// The core embeds it, so that the API hides them without `facts`.

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root, runAsScript } from "../process.mjs";

/** @typedef {string | { is?: string, in?: Attributes }} FactNode */
/** @typedef {{ [name: string]: FactNode }} Attributes */
/** @typedef {{ as?: string, attributes?: Attributes }} TypeEntry */

export const SENSITIVE_TABLE = join(root, "data/sensitive/providers.tsv");

const NAMES_CREDENTIAL =
  /(?:password|passphrase|(?<!pull_)secret|token|connection_string|(?:api|access|private|secret|shared)_key)$/;

/** @type {Record<string, string>} */
const PROVIDERS = { azure: "azurerm", gcp: "google" };

await runAsScript(import.meta.url, () => writeFileSync(SENSITIVE_TABLE, sensitiveTable()));

/** @returns {string} One sorted line for each type: its key, a tab, and its paths with spaces between them. */
export function sensitiveTable() {
  const entries = typeEntries();
  /** @type {Map<string, Set<string>>} */
  const rows = new Map();
  for (const [type, entry] of entries) {
    // A Kubernetes Secret is recognized by its `kind`.
    if (type.includes("kubernetes:")) continue;

    const { attributes = {} } = (entry.as === undefined ? entry : entries.get(entry.as)) ?? {};
    const paths = sensitivePaths(attributes).filter((path) => !NAMES_CREDENTIAL.test(path));
    const key = keyOf(type);
    if (paths.length > 0) rows.set(key, new Set([...(rows.get(key) ?? []), ...paths]));
  }
  const lines = [...rows].map(([key, paths]) => `${key}\t${[...paths].join(" ")}\n`);
  return lines.sort().join("");
}

/** @returns {Map<string, TypeEntry>} */
export function typeEntries() {
  const folder = join(root, "data/providers");
  const tables = readdirSync(folder).filter((file) => file.endsWith(".tsv"));
  const lines = tables.flatMap((file) => readFileSync(join(folder, file), "utf8").trimEnd().split("\n"));
  return new Map(
    lines.map((line) => line.split("\t")).map(([type = "", json = ""]) => [type, JSON.parse(json)]),
  );
}

/**
 * @param {Attributes} attributes
 * @returns {string[]} Dotted paths without indexes.
 */
export function sensitivePaths(attributes) {
  return Object.entries(attributes).flatMap(([name, node]) => {
    const { is = "", in: children = {} } = typeof node === "string" ? { is: node } : node;
    return is.includes("s") ? [name] : sensitivePaths(children).map((path) => `${name}.${path}`);
  });
}

/**
 * The same as `table_key` in src/providers/quirks/sensitive.rs.
 * @param {string} type
 * @returns {string}
 */
function keyOf(type) {
  const [first = "", ...rest] = type.split(/[:_]/);
  return [PROVIDERS[first] ?? first, ...rest].join("").toLowerCase();
}
