// @ts-check
// Node.js projects with Pulumi's SDK and the built package. The SDK is installed into target/pulumi on first
// use.

import { chmodSync, existsSync, mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { npm, root, run } from "../../process.mjs";

/** @typedef {import("./harness.mjs").Harness} Harness */
/** @typedef {import("./project.mjs").Project} Project */
/** @typedef {import("./project.mjs").Variables} Variables */

// Pulumi does not support TypeScript 7, and 6 deprecates the module settings of older projects.
const PACKAGES = ["@pulumi/pulumi@3.280.0", "typescript@5.9.3", "@types/node@26"];
const SDK_FOLDER = join(root, "target", "pulumi");

/** The module settings of `pulumi new typescript`, today and in older projects. */
export const TEMPLATES = {
  nodenext: { module: "nodenext", moduleResolution: "nodenext" },
  commonjs: { module: "commonjs", moduleResolution: "node" },
};

/** A type check takes several seconds, so only the commands with these variables run one. */
export const TYPE_CHECK = { PULUMI_NODEJS_TRANSPILE_ONLY: "false" };

/** @type {() => void} */
function installSdk() {
  if (existsSync(join(SDK_FOLDER, "node_modules"))) return;

  mkdirSync(SDK_FOLDER, { recursive: true });
  const [program, ...first] = npm();
  const options = ["--prefix", SDK_FOLDER, "--ignore-scripts", "--no-audit", "--no-fund"];
  run(program, [...first, "install", ...options, ...PACKAGES]);
}

/** @type {(harness: Harness, env?: Variables) => Project} */
export function nodeProject(harness, env = {}) {
  installSdk();
  const project = harness.project({ under: SDK_FOLDER, env: { npm_config_offline: "true", ...env } });
  for (const path of ["package.json", "dist/package"]) {
    project.copy(join(root, path), join("node_modules/whyreplace", path));
  }

  const bin = join(project.folder, "node_modules/.bin");
  mkdirSync(bin);
  symlinkSync("../whyreplace/dist/package/cli.js", join(bin, "whyreplace"));
  chmodSync(join(bin, "whyreplace"), 0o755);
  return project;
}

/** @type {(harness: Harness, env: Variables) => Project} */
export function typeScriptProject(harness, env) {
  const project = nodeProject(harness, { PULUMI_NODEJS_TRANSPILE_ONLY: "true", ...env });
  project.write("Pulumi.yaml", "name: topics\nruntime: nodejs\n");
  project.write("package.json", JSON.stringify({ name: "topics", main: "index.ts" }));
  writeTsconfig(project, TEMPLATES.nodenext);
  return project;
}

/** @type {(project: Project, template: typeof TEMPLATES.nodenext) => void} */
export function writeTsconfig(project, template) {
  // Without `types`, the compiler would also load those of this repository.
  const compilerOptions = {
    ...template,
    strict: true,
    target: "es2020",
    noImplicitReturns: true,
    types: ["node"],
  };
  project.write("tsconfig.json", JSON.stringify({ compilerOptions, files: ["index.ts"] }));
}
