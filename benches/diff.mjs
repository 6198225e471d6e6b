// @ts-check
// `diff` beside `compare().verdict` and microdiff: one call for each object of a stack, and a cold start.
// microdiff has no rules, so it only lists the differences.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { printRow } from "./measure.mjs";
import { cpuTime, minimums } from "./paired.mjs";
import { apiPairs, HAS_RECORDINGS } from "./recorded.mjs";
import { makeRules, makeStack } from "./stack.mjs";

/** @typedef {import("./stack.mjs").StackResource} StackResource */
/** @typedef {(resource: StackResource) => boolean} HasChanges */

const EFFORT = { rounds: 9, seconds: 2 };

const RECORDED_ROW = "diff, recorded API pairs";

const ENTRIES = {
  diff: new URL("../dist/package/diff.js", import.meta.url).href,
  compare: new URL("../dist/package/index.js", import.meta.url).href,
  microdiff: import.meta.resolve("microdiff"),
};

/**
 * `goals` has the most time that `diff` may take, as a multiple of another entry's.
 * @type {{ name: string, goals: Record<string, number>, measure: () => number[] | Promise<number[]> }[]}
 */
const ROWS = [
  { name: "diff, from import to the first result", goals: { compare: 0.5 }, measure: coldStarts },
  { name: "diff, 2,000 objects, 1 updated", goals: { microdiff: 1 }, measure: () => calls(2000, update) },
  {
    name: "diff, 2,000 objects, 10 % updated",
    goals: { compare: 1.2, microdiff: 1.6 },
    measure: () => calls(10, update),
  },
  { name: "diff, 2,000 objects, all updated", goals: { compare: 1 }, measure: () => calls(1, update) },
  { name: "diff, 2,000 objects, all replaced", goals: { compare: 1 }, measure: () => calls(1) },
];

/**
 * @param {string} wanted Selects the rows whose name has this text.
 * @returns {Promise<void>}
 */
export async function benchmarkDiff(wanted) {
  const rows = ROWS.filter(({ name }) => name.includes(wanted));
  if (rows.length > 0) printRow("\nleast CPU time, ms", ...Object.keys(ENTRIES), "goals");

  for (const { name, goals, measure } of rows) {
    const times = await measure();
    const verdicts = Object.entries(goals).map(([entry, goal]) => verdictOn(times, entry, goal));
    printRow(name, ...times.map((time) => time.toFixed(0)), verdicts.join("; "));
  }

  if (HAS_RECORDINGS && RECORDED_ROW.includes(wanted)) {
    printRow("\nleast CPU time of a call, µs", "diff", "fast-json-patch");
    printRow(RECORDED_ROW, ...(await recordedCalls()).map((time) => time.toFixed(1)));
  }
}

/** @returns {Promise<number[]>} Microseconds for one call of `diff`, and of the fastest library on these pairs. */
async function recordedCalls() {
  const { diff } = await import(ENTRIES.diff);
  const { default: patch } = await import(import.meta.resolve("fast-json-patch"));
  const pairs = apiPairs().map((texts) => texts.map((text) => JSON.parse(text)));
  const options = { rules: { "*": { "*": "immutable" } }, oldIs: "inputs" };

  /** @type {((pair: object[]) => unknown)[]} */
  const engines = [([old, now]) => diff(old, now, options), ([old, now]) => patch.compare(old, now)];
  const times = minimums(
    engines.map((engine) => () => cpuTime(() => pairs.map(engine))),
    EFFORT,
  );
  return times.map((time) => (time * 1000) / pairs.length);
}

/**
 * @param {number[]} times In the order of `ENTRIES`.
 * @param {string} entry
 * @param {number} goal
 * @returns {string}
 */
function verdictOn(times, entry, goal) {
  const ratio = Number(times[0]) / Number(times[Object.keys(ENTRIES).indexOf(entry)]);
  return `${ratio.toFixed(2)} x ${entry} (at most ${goal}${ratio > goal ? ", MISSED" : ""})`;
}

/**
 * An update costs `diff` more than a replacement, because it then looks for unused rules.
 * @type {import("./stack.mjs").Edit}
 */
function update(resource) {
  resource.desiredCount += 1;
  resource.tags.costCenter = "storage";
}

/**
 * @param {number} step One resource in this many is edited.
 * @param {import("./stack.mjs").Edit} [edit]
 * @returns {Promise<number[]>}
 */
async function calls(step, edit) {
  const { diff } = await import(ENTRIES.diff);
  const { compare } = await import(ENTRIES.compare);
  const { default: microdiff } = await import(ENTRIES.microdiff);
  const stack = makeStack(step, edit);
  const rules = makeRules();

  /** @type {HasChanges[]} */
  const engines = [
    ({ old, now, type }) => diff(old, now, { type, rules, oldIs: "inputs" }).changes,
    ({ old, now, type }) => {
      const comparison = compare(old, now, { type, rules, oldIs: "inputs", rulesApplied: true });
      const { changes } = comparison.verdict;
      comparison.dispose();
      return changes;
    },
    ({ old, now }) => microdiff(old, now).length > 0,
  ];

  /** @type {(engine: HasChanges) => number} */
  const timeOf = (engine) => cpuTime(() => assert.equal(stack.filter(engine).length, stack.length / step));
  return minimums(
    engines.map((engine) => () => timeOf(engine)),
    EFFORT,
  );
}

/** @returns {number[]} */
function coldStarts() {
  const documents = '{ name: "a" }, { name: "b" }';
  const options = '{ rules: { "*": { name: "immutable" } }, oldIs: "inputs" }';
  return minimums(
    [
      () => coldStart(ENTRIES.diff, `diff(${documents}, ${options}).changes`),
      () => coldStart(ENTRIES.compare, `compare(${documents}, ${options}).verdict.changes`),
      () => coldStart(ENTRIES.microdiff, `default(${documents}).length`),
    ],
    EFFORT,
  );
}

/**
 * @param {string} entry
 * @param {string} call A call of one of its exports, which must find a change.
 * @returns {number} The CPU time in a new process, without the start of Node.js.
 */
function coldStart(entry, call) {
  const script = `
    const before = process.cpuUsage();
    if (!(await import(${JSON.stringify(entry)})).${call}) throw new Error("no change found");
    const { user, system } = process.cpuUsage(before);
    console.log(String((user + system) / 1e3));`;
  return Number(execFileSync(process.execPath, ["--input-type=module", "--eval", script]));
}
