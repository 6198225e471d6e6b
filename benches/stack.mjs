// @ts-check
// A diff engine's workload: one `compare` call per resource, with objects and the rules of a whole provider.

import assert from "node:assert/strict";
import { resources } from "./data.mjs";
import { printRow } from "./measure.mjs";
import { cpuTime, minimums, printPair } from "./paired.mjs";

/** @typedef {import("./paired.mjs").Build} Build */
/** @typedef {{ old: object, now: object, type: string }} StackResource */
/** @typedef {(resource: { name: string, desiredCount: number, tags: { costCenter?: string } }) => void} Edit */

export const STACK_ROW = "stack of 2,000 objects, 80 types, rules for 200, 5 % changed";

const RESOURCES = 2_000;
const USED_TYPES = 80;
const RULE_TYPES = 200;
/** One resource in this many is renamed. */
const STEP = 20;
/** The time allowed, as a multiple of comparing with `JSON.stringify`. */
const GOAL = 5;
const EFFORT = { rounds: 5, seconds: 2 };

/**
 * @param {Build} build
 * @param {Build} [other] Times this build instead of `JSON.stringify`.
 * @returns {void}
 */
export function benchmarkStack(build, other) {
  const stack = makeStack(STEP);
  const engines = [replaces(build), other === undefined ? differsAsText : replaces(other)];
  const times = minimums(
    engines.map((engine) => () => cpuTime(() => assert.equal(stack.filter(engine).length, RESOURCES / STEP))),
    EFFORT,
  );
  if (other !== undefined) {
    printPair(STACK_ROW, times, "ms");
    return;
  }
  const [ours = Number.NaN, plain = Number.NaN] = times;
  const goal = `(at most ${GOAL}${ours / plain > GOAL ? ", MISSED" : ""})`;
  printRow(STACK_ROW, `${ours.toFixed(0)} ms`, `${(ours / plain).toFixed(1)} x JSON.stringify ${goal}`);
}

/** @type {Edit} */
function rename(resource) {
  resource.name += "-renamed";
}

/**
 * @param {number} step One resource in this many is edited.
 * @param {Edit} edit
 * @returns {StackResource[]} The two sides of a resource share no objects.
 */
export function makeStack(step, edit = rename) {
  return resources(RESOURCES, RESOURCES).map(([text = ""], index) => {
    const [old, now] = [JSON.parse(text), JSON.parse(text)];
    if (index % step === 0) edit(now);
    // The second term spreads the edited resources over all types.
    return { old, now, type: `Type${(index + Math.floor(index / USED_TYPES)) % USED_TYPES}` };
  });
}

/**
 * @param {Build} build
 * @returns {(resource: StackResource) => boolean}
 */
function replaces({ compare, defineRules }) {
  const rules = defineRules(makeRules());
  return ({ old, now, type }) => {
    const comparison = compare(old, now, { type, rules });
    const { action } = comparison.verdict;
    comparison.dispose();
    return action === "replace";
  };
}

/** @returns {Record<string, Record<string, string | string[]>>} */
export function makeRules() {
  const entries = Array.from({ length: RULE_TYPES }, (_, index) => [`Type${index}`, rulesOfType(index)]);
  return Object.fromEntries(entries);
}

/** @param {number} index Makes the rules of each type distinct. */
function rulesOfType(index) {
  return {
    name: "immutable",
    region: ["case-insensitive", "immutable"],
    desiredCount: "integer",
    launchType: "immutable",
    enableExecuteCommand: "boolean",
    tags: 'ignore-keys("aws:*")',
    policy: "json",
    "ports[*].cidrBlocks": "set",
    environment: "keyed(name)",
    arn: "computed",
    [`setting${index}`]: "immutable",
  };
}

/** @param {StackResource} resource */
function differsAsText({ old, now }) {
  return JSON.stringify(old) !== JSON.stringify(now);
}
