// Work and output grow linearly with the input. Work is counted, not timed, so that machine load does not matter.
/** @module-tag slow */

import { expect, test } from "vitest";
import type { Comparison, Plan } from "whyreplace";
import { GROWING, type GrowingInput } from "../../support/growing.js";
import { countedPackage } from "../../support/work.js";

/** The maximum growth exponent. Sorting is slightly above 1. */
const EXPONENT = 1.2;

const { whyreplace, taken } = await countedPackage();

/** Everything that a page or a pipeline reads, and how long it is. */
function readAll(report: Comparison | Plan): number {
  const resources = "resources" in report ? report.resources : [report];
  const findings = resources.flatMap((resource) => resource.findings);
  for (const { id } of findings.slice(0, 5)) report.detail(id);
  whyreplace.toRules(report, findings);
  return JSON.stringify(report.toJSON()).length + whyreplace.toMarkdown(report).length;
}

function reportOf({ old = "", now = "", areExports, plan, options }: GrowingInput): Comparison | Plan {
  if (plan !== undefined) return whyreplace.review(plan);
  return areExports ? whyreplace.reviewExports(old, now) : whyreplace.compare(old, now, options);
}

async function measured(given: GrowingInput) {
  const { old = "", now = "", plan = "", options = {} } = given;
  const input = old.length + now.length + plan.length + JSON.stringify(options).length;
  await taken();
  const report = reportOf(given);
  const output = readAll(report);
  report.dispose();
  return { input, output, work: await taken() };
}

test.each(GROWING)("%s", async (_, count, make) => {
  await measured(make(count));
  const half = await measured(make(count * 2));
  const whole = await measured(make(count * 4));
  const growth = (what: "work" | "output") =>
    Math.log2(whole[what] / half[what]) / Math.log2(whole.input / half.input);
  expect(growth("work")).toBeLessThanOrEqual(EXPONENT);
  expect(growth("output")).toBeLessThanOrEqual(EXPONENT);
});
