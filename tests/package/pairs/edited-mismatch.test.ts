// A value whose type and value both changed gets the conversion that keeps it from differing again.

import { expect, test } from "vitest";
import { compare, review, toRules } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { withInference } from "#package/facts/fitting-types.js";
import { differencesIn, supportedSuggestions } from "#package/model/differences.js";
import { actionWith } from "../../support/accepted.js";

const compared = (key: string, old: string, now: string, options = {}) =>
  compare(`{"${key}": ${old}}`, `{"${key}": ${now}}`, options);

test.each([
  ['"3600"', "7200", "integer", '"7200"'],
  ["42", '"23"', "integer", "23"],
  ['"5"', "6.0", "integer", '"6"'],
  ['"23.25"', "30.5", "number", '"30.5"'],
  ['"23"', "30.5", "number", '"30.5"'],
  ['"true"', "false", "boolean", '"false"'],
  ['"[1, 2]"', "[1, 3]", "json", '"[1,3]"'],
  ['{"a": 1}', String.raw`"{\"a\": 2}"`, "json", '{"a": 2}'],
])("%s to %s stays an edit, and gets %s", (old, now, keyword, applied) => {
  const options = { rules: { "*": { size: "immutable" } } };
  const report = compared("size", old, now, options);
  expect(report.findings).toMatchObject([
    { reallyChanges: "yes", suggestion: { grade: "certain", rule: [keyword], sameIf: null, left: 1 } },
  ]);
  expect(actionWith("certain", report, options)).toBe("replace");
  expect(report.conclusion.normalized.verdict).toBe("replace");

  const rules = toRules(report, supportedSuggestions(differencesIn(report)));
  expect(compared("size", old, now, { rules }).verdict.action).toBe("update");
  expect(compared("size", applied, now, { rules, rulesApplied: true }).verdict.action).toBe("no-op");
});

test.each([
  ["ratio", '"1.10"', "1.2"],
  ["ratio", '"1.2"', "1.30"],
])("%s from %s to %s may be a version, so its conversion is conditional", (key, old, now) => {
  const report = compared(key, old, now);
  expect(report.findings).toMatchObject([
    { reallyChanges: "yes", suggestion: { grade: "likely", rule: ["number"], sameIf: expect.any(String) } },
  ]);
  expect(supportedSuggestions(differencesIn(report))).toEqual([]);
});

test.each([
  ["engine_version", '"14.9"', "15.1", "yes"],
  ["imageTag", '"2"', "2.1", "yes"],
  ["version", '"15.10"', "15.1", "unknown"],
  ["chartVersion", "3.2", '"3.20"', "unknown"],
  ["versions", '["15.10"]', "[15.1]", "unknown"],
  ["values", String.raw`"{\"release\": \"2.10\"}"`, String.raw`"{\"release\": 2.1}"`, "unknown"],
])("%s from %s to %s is a version, so `number` is not suggested", (key, old, now, reallyChanges) => {
  const report = compared(key, old, now, { rules: { "*": { [key]: "immutable" } } });
  expect(report.findings).toMatchObject([{ reallyChanges, suggestion: null }]);
  expect(report.conclusion.normalized.action).toBe("replace");
});

test.each([
  ["version", '"5.7"', "5.7", "certain"],
  ["ratio", '"0.50"', "0.5", "likely"],
  ["versions", '{"weight": "0.50"}', '{"weight": 0.5}', "likely"],
])("%s from %s to %s keeps its rule", (key, old, now, grade) => {
  const report = compared(key, old, now);
  expect(report.findings).toMatchObject([{ suggestion: { grade, rule: ["number"] } }]);
  expect(actionWith("likely", report)).toBe("no-op");
});

test("the rule for one version in a list does not hide an edit of another", () => {
  const [old, now] = ['["3.10", "3.9"]', "[3.1, 3.9]"];
  const report = compared("versions", old, now);
  expect(report.findings).toMatchObject([{ suggestion: null }, { suggestion: { path: "versions[1]" } }]);

  const rules = toRules(report, supportedSuggestions(differencesIn(report)));
  expect(compared("versions", old, now, { rules }).verdict.action).toBe("update");
});

test.each([
  ['"007"', "8"],
  ['"large"', "8"],
  ['"yes"', "false"],
  ['"1"', '"2"'],
  ["null", "2"],
])("%s to %s has no conversion", (old, now) => {
  expect(compared("size", old, now).findings).toMatchObject([{ suggestion: null }]);
});

test.each(["integer", "string"])("the rule %s needs no further conversion", (keyword) => {
  const { findings } = compared("size", '"3"', "6", { rules: { "*": { size: keyword } } });
  expect(findings).toMatchObject([{ class: "real", suggestion: null }]);
});

test("one rule converts a property of every element", () => {
  const report = compare({ ports: [{ to: "80" }, { to: "81" }] }, { ports: [{ to: 90 }, { to: 81 }] });
  expect(report.findings).toMatchObject([
    { reallyChanges: "yes", suggestion: { path: "ports[*].to", rule: ["integer"], left: 1 } },
    { reallyChanges: "no", suggestion: { path: "ports[*].to", rule: ["integer"], left: 0 } },
  ]);
  expect(report.conclusion.normalized.paths).toEqual(["ports[0].to"]);
});

test("the conversion survives an inferred type, which generated code does not know", () => {
  const old = { function_name: "a", role: "r", timeout: "5" };
  const report = compare(old, { ...old, timeout: 6 }, { facts: withInference(facts) });
  expect(report.conclusion.inferred?.type).toBe("aws_lambda_function");
  expect(supportedSuggestions(differencesIn(report))).toMatchObject([{ path: "timeout", rule: ["integer"] }]);
});

test("a stated action gets no conversion, because no rule changes it", () => {
  const entry = { address: "queue.mail", action: "update", old: { size: "3" }, new: { size: 6 } };
  expect(review(JSON.stringify([entry])).resources[0]?.findings).toMatchObject([{ suggestion: null }]);
});

test.each([
  [{ disk: { name: "a" }, size: 2 }, "update"],
  [{ disk: { name: "b" }, size: 1 }, "replace"],
])("after normalizing, a JSON string edited to %j has the outcome of its changed keys", (spec, verdict) => {
  const old = { spec: JSON.stringify({ disk: { name: "a" }, size: 1 }) };
  const { conclusion } = compare(old, { spec }, { rules: { "*": { "spec.disk.name": "immutable" } } });
  expect([conclusion.expected.verdict, conclusion.normalized.verdict]).toEqual(["replace", verdict]);
});
