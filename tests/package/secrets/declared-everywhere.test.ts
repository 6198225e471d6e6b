// A declared secret stays hidden without provider facts, after `decide`, in a three-way comparison and in a saved report.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { compare, review, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { asJson } from "#package/render/json.js";
import {
  SENSITIVE_TABLE,
  sensitivePaths,
  sensitiveTable,
  typeEntries,
} from "../../../scripts/generate/sensitive-attributes.mjs";
import { sample } from "../../support/sampling.js";

const json = JSON.stringify;

describe("without facts", () => {
  test("the embedded table is current", () => {
    expect(readFileSync(SENSITIVE_TABLE, "utf8")).toBe(sensitiveTable());
  });

  test("every sensitive attribute of a Terraform or Pulumi type is hidden", () => {
    const entries = typeEntries();
    const types = [...entries].filter(([type]) => !type.includes("kubernetes:"));
    const cases = types.flatMap(([type, entry]) => {
      const { attributes = {} } = (entry.as === undefined ? entry : entries.get(entry.as)) ?? {};
      return sensitivePaths(attributes).map((path) => ({ type, path }));
    });
    expect(cases.length).toBeGreaterThan(2000);

    const printed = sample(cases).filter(({ type, path }) => {
      const camelCase = path.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
      const names = (type.includes(":") ? camelCase : path).split(".");
      const nested = (word: string) => names.reduceRight<unknown>((value, name) => ({ [name]: value }), word);
      const report = compare(json(nested("otter")), json(nested("heron")), { type });
      const isPrinted = /otter|heron/.test(json(report.findings));
      report.dispose();
      return isPrinted;
    });
    expect(printed).toEqual([]);
  });

  test("a tool's list hides them, and their copies in other resources", () => {
    const account = { primary_key: "cedar-gate" };
    const plan = review([
      { address: "db", type: "azurerm_cosmosdb_account", old: account, new: account },
      { address: "app", type: "app", old: { run: "none" }, new: { run: "join cedar-gate now" } },
    ]);
    expect(toText(plan)).toContain("join (secret) now");
  });

  test("other attributes are shown", () => {
    const report = compare({ kind: "otter" }, { kind: "heron" }, { type: "azurerm_cosmosdb_account" });
    expect(report.rows).toMatchObject([{ new: { text: '"heron"' } }]);
  });
});

describe("decide", () => {
  const old = { name: "shop", primary_key: "otter" };
  const now = { name: "store", primary_key: "heron" };
  const type = "azurerm_cosmosdb_account";

  test.each([
    ["facts and a type", { type, facts }],
    ["a type", { type }],
  ])("hides what %s hid, and decides without them", (_, options) => {
    const decided = compare(old, now, options).decide().decide({ type: "kiln" });
    expect(json([decided, decided.changedProperties])).not.toMatch(/otter|heron/);
    expect(decided.verdict).toEqual(compare(old, now, { type: "kiln" }).verdict);
  });

  test("hides the value of a secret resource", () => {
    const report = compare({ value: "otter" }, { value: "heron" }, { type: "acme_secret" });
    expect(json(report.decide())).not.toMatch(/otter|heron/);
  });

  test("hides the copies in a plan that the facts hid", () => {
    const entries = [
      { address: "db", type: "aws_db_instance", old: { password: "x" }, new: { password: "cedar-gate" } },
      { address: "app", type: "app", old: { run: "none" }, new: { run: "join cedar-gate now" } },
    ];
    expect(json(review(entries, { facts }).decide())).not.toContain("cedar-gate");
  });

  test("shows a value whose secret rule is gone", () => {
    const report = compare(
      { door: "otter" },
      { door: "heron" },
      { type, facts, rules: { "*": { door: "secret" } } },
    );
    expect(json(report.decide())).toContain("heron");
  });
});

describe("a three-way comparison", () => {
  const output = (value: object) => json({ doors: { sensitive: true, value } });
  const [old, now] = [output({ cellar: "a", attic: "a" }), output({ cellar: "b", attic: "a" })];
  const remote = output({ cellar: "a", attic: "c" });

  test("hides the keys of a sensitive map", () => {
    const report = compare(old, now, { remote });
    expect(report.findings.map(({ path }) => path)).toEqual(["doors.value"]);
    expect(json(report) + toText(report, { verbose: true })).not.toMatch(/cellar|attic/);
  });

  test.each([
    [{ "doors.value.attic": "immutable" }, "replace"],
    [{ "doors.value.attic": "ignore", "doors.value.cellar": "ignore" }, "no-op"],
  ] as const)("still decides each key under %j", (rules, action) => {
    expect(compare(old, now, { remote, rules: { "*": rules } }).verdict.action).toBe(action);
  });
});

test("only a live report has the source range of a hidden value", () => {
  const report = compare('{"password": "otter", "size": 1}', '{"password": "heron", "size": 2}');
  const hasRanges = (changes: typeof report.findings | typeof report.rows) =>
    changes.map(({ path, old }) => [path, old?.range !== null]);
  const expected = (password: boolean) => [
    ["password", password],
    ["size", true],
  ];

  expect(hasRanges(report.findings)).toEqual(expected(true));
  for (const saved of [report.toJSON(), JSON.parse([...asJson(report)].join(""))]) {
    expect(hasRanges(saved.findings)).toEqual(expected(false));
    expect(hasRanges(saved.rows)).toEqual(expected(false));
  }
});
