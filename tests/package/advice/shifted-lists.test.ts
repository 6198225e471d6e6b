// The conditions on advice for the instances of a list.

import { describe, expect, test } from "vitest";
import { type Fix, type Plan, review } from "whyreplace";
import { planOf, replaced } from "../../support/plans.js";

const leadOf = ({ resources }: Plan): Fix | undefined => resources[0]?.fixes[0];

describe("the hint on a shifted list", () => {
  const hasHint = (line: string, index = "[1]") => {
    const fragment = `  # acme_app.main${index} will be updated in-place\n  ~ resource "acme_app" "main" {\n      ${line}\n    }\n`;
    return leadOf(review(fragment))?.text.includes("restore that list");
  };

  test.each([
    ['~ name = "ann" -> "bob"', true],
    ["~ port = 80 -> 443", true],
    ['- author = "ann" -> null', false],
    ['+ author = "ann"', false],
    ['~ name = "ann" -> "Ann"', false],
    ['~ name = "ann " -> "ann"', false],
  ])("for `%s` is %s", (line, expected) => {
    expect(hasHint(line)).toBe(expected);
  });

  test("needs an index", () => {
    expect(hasHint('~ name = "ann" -> "bob"', '["ann"]')).toBe(false);
  });
});

describe("`for_each` keyed by an attribute", () => {
  test.each([
    ["subnet_id", true],
    ["role_arn", true],
    ["name", false],
    ["grid", false],
  ])("named %s states that keys must be known: %s", (name, expected) => {
    const values = ['"north-1234"', '"south-5678"'];
    const swapped = values.map((value, index) =>
      replaced(`acme_app.main[${index}]`, name, value, values[1 - index] ?? ""),
    );
    const fix = leadOf(review(planOf(swapped)));

    expect(fix).toMatchObject({ kind: "for-each", when: "recommended" });
    expect(fix?.cost.includes("Keys must be known before apply")).toBe(expected);
  });
});
