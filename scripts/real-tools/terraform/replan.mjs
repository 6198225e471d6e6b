// @ts-check
// Terraform and OpenTofu judge the recommended moves: each scenario is planned, its fixes are followed, and it is planned again.
//
// Usage: replan.mjs [FIRST_SEED] [COUNT] [--record]. `--record` updates the sample that `npm test` replays.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { root, runAsScript } from "../../process.mjs";
import { configuration } from "./configuration.mjs";
import { converted, outcomeOf, predictedBy, stepsOf } from "./judge.mjs";
import { preparationOf, scenarioOf } from "./scenarios.mjs";
import { applied, installedTools, planned } from "./workspace.mjs";

const SAMPLE = join(root, "tests/corpus/moves/replans.json.gz");
const SAMPLE_SIZE = 36;
const MIN_EXACT = 0.98;

/** @typedef {(plan: string) => import("./judge.mjs").Plan} Review */

await runAsScript(import.meta.url, async (/** @type {string[]} */ args) => {
  const [first = 0, count = 300] = args.filter((arg) => arg !== "--record").map(Number);
  const { init, review } = await import(new URL("../../../dist/package/index.js", import.meta.url).href);
  await init();
  const runs = installedTools().map((tool) => {
    const results = Array.from({ length: count }, (_, offset) => replan(tool, first + offset, review));
    return { results, isGood: summarize(tool.title, results) };
  });
  if (runs.some(({ isGood }) => !isGood)) throw new Error("the moves did harm, or too few counts were exact");
  if (args.includes("--record"))
    writeFileSync(SAMPLE, gzipSync(JSON.stringify(runs[0]?.results.slice(0, SAMPLE_SIZE))));
});

/**
 * @param {import("./workspace.mjs").Tool} tool
 * @param {number} seed
 * @param {Review} review
 */
function replan(tool, seed, review) {
  const { before, after, edits } = scenarioOf(seed);
  const state = applied(tool, configuration(before));
  const plan = planned(tool, configuration(after), state, preparationOf(after));
  const report = review(plan);
  const [steps, predicted] = [stepsOf(report), predictedBy(report)];
  const destroyed = report.resources.filter(({ happens }) =>
    ["delete", "replace"].includes(happens?.action ?? ""),
  ).length;
  report.dispose();
  const files = { ...configuration(converted(after, steps)), "moved.tf": steps.blocks.join("\n") };
  let outcome;
  try {
    const hasSteps = steps.blocks.length + steps.commands.length > 0;
    outcome = outcomeOf(
      plan,
      hasSteps ? planned(tool, files, state, [...preparationOf(after), ...steps.commands]) : plan,
    );
    if (hasSteps && outcome.avoided === 0) outcome.harm.push("the moves avoid nothing");
  } catch (error) {
    outcome = {
      avoided: 0,
      harm: [/Error: .*/.exec(/** @type {Error} */ (error).message)?.[0] ?? String(error)],
    };
  }
  if (outcome.harm.length > 0 || outcome.avoided !== predicted) {
    const faults = [`predicted ${predicted}, avoided ${outcome.avoided} of ${destroyed}`, ...outcome.harm];
    console.log(
      `${tool.title}, seed ${seed} (${edits.map(({ kind }) => kind).join("; ")}): ${faults.join("; ")}`,
    );
  }
  return { seed, edits, plan, steps, destroyed, predicted, ...outcome };
}

/**
 * Prints the totals, and returns whether they are good enough.
 * @type {(title: string, results: ReturnType<typeof replan>[]) => boolean}
 */
function summarize(title, results) {
  const harmless = results.filter(({ harm }) => harm.length === 0);
  const exact = results.filter(({ avoided, predicted }) => avoided === predicted);
  // No plan shows which of several identical objects is which.
  const pure = results.filter(({ edits }) =>
    edits.every(({ isRefactoring, kind }) => isRefactoring && !kind.includes("identical")),
  );
  console.log(`${title}: no harm in ${harmless.length} of ${results.length}, exact count in ${exact.length}`);
  console.log(
    `  nothing is destroyed after ${pure.filter(({ avoided, destroyed }) => avoided === destroyed).length} of ${pure.length} pure refactorings`,
  );
  return harmless.length === results.length && exact.length >= MIN_EXACT * results.length;
}
