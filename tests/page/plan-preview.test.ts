// examples/plan-preview, served from a project that has installed the packed package.
/** @module-tag browser */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page, Route } from "playwright-core";
import { expect, test } from "vitest";
import { compare, review, toAlerts, unknown } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { Site } from "../support/browser/page.js";
import { readPlan } from "../support/corpus.js";
import { packed } from "../support/packed.js";

const { folder } = packed();
const site = await Site.open(folder);

const DATABASE = readPlan("terraform-aws/a-database-encryption.json");

/** Opens the example, and then the plan if there is one. */
async function open(plan?: string | Buffer): Promise<Page> {
  const { page } = await site.tab();
  await page.goto(`${site.url}node_modules/whyreplace/examples/plan-preview/index.html`);
  const firstCard = await page.waitForSelector("article");
  if (plan === undefined) return page;

  await page.locator("#file").setInputFiles({ name: "plan", mimeType: "", buffer: Buffer.from(plan) });
  await firstCard.waitForElementState("hidden");
  await hasLoaded(page);
  return page;
}

const hasLoaded = (page: Page) => page.getByText("Loading…").waitFor({ state: "detached" });

const textsOf = (page: Page, selector: string) => page.locator(selector).allInnerTexts();

test("it opens with a cascade, and the filter hides no alert", { tags: "smoke" }, async () => {
  const page = await open();
  const overview = await textsOf(page, "#counts, #alerts section, h2");
  expect(overview).toMatchSnapshot();

  const alerts = await textsOf(page, "#alerts section");
  await page.locator("#filter").fill("no such resource");
  expect(await textsOf(page, "article")).toEqual([]);
  expect(await textsOf(page, "#alerts section")).toEqual(alerts);
});

test("a replaced database has its warning, and no routine rows", async () => {
  const page = await open(DATABASE);
  expect(await textsOf(page, ".danger b")).toEqual(["Data loss in 1 resource."]);
  expect(await textsOf(page, "article tr")).toMatchSnapshot();
});

test("a saved report shows what its plan does", async () => {
  const ofPlan = await textsOf(await open(DATABASE), "#counts, #alerts section, article");
  const page = await open(JSON.stringify(review(DATABASE, { facts })));
  expect(await textsOf(page, "#counts, #alerts section, article")).toEqual(ofPlan);
});

test("a retained database has a warning too, although it loses no data", async () => {
  const page = await open(readFileSync("examples/tool-plan.json"));
  expect(await textsOf(page, ".danger b")).toEqual(["Data is not copied from 1 resource."]);
});

test("a renamed module has one moved block", async () => {
  const page = await open(readPlan("terraform-aws/d-module-renamed.json"));
  const snippets = await textsOf(page, ".advice pre");
  expect(snippets.filter((code) => code.includes("moved {"))).toHaveLength(1);
});

test("an unreadable plan has a danger in place of the cards", async () => {
  const page = await open("hello");
  expect(await page.locator(".danger").count()).toBeGreaterThan(0);
  expect(await textsOf(page, "#counts, article")).toEqual(["This file is not a readable plan."]);
});

test.each(["preview.js", "module-text.js", "cascade.json"])(
  "a file that is chosen while %s loads is shown, and never the sample",
  async (name) => {
    const expected = await textsOf(await open(DATABASE), "#counts, h2");
    const { page } = await site.tab();
    const held = Promise.withResolvers<Route>();
    await page.route(`**/${name}`, held.resolve);
    await page.goto(`${site.url}node_modules/whyreplace/examples/plan-preview/index.html`, {
      waitUntil: "commit",
    });

    const route = await held.promise;
    await page.locator("#file").setInputFiles({ name: "plan", mimeType: "", buffer: Buffer.from(DATABASE) });
    await route.continue();
    await page.waitForLoadState("networkidle");
    await hasLoaded(page);
    expect(await textsOf(page, "#counts, h2")).toEqual(expected);
  },
);

test("the report of two documents has an error in place of the previous plan", async () => {
  const page = await open(JSON.stringify(compare({ size: 1 }, { size: 2 })));
  await page.locator("#filter").fill("a");
  expect(await textsOf(page, "#counts, #alerts b, article")).toEqual(["", "This file cannot be shown."]);
});

test("a plan's text stays text, and shows no marker", async () => {
  const entry = { address: "<i>a</i>", action: "replace", old: {}, new: { tags: { "<i>": unknown() } } };
  const page = await open(JSON.stringify([entry]));

  expect(await page.locator("i").count()).toBe(0);
  expect(await textsOf(page, "h2")).toEqual(["replace <i>a</i>"]);
  expect(await page.locator("#cards").innerText()).not.toContain(unknown());
});

test("toAlerts reads a saved report without WebAssembly", async () => {
  const report = review(DATABASE, { facts }).toJSON();
  const script = `import { toAlerts } from "./node_modules/whyreplace/dist/package/index.js";
    window.alerts = toAlerts(${JSON.stringify(report)});`;
  const policy = "default-src 'self' data:";
  writeFileSync(join(folder, "saved.js"), script);
  writeFileSync(
    join(folder, "saved.html"),
    `<meta http-equiv="Content-Security-Policy" content="${policy}"><script type="module" src="saved.js"></script>`,
  );

  const { page } = await site.tab();
  await page.goto(`${site.url}saved.html`);
  expect(await page.evaluate(() => Reflect.get(window, "alerts"))).toEqual(toAlerts(report));
});
