// Previews of dynamic resources that `npm run check -- pulumi` recorded. It also followed this advice, and previewed again.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { review, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import {
  adviceOn,
  expectedAdvice,
  SCENARIOS,
} from "../../../scripts/real-tools/pulumi/dynamic/scenarios.mjs";
import { readPlan } from "../../support/corpus.js";
import { runCliIn } from "../../support/run-cli.js";

const recorded = (part: string) => JSON.parse(readPlan(`real-tools/pulumi-${part}.json`).toString());

const plan = review(recorded("dynamic").preview, { facts });

test.each(Object.entries(SCENARIOS))("%s gets the advice that worked", (name, scenario) => {
  expect(adviceOn(plan, name, scenario.key)).toEqual(expectedAdvice(scenario));
});

// If a step of the advice changes, change its remedy in the scenarios too.
test("the report has every step of the remedies", () =>
  expect(toText(plan, { columns: 100 })).toMatchSnapshot());

test("the example's README shows the report on its preview", async () => {
  const { stdout } = runCliIn(".", [], { input: JSON.stringify(recorded("example").before) });

  const file = "examples/pulumi-provider/README.md";
  const [start, end] = readFileSync(file, "utf8").split(/(?<=```text\n)[^`]+/);
  await expect(start + stdout + end).toMatchFileSnapshot(`../../../${file}`);
});
