// @ts-check
// The development build: no LTO and no wasm-opt, and each step runs only if its inputs have changed.

import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { root } from "../process.mjs";
import { buildPage, buildTypeScript, bundleDiff, placeElement } from "./build.mjs";
import { bindingsFolder, developmentStamp, packageFolder, packGuard, wasmFile } from "./built.mjs";
import { placeProviderFacts } from "./facts-module.mjs";
import { DIFF_MODULE, MAIN_MODULE, placeDevelopmentModule } from "./modules.mjs";
import { cargoBuildWasm } from "./toolchain.mjs";

const SCRIPT_INPUTS = [
  join(bindingsFolder, "whyreplace.js"),
  "js",
  "data/providers",
  "scripts",
  "www/build",
  "www/package.config.ts",
  "package.json",
  "package-lock.json",
];

const ELEMENT_INPUTS = [...SCRIPT_INPUTS, "www", "examples/modules/plan.json"];

/**
 * Brings dist/ up to date with the sources.
 * @param {{ page: boolean, bundles?: boolean, diff?: boolean }} options Without `bundles`, builds only the
 * generated modules that js/ imports. Without `diff`, skips `whyreplace/diff`, which the page does not use.
 * @returns {void}
 */
export function buildIncrementally({ page, bundles = true, diff = true }) {
  const modules = diff ? [MAIN_MODULE, DIFF_MODULE] : [MAIN_MODULE];
  const compiled = modules.map((module) => ({ module, file: cargoBuildWasm(module.crate, "wasm-dev") }));
  mkdirSync(packageFolder, { recursive: true });
  writeFileSync(packGuard, "*\n");
  for (const { module, file } of compiled)
    step(module.crate, [file], () => placeDevelopmentModule(module, file));
  step("facts", ["data/providers", "js/generated", "scripts"], placeProviderFacts);
  if (!bundles) return;
  step("scripts", SCRIPT_INPUTS, buildTypeScript);
  if (diff) step("diff", [...SCRIPT_INPUTS, join(bindingsFolder, "diff.js")], bundleDiff);
  step("element", ELEMENT_INPUTS, placeElement);
  const manual = ["docs", "SECURITY.md", "CHANGELOG.md", "UPGRADING.md"];
  if (page) step("page", [...ELEMENT_INPUTS, ...manual, wasmFile], buildPage);
}

/**
 * @param {string} name
 * @param {string[]} inputs Files and directories.
 * @param {() => void} build
 * @returns {void}
 */
function step(name, inputs, build) {
  /** @type {Record<string, string>} */
  const stamps = existsSync(developmentStamp) ? JSON.parse(readFileSync(developmentStamp, "utf8")) : {};
  const current = fingerprint(inputs);
  if (stamps[name] === current) return;
  mkdirSync(dirname(developmentStamp), { recursive: true });
  // A step that fails must run again, even if its inputs are then restored.
  writeFileSync(developmentStamp, JSON.stringify({ ...stamps, [name]: undefined }));
  build();
  writeFileSync(developmentStamp, JSON.stringify({ ...stamps, [name]: current }));
}

/**
 * @param {string[]} paths
 * @returns {string} A hash of the names and contents of all files at these paths.
 */
function fingerprint(paths) {
  const hash = createHash("sha256");
  for (const file of paths.flatMap((path) => filesAt(resolve(root, path))))
    hash.update(file).update(readFileSync(file));
  return hash.digest("hex");
}

/**
 * @param {string} path
 * @returns {string[]}
 */
function filesAt(path) {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats ? [path] : [];
  return readdirSync(path).flatMap((name) => filesAt(join(path, name)));
}
