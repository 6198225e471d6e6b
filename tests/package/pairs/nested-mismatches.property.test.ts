// Plants type mismatches in every setting, and checks their rows, rules, fixes and secrets.

import { describe, expect, test } from "vitest";
import { compare, type DiffRow, review, toMarkdown, toText } from "whyreplace";
import { planOf, replaced, updated } from "../../support/plans.js";

type Block = Record<string, string | number | boolean>;
type Rules = Record<string, string[]>;

const json = JSON.stringify;
const yaml = (block: Block) =>
  Object.entries(block)
    .map(([key, value]) => `${key}: ${json(value)}\n`)
    .join("");
const OTHER = { kind: "other", zone: "b" };

/** How each setting writes an old and a new block, and the path of the block in the rows. */
const SETTINGS: Record<string, [(old: Block, now: Block) => [unknown, unknown], string]> = {
  "a JSON string": [(old, now) => [json(old), json(now)], "host"],
  "a reformatted JSON string": [(old, now) => [json(old), json(now, null, 2)], "host"],
  "a string in a string": [(old, now) => [json({ doc: json(old) }), json({ doc: json(now) })], "host.doc"],
  "a YAML string": [(old, now) => [yaml(old), yaml(now)], "host"],
  "a string that becomes an object": [(old, now) => [json(old), now], "host"],
  "an object that becomes a string": [(old, now) => [old, json(now)], "host"],
  "a block that becomes a list": [(old, now) => [old, [now]], "host[0]"],
  "a list that becomes a block": [(old, now) => [[old], now], "host[0]"],
  "a reordered list": [
    (old, now) => [
      [old, OTHER],
      [OTHER, now],
    ],
    "host[1]",
  ],
  "a reordered list in a string": [(old, now) => [json([old, OTHER]), json([OTHER, now])], "host[1]"],
};

const MISMATCHES = [
  [5, "5"],
  ["-12", -12],
  [true, "true"],
  ["0.5", 0.5],
] as const;
const COSTS: Rules[] = [{}, { host: ["immutable"] }];
const BLOCK = { label: "web", region: "north", tier: "front", mode: "slow" };

const compared = ([old, now]: [unknown, unknown], rules: Rules = {}) =>
  compare(json({ host: old }), json({ host: now }), { rules: { "*": rules } });
const planned = ([old, now]: [unknown, unknown]) =>
  review(planOf([updated("demo_thing.main", json({ host: old }), json({ host: now }))]));

const mismatchesIn = (rows: readonly DiffRow[] = []) =>
  rows.filter(({ cause }) => cause === "type").map((row) => [row.path, row.old?.text, row.new?.text]);
const changesIn = (rows: readonly DiffRow[] = []) =>
  rows.filter(({ reallyChanges }) => reallyChanges === "yes").map(({ path }) => path);

