// `npm run bench -- growth`: how CPU time grows with the number of elements. An exponent of 1 is linear.
// `npm run bench -- growth --plans` leaves out the pairs.

import assert from "node:assert/strict";
import { compare, init, review, toText } from "../dist/package/index.js";
import {
  deferredPolicies,
  editedPolicies,
  exportingStacks,
  largePolicy,
  renamedLifecyclePolicies,
  renderStacks,
} from "./growth-inputs.mjs";
import { printRow } from "./measure.mjs";
import { cpuTime } from "./paired.mjs";

const SIZES = [10_000, 30_000, 100_000, 300_000, 1_000_000];
const SIZES_OF_PLANS = [1_000, 3_000, 10_000, 30_000];

const object = (keys, value) => `{${keys.map((key) => `"key-${key}":${value(key)}`).join(",")}}`;
const list = (keys, value) => `[${keys.map(value).join(",")}]`;
const same = (key) => key;
const changed = (key) => (key % 100 === 0 ? key + 1 : key);

const element = (value) => (key) => `{"name":"n${key}","value":${value(key)}}`;
/** The same keys in an order without a pattern, always the same one. */
const shuffled = (keys) => {
  const order = keys.slice();
  let state = 1;
  for (let index = order.length - 1; index > 0; index--) {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    const other = state % (index + 1);
    [order[index], order[other]] = [order[other], order[index]];
  }
  return order;
};

/** What old and new are, by the keys 0 to n - 1, and the rules. */
const SHAPES = {
  "wide object, 1 % changed": (keys) => [object(keys, same), object(keys, changed)],
  "wide object, keys reversed": (keys) => [object(keys, same), object(keys.toReversed(), same)],
  "wide object, every key new": (keys) => [
    object(keys, same),
    object(
      keys.map((key) => `n${key}`),
      () => 1,
    ),
  ],
  "long list, 1 % changed": (keys) => [list(keys, same), list(keys, changed)],
  "long list, one inserted in front": (keys) => [list(keys, same), list([-1, ...keys], same)],
  "long list of objects, 1 % changed": (keys) => [list(keys, element(same)), list(keys, element(changed))],
  "set of numbers, shuffled": (keys) => [list(keys, same), list(shuffled(keys), same), rules("set")],
  "set of objects, shuffled, 1 % changed": (keys) => [
    list(keys, element(same)),
    list(shuffled(keys), element(changed)),
    rules("set"),
  ],
  "keyed list, shuffled, 1 % changed": (keys) => [
    list(keys, element(same)),
    list(shuffled(keys), element(changed)),
    rules("keyed(name)"),
  ],
  "keyed list, every element new": (keys) => [
    list(keys, element(changed)),
    list(keys, (key) => `{"name":"m${key}","value":${same(key)}}`),
    rules("keyed(name)"),
  ],
};

/** An element is inserted and the last one removed, and every second one has a type mismatch under a key of its own. */
const SUGGESTIONS = {
  "shifted list, a suggestion for every second element": (keys) => {
    const item = (isQuoted) => (key) => `{"v${key}":${isQuoted && key % 2 ? `"${key}"` : key}}`;
    return [
      `{"rules":${list(keys, item(true))}}`,
      `{"rules":${list([-1, ...keys.slice(0, -1)], item(false))}}`,
    ];
  },
};

/** 5,000 elements are about 145 KB on one line, which is short enough to be taken for pasted text. */
const MINIFIED = {
  "minified pair, first tried as plans": (keys) =>
    [same, changed].map((value) => `{"items":${list(keys, element(value))}}`),
};

/** A rule for the whole document. */
function rules(word) {
  return { "*": { "": word } };
}

const planOf = (resources, configured = "") =>
  `{"format_version":"1.2","resource_changes":[${resources.join(",")}],"configuration":{"root_module":{"resources":[${configured}]}}}`;

/** A resource that is replaced, or changed as `more` says. */
const replaced = (key, before, after, more = `"replace_paths":[["name"]]`) =>
  `{"address":"t.r${key}","type":"t","change":{"actions":["delete","create"],"before":${before},"after":${after},${more}}}`;

