// The text, the JSON and the gate give one answer.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { type Comparison, compare, gate, type Options, type RuleSet, review, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { compareDiff, comparePasted } from "#package/api/pasted.js";
import { withInference } from "#package/facts/fitting-types.js";
import { readReport } from "#package/saved/index.js";
import { seeded } from "../../support/seeded.js";

const resultOf = (
  report: Parameters<typeof gate>[0],
  condition: "replace" | "data-loss" | "any" = "replace",
) => gate(report, { failOn: [condition] }).result;

describe("with a known type, a normalizer does not change the verdict as written", () => {
  test.each(["boolean", "string", "trim"])("%s", (keyword) => {
    for (const path of ["storage_encrypted", "*"]) {
      const options = { type: "aws_db_instance", facts, rules: { "*": { [path]: keyword } } };
      const report = compare({ storage_encrypted: "true" }, { storage_encrypted: true }, options);
      expect([report.conclusion.expected.verdict, report.verdict.action]).toEqual(["no-change", "no-op"]);
    }
  });

  test("nor does it pass the gate where the tool replaces", () => {
    const options = { type: "aws_sqs_queue", facts, rules: { "*": { name: "case-insensitive" } } };
    const report = compare({ name: "Mail" }, { name: "mail" }, options);
    expect(report.verdict).toMatchObject({ action: "replace", replaces: ["name"] });
    expect([resultOf(report), resultOf(report, "any")]).toEqual(["failed", "failed"]);
  });
});

