// Counts the README's accuracy table from the recorded answers of real tools. A LIKELY verdict counts as
// right or wrong, like a definite one.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { type Comparison, compare } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { edited, type Observation } from "../../../scripts/real-tools/kubernetes-checks.mjs";
import { type Case, documentsOf, type Fields, toJson } from "../../../scripts/real-tools/provider-cases.mjs";

const GRADES = ["right", "wrong", "undecided"] as const;
type Grade = (typeof GRADES)[number];

/** The right verdict for each answer of a provider, and of the API server. */
const PROVIDER_VERDICTS = { "no-op": "no-change", update: "update", replace: "replace" };
const SERVER_VERDICTS = {
  unchanged: "no-change",
  changed: "update",
  immutable: "replace",
  invalid: "rejected",
};

const recorded = (name: string) => JSON.parse(readFileSync(`tests/corpus/real-tools/${name}.json`, "utf8"));

function grade({ conclusion }: Comparison, right: string): Grade {
  const verdict = conclusion?.expected.verdict;
  if (verdict === "update-or-replace") return "undecided";
  if (verdict === right || verdict === `likely-${right}`) return "right";

  // The README says this of each wrong verdict.
  expect(verdict).toMatch(/^likely-/);
  expect(right).toBe("no-change");
  return "wrong";
}

function providerGrades(prefix: string): Grade[] {
  const recording: Record<string, { base: Fields; cases: Case[] }> = recorded("providers");
  const types = Object.entries(recording).filter(([type]) => type.startsWith(prefix));
  return types.flatMap(([type, { base, cases }]) =>
    cases.map((edit) => {
      const [old, now] = documentsOf(base, edit);
      return grade(compare(toJson(old), toJson(now), { type, facts }), PROVIDER_VERDICTS[edit.answer]);
    }),
  );
}

function kubernetesGrades(): Grade[] {
  const observations: Observation[] = recorded("kubernetes");
  return observations.flatMap(({ manifest, live, edits = [] }) =>
    edits.map(({ path, value, answer }) =>
      grade(compare(live, edited(manifest, path, value), { facts }), SERVER_VERDICTS[answer]),
    ),
  );
}

test.each([
  ["Terraform's AWS provider 6.46", () => providerGrades("aws_")],
  ["Terraform's Azure provider 4.74", () => providerGrades("azurerm_")],
  ["Kubernetes API server 1.34", kubernetesGrades],
])("the README has the results against %s", (tool, replay) => {
  const grades = replay();
  const counts = GRADES.map((counted) => grades.filter((each) => each === counted).length);

  const lines = readFileSync("README.md", "utf8").split("\n");
  const published = lines.find((line) => line.startsWith(`| ${tool} |`));
  expect(`| ${[tool, grades.length, ...counts].join(" | ")} |`).toBe(published);
});
