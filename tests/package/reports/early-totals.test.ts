// The page shows a large plan's totals and data loss while it still looks for risks and causes.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { sourceOf } from "#package/bridge/source.js";
import { earlyHeadline, riskView } from "#package/view/plan/summary/risk-view.js";
import { earlyTotals } from "#package/view/plan/summary/summary.js";
import { plainText } from "#package/view/rich-text.js";
import { plansIn, readPlan } from "../../support/corpus.js";
import { planOf, updated } from "../../support/plans.js";
import { RISKY_CHANGES } from "../../support/risky-plans.js";

test("the early totals analyze no resource", () => {
  const plan = review(
    planOf(["a", "b"].map((name) => updated(`acme_app.${name}`, '{"size": 1}', '{"size": 2}'))),
  );
  const analyzedCount = () => plan.resources.filter((each) => sourceOf(each).analysis !== undefined).length;

  expect(earlyTotals(plan)).toMatchInlineSnapshot(`"Plan: 2 to update"`);
  expect(analyzedCount()).toBe(0);

  expect(plan.resources.map(({ reallyChanges }) => reallyChanges)).toEqual(["yes", "yes"]);
  expect(analyzedCount()).toBe(2);
});

test("the early warning analyzes no resource", () => {
  const { resources } = review(planOf([...RISKY_CHANGES]));

  expect(plainText(earlyHeadline(resources))).toMatchInlineSnapshot(
    `"Data loss: aws_dynamodb_table.orders will be replaced"`,
  );
  expect(resources.filter((each) => sourceOf(each).analysis !== undefined)).toEqual([]);
});

test("the early warning is the final headline about data loss", () => {
  const names = ["terraform-aws", "terraform-everyday", "terraform-replacements"].flatMap(plansIn);
  const headlines = names.map((name) => {
    const plan = review(readPlan(name));
    const early = earlyHeadline(plan.resources);
    const { worst, headline } = riskView(plan.resources, true);
    plan.dispose();
    return { name, early, final: worst === "data-loss" ? headline : [] };
  });

  expect(headlines.map(({ name, early }) => [name, early])).toEqual(
    headlines.map(({ name, final }) => [name, final]),
  );
  expect(headlines.some(({ early }) => early.length > 0)).toBe(true);
});
