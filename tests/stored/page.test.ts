// Stored links and reports open in a browser.
/** @module-tag slow */

import { cpSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import type { PlainReport } from "whyreplace";
import { readReport } from "#package/saved/index.js";
import { Hosts, slotted } from "../support/browser/host.js";
import { Site } from "../support/browser/page.js";
import { api, fixture, fixturesNamed, LINKS, REPORTS } from "./support.js";

const site = await Site.open();
const hosts = await Hosts.open();

async function firstVerdict(page: Page): Promise<unknown> {
  return (await page.waitForFunction(() => Reflect.get(window, "told")?.[0])).jsonValue();
}

const verdictOf = (report: PlainReport) =>
  "summary" in report
    ? { format: report.format, summary: { happens: report.summary.happens } }
    : { format: report.format, verdict: { action: report.verdict.action } };

// The first two releases have shapes of their own, and the last stands for the rest. open.test.ts opens every link.
test.each(LINKS.filter(([name]) => /^0\.(?:1\.0|21\.0)/.test(name)))(
  "the link %s",
  async (name, fragment) => {
    const { report, plan } = await api.fromFragment(fragment);
    const { page } = await site.tab();
    await page.addInitScript(() => {
      addEventListener("why-replace-verdict", (event) =>
        Reflect.set(window, "told", [(event as CustomEvent).detail]),
      );
    });
    await page.goto(site.url + fragment);

    const source = report ?? (plan === undefined ? undefined : api.review(plan));
    const format = name.includes("templates") ? "cloudformation-templates" : "pair";
    expect(await firstVerdict(page)).toMatchObject(source ? verdictOf(source) : { format });
  },
);

test.each(REPORTS)("the report %s", async (file) => {
  const report = fixture(file);
  const { page } = await hosts.show({ body: slotted({ report }) });
  expect(await firstVerdict(page)).toMatchObject(verdictOf(readReport(report)));
});

test("a report of a newer schema shows an error", async () => {
  const { page } = await hosts.show({ body: slotted({ report: { schema: 3 } }) });
  expect(await page.locator(".failure").innerText()).toContain("schema 3");
});

test("a precomputed report needs no module", async () => {
  cpSync(join(hosts.folder, "package", "element.js"), join(hosts.folder, "alone", "element.js"));
  const inputs = {
    old: '{"partitions":"6"}',
    new: '{"partitions":6}',
    rules: '{"*":{"partitions":"immutable"}}',
  };
  const body = slotted({ ...inputs, precomputed: fixture("0.5.0/precomputed.json") }, "compact");
  const { page } = await hosts.show({ body, element: "./alone/element.js" });
  expect(await firstVerdict(page)).toMatchObject({ verdict: { action: "replace" } });
});

test.each(fixturesNamed(/local-storage\.json$/))("the theme in %s", async (file) => {
  const context = await site.context();
  const { page } = await site.page(context);
  await page.evaluate((items) => void Object.assign(localStorage, JSON.parse(items)), fixture(file));
  await page.reload();
  expect(await page.getAttribute("html", "data-theme")).toBe("dark");
  await context.close();
});
