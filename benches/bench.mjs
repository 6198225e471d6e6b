// `npm run bench`: from two texts to what differs, whyreplace beside JSON.parse of both and beside other differs, in one process and
// in turn. It prints a table. Beside each ratio stands the goal, where there is one, and
// whether it is missed. `npm run bench -- WORDS` measures only the rows that have these words.
//
// Before a row is timed, whyreplace must say of its documents what the row says; of two documents the other differs must agree.
// MB/s count the bytes of both texts. "Everything" is what the page shows: all findings and groups, too, and no detailed diff.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compare as patch } from "fast-json-patch/index.mjs";
import { create } from "jsondiffpatch";
import microdiff from "microdiff";
import { compare, review, reviewExports } from "../dist/package/index.js";
import { benchmarkCli } from "./cli.mjs";
import { pair, resources, SCENARIOS, stackExports } from "./data.mjs";
import { medians, peakMemory, printPeakMemory, printRow } from "./measure.mjs";
import { PLANS } from "./plan-data.mjs";

const SIZES = ["100 KB", "1 MB", "10 MB"];

/** Times as fast as JSON.parse and as the fastest differ; then the same with everything read. */
const GOALS = {
  calls: [undefined, 1],
  objects: [undefined, 0.4],
  "one inserted, 1 % changed": [undefined, undefined, undefined, 2],
  exports: [undefined, 3],
  Pulumi: [0.8],
  Databricks: [0.8],
};

const verdicts = ({ verdict, counts }) => [verdict.action === "update" ? 1 : 0, counts.real];
const everything = ({ verdict, findings, groups }) => {
  const unlisted = groups.reduce((sum, { total, findings }) => sum + total - findings.length, 0);
  return [verdict.action === "update" ? 1 : 0, findings.length + unlisted];
};

/** What is made of two texts: each answers how many resources are updated, and in how many places. */
const WHYREPLACE = {
  whyreplace: (old, now) => read(compare(old, now), verdicts),
  "whyreplace, everything": (old, now) => read(compare(old, now), everything),
};
/** Where objects are compared, their texts stand behind them. */
const PARSE = { "JSON.parse": (...given) => given.slice(-2).map((text) => JSON.parse(text)) };
const byUrn = create({ objectHash: ({ urn, name }, index) => urn ?? name ?? `$${index}` });
const differs = (read) => ({
  microdiff: (old, now) => microdiff(read(old), read(now)),
  "fast-json-patch": (old, now) => patch(read(old), read(now)),
  jsondiffpatch: (old, now) => byUrn.diff(read(old), read(now)),
});
const DIFFERS = differs(JSON.parse);
const ENGINES = { ...WHYREPLACE, ...PARSE, ...DIFFERS };

/** Each row makes its inputs, checks the answers, and says what is timed. */
const ROWS = [
  ["1,000 calls of 1 KB, 1 % changed", () => calls(100)],
  ["1,000 calls of 1 KB, all changed", () => calls(1), GOALS.calls],
  ["1,000 calls of 1 KB, as objects", objects, GOALS.objects],
  ...SIZES.flatMap((size) =>
    Object.keys(SCENARIOS).map((name) => [
      `two documents of ${size}, ${name}`,
      () => documents(size, name),
      GOALS[name],
    ]),
  ),
  ...["1 MB", "10 MB"].map((size) => [
    `two Pulumi states of ${size}, 1 % changed`,
    () => exports(size),
    GOALS.exports,
  ]),
  ["two Pulumi states of 1 MB, small resources", () => exports("1 MB", true), GOALS.exports],
  ...Object.keys(PLANS)
    .filter((tool) => PLANS[tool].json === undefined)
    .map((tool) => [`${tool} plan, all replaced`, () => plan(PLANS[tool]), GOALS[tool]]),
];

const [wanted = "", engine, ...files] = process.argv.slice(2);
if (wanted === "--memory-of") {
  const texts = files.map((file) => readFileSync(file, "utf8"));
  ENGINES[engine]?.(...texts);
  printPeakMemory();
} else {
  const ratios = ["x JSON.parse", "x fastest differ"];
  printRow("MB/s", ...Object.keys(ENGINES), ...ratios, ...ratios.map((name) => `everything ${name}`));
  const rows = ROWS.filter(([what]) => what.includes(wanted));
  for (const [what, prepare, goals] of rows) measured(what, prepare(), goals);
  benchmarkCli(wanted);
  if (["", "memory"].includes(wanted)) memory();
}

/** A call for each resource, as a tool makes them; every `step`th one changes. */
function calls(step, input = (texts) => texts) {
  const inputs = resources(step).map(input);
  for (const run of Object.values(WHYREPLACE))
    assert.deepEqual(sums(inputs.map((given) => run(...given))), [1_000 / step, 2_000 / step]);
  return { inputs, engines: ENGINES };
}

