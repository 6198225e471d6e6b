// The manual's web pages, served from a project that has installed the packed package.
/** @module-tag smoke */

import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { pageFolder } from "../../scripts/build/built.mjs";
import { sample } from "../../scripts/real-tools/pulumi/samples.mjs";
import { fillEditor, Site } from "../support/browser/page.js";
import { blocksIn, outputOf, projectFor, read } from "../support/manual.js";

const folder = projectFor(read("docs/plans.md"));
const site = await Site.open(folder);

/** The `html` blocks of a page of the manual, as one file. */
const htmlIn = (manual: string) => blocksIn(manual, "html").join("");

async function open(html: string) {
  writeFileSync(join(folder, "index.html"), html);

  const { page } = await site.tab();
  await page.goto(site.url);
  return page;
}

test("the library's browser example runs unchanged", async () => {
  const reference = read("docs/api.md");
  const [, promised = "no promise"] = /it shows `(.+)`:/.exec(reference) ?? [];
  const page = await open(htmlIn(reference));

  await expect.poll(() => page.locator("output").textContent()).toBe(promised);
});

test("the element's guide gives the headlines and the label that it promises", async () => {
  const guide = read("docs/element.md");
  const headlines = [...guide.matchAll(/Its headline is "(.+?)"/g)].map(([, headline = ""]) => headline);
  const [, promised = "no promise"] = /The label reads `(.+?)`/.exec(guide) ?? [];
  const page = await open(htmlIn(guide));
  const label = () => page.locator("#verdict").textContent();

  await expect
    .poll(() => page.locator(".verdict h2").allInnerTexts())
    .toEqual(headlines.map((headline) => expect.stringContaining(headline)));
  await expect.poll(label).toBe(promised);

  await fillEditor(page.locator("#new-field").first(), '{ "replicas": ');
  await expect.poll(label).toBe("");
});

test("the element's guide publishes a styled playground, which works under the reference's policy", async () => {
  outputOf(sample("docs/element.md", "mkdir whyreplace"), folder);
  writeFileSync(join(folder, "site.css"), sample("docs/element.md", "--accent"));
  const policy = blocksIn(read("docs/element-reference.md")).find((block) => block.includes("default-src"));
  const head = `<meta http-equiv="Content-Security-Policy" content="${policy?.trim()}"><link rel="stylesheet" href="site.css">`;
  const html = sample("docs/element.md", "<!doctype html>").replace(
    /<script .+/,
    `${head}<script type="module" src="whyreplace/element.js"></script>`,
  );
  const page = await open(html);

  await expect.poll(() => page.locator(".verdict h2").innerText()).toContain("Spurious replacement");
  const style = await page.locator(".verdict").evaluate((verdict) => ({
    accent: getComputedStyle(verdict).getPropertyValue("--accent"),
    minHeight: getComputedStyle(document.querySelector("why-replace") as Element).minHeight,
  }));
  expect(style).toEqual({ accent: "rebeccapurple", minHeight: expect.stringMatching(/^[1-9]\d+px$/) });
});

test("the plan guide's page has the title, the failed gate and the plan", async () => {
  outputOf("node page.mjs > plan.html", folder);
  const { page } = await site.tab();
  await page.goto(`${site.url}plan.html`);

  expect(await page.locator("body > header").innerText()).toMatch(/Staging\s+Gate failed/);
  await expect.poll(() => page.locator(".plan-summary").innerText()).toContain("2 to replace");
});

test("the plan guide's preview shows a report without WebAssembly", async () => {
  outputOf("node report.mjs > report.json", folder);
  site.requests.length = 0;
  const page = await open(htmlIn(read("docs/plans.md")));

  await expect.poll(() => page.locator(".plan-summary").innerText()).toContain("2 to replace");
  expect(site.requests.join()).not.toContain("module-text.js");
});

test("the reference's frame answers its script with a verdict", async () => {
  cpSync(join(pageFolder, "embed.html"), join(folder, "embed.html"));
  const frame = sample("docs/element-reference.md", "<iframe").replace("https://example.com/", site.url);
  const script = sample("docs/element-reference.md", "postMessage");
  const page =
    await open(`<!doctype html><script>console.log = (...logged) => Object.assign(window, { logged })</script>
    ${frame}<script>${script}</script>`);

  await expect
    .poll(() => page.evaluate(() => Reflect.get(window, "logged")))
    .toMatchObject(["topic", { verdict: { action: "update" } }]);
});
