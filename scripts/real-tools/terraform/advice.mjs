// @ts-check
// Terraform and OpenTofu judge the advice that promises a result: each edit is planned, the advice is followed word for word, and the
// next plan must destroy nothing. On a near miss the advice must be absent, and the tool confirms that it would not have helped.
//
// Usage: advice.mjs [NAME] [--record]. `--record` updates the plans that `npm test` replays.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { FILES, SCENARIOS } from "../../../tests/terraform/edits.mjs";
import { root, runAsScript } from "../../process.mjs";
import { follow } from "./follow.mjs";
import { applied, installedTools, planned, printed } from "./workspace.mjs";

const RECORDING = join(root, "tests/corpus/real-tools/terraform-edits.json.gz");

/** @typedef {import("../../../tests/terraform/edits.mjs").Places} Places */
/** @typedef {import("./judge.mjs").Plan} Plan */

await runAsScript(import.meta.url, async (/** @type {string[]} */ args) => {
  const wanted = args.find((arg) => arg !== "--record") ?? "";
  const { init, review } = await import(new URL("../../../dist/package/index.js", import.meta.url).href);
  await init();
  const scenarios = SCENARIOS.filter(({ name }) => name.includes(wanted));
  const runs = installedTools().map((tool) => {
    const results = scenarios.map((scenario) => ({ ...scenario, ...judge(tool, scenario, review) }));
    for (const { name, faults } of results)
      if (faults.length > 0) console.log(`${tool.title}, ${name}: ${faults.join("; ")}`);
    const [followed, missed] = [
      results.filter(({ advice }) => advice),
      results.filter(({ never, futile }) => never ?? futile),
    ].map((all) => `${all.filter(({ faults }) => faults.length === 0).length} of ${all.length}`);
    console.log(
      `${tool.title}: the advice worked in ${followed} edits, and was absent in ${missed} near misses`,
    );
    return results;
  });
  if (args.includes("--record") && wanted === "") {
    const plans = runs[0]?.map(({ name, input, isText }) => [name, isText ? input : JSON.parse(input)]);
    writeFileSync(RECORDING, gzipSync(JSON.stringify(Object.fromEntries(plans ?? []))));
  }
  if (runs.flat().some(({ faults }) => faults.length > 0)) throw new Error("some advice is wrong or missing");
});

/**
 * @param {import("./workspace.mjs").Tool} tool
 * @param {import("../../../tests/terraform/edits.mjs").Scenario} scenario
 * @param {(plan: string) => Plan} review
 */
function judge(tool, { before, edit, meanwhile = [], isText, advice, never, futile }, review) {
  const state = applied(tool, filesOf(before));
  /** @type {(places: Places, commands?: string[][]) => string} */
  const planFor = (places, commands = []) =>
    planned(tool, filesOf(places), state, [...meanwhile, ...commands]);
  const after = { ...before, ...edit };
  const plan = planFor(after);
  const input = isText ? printed(tool, filesOf(after), state) : plan;
  const report = review(input);
  const steps = adviceIn(report);
  report.dispose();
  const text = steps.map(({ fix }) => `${fix.text} ${fix.cost}`).join("\n");
  const faults = [];
  if (!destroys(plan)) faults.push("the edit destroys nothing");
  if (never?.test(text)) faults.push(`wrong advice: ${text}`);
  if (futile && !destroys(planFor({ ...after, ...futile })))
    faults.push("the missing advice would have worked");
  if (advice?.test(text)) {
    try {
      const { places, commands } = follow(steps, before, after);
      if (destroys(planFor(places, commands))) faults.push(`something is still destroyed after: ${text}`);
    } catch (error) {
      faults.push(String(error));
    }
  } else if (advice) faults.push(`unexpected advice: ${text}`);
  return { input, faults };
}

/**
 * The primary advice against the destructive changes: that of their cause, or else their own.
 * @type {(report: Plan) => import("./follow.mjs").Step[]}
 */
function adviceIn({ causes, resources }) {
  const advised = causes.flatMap(({ fixes, forces }) => (fixes.length > 0 ? forces : []));
  const destroyed = resources.filter(
    ({ id, happens }) => !advised.includes(id) && ["delete", "replace"].includes(happens?.action ?? ""),
  );
  const steps = [
    ...causes.flatMap(({ fixes, pending }) =>
      fixes.map((fix) => ({ fix, pending: pending.flatMap((id) => resources[id]?.address ?? []) })),
    ),
    ...destroyed.flatMap(({ fixes }) => fixes.map((fix) => ({ fix, pending: [] }))),
  ];
  return steps.filter(({ fix }) => fix.primary && fix.when !== "if-intended");
}

/** @type {(plan: string) => boolean} */
function destroys(plan) {
  /** @type {import("./judge.mjs").Change[]} */
  const changes = JSON.parse(plan).resource_changes;
  return changes.some(({ change }) => change.actions.includes("delete"));
}

/** @type {(places: Places) => import("./workspace.mjs").Files} */
function filesOf(places) {
  const entries = Object.entries(places).map(([place, expression]) => {
    const [, folder = "", local = ""] = /^(\w+\/)?(.*)/.exec(place) ?? [];
    return { file: `${folder}main.tf`, place: local, expression };
  });

  const files = [...new Set(entries.map(({ file }) => file))];
  const sources = files.map((file) => [file, sourceOf(entries.filter((entry) => entry.file === file))]);
  return { ...FILES, ...Object.fromEntries(sources) };
}

/** @type {(entries: { place: string, expression: string | null }[]) => string} */
function sourceOf(entries) {
  /** @type {Map<string, string>} */
  const bodies = new Map();
  for (const { place, expression } of entries) {
    if (expression === null) continue;
    const [head, argument] = blockOf(place);
    const assignment = `${argument} = ${expression}`;
    const line = argument === "replace_triggered_by" ? `lifecycle { ${assignment} }` : assignment;
    bodies.set(head, `${bodies.get(head) ?? ""}  ${line}\n`);
  }
  return [...bodies].map(([head, body]) => `${head} {\n${body}}\n`).join("");
}

/** @type {(place: string) => [head: string, argument: string]} */
function blockOf(place) {
  const [address = "", argument = ""] = place.split(" ");
  const [first, name = "", last] = address.split(".");
  if (first === "var") return [`variable "${name}"`, "default"];
  if (first === "local") return ["locals", name];
  if (first === "module" || first === "output") return [`${first} "${name}"`, argument];
  if (first === "data") return [`data "${name}" "${last}"`, argument];
  return [first === "moved" ? first : `resource "${first}" "${name}"`, argument];
}
