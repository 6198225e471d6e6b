// @ts-check
// Terraform and OpenTofu judge the moves of module instances: after the fix, each service must still have its own password, and only
// a removed service may be destroyed. Each fix is taken from the plan's JSON and from its text.
//
// Usage: module-instances.mjs [NAME] [--record]. `--record` updates the plans that `npm test` replays.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { SCENARIOS } from "../../../tests/terraform/module-instances.mjs";
import { root, runAsScript } from "../../process.mjs";
import { predictedBy, stepsOf } from "./judge.mjs";
import { applied, installedTools, planned, printed } from "./workspace.mjs";

const RECORDING = join(root, "tests/corpus/moves/module-instances.json.gz");

/** @typedef {import("../../../tests/terraform/module-instances.mjs").Scenario} Scenario */
/** @typedef {import("./workspace.mjs").Tool} Tool */
/** @typedef {(plan: string) => import("./judge.mjs").Plan} Review */

await runAsScript(import.meta.url, async (/** @type {string[]} */ args) => {
  const wanted = args.find((arg) => arg !== "--record") ?? "";
  const { init, review } = await import(new URL("../../../dist/package/index.js", import.meta.url).href);
  await init();

  const scenarios = SCENARIOS.filter(({ name }) => name.includes(wanted));
  const runs = installedTools().map((tool) => {
    const results = scenarios.map((scenario) => judge(tool, scenario, review));
    const wrong = results.filter(({ faults }) => faults.length > 0);
    for (const { name, faults } of wrong) console.log(`${tool.title}, ${name}: ${faults.join("; ")}`);
    console.log(
      `${tool.title}: the moves were right in ${results.length - wrong.length} of ${results.length} edits`,
    );
    return results;
  });

  if (runs.flat().some(({ faults }) => faults.length > 0)) throw new Error("some moves are wrong or missing");
  if (args.includes("--record") && wanted === "")
    writeFileSync(RECORDING, gzipSync(JSON.stringify(runs[0]?.map(({ faults, ...recorded }) => recorded))));
});

/**
 * @param {Tool} tool
 * @param {Scenario} scenario
 * @param {Review} review
 */
function judge(tool, { name, before, after, destroys }, review) {
  const state = applied(tool, before);
  const [json, text] = [planned(tool, after, state), printed(tool, after, state)];

  /** @param {string} plan */
  function follow(plan) {
    const report = review(plan);
    const [steps, avoided] = [stepsOf(report), predictedBy(report)];
    report.dispose();
    const hasSteps = steps.blocks.length + steps.commands.length > 0;
    const files = { ...after, "moved.tf": steps.blocks.join("\n") };
    return { plan, steps, avoided, next: hasSteps ? planned(tool, files, state, steps.commands) : null };
  }
  const [fromJson, fromText] = [follow(json), follow(text)];

  const faults = [];
  const left = fromJson.next === null ? null : destroyedIn(fromJson.next);
  if (left !== destroys) faults.push(`destroys ${left} after the fix, not ${destroys}`);
  if (left !== null && fromJson.avoided !== destroyedIn(json) - left)
    faults.push(`promises to avoid ${fromJson.avoided}, but avoids ${destroyedIn(json) - left}`);

  // Text shows less, so it may get no fix. One that it gets must be as good.
  if (fromText.next !== null && destroyedIn(fromText.next) !== destroys)
    faults.push(`destroys ${destroyedIn(fromText.next)} after the fix for the text, not ${destroys}`);
  for (const { next } of [fromJson, fromText])
    if (next !== null) faults.push(...withOtherPassword(next).map((each) => `${each} loses its password`));

  return { name, faults, inputs: [fromJson, fromText].map(({ next, ...recorded }) => recorded) };
}

/** @type {(plan: string) => number} */
function destroyedIn(plan) {
  /** @type {import("./judge.mjs").Change[]} */
  const changes = JSON.parse(plan).resource_changes;
  return changes.filter(({ change }) => change.actions.includes("delete")).length;
}

/**
 * The services that exist before and after a plan, but not with the same password.
 * @type {(plan: string) => string[]}
 */
function withOtherPassword(plan) {
  const { before, after, after_unknown: unknown } = JSON.parse(plan).output_changes.passwords;
  const remaining = Object.keys(before).filter((name) => name in after || unknown[name]);
  return remaining.filter((name) => before[name] !== after[name]);
}
