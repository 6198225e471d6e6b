// The result of `diff`.

import { describe, expect, test } from "vitest";
import { secret } from "whyreplace";
import { type DiffOptions, diff, unknown } from "whyreplace/diff";

type Paths = DiffOptions["rules"][string];

const run = (old: object, now: object, paths: Paths = {}, options: Partial<DiffOptions> = {}) =>
  diff(old, now, { rules: { "*": paths }, oldIs: "inputs", ...options });

describe("the decision", () => {
  test("is plain data with keys and no values", () => {
    const rules = { name: ["immutable", "unique"], arn: ["computed", "stable"] };
    expect(run({ name: "1", gone: 1, arn: "x" }, { name: 1, added: 1 }, rules)).toStrictEqual({
      action: "replace",
      atLeast: "replace",
      changes: true,
      changedKeys: ["added", "gone", "name"],
      replaces: ["name"],
      deleteBeforeReplace: true,
      stables: ["arn"],
      typeMismatches: [{ path: "name", oldType: "string", newType: "number", forcesReplace: true }],
    });
  });

  test("counts a key that only old has if old is the inputs", () => {
    expect(run({ a: 1 }, {}, { a: "immutable" }).action).toBe("replace");
    expect(run({ a: 1 }, {}, { a: "immutable" }, { oldIs: "state" }).action).toBe("no-op");
  });

  test("assumes that an unknown value changes, except in atLeast", () => {
    const result = run({ a: 1, b: 1 }, { a: unknown(), b: 2 }, { a: "increase-only" });
    expect(result).toMatchObject({ action: "replace", atLeast: "update", typeMismatches: [] });
  });

  test("ignores Pulumi's keys at the top level, unless a rule names them", () => {
    const side = (code: string) => ({ __provider: code, __internal: { code }, inner: { __provider: code } });
    expect(run(side("a"), side("b"), { "*": "immutable" }).changedKeys).toEqual(["inner"]);
    expect(run(side("a"), side("b"), { __provider: "mutable" }).changedKeys).toEqual(["__provider", "inner"]);
  });

  test("compares the server fields of a Kubernetes manifest", () => {
    const manifest = { apiVersion: "v1", kind: "Service", metadata: { name: "a" } };
    expect(run({ ...manifest, status: { ready: true } }, manifest).changedKeys).toEqual(["status"]);
  });

  test("lists a stable output that neither document has, but none that changes", () => {
    const stable = ["computed", "stable"];
    const rules = { id: stable, url: stable, "spec.id": stable, name: "stable" };
    expect(run({}, { url: "u" }, rules).stables).toEqual(["id"]);
  });

  test("does not apply a rule with an index to a keyed list", () => {
    const side = (value: number) => ({ env: [{ name: "A", value }] });
    expect(run(side(1), side(2), { env: "keyed(name)", "env[0].value": "ignore" }).action).toBe("update");
  });

  test("follows an edit to the rules", () => {
    const rules = { topic: { a: "mutable" }, queue: {} };
    const action = () => diff({ a: 1 }, { a: 2 }, { rules, type: "topic", oldIs: "inputs" }).action;
    expect(action()).toBe("update");

    rules.topic.a = "immutable";
    expect(action()).toBe("replace");

    rules.topic.a = "imutable";
    expect(action).toThrow(TypeError);
  });
});

describe("values", () => {
  const client = { send() {} };

  test.each<[string, unknown, unknown, Paths, boolean]>([
    ["undefined and a missing key", { b: undefined }, {}, {}, false],
    ["null and a missing key", { b: null }, {}, {}, true],
    ["a Date and its ISO string", new Date(0), "1970-01-01T00:00:00.000Z", {}, false],
    ["two large integers", 2n ** 64n, 2n ** 64n + 1n, {}, true],
    ["a secret and its content", secret("x"), "x", {}, false],
    ["two secrets", secret("x"), secret("y"), {}, true],
    ["a tool's placeholder", "[secret]", "[secret]", {}, false],
    ["anything that is ignored", client, new Date(Number.NaN), { a: "ignore" }, false],
    [
      "anything that is ignored in a list",
      [{ client }, { client }],
      [{}, {}],
      { "a[*].client": "ignore" },
      false,
    ],
    [
      "anything in a set",
      [{ client, b: 1 }],
      [{ client, b: 1 }],
      { a: "set", "a[*].client": "ignore" },
      false,
    ],
    [
      "anything in a keyed list",
      [{ client, b: 1 }],
      [{ client, b: 1 }],
      { a: "keyed(b)", "a[*].client": "ignore" },
      false,
    ],
    ["anything beside the ID of a reference", "n-1", { id: "n-1", client }, { a: "ref" }, false],
    [
      "a key that counts inside an ignored object",
      { size: 1, client },
      { size: 2, client },
      { a: "ignore", "a.size": "optional" },
      true,
    ],
  ])("%s", (_, old, now, paths, changes) => {
    expect(run({ a: old }, { a: now }, paths).changes).toBe(changes);
  });
});

describe("type mismatches", () => {
  test.each<[string, unknown, unknown, Paths, string[]]>([
    ["at any depth", { "x.y": [1.5, true] }, { "x.y": ["1.5", "true"] }, {}, ['a["x.y"][0]', 'a["x.y"][1]']],
    ["not with another value or a loss", ["80", "007", "1.10", null], [443, 7, 1.1, "null"], {}, []],
    [
      "not if a rule resolves it",
      { b: "1", c: "1" },
      { b: 1, c: 1 },
      { "a.b": "integer", "a.c": "ignore" },
      [],
    ],
    [
      "by index in a keyed list",
      [{ k: "P", v: "8" }, { k: "H" }],
      [{ k: "H" }, { k: "P", v: 8 }],
      { a: "keyed(k)" },
      ["a[1].v"],
    ],
    ["in a reordered set", ["443", "80", 22], [1, 80, "22", 443], { a: "set" }, ["a[1]", "a[2]", "a[3]"]],
    ["once for each removed element", ["80"], [80, 80], { a: "set" }, ["a[0]"]],
    ["not across two sets", { b: ["80"], c: [] }, { b: [], c: [80] }, { "a.*": "set" }, []],
    ["not in a reordered list", ["443", "80"], [80, 443], {}, []],
    ["in a string that a rule parses", '{"limit":5}', '{"limit":"5"}', { a: "json" }, ["a.limit"]],
    ["not in any other string", '{"limit":5}', '{"limit":"5"}', {}, []],
    ["in the ID of a reference", "1", { id: 1, name: "a" }, { a: "ref" }, ["a"]],
    ["at a secret", secret("80"), 80, {}, ["a"]],
    ["not inside an old secret", secret({ b: "80" }), { b: 80 }, { "a.b": "trim" }, []],
    ["not inside a new secret", { b: "80" }, secret({ b: 80 }), { a: "keys-case-insensitive" }, []],
    ["not inside a secret string", secret('{"b":5}'), '{"b":"5"}', { a: "json" }, []],
  ])("%s", (_, old, now, paths, expected) => {
    const { typeMismatches } = run({ a: old }, { a: now }, paths);
    expect(typeMismatches.map(({ path }) => path).sort()).toEqual(expected);
  });

  test("forcesReplace is about the path, and not its top-level key", () => {
    const result = run(
      { a: { fixed: 1, free: true } },
      { a: { fixed: 2, free: "true" } },
      { "a.fixed": "immutable" },
    );
    expect(result.typeMismatches).toEqual([
      { path: "a.free", oldType: "boolean", newType: "string", forcesReplace: false },
    ]);
  });
});
