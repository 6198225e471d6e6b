// @ts-check
// Usage: node forced-in-code.mjs PROVIDER SOURCE_DIR
// Lists the places where a provider's source forces replacement that data/providers/conditions.json does not cover.

import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { root, runAsScript } from "../process.mjs";
import { flagsAlong } from "../provider-facts/table.mjs";

/** Captures the key if it is a literal. */
const CALL =
  /(?:\.ForceNew|\bForceNewIf(?:Change)?)\((?:"([^"]+)"[,)])?|\bresp\w*\.RequiresReplace(?:\.Append\(| = append)/;

/** @param {string} name */
const readData = (name) => readFileSync(join(root, "data", "providers", name), "utf8");

/**
 * The AWS provider annotates its resources. azurerm 5 names a folder after the type, and the others name the file.
 *
 * @param {string} provider
 * @param {string} file
 * @param {string} source
 */
function typeOf(provider, file, source) {
  const [, annotated] = source.match(/@(?:SDK|Framework)Resource\("(\w+)"/) ?? [];
  const [, folder] = file.match(/\bresources[/\\](\w+)[/\\]/) ?? [];
  return annotated ?? `${provider}_${folder ?? basename(file, ".go").replace(/^resource_|_resource$/, "")}`;
}

/** @param {string[]} args */
function main([provider, folder]) {
  if (!provider || !folder)
    throw new Error("usage: node scripts/real-tools/forced-in-code.mjs PROVIDER SOURCE_DIR");
  /** @type {Record<string, Record<string, unknown>>} */
  const conditions = JSON.parse(readData("conditions.json"));
  const lines = readData(`${provider}.tsv`).split("\n");

  /**
   * @param {string} type
   * @param {string} path
   */
  function isCovered(type, path) {
    if (Object.keys(conditions[type] ?? {}).some((listed) => `${path}.`.startsWith(`${listed}.`)))
      return true;
    const row = lines.find((line) => line.startsWith(`${type}\t`))?.slice(type.length);
    return row !== undefined && flagsAlong(JSON.parse(row), path).some((flags) => /[!?]/.test(flags));
  }

  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => /\bservices?[/\\].*(?<!_test)\.go$/.test(file) && !file.startsWith("vendor"))
    .sort();
  let [calls, uncovered] = [0, 0];
  for (const file of files) {
    const source = readFileSync(join(folder, file), "utf8");
    for (const [index, line] of source.split("\n").entries()) {
      const call = line.match(CALL);
      if (!call || line.trimStart().startsWith("//")) continue;
      calls++;
      const type = typeOf(provider, file, source);
      const path = call[1]?.replace(/\.(\d+|#)(?=\.|$)/g, "");
      if (path && isCovered(type, path)) continue;
      // Only reading the code tells whether the type's entries cover a computed key.
      const isMissing = path !== undefined || !(type in conditions);
      if (isMissing) uncovered++;
      console.log(
        `${file}:${index + 1}: ${isMissing ? "missing" : "check"} ${type} ${path ?? "(computed key)"}`,
      );
    }
  }
  if (calls === 0)
    throw new Error(`${folder}: no call forces replacement. Expected a checkout of the provider.`);
  console.log(`${calls} calls, ${uncovered} missing from the table`);
  if (uncovered > 0) process.exitCode = 1;
}

await runAsScript(import.meta.url, main);
