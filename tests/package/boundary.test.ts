// Values that need care when they cross between JavaScript and the module.

import { expect, test } from "vitest";
import { loadedPackage } from "../support/packed.js";

const { compare } = await loadedPackage();

test.each([
  ["__proto__", "a"],
  ["constructor", "a"],
  ["id", 2 ** 53],
  ["id", -(2 ** 53)],
  ["id", "\ufeffa"],
])("a path step keeps the element key %s = %j", (key, value) => {
  const side = (size: number) => JSON.stringify({ list: [{ [key]: value, size }] });
  const { findings } = compare(side(1), side(2), { rules: { "*": { list: `keyed(${key})` } } });
  expect(Object.entries(findings[0]?.steps[1] ?? {})).toEqual([[key, value]]);
});

test("undefined options and the wildcard mask select the defaults", () => {
  const options = {
    reveal: undefined,
    oldIs: undefined,
    limits: { depth: undefined },
    updateMask: "*",
  } as const;
  expect(compare({ a: 1 }, { a: 2 }, options).updateBody?.set).toEqual(["a"]);
});

test("an evicted comparison is rebuilt with its original options", () => {
  const reveal: string[] = [];
  const comparison = compare({ password: "old" }, { password: "new" }, { reveal });
  reveal.push("*");
  const large = JSON.stringify({ text: "x".repeat(9_000_000) });
  compare(large, large).dispose();
  expect(comparison.findings[0]?.new).toMatchObject({ text: null, masked: "guessed" });
});
