// Objects that a tool passes directly: resource instances, its resource list, and an earlier verdict.

import { expect, test } from "vitest";
import { compare, review } from "whyreplace";

const live = (id?: string) => ({ id, provider: { read() {} } });
const rules = { "*": { vpc: "ref", "subnets[*]": "ref" } } as const;

test("only the id of a referenced resource has to be JSON", () => {
  const cyclic: Record<string, unknown> = { id: "b" };
  Object.assign(cyclic, { self: cyclic });
  const old = { vpc: "v", subnets: ["a", "b"] };
  const now = { vpc: live("v"), subnets: [live("a"), cyclic] };
  expect(compare(old, now, { rules }).verdict.action).toBe("no-op");
  expect(review([{ address: "a", old, new: now }], { rules }).resources[0]?.verdict.action).toBe("no-op");
  expect(compare(old, { ...now, vpc: live("w") }, { rules }).changedProperties).toMatchObject([
    { property: "vpc", oldValue: "v", newValue: "w" },
  ]);
});

test("an object without an id or without the ref rule must be JSON", () => {
  expect(() => compare({}, { vpc: live() }, { rules })).toThrow(TypeError);
  expect(() => compare({}, { other: live("v") }, { rules })).toThrow(TypeError);
});

test.each([
  [{ name: "a", size: 1 }, "no-op"],
  [{ name: "a", size: 2 }, "update"],
  [{ name: "b", size: 2 }, "replace"],
])("a verdict is accepted as providerDiff: %j", (now, action) => {
  const old = { name: "a", size: 1 };
  const options = { rules: { "*": { name: "immutable" } } } as const;
  const providerDiff = JSON.stringify(compare(old, now, options).verdict);
  const checked = compare(old, now, { ...options, providerDiff });
  expect(checked.diagnostics).toEqual([]);
  expect(checked.happens?.action).toBe(action);
});