describe.each(Object.entries(SETTINGS))("in %s", (name, [write, path]) => {
  const planted = (edit: Block = {}) =>
    MISMATCHES.map(([old, now]) => write({ ...BLOCK, limit: old }, { ...BLOCK, limit: now, ...edit }));

  test("each mismatch has one row, also in a plan", () => {
    const expected = MISMATCHES.map(([old, now]) => [[`${path}.limit`, json(old), json(now)]]);

    expect(planted().map((sides) => mismatchesIn(compared(sides).rows))).toEqual(expected);
    expect(planted().map((sides) => mismatchesIn(planned(sides).resources[0]?.rows))).toEqual(expected);
  });

  test("mismatches leave the change undecided, and an edit beside them is counted once", () => {
    for (const sides of planted()) expect(compared(sides).reallyChanges).toBe("unknown");
    for (const sides of planted({ mode: "fast" }))
      expect(changesIn(compared(sides).rows)).toEqual([`${path}.mode`]);
  });

  test("the suggested rules resolve the mismatch, and no edit", () => {
    for (const sides of planted()) {
      const suggestions = compared(sides).findings.flatMap(({ suggestion }) => suggestion ?? []);
      const all = suggestions.flatMap((each) => [each, ...each.inside]);
      const rules = Object.fromEntries(all.map((each) => [each.path, each.rule]));

      expect(
        compared(sides, rules).decide({ rules: { "*": rules }, rulesApplied: true }).verdict.action,
        json(rules),
      ).toBe("no-op");
      expect(mismatchesIn(compared(sides, rules).rows), json(rules)).toHaveLength(1);
      for (const edited of planted({ limit: "77" }))
        expect(compared(edited, rules).verdict.action).toBe("update");
    }
  });

  test.each(COSTS)("the fix converts the mismatch, and keeps its promise under %j", (rules) => {
    // YAML is only copied whole, which would undo the edit.
    const edited = name === "a YAML string" ? [] : planted({ mode: "fast" });

    for (const sides of [...planted(), ...edited]) {
      const comparison = compared(sides, rules);
      const after = compared([sides[0], JSON.parse(comparison.correctedNew() ?? "").host], rules);

      expect(mismatchesIn(after.rows)).toEqual([]);
      expect(after.verdict.action).toBe(comparison.conclusion.fix?.action);
      if (comparison.verdict.action === "update")
        expect(changesIn(after.rows)).toHaveLength(changesIn(comparison.rows).length);
    }
  });

  test.each<[Block, Block, Rules]>([
    [{ password: 73915582 }, { password: "73915582" }, {}],
    [{ password: "Plum73915582" }, { password: "Reed73915582" }, {}],
    [{ password: "73915582", copy: 73915582 }, { password: "73915582", copy: "73915582" }, {}],
    [{ code: 73915582 }, { code: "73915582" }, { host: ["secret"] }],
  ])("no output has the secret of %j", (old, now, rules) => {
    const sides = write({ ...BLOCK, limit: 5, ...old }, { ...BLOCK, limit: "5", ...now });
    const reports = "host" in rules ? [compared(sides, rules)] : [compared(sides), planned(sides)];

    for (const report of reports)
      expect(json(report) + toText(report) + toMarkdown(report)).not.toContain("73915582");
  });

  test("a password that changes to another one of Old is still a change", () => {
    const secrets = { ...BLOCK, writer_password: "Canary9Reed" };
    const sides = write(
      { ...secrets, limit: 5, password: "Canary7Plum" },
      { ...secrets, limit: "5", password: "Canary9Reed" },
    );

    expect(changesIn(compared(sides).rows)).toHaveLength(1);
  });
});

test.each([
  ["a comment", "mode: a # why", "mode: a"],
  ["the key of a comment", "a: b # pinned\nc: d", "a: b\nc: d # pinned"],
  ["the line of a comment", "# pinned\na: b\nc: d", "a: b\n# pinned\nc: d"],
  ["quotes", 'country: "SE"', "country: SE"],
  ["a quoted key", '"on": a', "on: a"],
  ["a trailing zero", "tag: 1.10", "tag: 1.1"],
  ["a tag", "mode: !!str a", "mode: a"],
  ["an octal number", "mode: 0644", "mode: 0600"],
])("YAML that also differs in %s keeps its own row, and is not copied", (_, old, now) => {
  const { rows, conclusion } = compared([`limit: 5\n${old}\n`, `limit: "5"\n${now}\n`]);

  expect(rows?.map(({ path }) => path)).toEqual(["host.limit", "host"]);
  expect(conclusion.fix).toBeNull();
});

test("YAML with a word that loses its quotes has a second mismatch, and is not copied", () => {
  const { rows, conclusion } = compared(['limit: 5\ncountry: "NO"\n', 'limit: "5"\ncountry: NO\n']);

  expect(rows?.map(({ path }) => path)).toEqual(["host.limit", "host.country"]);
  expect(conclusion.fix).toBeNull();
});

