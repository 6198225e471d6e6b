// Fast paths must agree with the full comparison.

import { describe, expect, test } from "vitest";
import type { Options } from "whyreplace";
import { compare, review, unknown } from "whyreplace";
import { type DiffOptions, diff } from "whyreplace/diff";
import { afterAccepting, suggestionsUpTo } from "../../support/accepted.js";
import { randomResource } from "../../support/random-resources.js";
import { scaled } from "../../support/sampling.js";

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

describe("`diff` on equal documents", () => {
  /** The result or the refusal. */
  function answer(document: object, options: DiffOptions) {
    try {
      return diff(document, structuredClone(document), options);
    } catch (error) {
      return error;
    }
  }

  /** A replacer forces the full comparison. */
  const fullAnswer = (document: object, options: DiffOptions) =>
    answer(document, { ...options, replacer: (_, value) => value });

  test("matches the module's result on seeded documents and rules", () => {
    const actions = new Set<unknown>();
    for (let seed = 1; seed <= scaled(350); seed++) {
      const { rules, pairs } = randomResource(seed, 4);
      for (const document of pairs.flatMap(({ old, now }) => [old, now])) {
        const oldIs = document === pairs[0]?.old ? "state" : "inputs";
        const options: DiffOptions = { rules: { topic: rules }, type: "topic", oldIs };
        const expected = fullAnswer(document, options);
        expect(answer(document, options), JSON.stringify([document, options])).toEqual(expected);
        actions.add(Object(expected).action);
      }
    }
    expect(actions).toEqual(new Set(["no-op", "update", "replace", undefined]));
  });

  test.each([
    ["an unknown value", [{ id: unknown() }]],
    ["an asset without a hash", { "4dabf18193072939515e22adb298388d": "c44067f5952c0a294b673a41bacd8c17" }],
  ])("replaces for %s, after a plain value did not", (_, code) => {
    const options: DiffOptions = { rules: { "*": { code: "immutable" } }, oldIs: "inputs" };
    expect(answer({ code: "a" }, options)).toMatchObject({ action: "no-op" });
    expect(answer({ code }, options)).toMatchObject({ action: "replace" });
  });

  test("lists the stable keys of each document", () => {
    const options: DiffOptions = { rules: { "*": { "*": "stable" } }, oldIs: "inputs" };
    const documents = [{ a: 1 }, { a: 1, b: null }, { a: undefined }, { a: 2 }];
    expect(documents.map((document) => Object(answer(document, options)).stables)).toEqual([
      ["a"],
      ["a", "b"],
      [],
      ["a"],
    ]);
  });

  test("refuses a wrong type, after a right one", () => {
    const rules = { topic: {} };
    expect(answer({}, { rules, type: "topic", oldIs: "inputs" })).toMatchObject({ action: "no-op" });
    expect(answer({}, { rules, type: "topics", oldIs: "inputs" })).toBeInstanceOf(TypeError);
  });

  test("returns a new result each time", () => {
    const options: DiffOptions = { rules: { "*": { edited: ["computed", "stable"] } }, oldIs: "inputs" };
    const expected = fullAnswer({}, options);
    for (let call = 0; call < 3; call++) {
      const result = Object(answer({}, options));
      expect(result).toEqual(expected);
      for (const list of Object.values(result).filter(Array.isArray)) list.push("edited");
    }
  });
});

describe("an item in a long list", () => {
  const items = Array.from({ length: 500 }, (_, index) => ({ name: `the item with the number ${index}` }));
  const [short, long] = [
    { list: items },
    { list: [...items.slice(0, 2), { name: "new" }, ...items.slice(2)] },
  ];

  test("that is removed may have been added by the cloud API", () => {
    const report = compare(long, short);
    expect(report.groups).toHaveLength(1);
    expect(afterAccepting(report, suggestionsUpTo("ask", report.groups)).verdict.action).toBe("no-op");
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
