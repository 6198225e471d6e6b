// The page shows a large plan's totals while it still looks for risks and causes.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { sourceOf } from "#package/bridge/source.js";
import { earlyTotals } from "#package/view/plan/summary/summary.js";
import { planOf, updated } from "../../support/plans.js";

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
