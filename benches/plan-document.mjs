// @ts-check
// Times the work of the inspector's worker on large plans, in Node, with two builds.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vite";
import { cpuTime, minimums, printPair } from "./paired.mjs";
import { realisticPlan } from "./realistic-plan.mjs";

/** @typedef {import("../www/src/report/document.js").PlanDocument} PlanDocument */
/**
 * @typedef {object} Inspector The parts of a build that its worker runs.
 * @property {import("./paired.mjs").Build["review"]} review
 * @property {typeof import("whyreplace/provider-facts").facts} facts
 * @property {new (plan: object) => PlanDocument} PlanDocument
 */

const CHANGES = 2_000;
const PLANS = { "distinct updates": distinctUpdates, "realistic changes": realisticPlan };
const EDITED_RULES = JSON.stringify({ "*": { setting0: "integer" } });
const EFFORT = { rounds: 5, seconds: 3 };

/**
 * Each step returns its CPU time. The first screen starts from the text, and a rule edit from a plan that is shown.
 * @type {Record<string, (inspector: Inspector, text: string) => number>}
 */
const STEPS = {
  "first screen": firstScreen,
  "rule edit": (inspector, text) => ruleEdit(inspector, text, showFirstScreen),
  "rule edit, with all rows": (inspector, text) => ruleEdit(inspector, text, showAllRows),
};

/**
 * @param {string} filter Only rows whose name contains it are measured.
 * @param {string[]} roots The project directories of this build and the other.
 * @returns {Promise<void>}
 */
export async function pairDocuments(filter, roots) {
  const inspectors = await Promise.all(roots.map(loadInspector));

  for (const [kind, makePlan] of Object.entries(PLANS)) {
    for (const [step, measure] of Object.entries(STEPS)) {
      const name = `inspector, ${CHANGES} ${kind}, ${step}`;
      if (!name.includes(filter)) continue;

      const text = makePlan(CHANGES);
      const measurements = inspectors.map((inspector) => () => measure(inspector, text));
      printPair(name, minimums(measurements, EFFORT), "ms");
    }
  }
}

/**
 * No two updates change the same attribute, so each is a group of its own.
 * @param {number} changes
 * @returns {string}
 */
function distinctUpdates(changes) {
  const updates = Array.from({ length: changes }, (_, index) => ({
    address: `store_item.n${index}`,
    mode: "managed",
    type: "store_item",
    name: `n${index}`,
    provider_name: "example.com/acme/store",
    change: {
      actions: ["update"],
      before: { [`setting${index}`]: index },
      after: { [`setting${index}`]: index + 1 },
    },
  }));
  return JSON.stringify({ format_version: "1.2", terraform_version: "1.11.4", resource_changes: updates });
}

/**
 * @param {Inspector} inspector
 * @param {string} text
 * @returns {number}
 */
function firstScreen({ review, facts, PlanDocument }, text) {
  return cpuTime(() => {
    const plan = review(text, { facts });
    showFirstScreen(new PlanDocument(plan));
    plan.dispose();
  });
}

/**
 * @param {Inspector} inspector
 * @param {string} text
 * @param {(document: PlanDocument) => void} show
 * @returns {number}
 */
function ruleEdit({ review, facts, PlanDocument }, text, show) {
  const plan = review(text, { facts });
  showFirstScreen(new PlanDocument(plan));

  const time = cpuTime(() => {
    const edited = plan.decide({ facts, rules: EDITED_RULES });
    show(new PlanDocument(edited));
    edited.dispose();
  });
  plan.dispose();
  return time;
}

/** @type {(document: PlanDocument) => void} */
function showFirstScreen(document) {
  const { filterCounts, firstBatch } = document.overview();
  assert.ok((filterCounts.changes ?? 0) > CHANGES / 2 && firstBatch.entries.length > 0);
}

/**
 * Includes the batches that the page fetches without being asked.
 * @type {(document: PlanDocument) => void}
 */
function showAllRows(document) {
  let { next } = document.overview().firstBatch;
  while (next !== null) next = document.batch(next).next;
}

/**
 * The document is not part of the package, so its sources are bundled here, on top of the build's compiled modules.
 * @param {string} root
 * @returns {Promise<Inspector>}
 */
async function loadInspector(root) {
  /** @type {(path: string) => string} */
  const builtUrl = (path) => pathToFileURL(join(root, "dist", path)).href;
  const bundle = await build({
    configFile: false,
    logLevel: "error",
    build: {
      write: false,
      ssr: join(root, "www", "src", "report", "document.ts"),
      rolldownOptions: {
        external: /^#package\//,
        output: { paths: (id) => builtUrl(id.replace("#package", "js")) },
      },
    },
  });
  assert.ok("output" in bundle);

  const { init, review } = await import(builtUrl("js/index.js"));
  await init(readFileSync(join(root, "dist", "package", "whyreplace.wasm")));
  const { facts } = await import(builtUrl("package/provider-facts.js"));
  const { PlanDocument } = await import(`data:text/javascript,${encodeURIComponent(bundle.output[0].code)}`);
  return { review, facts, PlanDocument };
}
