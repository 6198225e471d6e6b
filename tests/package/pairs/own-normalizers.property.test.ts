// A law: the real tool reads no rules, so a user's normalizer never changes the verdict as written.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { compare } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { type Case, documentsOf, type Fields, toJson } from "../../../scripts/real-tools/provider-cases.mjs";

const recording: Record<string, { base: Fields; cases: [Case] }> = JSON.parse(
  readFileSync(new URL("../../corpus/real-tools/providers.json", import.meta.url), "utf8"),
);

const compared = (type: string, old: unknown, now: unknown, rules: Record<string, string> = {}) =>
  compare(JSON.stringify(old), JSON.stringify(now), { type, facts, rules: JSON.stringify({ "*": rules }) });

/** Each copy of a value in which one string is in capitals, with the pattern for that string. */
function inCapitals(value: unknown): [pattern: string, copy: unknown][] {
  if (typeof value === "string") return /^[a-z][\w./:-]*$/.test(value) ? [["", value.toUpperCase()]] : [];
  if (typeof value !== "object" || value === null) return [];

  const members = Object.entries(value).filter(([key]) => /^\w+$/.test(key));
  return members.flatMap(([key, member]) =>
    inCapitals(member).map(([pattern, copy]): [string, unknown] =>
      Array.isArray(value)
        ? [`[*]${pattern}`, Object.assign([...value], { [key]: copy })]
        : [`.${key}${pattern}`, { ...value, [key]: copy }],
    ),
  );
}

test("a rule for any recorded string leaves the verdict", () => {
  const outcomes = Object.entries(recording).flatMap(([type, { base, cases }]) => {
    const old = JSON.parse(toJson(documentsOf(base, cases[0])[0]));
    return inCapitals(old).map(([pattern, now]) => {
      const verdict = (rules = {}) => compared(type, old, now, rules).conclusion?.expected.verdict;
      return {
        type,
        pattern,
        without: verdict(),
        under: verdict({ [pattern.slice(1)]: "case-insensitive" }),
      };
    });
  });

  expect(outcomes.length).toBeGreaterThan(100);
  expect(outcomes.filter(({ without, under }) => without !== under)).toEqual([]);
});

const RULES = { "tags.*": "trim", "security_groups[*]": "case-insensitive" };
const regrouped = (...groups: string[]) =>
  compared("aws_instance", { security_groups: ["Web", "db"] }, { security_groups: groups }, RULES);

test.each([
  ["web", "db"],
  ["db", "web"],
])("a set that is equal only under the user's rule names that rule: %s, %s", (...groups) => {
  const { conclusion, findings } = regrouped(...groups);

  expect(conclusion?.expected.verdict).toBe("replace");
  expect(conclusion?.normalized?.verdict).toBe("no-change");
  expect(findings.map(({ settledBy }) => settledBy)).toEqual([
    { kind: "rule", text: "security_groups[*]: case-insensitive" },
  ]);
});

test("a set that is only reordered names the provider's rule", () => {
  const { conclusion, findings } = regrouped("db", "Web");

  expect(conclusion?.expected.verdict).toBe("no-change");
  expect(findings[0]?.settledBy).toMatchObject({ text: "security_groups: set", source: expect.any(String) });
});

test("a set keeps the provider's rule if the user's settles none of its elements", () => {
  const { findings } = regrouped("cache", "Web");
  expect(findings[0]?.settledBy).toMatchObject({ text: "security_groups: set", source: expect.any(String) });
});
