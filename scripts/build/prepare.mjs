// @ts-check
// npm's `prepare` hook: builds the package for `npm pack` and for installation from git. It never installs system packages.

import { spawnSync } from "node:child_process";
import { existsSync, realpathSync, statSync } from "node:fs";
import { join } from "node:path";
import { root, runAsScript } from "../process.mjs";
import { developmentStamp, elementFile } from "./built.mjs";
import { sourcePaths } from "./sources.mjs";

await runAsScript(import.meta.url, () => {
  // Some versions of `npm pack` run this hook despite --ignore-scripts.
  const { npm_config_ignore_scripts: ignoreScripts } = process.env;
  if (ignoreScripts === "true" || isInstallingDevDependencies() || isUpToDate()) return;
  runScript("setup.mjs");
  runScript("build.mjs", "package");
});

/**
 * `npm install` inside the checkout needs no build. For a git dependency, npm runs this hook again when it packs the clone.
 * @returns {boolean}
 */
function isInstallingDevDependencies() {
  const { npm_command: command, npm_config_local_prefix: project, npm_config_global: isGlobal } = process.env;
  const isLocalInstall = (command === "install" || command === "ci") && isGlobal !== "true";
  return isLocalInstall && project !== undefined && realpathSync(project) === root;
}

/** @returns {boolean} Whether the last bundle of a release build is newer than every source. */
function isUpToDate() {
  if (!existsSync(elementFile) || existsSync(developmentStamp)) return false;
  const builtAt = statSync(elementFile).mtimeMs;
  return sourcePaths().every((path) => statSync(join(root, path)).mtimeMs <= builtAt);
}

/**
 * Sends all output to standard error, because callers parse the standard output of `npm pack`.
 * @param {string} script
 * @param {string[]} args
 * @returns {void}
 */
function runScript(script, ...args) {
  const { status } = spawnSync(process.execPath, [join(root, "scripts", "build", script), ...args], {
    stdio: ["ignore", 2, 2],
  });
  if (status !== 0)
    throw new Error("whyreplace could not be built from source. Fix the error above and retry.");
}
