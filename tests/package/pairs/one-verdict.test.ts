// Two documents have one verdict, which the text, the JSON and the gate share. Normalizers count only with `rulesApplied`.

import { describe, expect, test } from "vitest";
import {
  type Comparison,
  compare,
  compareManifests,
  type GateCondition,
  gate,
  type Options,
  toMarkdown,
  toPython,
  toRules,
  toText,
  toTypeScript,
} from "whyreplace";
import { toHtml } from "whyreplace/html";
import { facts } from "whyreplace/provider-facts";
import { actionRank } from "#package/model/verdict.js";
import { readReport } from "#package/saved/index.js";
import { randomResource } from "../../support/random-resources.js";
import { scaled } from "../../support/sampling.js";

const SHARDS = ["integer", "immutable"];
const rules = { "*": { shards: SHARDS, "spec.shards": SHARDS } };
const [OLD, NEW] = [{ shards: "3" }, { shards: 3 }];

const topic = (name: string, shards: unknown) =>
  `apiVersion: example.com/v1\nkind: Topic\nmetadata: {name: ${name}}\nspec: {shards: ${JSON.stringify(shards)}}`;
const topics = (first: unknown, second: unknown) => `${topic("a", first)}\n---\n${topic("b", second)}\n`;

const gated = (report: Comparison, condition: GateCondition) => {
  const { result, warnings } = gate(report, { failOn: [condition] });
  return [result, ...warnings.map(({ code }) => code)];
};

describe.each<[name: string, reportOf: (options: Options) => Comparison]>([
  ["compare", (options) => compare(OLD, NEW, { rules, ...options })],
  ["decide", (options) => compare(OLD, NEW).decide({ rules, ...options })],
  ["compareManifests", (options) => compareManifests(topics("3", 1), topics(3, 1), { rules, ...options })],
  [
    "an object of compareManifests",
    (options) =>
      compareManifests(topics("3", 1), topics(3, 1), { rules, ...options }).objects?.[0]
        ?.report as Comparison,
  ],
])("%s", (_, reportOf) => {
  test("counts a normalizer only if the provider applies it", () => {
    const actions = [true, false].map((rulesApplied) => reportOf({ rulesApplied }).verdict.action);
    expect(actions).toEqual(["no-op", "replace"]);
  });

  test("has no readable verdict without the option", () => {
    expect(() => reportOf({}).verdict).toThrow(/"rulesApplied"/);
  });

  test("is reported and gated as written without the option", () => {
    const outputs = (report: Comparison) => [
      toText(report),
      toMarkdown(report),
      toHtml(report),
      JSON.stringify(report),
      toRules(report, report.findings),
      gated(report, "replace"),
    ];
    expect(outputs(reportOf({}))).toEqual(outputs(reportOf({ rulesApplied: false })));
  });
});

test("the generators need no option", () => {
  const sources = (options: Options) =>
    [toTypeScript, toPython].map((generate) => generate(rules, compare(OLD, NEW, { rules, ...options })));
  expect(sources({})).toEqual(sources({ rulesApplied: true }));
});

test.each<[name: string, report: () => Comparison]>([
  ["a real edit", () => compare(OLD, { shards: 4 }, { rules })],
  ["another object's real edit", () => compareManifests(topics("3", 1), topics(3, 2), { rules })],
  ["a response", () => compare(OLD, NEW, { rules, providerDiff: { changes: true, replaces: ["shards"] } })],
  [
    "a known tool",
    () =>
      compare(
        { bucket: "a" },
        { bucket: "A" },
        { type: "aws_s3_bucket", facts, rules: { "*": { bucket: "case-insensitive" } } },
      ),
  ],
])("the verdict is readable if %s replaces either way", (_, report) => {
  expect(report().verdict.action).toBe("replace");
});

test("an update is definite only if the report prints it so", () => {
  const certainty = (options: Options) => compare({ size: 1 }, { size: 2 }, options).verdict.certainty;
  expect([certainty({}), certainty({ rules: { "*": { size: "mutable" } } })]).toEqual([
    "possible",
    "definite",
  ]);
});

