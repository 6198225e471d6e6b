// Fast paths must agree with the full comparison.

import { describe, expect, test } from "vitest";
import type { Options } from "whyreplace";
import { compare, review } from "whyreplace";

describe("an unchanged resource", () => {
  const plan = (after: string) =>
    `{"resource_changes": [{"address": "t.a", "change": {"actions": ["no-op"], "before": {"a": 1}, "after": ${after}}}]}`;

  // A respelled number is counted separately, which forces the full comparison.
  test.each([
    ["of two documents", (now: string) => compare('{"a": 1}', ` ${now}`, { type: "t" })],
    ["of a plan", (now: string) => review(plan(now))],
    ["of a list", (now: string) => review(`[{"address": "a", "old": {"a": 1}, "new": ${now}}]`)],
  ])("%s matches the core's result", (_, report) => {
    const asked = JSON.stringify(report('{"a": 1.0}'), (key, value) =>
      key === "spellings" ? undefined : value,
    );
    const spelled = '"unchanged":0,"spelling":1';
    expect(asked).toContain(spelled);
    expect(JSON.stringify(report('{"a": 1}'))).toBe(asked.replace(spelled, '"unchanged":1,"spelling":0'));
  });

  test("still gives its secrets and its stable properties", () => {
    const same = { key: "hunter2hunter2", id: 1 };
    const resources = [
      { address: "a", type: "a", old: same, new: same },
      { address: "b", type: "b", old: { copy: same.key }, new: { copy: "other" } },
    ];
    expect(JSON.stringify(review(resources))).toContain("hunter2");
    expect(JSON.stringify(review(resources, { rules: { a: { key: "secret" } } }))).not.toContain("hunter2");
    expect(review(resources, { rules: { a: { id: "stable" } } }).resources[0]?.verdict.stables).toEqual([
      "id",
    ]);
  });
});

describe("an item in a long list", () => {
  const items = Array.from({ length: 500 }, (_, index) => ({ name: `the item with the number ${index}` }));
  const [short, long] = [
    { list: items },
    { list: [...items.slice(0, 2), { name: "new" }, ...items.slice(2)] },
  ];

  test("that is removed may have been added by the cloud API", () => {
    expect(compare(long, short).groups).toMatchObject([{ suggestion: { outcome: { action: "no-op" } } }]);
  });

  test("that is inserted is one difference, but the engine sees each position", () => {
    const report = compare(short, long);
    expect(report).toMatchObject({
      counts: { real: 1, unchanged: 500 },
      reallyChanges: "yes",
      findings: [{ path: "list[2]", kind: "add", cause: "real", suggestion: null }],
      groups: [],
    });
    expect(report.keys("unchanged").total).toBe(500);
    expect(report.verdict.detailedDiff).toHaveLength(499);
  });

  test.each<[Options, string, number]>([
    [{ rules: { "*": { list: "immutable" } } }, "replace", 1],
    [{ rules: { "*": { "list[400].name": "immutable" } } }, "replace", 499],
    [{ rules: { "*": { list: "write-only" } } }, "update", 499],
    [{ replaceOnChanges: ["list[400]"] }, "replace", 499],
    [{ ignoreChanges: ["list[2]"] }, "update", 498],
  ])("with %j gives %s", (options, action, real) => {
    expect(compare(short, long, options)).toMatchObject({ verdict: { action }, counts: { real } });
  });
});

test("a few items of a long list are matched by two keys where the others have one name", () => {
  const others = Array.from({ length: 40 }, (_, index) => ({ name: "n", key: index % 2, id: index >> 1 }));
  const side = (...keys: string[]) => ({
    list: [...keys.map(([key, id], index) => ({ name: `n${index}`, key, id })), ...others],
  });
  expect(compare(side("ax", "ay", "bx"), side("ay", "bx", "ax")).groups).toMatchObject([
    { keys: [["key", "id"]] },
  ]);
});
