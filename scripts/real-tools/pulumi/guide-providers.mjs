// @ts-check
// Projects with each provider of docs/providers.md: generated TypeScript, the package, and generated Python.

import { readdirSync } from "node:fs";
import { builtPackage } from "./harness.mjs";
import { typeScriptProject } from "./node-project.mjs";
import { sample, withRules } from "./samples.mjs";

/** @typedef {import("./harness.mjs").Harness} Harness */
/** @typedef {import("./project.mjs").Project} Project */
/**
 * @typedef {object} Program
 * @property {string} part The URL of a file beside `index.ts` and `__main__.py`.
 * @property {import("../../../js/index.js").RuleSet[string]} rules
 * @property {string} url The service's.
 */

const GUIDE = "docs/providers.md";

/** @type {Record<string, (harness: Harness, program: Program) => Promise<Project>>} */
export const PROVIDERS = {
  TypeScript: (harness, program) => inTypeScript(harness, program, 'export { diff } from "./normalize";'),
  package: (harness, program) =>
    inTypeScript(
      harness,
      program,
      withRules(sample("docs/generated-code.md", "diff(inputsIn("), program.rules),
    ),
  Python: inPython,
};

/** @type {(harness: Harness, program: Program, diff: string) => Promise<Project>} */
async function inTypeScript(harness, { part, rules, url }, diff) {
  const { toTypeScript } = await builtPackage();
  const project = typeScriptProject(harness, { TOPICS_URL: url });
  project.copy(new URL("index.ts", part), "index.ts");
  project.write("normalize.ts", toTypeScript({ "*": rules }));
  project.write("provider.ts", sample(GUIDE, "export const provider"));
  project.write("diff.ts", diff);
  return project;
}

/** @type {(harness: Harness, program: Program) => Promise<Project>} */
async function inPython(harness, { part, rules, url }) {
  const { toPython } = await builtPackage();
  const project = harness.project({ env: { TOPICS_URL: url, no_proxy: "127.0.0.1" } });
  const modules = readdirSync(new URL(".", part)).filter((name) => name.endsWith(".py"));
  for (const name of modules) project.copy(new URL(name, part), name);
  project.write("Pulumi.yaml", "name: topics\nruntime: python\n");
  project.write("normalize.py", toPython({ "*": rules }));
  project.write("provider.py", sample(GUIDE, "class TopicProvider"));
  return project;
}
