import { expect, test } from "vitest";
import { compare } from "whyreplace";
import { topLevelKeysOf } from "#package/bridge/source.js";

test.each([1, 2])("an unchanged value that repeats a credential is masked (new size: %i)", (size) => {
  const old = { size: 1, name: "orders", password: "CANARY-secret-1", login: "admin CANARY-secret-1" };
  const { keys } = topLevelKeysOf(compare(old, { ...old, size }));
  expect(keys.slice(1).map(({ value }) => value)).toEqual(['"orders"', null, null]);
});
