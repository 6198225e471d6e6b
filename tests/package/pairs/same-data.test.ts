import { expect, test } from "vitest";
import { compare, unknown } from "whyreplace";
import { compareData } from "#package/bridge/same-data.js";

const SIGNATURE = "4dabf18193072939515e22adb298388d";

test.each([
  [{ a: [1, { b: null }] }, { a: [1, { b: null }] }, "same"],
  [{ a: 1, b: 2 }, { b: 2, a: 1 }, "different"],
  [{ a: 1 }, { a: 1, b: 2 }, "different"],
  [{ a: [] }, { a: {} }, "different"],
  [{ a: "1" }, { a: 1 }, "different"],
  [{ a: [unknown(), 1], b: 1 }, { a: [unknown(), 1], b: 1 }, "marked"],
  [{ a: { [SIGNATURE]: "a" } }, { a: { [SIGNATURE]: "a" } }, "marked"],
  [[unknown(), 1], [unknown(), 2], "different"],
  [{ a: 1, b: unknown() }, { a: 2, b: unknown() }, "different"],
  [{ a: 1, b: new Date(0) }, { a: 2, b: new Date(1) }, "not-data"],
  [{ a: Infinity }, { a: Infinity }, "not-data"],
  [[1], [1, new Map()], "not-data"],
])("%j and %j are %s", (old, now, expected) => {
  expect([compareData(old, now), compareData(now, old)]).toEqual([expected, expected]);
});

test.each([undefined, "topic"])("rules that change between calls apply, with the type %s", (type) => {
  const size: ("mutable" | "immutable")[] = ["mutable"];
  const action = () => compare({ size: 1 }, { size: 2 }, { type, rules: { topic: { size } } }).verdict.action;
  expect(action()).toBe("update");
  size[0] = "immutable";
  expect(action()).toBe("replace");
});
