// @ts-check
// Terraform and OpenTofu judge the fix for a type mismatch: each scenario is planned, its fix is followed, and
// it is planned again.
//
// Usage: run.mjs [FIRST_SEED] [COUNT] [--record]. `--record` updates the sample that `npm test` replays.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { root, runAsScript } from "../../../process.mjs";
import { applied, installedTools, planned, printed } from "../workspace.mjs";
import { brokenLaws } from "./laws.mjs";
import { configuration, scenarioOf } from "./scenarios.mjs";

const SAMPLE = join(root, "tests/corpus/real-tools/terraform-mismatches.json.gz");
const SAMPLE_SIZE = 48;

/** @typedef {import("../workspace.mjs").Files} Files */
/** @typedef {import("../workspace.mjs").Tool} Tool */

/**
 * @typedef {object} Recording
 * @property {number} seed
 * @property {boolean} isEncoded
 * @property {{ saved: string, text: string }} plans
 * @property {Files[]} fixed The configurations that the fixes gave, and that the tool confirmed.
 */

await runAsScript(import.meta.url, async (/** @type {string[]} */ args) => {
  const [first = 1, count = 72] = args.filter((arg) => arg !== "--record").map(Number);
  const { init, review } = await import(new URL("../../../../dist/package/index.js", import.meta.url).href);
  const { facts } = await import(new URL("../../../../dist/package/provider-facts.js", import.meta.url).href);
  await init();

  const runs = installedTools().map((tool) => {
    const seeds = Array.from({ length: count }, (_, offset) => first + offset);
    const results = seeds.flatMap((seed) =>
      [false, true].map((isEncoded) => judge(tool, { seed, isEncoded }, (plan) => review(plan, { facts }))),
    );
    const passed = results.filter(({ isLawful }) => isLawful).length;
    console.log(`${tool.title}: all laws hold in ${passed} of ${results.length} type mismatches`);
    return results;
  });
  if (runs.flat().some(({ isLawful }) => !isLawful))
    throw new Error("a report on a type mismatch broke a law");

  if (args.includes("--record")) {
    const sample = runs[0]?.slice(0, SAMPLE_SIZE).map(({ recording }) => recording);
    writeFileSync(SAMPLE, gzipSync(JSON.stringify(sample)));
  }
});

/**
 * @param {Tool} tool
 * @param {Pick<Recording, "seed" | "isEncoded">} variant
 * @param {(plan: string) => import("./laws.mjs").Plan} review
 * @returns {{ recording: Recording, isLawful: boolean }}
 */
function judge(tool, { seed, isEncoded }, review) {
  const scenario = scenarioOf(seed, isEncoded);
  const state = applied(tool, configuration(scenario.before));
  const accident = configuration(scenario.after);
  const plans = { saved: planned(tool, accident, state), text: printed(tool, accident, state) };

  /** @type {Files[]} */
  const fixed = [];
  const faults = Object.entries(plans).flatMap(([form, plan]) => {
    const broken = brokenLaws(review(plan), scenario, (files) => {
      fixed.push(files);
      return planFault(tool, files, state, scenario.after.wanted);
    });
    return broken.map((law) => `${tool.title}, ${scenario.label}, ${form} plan: ${law}`);
  });

  for (const fault of faults) console.log(fault);
  return { recording: { seed, isEncoded, plans, fixed }, isLawful: faults.length === 0 };
}

/** @type {(tool: Tool, files: Files, state: string, wanted: string) => string | null} */
function planFault(tool, files, state, wanted) {
  try {
    const plan = printed(tool, files, state);
    if (plan.includes("must be replaced")) return "still replaced";
    return plan.includes(wanted) ? null : "the wanted edit is lost";
  } catch (error) {
    return /Error: .*/.exec(/** @type {Error} */ (error).message)?.[0] ?? String(error);
  }
}