function objects() {
  const { inputs } = calls(100, (texts) => [...texts.map((text) => JSON.parse(text)), ...texts]);
  return { inputs, engines: { ...ENGINES, ...differs((object) => object) } };
}

function documents(size, scenario) {
  const { old, now, expected } = pair(size, scenario);
  const byPosition = read(compare(old, now), ({ verdict }) => verdict.detailedDiff.length);
  for (const [name, run] of Object.entries(WHYREPLACE))
    assert.deepEqual(run(old, now), [expected.updates, expected.differences ?? byPosition], name);
  // One differ knows what the items are called. The others go by position, as the detailed diff does.
  const { jsondiffpatch, ...positional } = DIFFERS;
  for (const [name, run] of Object.entries(positional))
    assert.equal(differencesIn(run(old, now)), byPosition, name);
  if (expected.differences !== undefined)
    assert.equal(differencesIn(jsondiffpatch(old, now)), expected.differences);
  return { inputs: [[old, now]], engines: ENGINES };
}

/** One text of 10 to 15 MB. `npm run bench:plan` has the time for everything in it. */
function plan({ count, make }) {
  const text = make(count);
  const replaced = ({ resources }) =>
    resources.filter(({ verdict, counts }) => verdict.action === "replace" && counts.real > 0);
  const whyreplace = (text) => read(review(text), replaced).length;
  assert.equal(whyreplace(text), count);
  return { inputs: [[text]], engines: { whyreplace, ...PARSE } };
}

function exports(size, isSmall) {
  const { old, now, expected } = stackExports(size, isSmall);
  const engine = (parts) => (old, now) =>
    read(reviewExports(old, now), (plan) => sums(plan.resources.map(parts)));
  const found = read(reviewExports(old, now), ({ format, resources }) => [format, resources.length]);
  assert.deepEqual(found, [expected.format, expected.resources]);
  const engines = { whyreplace: engine(verdicts), "whyreplace, everything": engine(everything) };
  for (const run of Object.values(engines))
    assert.deepEqual(run(old, now), [expected.updates, expected.differences]);
  return { inputs: [[old, now]], engines: { ...ENGINES, ...engines } };
}

function sums(answers) {
  return [0, 1].map((part) => answers.reduce((sum, answer) => sum + answer[part], 0));
}

function read(report, parts) {
  const answer = parts(report);
  report.dispose();
  return answer;
}

/** How many differences are in a list of them, or in the tree of jsondiffpatch, whose leaves are lists. */
function differencesIn(found = []) {
  if (Array.isArray(found)) return found.length;
  const { _t, ...members } = found;
  return Object.values(members).reduce(
    (sum, part) => sum + (Array.isArray(part) ? 1 : differencesIn(part)),
    0,
  );
}

/** The speed of every engine in MB/s. */
function measured(what, { inputs, engines }, goals = []) {
  const texts = inputs.flatMap((given) => given.slice(-2));
  const bytes = texts.reduce((sum, text) => sum + Buffer.byteLength(text), 0);
  const rounds = Math.min(200, Math.max(5, Math.round(2e7 / bytes)));
  const tasks = Object.values(engines).map((run) => () => {
    for (const given of inputs) run(...given);
  });
  const times = medians(tasks, rounds);
  // What a row does not have is NaN.
  const speeds = Object.keys(ENGINES).map((name) => bytes / 1e3 / times[Object.keys(engines).indexOf(name)]);
  const [verdicts, everything, parse, ...differs] = speeds;
  const fastest = Math.max(...differs);
  const ratios = [verdicts, everything].flatMap((ours) => [ours / parse, ours / fastest]);
  printRow(
    what,
    ...speeds.map((speed) => shown(speed, 0)),
    ...ratios.map((ratio, index) => withGoal(ratio, goals[index], ratio >= goals[index])),
  );
}

function shown(number, digits) {
  return Number.isNaN(number) ? "-" : number.toFixed(digits);
}

function withGoal(ratio, goal, isMet) {
  return shown(ratio, 2) + (goal === undefined ? "" : ` (${goal}${isMet ? "" : ", MISSED"})`);
}

/** Each engine in a process of its own, which reads the texts from files: to make them takes more memory than to compare them. */
function memory() {
  const folder = mkdtempSync(join(tmpdir(), "whyreplace-"));
  const { old, now } = pair("50 MB", "1 % changed");
  const files = ["old", "new"].map((name) => join(folder, name));
  writeFileSync(files[0], old);
  writeFileSync(files[1], now);
  const names = [...Object.keys(ENGINES), "the texts alone"];
  const peaks = names.map((name) =>
    Number.parseInt(peakMemory(fileURLToPath(import.meta.url), name, ...files), 10),
  );
  rmSync(folder, { recursive: true });
  const [ours, , , ...differs] = peaks.slice(0, -1);
  const ratio = ours / Math.min(...differs);
  printRow("\npeak memory of the process, MB", ...names, "of the smallest differ");
  printRow("two documents of 50 MB, 1 % changed", ...peaks, shown(ratio, 2));
}