test("a string has one edit, which replaces only the mismatched tokens", () => {
  const { fix } = compared(['{"limit":5,"mode":"slow"}', '{ "mode": "5",  "limit": "5" }']).conclusion;

  expect(fix).toMatchObject({ remaining: ["host"], action: "update" });
  expect(fix?.edits).toMatchObject([
    {
      path: "host",
      when: "if-unintended",
      value: json('{ "mode": "5",  "limit": 5 }'),
      inner: [{ path: "host.limit", kind: "convert", type: "number", value: "5" }],
    },
  ]);
});

test("a list is restored after the conversions inside it, and only if unintended", () => {
  const { fix } = compared(
    [
      ["22", "ssh"],
      ["ssh", 22],
    ],
    { host: ["immutable"] },
  ).conclusion;

  expect(fix?.edits).toMatchObject([
    { path: "host[1]", kind: "convert", when: "recommended" },
    { path: "host", kind: "restore", when: "if-unintended" },
  ]);
});

test.each(["set", "keyed(name)"])("an insertion into a list with %s moves nothing", (keyword) => {
  const sides: [Block[], Block[]] = [[{ name: "b", port: 80 }], [{ name: "a" }, { name: "b", port: "80" }]];
  const { rows = [] } = compared(sides, { host: [keyword], "host[*].port": ["integer"] });

  expect(rows.map(({ cause }) => cause).sort()).toEqual(["real", "type"]);
});

test("a mismatch in a policy is cleared in JSON, but not in YAML", () => {
  const policy = (value: unknown) => [
    { Effect: "Deny", Condition: { Bool: { "aws:SecureTransport": value } } },
  ];
  const answersIn = (write: (statements: unknown) => string) =>
    compared([write(policy("false")), write(policy(false))]).rows?.map(({ reallyChanges }) => reallyChanges);

  expect(answersIn((Statement) => json({ Statement }))).toEqual(["probably-not"]);
  expect(answersIn((statements) => `Statement: ${json(statements)}\n`)).toEqual(["unknown"]);
});

test("YAML with a repeated key stays closed", () => {
  const sides: [string, string] = ["limit: 5\nallow: a\nallow: b\n", 'limit: "5"\nallow: all\nallow: b\n'];

  expect(changesIn(compared(sides).rows)).toEqual(["host"]);
  expect(changesIn(planned(sides).resources[0]?.rows)).toEqual(["host"]);
});

test("YAML in another layout is restored, since a conversion would leave the replacement", () => {
  const { conclusion } = compared(["limit: 5\nmode: a\n", 'mode: a\nlimit: "5"\n'], { host: ["immutable"] });

  expect(conclusion.fix?.edits.map(({ kind, inner }) => [kind, inner])).toEqual([["restore", undefined]]);
});

test.each([
  ["demo_thing.main", "8080", true],
  ["demo_thing.main", "1.10", false],
  ["helm_release.main", "8080", false],
])("a review of %s advises against quoting %s: %s", (address, number, isAdvised) => {
  const values = (value: string) => json({ values: [`value: ${value}\n`] });
  const { resources } = review(planOf([updated(address, values(number), values(json(number)))]));

  // A fix with its own text for reviews is notable only in a question.
  expect(resources[0]?.fixes.some(({ notable, reviewText }) => notable && reviewText === undefined)).toBe(
    isAdvised,
  );
});

test("an undo names the edit in a string, although its elements also move", () => {
  const schema = (...columns: string[][]) => json(json(columns.map(([name, type]) => ({ name, type }))));
  const old = schema(["id", "STRING"], ["day", "DATE"], ["amount", "FLOAT"]);
  const now = schema(["day", "DATE"], ["id", "STRING"], ["amount", "NUMERIC"]);
  const { resources } = review(planOf([replaced("demo_table.main", "schema", old, now)]));

  expect(resources[0]?.fixes[0]?.text).toContain('schema[name="amount"].type = "FLOAT"');
});
