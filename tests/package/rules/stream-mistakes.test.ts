// Forcing rules that match nothing in an object of two streams.

import { describe, expect, test } from "vitest";
import { compareManifests, type GateOptions, gate, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { crane, horn, object } from "../../support/manifests.js";

const custom = (title: string, spec: object) => object(title, { apiVersion: "example.com/v1", spec });

const database = (value: string) =>
  custom("Database orders", {
    version: 16,
    region: value,
    disks: [{ type: value }],
    config: `{"a": "${value}"}`,
  });

const rulesWith = (pattern: string, type: string) =>
  JSON.stringify({ [type]: { "spec.version": "immutable", [pattern]: "immutable" } });

/** The database changes, beside the objects that Old and New also have. */
const edited = (rules: string, old: object[], now = old) =>
  compareManifests([...old, database("north")], [...now, database("south")], { facts, rules });

const resultOf = (report: ReturnType<typeof edited>, options: Partial<GateOptions> = {}) =>
  gate(report, { failOn: ["replace"], ...options }).result;

describe.each(["Database", "*"])("under %s", (type) => {
  test.each(["spec.regoin", "spec.Region", "spec.disks.0.type", "spec.disks.type", "spec.config.a"])(
    "%s stops the gate beside another object, as it does alone",
    (pattern) => {
      const rules = rulesWith(pattern, type);
      const results = [[], [horn("loud")]].map((others) => resultOf(edited(rules, others)));
      expect(results).toEqual(["undecided", "undecided"]);
    },
  );

  test("a correct rule that no object uses stops nothing", () => {
    const report = edited(rulesWith("spec.storageClassName", type), [horn("loud")]);

    expect(resultOf(report)).toBe("passed");
    expect(report.diagnostics.map(({ code }) => code)).toEqual(["rule-unused"]);
  });

  test("a report names the correction once", () => {
    const report = edited(rulesWith("spec.regoin", type), [horn("loud")]);
    const outputs = [toText(report), toMarkdown(report)];
    expect(outputs.map((each) => each.match(/did you mean/g)?.length)).toEqual([1, 1]);
  });
});

describe("a rule that resembles a changed key", () => {
  const bucket = custom("Bucket logs", { regions: ["north"] });
  const replica = custom("Database replica", { regions: ["north"] });

  test.each<[string, type: string, old: object[], now: object[], result: string]>([
    ["an unchanged object of its kind", "Database", [replica], [replica], "passed"],
    ["an added object of its kind", "Database", [], [replica], "passed"],
    ["another kind to which it applies", "*", [bucket], [bucket], "passed"],
    ["another kind to which it does not apply", "Database", [bucket], [bucket], "undecided"],
  ])("matches in %s", (_, type, old, now, result) => {
    expect(resultOf(edited(rulesWith("spec.regions", type), old, now))).toBe(result);
  });

  test("is not excused by the same path under another kind", () => {
    const own = { "spec.version": "immutable", "spec.regions": "immutable" };
    expect(resultOf(edited(JSON.stringify({ Database: own, Bucket: own }), [bucket]))).toBe("undecided");
  });

  test("is not excused by a kind that borrows only its `secret`", () => {
    const rules = JSON.stringify({ Database: { "spec.regions": ["secret", "immutable"] } });
    expect(resultOf(edited(rules, [bucket]))).toBe("undecided");
  });

  test("stops the gate if it starts with the object's name", () => {
    const rules = rulesWith('["Database orders"].spec.regoin', "*");
    expect(resultOf(edited(rules, [horn("loud")]))).toBe("undecided");
  });

  test("stops no gate that leaves its object out", () => {
    const report = edited(rulesWith("spec.regoin", "*"), [crane("a")]);
    expect(resultOf(report, { only: ["Deployment"] })).toBe("passed");
  });
});
