// Replays the runs of Pulumi that scripts/real-tools/pulumi/engine/ records.

import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import * as whyreplace from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { Reading } from "../../../scripts/real-tools/pulumi/engine/reading.mjs";
import { SCENARIOS } from "../../../scripts/real-tools/pulumi/engine/scenarios.mjs";
import { gateRecipes } from "../../../scripts/real-tools/pulumi/engine/stack.mjs";
import { readPlan } from "../../support/corpus.js";

const recordings = JSON.parse(String(readPlan("real-tools/pulumi-engine.json")));

test.each(Object.entries(SCENARIOS))("the reports on the scenario %s keep every law", (name, { check }) => {
  expect.hasAssertions();
  check(recordings[name], {
    read: (output) => new Reading({ ...whyreplace, facts }, output),
    law: (title, actual, expected) => expect.soft(actual, title).toEqual(expected),
  });
});

test("every recipe that gates a preview lists all steps, and keeps Pulumi's exit code", () => {
  const pages = ["README.md", ...readdirSync("docs").map((name) => `docs/${name}`)];
  const recipes = pages
    .filter((page) => page.endsWith(".md"))
    .flatMap((page) => gateRecipes(readFileSync(page, "utf8")));

  expect(recipes.length).toBeGreaterThan(1);
  for (const recipe of recipes) {
    expect(recipe).toContain("pulumi preview --json --show-replacement-steps");
    expect(recipe).toMatch(/set -o pipefail|exit "\$status"/);
  }
});