describe("a gate", () => {
  const inString = { "*": { settings: "json", "settings.zone": "immutable" } };
  const settings = (days: number) => ({ settings: JSON.stringify({ zone: "a", days }) });

  test.each<[name: string, old: object, now: object, options: Options, result: string]>([
    ["a type mismatch", OLD, NEW, { rules }, "failed"],
    ["a key inside a string", settings(1), settings(2), { rules: inString }, "failed"],
    ["a provider's response", OLD, NEW, { rules, providerDiff: { changes: false } }, "undecided"],
  ])("names the option that would let %s pass", (_, old, now, options, result) => {
    expect(gated(compare(old, now, options), "replace")).toEqual([result, "unapplied-rules"]);
    expect(gated(compare(old, now, { ...options, rulesApplied: true }), "replace")).toEqual(["passed"]);
  });

  test("does not name it for a real edit", () => {
    expect(gated(compare({ ...OLD, days: 1 }, { shards: 4, days: 2 }, { rules }), "replace")).toEqual([
      "failed",
    ]);
  });

  test.each([
    [undefined, "undecided"],
    [true, "failed"],
    [false, "passed"],
  ])(
    "on updates, beneath a replacement that the rules make an update: with %s, it is %s",
    (rulesApplied, result) => {
      const report = compare({ ...OLD, days: 1 }, { ...NEW, days: 2 }, { rules, rulesApplied });
      expect(gated(report, "update")).toEqual([result]);
    },
  );
});

test("a report with schema 1 gets the verdict that it printed", () => {
  const [written, applied] = [false, true].map((rulesApplied) =>
    compare(OLD, NEW, { rules, rulesApplied }).toJSON(),
  );
  const stored = { ...written, schema: 1, plain: written?.verdict, verdict: applied?.verdict };

  const opened = readReport(JSON.stringify(stored));
  expect(opened).toMatchObject({
    schema: 2,
    verdict: { action: "replace", certainty: "definite", replaces: ["shards"] },
  });
  expect(opened).not.toHaveProperty("plain");
});

test.each([false, true])(
  "with rulesApplied %s, no field or gate is calmer than the printed verdict",
  (rulesApplied) => {
    for (let seed = 1; seed <= scaled(200); seed++) {
      const { rules, options, pairs } = randomResource(seed, 4);
      for (const { old, now } of pairs) {
        using report = compare(old as object, now as object, {
          ...options,
          rules: { "*": rules },
          rulesApplied,
        });
        if (report.format === "refused") continue;

        const { verdict, conclusion } = report;
        const context = JSON.stringify({ old, now, rules });
        const { action, atLeast } = conclusion.expected;
        expect(actionRank(verdict.action), context).toBeGreaterThanOrEqual(actionRank(action));
        if (action !== "no-op") expect(verdict.changes, context).toBe(true);
        if (verdict.certainty === "definite") expect(atLeast, context).toBe(action);
        if (action === "replace") {
          expect(verdict.replaces, context).not.toEqual([]);
          expect(verdict.changesId, context).toBe(false);
          expect(
            verdict.detailedDiff.map(({ kind }) => kind),
            context,
          ).toContainEqual(expect.stringMatching(/-replace$/));
          expect(gated(report, "replace")[0], context).not.toBe("passed");
        }
        if (conclusion.expected.verdict === "update-or-replace")
          expect(verdict.certainty, context).toBe("possible");
      }
    }
  },
);

test("a nested key that only the state has leaves the verdict possible, as it is printed", () => {
  const options = { rules: { "*": { name: "immutable" } }, oldIs: "state" } as const;
  const { verdict } = compare({ tags: { team: "a", owner: "b" } }, { tags: { team: "a" } }, options);
  expect(verdict).toMatchObject({ action: "update", atLeast: "no-op", certainty: "possible" });
});
