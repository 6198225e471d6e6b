// Nothing of a report is out of reach on the page, and no number there is another than the report's.
/** @module-tag slow */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Comparison, Plan, Resource } from "whyreplace";
import { compare, init, review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { compareDiff, comparePasted } from "#package/api/pasted.js";
import { unchangedValuesOf } from "#package/bridge/source.js";
import { happensTo, hasAction } from "#package/model/actions.js";
import { withWildcards } from "#package/text/path-syntax.js";
import { isListed } from "#package/view/plan/outline/outline.js";
import { planSummary } from "#package/view/plan/summary/summary.js";
import { displayPath } from "#package/view/values/json-format.js";
import { EXAMPLE_FIXTURES } from "../../scripts/generate/example-fixtures.mjs";
import type { Inputs } from "../../www/src/engine/inputs.js";
import { EXAMPLES } from "../../www/src/examples/examples.js";
import { Inspector } from "../support/browser/inspector.js";
import { Site } from "../support/browser/page.js";

await init();
const site = await Site.open();
const shown = await site.page();

const generated = (name: string) =>
  readFileSync(new URL(`../plans/generated/${name}.json`, import.meta.url), "utf8");

/** The page's input. */
type Given = Record<"plan" | "old" | "new" | "type" | "rules", string> & { oldIs: "inputs" | "state" };

const NOTHING: Given = { plan: "", old: "", new: "", type: "", oldIs: "inputs", rules: "{}" };

/** Gives the page something after nothing. */
async function give(given: Given) {
  await shown.clear();
  await shown.page.locator(".empty").waitFor();
  await shown.set(given);
}

/** The paths of all rows, once every fold is open and no more are left. */
async function allPaths(): Promise<string[]> {
  const { page } = shown;
  await page.locator(".differences details").evaluateAll((all: HTMLDetailsElement[]) => {
    for (const details of all) details.open = true;
  });
  while ((await page.locator(".more-rows").count()) > 0) await page.locator(".more-rows").click();
  // The report has no findings for equal numbers or for computed keys.
  return page
    .locator("tbody.row:not(.spelling, .computed)")
    .evaluateAll((rows) => rows.map((row) => row.getAttribute("data-path") ?? ""));
}

/** A resource is shown as reported. Its forcing attributes are those without rules. */
async function expectShown(resource: Pick<Resource, "findings" | "groups" | "rows">, planned = resource) {
  const paths = resource.rows.map(({ path }) => path);
  expect((await allPaths()).sort()).toEqual(paths.sort());

  const causes = planned.rows.filter(({ forcesReplace }) => forcesReplace);
  const forcing = paths.filter((path) => causes.some((cause) => cause.path === path));
  expect((await shown.attributes("tbody.forces", "data-path")).sort()).toEqual(forcing);
}

/** The keys without a difference are counted, and listed in one place: in the table, or else on request. */
async function expectOtherKeysShown(report: Comparison) {
  const computed = await shown.attributes("tbody.computed", "data-path");
  await shown.showOtherKeys();
  const members = shown.page.locator("tbody.unchanged button.link[aria-expanded=false]");
  for (let left = await members.count(); left > 0; left--) {
    await members.first().click();
    await expect.poll(() => members.count()).toBe(left - 1);
  }

  const unchangedRows = [
    ...(await shown.attributes("tbody.unchanged", "data-key")),
    ...(await shown.attributes("tbody.spelling:has(.mutability)", "data-path")),
  ];

  for (const kind of ["unmanaged", "unchanged", "ignored"] as const) {
    const all = report.keys(kind).keys.map(({ path }) => path);
    const paths = all.filter((path) => !computed.includes(path));
    if (kind === "unchanged" && unchangedRows.length > 0) {
      expect(unchangedRows).toEqual(expect.arrayContaining(paths.map((path) => withWildcards(path))));
      continue;
    }

    const label = shown.page.locator(`#unlisted-${kind}`);
    expect(await label.count()).toBe(paths.length > 0 ? 1 : 0);
    if (paths.length === 0) continue;
    expect(Number.parseInt(await label.innerText(), 10)).toBe(paths.length);

    await label.click();
    await expect.poll(() => shown.page.locator(".unlisted li").count()).toBe(paths.length);
    await label.click();
    await expect.poll(() => shown.page.locator(".unlisted li").count()).toBe(0);
  }
}

const withDefaults = (inputs: Partial<Inputs>) => ({ ...NOTHING, ...inputs }) as Given;
const INPUTS = [...EXAMPLES, ...EXAMPLE_FIXTURES].map(({ id, inputs }) => ({ id, ...withDefaults(inputs) }));
const STREAMS = INPUTS.filter(({ id }) => id === "helm-upgrade");
const PAIRS = INPUTS.filter(
  ({ plan, id }) => plan === "" && !["invalid", "cloudformation", "helm-upgrade"].includes(id),
);

test.each(STREAMS)(
  "each difference of $id has a row, or is folded with its object's name",
  async ({ old, new: now }) => {
    const { objects = [] } = comparePasted(old, now, { facts });
    const reported = objects.flatMap(({ name, report }) =>
      report.findings.map(({ path }) => `["${name}"].${path}`),
    );

    await shown.after(() => give({ ...NOTHING, old, new: now }));
    const label = "metadata.labels.chart";
    const fold = shown.page.locator(".closing .object-values", { hasText: label });
    const folded = (await fold.locator("details li").allTextContents()).map((name) => `["${name}"].${label}`);

    expect(folded).toHaveLength(3);
    expect([...(await allPaths()), ...folded].sort()).toEqual(reported.sort());
  },
);

describe("a pair", () => {
  test.each(PAIRS.map((example) => [example.id, example] as const))("%s", async (_id, example) => {
    const { old, new: now, type, oldIs, rules } = example;
    const options = { ...(type === "" ? {} : { type }), oldIs, rules, facts, rulesApplied: false };
    const report = now === "" ? compareDiff(old, options) : compare(old, now, options);
    const told = await shown.after(() => give({ ...NOTHING, old, new: now, type, oldIs, rules }));
    expect(told.verdict.action).toBe(report.verdict.action);
    await expectShown(report);
    const classes = await shown.page
      .locator("tbody.row")
      .evaluateAll((rows) =>
        rows.map((row) => `${row.getAttribute("data-path")} ${row.getAttribute("data-class")}`),
      );
    expect(classes).toEqual(expect.arrayContaining(report.rows.map((each) => `${each.path} ${each.class}`)));
    expect(await shown.page.locator("tbody.spelling").count()).toBe(report.counts.spelling);
    await expectOtherKeysShown(report);
    report.dispose();
  });
});

const PLANS: readonly (readonly [name: string, given: Given])[] = [
  ...INPUTS.filter(({ plan }) => plan !== "").map((example) => [example.id, example] as const),
  ...["features", "spurious-replaces"].map((name) => [name, { ...NOTHING, plan: generated(name) }] as const),
  [
    "spurious-replaces, with rules",
    { ...NOTHING, plan: generated("spurious-replaces"), rules: generated("spurious-replaces.rules") },
  ],
];

describe("a plan", () => {
  test.each(PLANS)("%s", async (_name, { plan, rules }) => {
    const report = review(plan, { rules });
    const withoutRules = review(plan);
    const resources = ({ resources, drift, outputs }: Plan) => [...resources, ...drift, ...outputs];
    const all = [...report.resources, ...report.drift, ...report.outputs.filter(hasAction)];
    await give({ ...NOTHING, plan, rules });
    const inspector = new Inspector(shown.page);
    await inspector.loaded();
    expect(await shown.page.locator(".plan-summary").innerText()).toContain(planSummary(report).headline);
    const { totals } = planSummary(report);
    for (const { kind } of totals) {
      // A filter includes both the definite and the possible changes of its kind.
      const count = totals.reduce((sum, total) => sum + (total.kind === kind ? total.count : 0), 0);
      expect(await shown.page.locator(`.filter[data-filter=${kind}] b`).innerText()).toBe(String(count));
    }

    for (const resource of all) {
      const section = (["drift", "outputs"] as const).find((name) =>
        report[name].some(({ id }) => id === resource.id),
      );
      const filter = section || (isListed(resource) ? "changes" : happensTo(resource).action);
      await shown.page.getByRole("searchbox").fill(resource.address);
      await shown.page.locator(`.filter[data-filter=${filter}] input`).check();

      const row = shown.page.locator(`.resource[data-id="${resource.id}"]`);
      const toggle = row.locator("> summary .action");
      await toggle.or(shown.page.locator(`[data-member="${resource.id}"]`)).click();
      await row.locator(".detail").waitFor();
      await expectShown(
        resource,
        resources(withoutRules).find(({ id }) => id === resource.id),
      );

      // Unchanged values take the place of the count of their keys.
      const values = [...resource.values, ...unchangedValuesOf(report, resource)];
      const unlisted = (["unchanged", "ignored", "unmanaged"] as const).flatMap((which) => {
        const { total } = report.keys(resource.id, which);
        return total === 0 || (which === "unchanged" && values.length > 0) ? [] : [total];
      });
      const counts = await shown.page.locator("[id^=unlisted-]").allInnerTexts();
      expect(counts.map((text) => Number.parseInt(text, 10))).toEqual(unlisted);

      const paths = await row.locator(".values dt, .line-path").allTextContents();
      expect(paths.map((path) => path.replace(/^[-+~] /, ""))).toEqual(
        expect.arrayContaining(values.map(({ path }) => displayPath(path))),
      );

      await toggle.click();
      await row.locator(".detail").waitFor({ state: "detached" });
    }
    report.dispose();
    withoutRules.dispose();
  });
});