describe("several objects have the outcome of the gravest", () => {
  const map = (name: string, value: string) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  level: ${value}\n`;
  const service = (ip: string) =>
    `apiVersion: v1\nkind: Service\nmetadata:\n  name: gate\nspec:\n  clusterIP: ${ip}\n`;
  const OLD = [map("a", "low"), map("b", "low"), service("10.0.0.1")];

  test.each([
    ["reordered", [...OLD].reverse(), "no-op"],
    ["edited", [map("a", "high"), ...OLD.slice(1)], "update"],
    ["replaced", [map("a", "high"), map("b", "low"), service("10.0.0.2")], "replace"],
    ["rejected", [map("a", "5"), ...OLD.slice(1)], "replace"],
    ["removed", OLD.slice(1), "delete"],
  ])("%s", (_, now, action) => {
    const live = comparePasted(OLD.join("---\n"), now.join("---\n"), { facts });
    for (const report of [live, readReport(JSON.stringify(live))]) {
      expect(report).toMatchObject({ verdict: { action }, conclusion: { expected: { action } } });
      expect(report).toMatchObject({ findings: [], rows: [] });
      expect(report.diagnostics.map(({ code }) => code)).not.toContain("many-resources");
    }
  });

  test("also in a report that 0.21.0 stored", () => {
    const stored = readReport(readFileSync("tests/stored/fixtures/0.21.0/stream-report.json", "utf8"));
    const { verdict, objects = [] } = stored as Comparison;
    expect(objects.map(({ report }) => report.verdict)).toContainEqual(verdict);
  });
});

test("a withheld change is a possible update", () => {
  const diff =
    "shop, db, Secret (v1) has changed:\n+ Changes suppressed on sensitive content of type Secret\n";
  expect(compareDiff(diff, { facts }).verdict).toMatchObject({ action: "update", certainty: "possible" });
});

test.each([
  ["an unreadable document", "old.json", undefined],
  ["an invalid rule", "{}", '{"*": {"a": "imutable"}}'],
])("%s gives no action", (_, old, rules) => {
  const live = compare(old, '{"a": 1}', { rules });
  const json = JSON.stringify(live);

  expect(json).not.toContain('"action"');
  for (const report of [live, readReport(json) as Comparison]) {
    expect(() => report.verdict).toThrow(/no verdict/);
    expect(toText(report)).toContain("error");
  }
});

test("a summary counts what the text counts", () => {
  const entry = (address: string, now: unknown, more = {}) => ({
    address,
    type: "Topic",
    old: { partitions: "3" },
    new: { partitions: now },
    ...more,
  });
  const entries = [entry("a", 3), entry("b", 4), entry("c", 3, { action: "update" })];
  const { summary } = review(entries, { rules: { Topic: { partitions: "immutable" } } });

  expect(summary).toMatchObject({
    happens: { replace: 2, update: 1 },
    spuriousReplaces: 1,
    spuriousUpdates: 1,
  });
});

test.each([
  ['{"zones": ["a", ...], "size": 1}', '{"zones": ["a", ...], "size": 2}', ["size"]],
  ['{"zones": [..., "a", ..., "b"]}', '{"zones": [..., "a", ..., "b"]}', []],
  ['{"zones": ["a", ...]}', '{"zones": ["a", "b", ...]}', ["zones[1]"]],
])("a gap on both sides is no difference: %s against %s", (old, now, paths) => {
  const report = comparePasted(old, now, { rules: { "*": { zones: "immutable" } } });
  expect(report.findings.map(({ path }) => path)).toEqual(paths);
  expect(resultOf(report)).not.toBe("passed");
});

test.each<[RuleSet["*"], object, string]>([
  [{ size: "integer" }, {}, "undecided"],
  [{ size: "integer" }, { action: "update" }, "passed"],
  [{ name: "immutable" }, {}, "passed"],
  [{}, {}, "passed"],
])("an entry under the rules %j, with %j, is %s", (rules, more, result) => {
  const entry = { address: "main", type: "Store", stateful: true, old: { zone: "a" }, new: { zone: "b" } };
  expect(resultOf(review([{ ...entry, ...more }], { rules: { Store: rules } }), "data-loss")).toBe(result);
});

test.each<[RuleSet["*"], string]>([
  [{ Handler: "trim" }, "undecided"],
  [{ Handler: "mutable" }, "undecided"],
  [{ FunctionName: "computed" }, "passed"],
])("a key that only Old has, and whose removal likely replaces, under %j is %s", (rules, result) => {
  const now = { Role: "r", Handler: "a.b", Runtime: "python3.12", Code: { ZipFile: "x" }, MemorySize: 128 };
  const options = { facts: withInference(facts), rules: { "*": rules } };
  expect(resultOf(compare({ FunctionName: "resize", ...now }, now, options))).toBe(result);
});

test("on seeded edits, neither `verdict` nor the gate is calmer than the text", () => {
  const random = seeded(247);
  const pick = <Value>(values: readonly Value[]) => values[random(values.length)] as Value;
  const OLD = {
    identifier: "shop",
    engine: "postgres",
    allocated_storage: 20,
    storage_encrypted: true,
    note: "a",
  };
  const KEYS = Object.keys(OLD) as (keyof typeof OLD)[];
  const KEYWORDS = ["mutable", "immutable", "string", "case-insensitive", "ignore"];
  const seen = new Set<string>();

  for (let trial = 0; trial < 400; trial++) {
    const key = pick(KEYS);
    const now = {
      ...OLD,
      [key]: pick([String(OLD[key]), String(OLD[key]).toUpperCase(), "other", undefined]),
    };
    const rules = random(5) === 0 ? {} : { "*": { [pick([key, pick(KEYS)])]: pick(KEYWORDS) } };
    const tool: Options = pick([{}, { facts: withInference(facts) }, { facts, type: "aws_db_instance" }]);
    const report = compare(OLD, now, { ...tool, rules, oldIs: pick([undefined, "inputs"] as const) });

    const label = JSON.stringify([now, rules, Object.keys(tool)]);
    const { verdict, conclusion } = JSON.parse(JSON.stringify(report)) as Comparison;
    const printed =
      /^ *[\w ]+: ((?:LIKELY )?REPLACE|UPDATE OR REPLACE)/m.exec(toText(report))?.[1] ?? "other";
    const isEqualByRules = conclusion.tool === null && verdict.action === "no-op";
    seen.add(printed);
    if (printed === "other" || isEqualByRules) continue;

    const mayAssume = printed === "UPDATE OR REPLACE" && Object.keys(rules).length === 0;
    if (!mayAssume) expect([resultOf(report), resultOf(report, "any")], label).not.toContain("passed");
    if (printed !== "UPDATE OR REPLACE") expect(verdict.action, label).toBe("replace");
    if (printed !== "REPLACE" && tool.facts) expect(verdict.certainty, label).toBe("possible");
  }
  expect(seen.size).toBe(4);
});
