// Terragrunt's run summary decides whether a log is complete.

import { expect, test } from "vitest";
import { gate, review } from "whyreplace";
import { seeded } from "../../support/normalizers.js";
import { planOf } from "../../support/plans.js";

const unchanged = (unit: string) =>
  `10:16:25.018 STDOUT [${unit}] tofu: No changes. Your infrastructure matches the configuration.\n`;
const summary = (units: number, ...rows: string[]) =>
  `\n❯❯ Run Summary  ${units} units  918ms\n   ────────────\n${rows.map((row) => `   ${row}\n`).join("")}\n`;
const [A, B, JSON_PLAN] = [unchanged("a"), unchanged("b"), `${planOf([])}\n`];

test.each([
  ["all units succeeded", A + B + summary(2, "Succeeded    2"), "passed"],
  ["an excluded unit", A + summary(2, "Succeeded    1", "Excluded     1"), "passed"],
  ["a failed unit", A + summary(2, "Succeeded    1", "Failed       1"), "undecided"],
  ["an early exit", A + summary(2, "Succeeded    1", "Early Exits  1"), "undecided"],
  ["a missing plan", A + summary(2, "Succeeded    2"), "undecided"],
  ["missing rows", A + summary(2, "Succeeded    1"), "undecided"],
  [
    "a list of units",
    A + summary(2, "Succeeded (1)", "   a .... 12ms", "Failed (1)", "   b .... 3ms"),
    "undecided",
  ],
  [
    "the early format",
    `${A}\n❯❯ Run Summary\n   Units:     2\n   Succeeded: 1\n   Failed:    1\n`,
    "undecided",
  ],
  ["an earlier init", summary(2, "Succeeded    2") + A + B + summary(2, "Succeeded    2"), "passed"],
  [
    "a plan missing from the second run",
    A + B + summary(2, "Succeeded    2") + unchanged("c") + summary(2, "Succeeded    2"),
    "undecided",
  ],
  ["JSON plans", JSON_PLAN + summary(1, "Succeeded    1"), "passed"],
  ["JSON plans and a failed unit", JSON_PLAN + summary(2, "Succeeded    1", "Failed       1"), "undecided"],
])("%s", (_, log, result) => {
  expect(gate(review(log), { failOn: ["destroy"] }).result).toBe(result);
});

const PIECES = [
  "\n",
  " ",
  "(",
  ")",
  ":",
  "❯",
  "é",
  "-1",
  "99999999999999999999",
  "Run Summary",
  "Failed",
  "Succeeded 9",
  " units",
];

test.each([A, JSON_PLAN])("no text after a failed unit's row makes the log pass (%#)", (plan) => {
  const random = seeded(72);
  const noise = () => Array.from({ length: 12 }, () => PIECES[Math.floor(random() * PIECES.length)]).join("");
  for (let round = 0; round < 200; round++) {
    const log = `${plan}${noise()}${summary(2, "Succeeded    1", "Failed       1")}${noise()}`;
    expect(gate(review(log), { failOn: ["destroy"] }).result, log).toBe("undecided");
  }
});
