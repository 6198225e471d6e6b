// Costs are judged on normalized values, in the core and in generated code.

import { expect, test } from "vitest";
import { compare, defineRules, type RulesFor, toPython, toTypeScript } from "whyreplace";
import { hasPython, LEFT, runPython, runTypeScript, UNKNOWN } from "../../support/normalizers.js";

/** Whether each cost replaces on an increase, and on a decrease. */
const COSTS = {
  mutable: [false, false],
  "changes-id": [false, false],
  immutable: [true, true],
  "increase-only": [false, true],
  "decrease-only": [true, false],
};

const ORDERED = [
  ["integer", "9", 10],
  ["quantity", "900Mi", "2Gi"],
  ["byte-size", "900MB", "2GB"],
  ["size-unit(ecs-memory)", "512", "1 GB"],
  ["duration", "90m", "2h"],
  ["iso8601-duration", "PT23H", "P1D"],
  ["timestamp", "2025-01-01T09:00:00+09:00", "2025-01-01T01:00:00.5Z"],
  ["time-of-day", "9:30", "10:00"],
  ["semver", "1.9", "1.10"],
  ["semver", "2.0.0-rc.9", "2.0.0-rc.10"],
  ["semver", "2.0.0-rc.1", "v2"],
] as const;

const UNSET = [
  ["default(5)", 5],
  ["null-is-missing", null],
  ["empty-is-missing", ""],
] as const;

const bothWays = (old: Record<string, unknown>, now: Record<string, unknown>) => [
  { old, now },
  { old: now, now: old },
];
const block = (key: unknown) => ({ block: { key, other: 1 } });
const rulesAt = (path: string, ...words: string[]) => JSON.stringify({ "*": { [path]: words } });

const CASES = Object.entries(COSTS).flatMap(([cost, replaces]) => [
  ...ORDERED.map(([word, low, high]) => ({
    rules: rulesAt("key", word, cost),
    pairs: bothWays({ key: low }, { key: high }),
    replaces,
  })),
  ...UNSET.map(([word, unset]) => ({
    rules: rulesAt("block.key", word, cost),
    pairs: [
      ...bothWays({}, block(unset)),
      ...bothWays({}, block(7)),
      ...bothWays(block(unset), block(7)),
      { old: block(unset), now: { block: UNKNOWN } },
    ],
    replaces: [false, false, ...replaces, ...replaces, replaces.includes(true)],
  })),
  { rules: rulesAt("block.key", "default(9)", cost), pairs: bothWays(block(7), {}), replaces },
]);

test.each(CASES)("the core: $rules", ({ rules, pairs, replaces }) => {
  const actions = pairs.map(({ old, now }) => compare(old, now, { rules }).verdict.action);
  expect(actions).toEqual(replaces.map((each) => (each ? "replace" : "update")));
});

test.for([
  { language: "TypeScript", generate: toTypeScript, run: runTypeScript, isInstalled: true },
  { language: "Python", generate: toPython, run: runPython, isInstalled: hasPython },
])(
  "$language agrees, or names the rule and hides no replacement",
  async ({ generate, run, isInstalled }, { skip }) => {
    skip(!isInstalled);
    const trials = CASES.map((each) => ({ ...each, source: generate(each.rules, compare({}, {})) }));
    const answers = await run(trials);

    for (const [index, { rules, source, replaces }] of trials.entries()) {
      const expected = LEFT.test(source) ? replaces.map(() => replaces.includes(true)) : replaces;
      expect(
        answers[index]?.diffs.map((diff) => diff.replaces.length > 0),
        rules,
      ).toEqual(expected);
    }
  },
);

test("months and days have no order", () => {
  const rules = rulesAt("key", "iso8601-duration", "increase-only");
  for (const { old, now } of bothWays({ key: "P30D" }, { key: "P1M" }))
    expect(compare(old, now, { rules }).verdict.action).toBe("replace");
});

test("a default does not excuse an element of an added list", () => {
  const rules = rulesAt("ports[*]", "default(80)", "immutable");
  expect(compare({}, { ports: [80] }, { rules }).verdict.action).toBe("replace");
});

test("rule mistakes reach the author", () => {
  // @ts-expect-error The key is misspelled.
  ({ nmae: "immutable" }) satisfies RulesFor<{ name: string }>;
  const topic = { "*": "ignore", name: "immutable" } satisfies RulesFor<{ name: string }>;

  expect(() => defineRules({ topic })).toThrow("`name`");
});

test.each([
  ["json", "replace"],
  ["pulumi", "update"],
] as const)("in the %s dialect, a block with a null immutable member costs %s", (dialect, action) => {
  const options = { dialect, rules: { "*": { "a.k": "immutable" } } } as const;
  const block = { a: { k: null, tag: 1 } };

  expect(compare({}, block, options).verdict.action).toBe(action);
  expect(compare(block, {}, options).verdict.action).toBe(action);
});

test("a prefix of the old version is no decrease, even as written", () => {
  const rules = { "*": { a: ["version-prefix", "increase-only"] } } as const;
  const actionIf = (rulesApplied: boolean) =>
    compare({ a: "8.0.36" }, { a: "8.0" }, { rules, rulesApplied }).verdict.action;

  expect([actionIf(true), actionIf(false)]).toEqual(["no-op", "update"]);
});
