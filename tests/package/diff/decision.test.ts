// How `diff` passes options and values to the engine, and returns its result. crates/resource-diff/tests has
// the decisions.

import { describe, expect, test } from "vitest";
import { secret } from "whyreplace";
import { type DiffOptions, unknown } from "whyreplace/diff";
import { diff } from "../../support/diff.js";

type Paths = DiffOptions["rules"][string];
type Options = Partial<Extract<DiffOptions, { oldIs: string }>>;

const run = (old: object, now: object, paths: Paths = {}, options: Options = {}) =>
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
      unrepaired: [],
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

  test("a getter that throws fails the call, unless it is inside an ignored value", () => {
    const closed = {
      get client(): never {
        throw new RangeError("closed");
      },
    };
    const sized = (size: number) => ({ size, closed });

    expect(run(sized(1), sized(1), { closed: "ignore" }).changes).toBe(false);
    expect(run(sized(1), sized(2), { closed: "ignore" }).changedKeys).toEqual(["size"]);
    expect(() => run(sized(1), sized(1), {})).toThrow("closed");
  });
});
