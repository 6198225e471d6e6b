// Input that lacks a change which its own summary counts never passes a gate.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { gate, review } from "whyreplace";
import { externalPreviews } from "../../support/corpus.js";
import { RECORDINGS } from "../../support/plan-text.js";
import { seeded } from "../../support/seeded.js";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

/** The exemption keeps the remaining changes from failing the gate. Pulumi's recordings lack the steps that `delete` needs. */
function resultOf(input: string) {
  const plan = review(input);
  return gate(plan, { failOn: [plan.format.startsWith("pulumi") ? "replace" : "delete"], except: ["*"] })
    .result;
}

const without = (change: RegExp) => (text: string) =>
  [...text.matchAll(change)].map(
    ({ index, 0: found }) => text.slice(0, index) + text.slice(index + found.length),
  );

interface Step {
  op: string;
  urn: string;
}

function withoutStep(text: string): string[] {
  const preview: { steps: Step[] } = JSON.parse(text);
  return preview.steps
    .filter(({ op }) => op === "delete" || op === "replace")
    .map(({ urn }) =>
      JSON.stringify({ ...preview, steps: preview.steps.filter((step) => step.urn !== urn) }),
    );
}

function asEvents(text: string): string {
  const { steps, changeSummary } = JSON.parse(text);
  const events = steps.map(({ oldState, newState, ...step }: Record<string, unknown>) => ({
    resourcePreEvent: { metadata: { ...step, old: oldState, new: newState } },
  }));
  return [...events, { summaryEvent: { resourceChanges: changeSummary } }]
    .map((event) => JSON.stringify({ timestamp: 1, ...event }))
    .join("\n");
}

const terraform = Object.values(RECORDINGS).map(({ text }) => text);
const previews = [read("../www/src/examples/inputs/pulumi-preview.json"), ...externalPreviews()].filter(
  (text) => text.includes('"changeSummary"'),
);

test.each([
  [
    "Terraform text",
    terraform,
    without(/^ {2}# .* (?:will be destroyed|must be replaced)\n(?:.*\n)*? {4}\}\n/gm),
  ],
  ["Terraform messages", terraform, without(/^.*"action":"(?:delete|replace)".*"planned_change".*\n/gm)],
  ["Pulumi previews", previews, withoutStep],
  ["Pulumi events", previews.map(asEvents), without(/^.*"op":"(?:delete|replace)".*\n/gm)],
  ["Pulumi trees", [read("corpus/pulumi-text/tree.txt")], without(/^ \+?- .*\n/gm)],
  ["Pulumi diffs", [read("corpus/pulumi-text/diff.txt")], without(/^ {4}- .*\(delete\)\n(?: {6}.*\n)*/gm)],
  // Its summary counts only stacks, so the change is removed with all others of its stack.
  ["cdk diff", [read("corpus/cdk-diff/remove-each-policy.txt")], without(/^Resources\n(?:.+\n)+/gm)],
])("%s", (_, inputs, variantsOf) => {
  const random = seeded(1);
  const results = inputs.flatMap((input) => {
    const variants = variantsOf(input);
    const variant = variants[random(variants.length)];
    return variant !== undefined && resultOf(input) === "passed" ? resultOf(variant) : [];
  });
  expect(new Set(results)).toEqual(new Set(["undecided"]));
});
