// `helm diff` can name a changed object without printing its fields.

import { describe, expect, test } from "vitest";
import { gate, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { compareDiff, isDiff } from "#package/api/pasted.js";
import { objectLayout } from "#package/view/pair/stream.js";

const OBJECT = "shop, env, Secret (v1)";
const SUPPRESSED = "+ Changes suppressed on sensitive content of type Secret";
const EMPTY = `${OBJECT} has changed, but diff is empty after suppression.`;
const ADOPTED = `${OBJECT} changed ownership:`;
const SCALED = [
  "shop, cart, Deployment (apps) has changed:",
  "  spec:",
  "-   replicas: 2",
  "+   replicas: 3",
];

const diff = (...lines: string[]) => compareDiff(`${lines.join("\n")}\n`, { facts });
const warningsOf = (...lines: string[]) =>
  diff(...lines).diagnostics.filter(({ code }) => code === "hunk-unread");

describe.each([
  ["a suppressed kind", [`${OBJECT} has changed:`, SUPPRESSED], "does not show its lines"],
  ["a suppressed line", [EMPTY], "does not show its lines"],
  ["a first owner", [ADOPTED, "- ", "+ shop/cart"], "takes ownership"],
  ["another owner", [ADOPTED, "- shop/old", "+ shop/cart"], "takes ownership"],
  ["a suppressed owner", [ADOPTED, SUPPRESSED], "takes ownership"],
])("%s", (_, lines, reason) => {
  test("names its object, and passes no gate", () => {
    const report = diff(...lines);

    expect(toText(report)).toContain("Secret shop/env");
    expect(warningsOf(...lines)).toMatchObject([{ message: expect.stringContaining(reason) }]);
    for (const condition of ["update", "replace", "delete"] as const)
      expect(gate(report, { failOn: [condition] }).result).not.toBe("passed");
  });

  test("may be a real change", () => {
    expect(diff(...lines).reallyChanges).toBe("unknown");
    expect(diff(...lines, ...SCALED).objects?.map(({ report }) => report.reallyChanges)).toEqual([
      "unknown",
      "yes",
    ]);
  });

  test("leaves the next object readable", () => {
    const report = diff(...lines, ...SCALED);

    expect(report.objects?.map(({ name }) => name)).toEqual(["shop, env, Secret", "shop, cart, Deployment"]);
    expect(report.findings.map(({ path }) => path)).toEqual(["spec.replicas"]);
  });
});

test("an object without a readable line is shown last, unless it is destroyed", () => {
  const report = diff(
    EMPTY,
    "shop, token, Secret (v1) has been added:",
    SUPPRESSED,
    "shop, notes, ConfigMap (v1) has been added:",
    "+ kind: ConfigMap",
    "shop, keys, Secret (v1) has been removed:",
    SUPPRESSED,
    ...SCALED,
  );
  const names = objectLayout(report, {}).objects.map(({ name }) => name.split(", ")[1]);

  expect(names).toEqual(["notes", "keys", "cart", "env", "token"]);
});

test("a notice does not stand for other changes", () => {
  expect(warningsOf(EMPTY, "shop, data, PersistentVolumeClaim (v1) to be removed.")).toHaveLength(2);
  expect(warningsOf(ADOPTED, "+ shop/cart", "+ some other text")).toHaveLength(2);
  expect(isDiff([EMPTY, ...SCALED].map((line) => `[deploy] ${line}\n`).join(""))).toBe(false);
});

test("the same words inside a manifest are a value", () => {
  const lines = ["  data:", "    note: |", "      first", SUPPRESSED.replace("+", "+    ")];
  expect(warningsOf("shop, notes, ConfigMap (v1) has changed:", ...lines)).toEqual([]);
});
