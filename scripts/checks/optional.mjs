// @ts-check
// `npm run check -- NAME [ARGS]`: the checks that `.ci/run` leaves out. CONTRIBUTING.md says what each one needs.

import { runAsScript } from "../process.mjs";
import { BUILD_PACKAGE, node, runTask } from "../tasks.mjs";

/** @typedef {import("../tasks.mjs").Command} Command */

/** @type {(...scripts: string[]) => Command[]} */
const withRealTool = (...scripts) => [
  BUILD_PACKAGE,
  ...scripts.map((script) => node(`scripts/real-tools/${script}.mjs`)),
];

/** @type {Record<string, Command[]>} */
const CHECKS = {
  terraform: withRealTool(
    "terraform/situations",
    "terraform/advice",
    "terraform/causes",
    "terraform/replan",
    "terraform/module-instances",
    "terraform/mismatches/run",
  ),
  pulumi: withRealTool("pulumi/run"),
  kubernetes: withRealTool("kubernetes"),
  providers: withRealTool("providers"),
  pipelines: withRealTool("pipelines"),
  sam: withRealTool("sam"),
  cdk: withRealTool("cdk-renames", "cdk-gates"),
  firefox: [node("tests/browsers/journeys.mjs", "firefox")],
  webkit: [node("tests/browsers/journeys.mjs", "webkit")],
  environments: [node("scripts/checks/environments.mjs")],
  workflows: [node("scripts/checks/lint-workflows.mjs")],
  "data-loss": [node("scripts/checks/audit-data-loss.mjs")],
  fuzz: [node("scripts/checks/fuzz.mjs")],
  mutants: [["cargo", "mutants", "--package", "whyreplace", "--package", "resource-diff"]],
  "supply-chain": [["cargo", "deny", "--workspace", "check"]],
};

await runAsScript(import.meta.url, (/** @type {string[]} */ args) => runTask("check", CHECKS, args));
