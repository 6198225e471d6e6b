// The site below a path, as GitHub Pages serves a project, on a server that has nothing else.
/** @module-tag smoke */

import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterEach, expect, inject, test } from "vitest";
import { pageFolder } from "../../scripts/build/built.mjs";
import { Site } from "../support/browser/page.js";

const folder = mkdtempSync(join(dirname(inject("package")), "site-"));
// Pages does not serve precompressed files.
cpSync(pageFolder, join(folder, "whyreplace"), { recursive: true, filter: (path) => !path.endsWith(".br") });
const site = await Site.open(folder);
const base = `${site.url}whyreplace/`;

afterEach(() => {
  expect(site.requests.splice(0).filter((request) => !request.startsWith("GET /whyreplace/"))).toEqual([]);
});

test("the page compares in its worker, and its share links open", async () => {
  const shown = await site.tab();
  const { page } = shown;
  await page.goto(base);
  await page.locator(".verdict").first().waitFor();
  expect((await shown.compare('{"shards": 1}', '{"shards": 2}')).verdict.action).toBe("update");
  expect(page.workers()).not.toEqual([]);
  await page.getByRole("button", { name: "Share", exact: true }).click();
  const link = await page.getByRole("textbox", { name: "Link" }).inputValue();
  expect(link.split("#")[0]).toBe(base);
  await page.goto("about:blank");
  await page.goto(link);
  await shown.row("shards").waitFor();
});

test("the manual searches, and runs its examples", async () => {
  const { page } = await site.tab();
  await page.goto(`${base}docs/`);
  await page.getByRole("searchbox").fill("type mismatch");
  await page.locator('search a[href^="differences.html"]').first().click();
  await page.waitForURL(`${base}docs/differences.html*`);
  const example = page.locator(".example").first();
  await example.scrollIntoViewIfNeeded();
  await expect.poll(() => example.locator(".class").allInnerTexts()).toContain("Type mismatch");
});

test("the quick start opens the inspector", async () => {
  const { page } = await site.tab();
  await page.goto(`${base}docs/`);
  await page.getByRole("link", { name: "whyreplace's web page" }).click();
  await page.locator("#old-field").waitFor();
  expect(page.url()).toBe(`${base}index.html`);
});

test("the footer links to the guides, in a new tab", async () => {
  const { page } = await site.tab();
  await page.goto(base);
  const links = page.locator("footer a[target=_blank]");
  expect(await links.evaluateAll((all: HTMLAnchorElement[]) => all.map(({ href }) => href))).toEqual(
    ["command-line", "pipeline", "javascript", "element"].map((guide) => `${base}docs/${guide}.html`),
  );
});

test("every relative link and resource is a file of the site", () => {
  const manual = readdirSync(join(pageFolder, "docs")).filter((name) => name.endsWith(".html"));
  const targets = ["index.html", ...manual.map((name) => `docs/${name}`)].flatMap((file) =>
    [...readFileSync(join(pageFolder, file), "utf8").matchAll(/<\w[^<>]* (?:href|src)="([^"]+)"/g)]
      .map(([, target = ""]) => new URL(target, base + file))
      .filter(({ href }) => href.startsWith(site.url))
      .map(({ pathname }) => pathname.replace(/\/$/, "/index.html")),
  );
  expect(targets).toContain("/whyreplace/docs/index.html");
  expect(targets.filter((path) => !existsSync(join(folder, path)))).toEqual([]);
});