/** A resource that is replaced for others. */
const follower = (key) =>
  replaced(
    key,
    `{"name":"a","of":"${key}"}`,
    `{"name":"a"}`,
    `"after_unknown":{"of":true},"replace_paths":[["of"]]`,
  );

/** What the configuration says that a resource uses. */
const uses = (key, others) =>
  `{"address":"t.r${key}","expressions":{"of":{"references":[${others.map((other) => `"t.r${other}.id","t.r${other}"`)}]}}}`;

const root = replaced(0, `{"name":"a"}`, `{"name":"b"}`);
const behindRoot = (keys) => [root, ...keys.slice(1).map(follower)];

/** One resource of Pulumi, with a detailed diff of every key. */
const preview = (keys, old, now) =>
  `{"steps":[{"op":"update","urn":"urn:pulumi:d::p::t:m:R::a","oldState":{"type":"t:m:R","inputs":${object(keys, old)}},"newState":{"type":"t:m:R","inputs":${object(keys, now)}},"detailedDiff":${object(keys, () => `{"kind":"update"}`)}}]}`;

/** Plans by the keys 0 to n - 1. */
const PLANS = {
  "plan of many resources": (keys) =>
    planOf(keys.map((key) => replaced(key, `{"name":"a","size":"1"}`, `{"name":"b","size":1}`))),
  "plan, each resource uses the one before": (keys) =>
    planOf(
      behindRoot(keys),
      keys.slice(1).map((key) => uses(key, [key - 1])),
    ),
  "plan, all resources use one": (keys) =>
    planOf(
      behindRoot(keys),
      keys.slice(1).map((key) => uses(key, [0])),
    ),
  "plan, one resource uses all": (keys) =>
    planOf(
      [follower("all"), ...keys.map((key) => replaced(key, `{"name":"a"}`, `{"name":"b"}`))],
      uses("all", keys),
    ),
  "one resource of a plan, every property differs": (keys) =>
    planOf([
      replaced(
        0,
        object(keys, same),
        object(keys, (key) => `"${key}"`),
      ),
    ]),
  "one resource of a plan, every property forces its replacement": (keys) => {
    const paths = keys.map((key) => `["key-${key}"]`);
    return planOf([
      replaced(
        0,
        object(keys, same),
        object(keys, (key) => key + 1),
        `"replace_paths":[${paths}]`,
      ),
    ]);
  },
  "one resource of a plan, every property is unknown": (keys) =>
    planOf([
      replaced(
        0,
        object(keys, same),
        "{}",
        `"after_unknown":${object(keys, () => true)},"replace_paths":[["name"]]`,
      ),
    ]),
  "one resource of a plan, every property is sensitive": (keys) => {
    const marks = object(keys, () => true);
    const texts = (of) => object(keys, (key) => `"secret-${of}-${key}"`);
    return planOf([
      replaced(0, texts("a"), texts("b"), `"before_sensitive":${marks},"after_sensitive":${marks}`),
    ]);
  },
  "one resource of a preview, every property is named": (keys) => preview(keys, same, (key) => key + 1),
  "one resource of a preview, every property is masked": (keys) =>
    preview(
      keys,
      () => `"[secret]"`,
      () => `"[secret]"`,
    ),
  "lines that begin as lists do": (keys) => `${keys.map(() => "[").join("\n")}\n${planOf([root])}`,
};

const texts = (old, now) =>
  planOf([replaced(0, `{"name":${JSON.stringify(old)}}`, `{"name":${JSON.stringify(now)}}`)]);

const volume = (name, action, side) =>
  `{"address":"t.${name}","type":"t","change":{"actions":["${action}"],"${side}":{"zone":"eu-west-1a"}}}`;

