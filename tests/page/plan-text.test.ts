// A plan's document has every change without a click, and no filter rewrites it.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { init, review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { oneLine, sharedInspector } from "../support/browser/inspector.js";
import { plansIn, readPlan } from "../support/corpus.js";
import { changedAddresses, terminalValues } from "../support/terminal-values.js";

const { page, inspector } = await sharedInspector();
await init();

/** A filtered fold also says how many of its resources match, which plan-filters.test.ts checks. */
const MATCH_COUNT = /\b\d+ of (?=\d+ \S* ?resources)/;

/** The text of each cause and each row, whether or not it is hidden. */
async function statements(): Promise<string[]> {
  const texts = await inspector.texts(".plan-summary, .plan-card > header, .row-content");
  return texts.map((text) => text.replace(MATCH_COUNT, ""));
}

async function expectReadable(plan: string): Promise<void> {
  const report = review(plan, { facts });
  const [addresses, values] = [changedAddresses(report), terminalValues(report)];
  report.dispose();

  await inspector.show(plan);
  const text = oneLine(await page.locator("#list").innerText());
  expect([...addresses, ...values].map(oneLine).filter((part) => !text.includes(part))).toEqual([]);

  for (const button of (await page.locator(".unloaded button").all()).reverse()) await button.click();
  await expect.poll(() => page.locator(".unloaded").count()).toBe(0);
  const unfiltered = await statements();

  for (const filter of await page.locator(".filter input").all()) {
    await filter.check();
    expect(await statements()).toEqual(unfiltered);
  }

  await inspector.filter("All").check();
  await inspector.search(addresses.at(-1) ?? "aws");
  await page.locator(".match-count").waitFor();
  expect(await statements()).toEqual(unfiltered);
}

test.each([
  ["Terraform", "examples/cascade.json"],
  ["Pulumi", "www/src/examples/inputs/pulumi-preview.json"],
  ["CloudFormation", "tests/corpus/cloudformation/change-set.json"],
  ["CDK", "tests/corpus/cdk-diff/cascade.txt"],
])("a %s cascade", async (_tool, file) => {
  const plan = readFileSync(file, "utf8");
  expect(terminalValues(review(plan))).not.toEqual([]);

  await expectReadable(plan);
  expect(await page.locator("[data-dependent]").count()).toBeGreaterThan(0);
});

test.each(plansIn("terraform-everyday"))("%s", (name) => expectReadable(readPlan(name).toString()));

test("the probable cause of a replacement has the mark that the text lacks", async () => {
  await inspector.show(readFileSync("examples/type-mismatch.txt", "utf8"));
  expect(await inspector.texts(".line[data-forces] :is(.line-path, .forcing)")).toEqual([
    "~ triggers_replace.port",
    "likely forces replacement",
  ]);
});
