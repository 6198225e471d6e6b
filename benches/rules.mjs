// `npm run bench -- rules`: what a rule set of 5,000 patterns costs on a pair of 10 MB, beside no rules at all.
//
// Before a row is timed, the rules must be in force: they make every update a replacement.

import assert from "node:assert/strict";
import { compare, init } from "../dist/package/index.js";
import { pair, SCENARIOS } from "./data.mjs";
import { medians, printRow } from "./measure.mjs";

const PATTERNS = 5_000;
const WORDS = ["immutable", "integer", "case-insensitive", "computed", "set", "empty-is-missing"];

/** Patterns for what is there; those that fill the rule set up lead to nothing, at every depth of the documents. */
const MATCHING = {
  "inputs.name": "immutable",
  "outputs.desiredCount": "integer",
  "inputs.tags.Owner": "case-insensitive",
  "outputs.tags.*": "immutable",
  "inputs.ports[*].protocol": "case-insensitive",
};

await init();
const rules = ruleSet();
printRow("scenario", "without rules [ms]", "5,000 patterns [ms]", "ratio");
for (const scenario of Object.keys(SCENARIOS)) {
  const { old, now, expected } = pair("10 MB", scenario);
  const runs = [undefined, { rules }].map((options) => () => {
    const report = compare(old, now, options);
    report.dispose();
    return [report.format, report.verdict.action];
  });
  const actions = expected.updates > 0 ? ["update", "replace"] : ["no-op", "no-op"];
  const found = runs.map((run) => run());
  assert.deepEqual(
    found,
    actions.map((action) => ["pair", action]),
    scenario,
  );
  const [without, withRules] = medians(runs, 7);
  printRow(scenario, without.toFixed(0), withRules.toFixed(0), (withRules / without).toFixed(2));
}

function ruleSet() {
  const patterns = Object.entries(MATCHING);
  for (let index = patterns.length; index < PATTERNS; index++)
    patterns.push([`inputs.${"abcdef"[index % 6]}${index}.*[*].x`, WORDS[index % WORDS.length]]);
  return JSON.stringify({
    "*": Object.fromEntries(patterns.map(([path, word]) => [`services[*].${path}`, word])),
  });
}