/** Inputs that are rendered too, with the sizes that suit them. */
const REPORTS = [
  [
    [750, 1_500, 3_000],
    {
      "one list, shuffled, every element changed": (keys) =>
        planOf([
          replaced(
            0,
            `{"name":${list(keys, element(same))}}`,
            `{"name":${list(
              shuffled(keys),
              element((key) => -key - 1),
            )}}`,
          ),
        ]),
    },
  ],
  [
    [75, 150, 300],
    {
      "alike renames, each compared with every other": (keys) =>
        planOf(
          keys.flatMap((key) => [
            volume(`a${key}`, "delete", "before"),
            volume(`b${key}`, "create", "after"),
          ]),
        ),
    },
  ],
  [
    [5_000, 15_000, 50_000],
    {
      "plan text, blocks inside one another": ({ length }) =>
        `  # t.a will be updated in-place\n  ~ resource "t" "a" {\n${"~ rule {\n".repeat(length)}~ size = 1 -> 2\n${"}\n".repeat(length + 1)}`,
    },
  ],
  [
    [500_000, 1_500_000, 5_000_000],
    {
      "one string of words": ({ length }) =>
        texts(...["x", "y"].map((end) => end + "a b ".repeat(length / 4) + end)),
      "one string of lines": ({ length }) => texts(...["a\n", "b\n"].map((line) => line.repeat(length / 2))),
    },
  ],
];

await init();
if (!process.argv.includes("--plans")) printTimes(SIZES, SHAPES, comparePair);
if (!process.argv.includes("--plans")) printTimes([750, 1_500, 3_000, 6_000], SUGGESTIONS, readSuggestions);
if (!process.argv.includes("--plans")) printTimes([1_250, 2_500, 5_000], MINIFIED, detectAndCompare);
printTimes(SIZES_OF_PLANS, PLANS, readPlan);
for (const [sizes, shapes] of REPORTS) printTimes(sizes, shapes, renderPlan);
printTimes([400, 1_200, 4_000], { "plan text, deferred policies": deferredPolicies }, renderPlan);
printTimes([500, 1_000, 2_000], { "renamed lifecycle policies": renamedLifecyclePolicies }, renderPlan);
printTimes([500, 1_000, 2_000], { "edited IAM policies": editedPolicies }, renderPlan);
printTimes([28, 55, 110], { "one IAM policy, every statement wider": largePolicy }, renderPlan);
printTimes([2_000, 6_000, 20_000], { "imports, 2 % of the exports removed": exportingStacks }, renderStacks);

function printTimes(sizes, shapes, run) {
  printRow("shape", ...sizes.map((size) => `${size} [ms]`), "exponent");
  for (const [shape, make] of Object.entries(shapes)) {
    const times = sizes.map((size) => {
      const documents = make(Array.from({ length: size }, (_, key) => key));
      return leastTime(() => run(documents));
    });
    printRow(shape, ...times.map((ms) => ms.toFixed(1)), exponent(sizes, times).toFixed(2));
  }
}

function comparePair([old, now, rules]) {
  const report = compare(old, now, rules && { rules });
  assert.equal(report.format, "pair");
  report.dispose();
}

/**
 * Takes the steps of the CLI.
 * @param {string[]} documents
 * @returns {void}
 */
function detectAndCompare(documents) {
  for (const document of documents) assert.equal(review(document).format, "refused");
  comparePair(documents);
}

function readSuggestions([old, now]) {
  const report = compare(old, now);
  assert.ok(report.findings.filter(({ suggestion }) => suggestion).length > 300);
  report.dispose();
}

/** Reads all of a plan but who is hit because of whom: behind each that is the way to it, which in a chain is all before it. */
function readPlan(text) {
  const report = review(text);
  assert.notEqual(report.format, "refused");
  for (const { findings, groups, suggested, verdict } of report.resources) {
    [findings, groups, suggested, verdict.detailedDiff].every(Boolean);
  }
  [report.diagnostics].every(Boolean);
  report.dispose();
}

function renderPlan(text) {
  const report = review(text);
  assert.notEqual(toText(report), "");
  report.dispose();
}

/** The least time of a few runs. */
function leastTime(task) {
  return Math.min(...Array.from({ length: 3 }, () => cpuTime(task)));
}

/** The slope of the line through the logarithms of sizes and times (least squares). */
function exponent(sizes, times) {
  const points = sizes.map((size, index) => [Math.log(size), Math.log(times[index])]);
  const mean = (axis) => points.reduce((sum, point) => sum + point[axis], 0) / points.length;
  const [x, y] = [mean(0), mean(1)];
  const along = points.reduce((sum, point) => sum + (point[0] - x) * (point[1] - y), 0);
  return along / points.reduce((sum, point) => sum + (point[0] - x) ** 2, 0);
}
