// The manual's web pages, served from a project that has installed the packed package.
/** @module-tag smoke */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { fillEditor, Site } from "../support/browser/page.js";
import { packed } from "../support/packed.js";

const { folder } = packed();
const site = await Site.open(folder);

/** Opens the `html` blocks of a page of the manual, as one file. */
async function open(manual: string) {
  const blocks = [...manual.matchAll(/^```html\n([\s\S]+?)^```$/gm)].map(([, html]) => html);
  writeFileSync(join(folder, "index.html"), blocks.join(""));

  const { page } = await site.tab();
  await page.goto(site.url);
  return page;
}

test("the library's browser example runs unchanged", async () => {
  const reference = readFileSync("docs/api.md", "utf8");
  const [, promised = "no promise"] = /it shows `(.+)`:/.exec(reference) ?? [];
  const page = await open(reference);

  await expect.poll(() => page.locator("output").textContent()).toBe(promised);
});

test("the element's guide gives the headlines and the label that it promises", async () => {
  const guide = readFileSync("docs/element.md", "utf8");
  const headlines = [...guide.matchAll(/Its headline is "(.+?)"/g)].map(([, headline = ""]) => headline);
  const [, promised = "no promise"] = /The label reads `(.+?)`/.exec(guide) ?? [];
  const page = await open(guide);
  const label = () => page.locator("#verdict").textContent();

  await expect
    .poll(() => page.locator(".verdict h2").allInnerTexts())
    .toEqual(headlines.map((headline) => expect.stringContaining(headline)));
  await expect.poll(label).toBe(promised);

  await fillEditor(page.locator("#new-field").first(), '{ "replicas": ');
  await expect.poll(label).toBe("");
});
