// The documentation's examples are correct, in the source and in the built site.

import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, inject, test } from "vitest";
import { catalogue, compare, init, type Options } from "whyreplace";
import { pageFolder } from "../../scripts/build/built.mjs";
import { PAGES } from "../../scripts/build/documentation.mjs";
import { toolPath } from "../../scripts/process.mjs";
import { fillEditor, Site, violations } from "../support/browser/page.js";
import { packed } from "../support/packed.js";

await init();
const site = await Site.open(join(pageFolder, "docs"));

const read = (path: string) => readFileSync(join(import.meta.dirname, "..", "..", path), "utf8");

/** Each section of docs/differences.md: its cause, and the parts of its example by name. */
const CAUSES = [...read("docs/differences.md").matchAll(/^### .+\n\n`(.+?)`[\s\S]*?```jsonc\n([^`]+)/gm)].map(
  ([, cause = "", example = ""]) => {
    const entries = [...example.matchAll(/^\/\/ (\w+)\s(.+)/gm)].map(([, name, text]) => [name, text]);
    const parts: Record<string, string> = Object.fromEntries(entries);
    return { cause, parts };
  },
);

test("each cause is explained once", () => {
  const [, words = ""] = /export type Cause =([^;]+);/.exec(read("js/generated/types.ts")) ?? [];
  const all = [...words.matchAll(/"([^"]+)"/g)].map(([, name]) => name);
  expect(all.length).toBeGreaterThan(30);
  expect(CAUSES.map(({ cause }) => cause).sort()).toEqual(all.sort());
});

test.each(CAUSES)("the example shows it: $cause", ({ cause, parts }) => {
  const { old, state, new: now = "", rules, type, returned } = parts;
  const options: Options = {
    ...(rules === undefined ? {} : { rules }),
    ...(type === undefined ? {} : { type }),
    ...(state === undefined ? {} : { oldIs: "state" }),
    ...(returned === undefined ? {} : { updateOutputs: returned }),
  };
  const { findings, groups } = compare(old ?? state ?? "", now, options);
  expect([...groups, ...findings].map((each) => each.cause)).toContain(cause);
});

test("each rule keyword has one anchor", () => {
  const html = readFileSync(join(pageFolder, "docs", "rules.html"), "utf8");
  expect(catalogue().filter(({ name }) => html.split(` id="${name}"`).length !== 2)).toEqual([]);
});

test("every page is in the menu", () => {
  const files = readdirSync("docs").filter((file) => file.endsWith(".md"));
  expect(Object.keys(PAGES).sort()).toEqual(files.sort());
});

test("links in the repository's documents resolve, in the package too", () => {
  for (const file of ["README.md", "ARCHITECTURE.md", "CONTRIBUTING.md", "SECURITY.md", "CHANGELOG.md"]) {
    const links = [...read(file).matchAll(/\]\((?!https?:)([^)#]+)/g)].map(([, path = ""]) => path);
    const missing = (folder: string) => links.filter((path) => !existsSync(join(folder, path)));
    expect(missing(join(import.meta.dirname, "..", ".."))).toEqual([]);
    // The package omits the screenshots, for its size.
    expect(missing(inject("package")).filter((path) => !path.endsWith(".png"))).toEqual([]);
  }
});

/** The React types that the documentation uses. */
const REACT = `declare module "react" {
  interface HTMLAttributes<Element> { onClick?: (event: { target: Element }) => void }
  type DetailedHTMLProps<Attributes, Element> = Attributes & { ref?: { current: Element | null } };
}`;

const NODE = `declare const process: { exitCode?: number };
declare module "node:fs/promises" {
  export function writeFile(path: string, text: string): Promise<void>;
}`;

/** The types of Pulumi's Automation API that the documentation uses. */
const PULUMI = `declare module "@pulumi/pulumi/automation/index.js" {
  interface EngineEvent { sequence: number; timestamp: number }
  interface Stack { preview(options: { onEvent?: (event: EngineEvent) => void }): Promise<unknown> }
  class LocalWorkspace { static selectStack(args: { stackName: string; workDir: string }): Promise<Stack> }
}`;

test("code samples compile in strict mode", () => {
  const { folder } = packed();
  for (const file of ["README.md", ...Object.keys(PAGES).map((page) => `docs/${page}`)]) {
    for (const { index, 1: language, 2: code = "" } of read(file).matchAll(/^```([jt]s)\n([\s\S]*?)^```/gm))
      writeFileSync(join(folder, `${basename(file)}-${index}.m${language}`), code);
  }
  writeFileSync(join(folder, "react.d.ts"), REACT);
  writeFileSync(join(folder, "pulumi.d.ts"), PULUMI);
  writeFileSync(join(folder, "node.d.ts"), NODE);
  const compilerOptions = {
    module: "nodenext",
    target: "es2022",
    types: [],
    checkJs: true,
    noEmit: true,
    // Parameters in JavaScript have no types.
    strict: true,
    noImplicitAny: false,
  };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  const { stdout } = spawnSync(process.execPath, [toolPath("typescript", "tsc"), "--project", folder]);
  expect(stdout.toString()).toBe("");
});

describe("the site", () => {
  const showsPage = async (file: string) => {
    const shown = await site.tab();
    await shown.page.goto(site.url + file.replace(".md", ".html"));
    expect(await shown.page.locator("main h1").innerText()).not.toBe("");
    for (const example of (await shown.page.locator(".example").all()).slice(0, 2)) {
      await example.scrollIntoViewIfNeeded();
      await example.locator("[data-region]").first().waitFor();
    }
    expect(await violations(shown)).toEqual([]);
  };
  const [first = "", ...others] = Object.keys(PAGES);
  test(first, () => showsPage(first));
  test.each(others)("%s", { tags: "slow" }, showsPage);

  test.each([
    ["plan-text.html", "input-formats.html#terraform-plan-text"],
    ["plan-text.html#gates", "gates.html#exit-codes"],
    ["provider-facts.html#effects", "old-and-new.html#provider-facts"],
    ["command-line.html#allow-files", "gates.html#allow-files"],
    ["#playground", "element.html"],
  ])("%s redirects to %s", async (from, to) => {
    const { page } = await site.tab();
    await page.goto(site.url + from, { waitUntil: "commit" });
    await expect.poll(() => page.url()).toBe(site.url + to);
    await page.locator(to.includes("#") ? ":target" : "main h1").waitFor();
  });

  test("search finds a section without sending the query", async () => {
    const { page } = await site.tab();
    await page.goto(`${site.url}installation.html`);
    site.requests.length = 0;
    await page.getByRole("searchbox").fill("gitlab");
    await expect
      .poll(() => page.locator("search a").first().getAttribute("href"))
      .toBe("pipeline.html#gitlab-ci");
    expect(site.requests).toEqual([expect.stringMatching(/sections\.js$/)]);
  });

  test.each([
    ["cascade", "replacements.html#cascades"],
    ["replace_triggered_by", "replacements.html#replace_triggered_by"],
    ["tainted", "replacements.html#tainted-resources"],
    ["create_before_destroy", "replacements.html#create_before_destroy"],
    ["prevent_destroy", "replacements.html#prevent_destroy"],
    ["perpetual diff", "spurious-changes.html#perpetual-diffs"],
    ["for_each", "renames.html#from-count-to-for_each"],
    ["import", "replacements.html#imports"],
    ["ignore_changes", "spurious-changes.html#ignore_changes"],
    ["exit codes", "gates.html#exit-codes"],
    ["azure devops pipelines", "pipeline.html#other-runners"],
    ["iam-policy", "rules.html#iam-policy"],
    ["ForceNew", "replacements.html#forcenew-attributes"],
    ["old and new json", "old-and-new.html#getting-old-and-new-json"],
  ])("the first search result for %s is its guide", async (query, href) => {
    const { page } = await site.tab();
    await page.goto(`${site.url}installation.html`);
    await page.getByRole("searchbox").fill(query);
    await expect.poll(() => page.locator("search a").first().getAttribute("href")).toBe(href);
  });

  test("a heading is not indexed under the previous section", async () => {
    const { page } = await site.tab();
    await page.goto(`${site.url}installation.html`);
    await page.getByRole("searchbox").fill("tainted");
    await page.locator("search a").first().waitFor();
    expect(await page.locator("search ul").innerText()).not.toContain("replace_triggered_by");
  });

  test("the grouped menu is a sidebar, and opens from a button on a phone", async () => {
    const { page } = await site.tab();
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto(`${site.url}installation.html`);
    const link = page.getByRole("list", { name: "Review a plan" }).getByRole("link", { name: "Renames" });
    expect(await link.isVisible()).toBe(true);
    await page.setViewportSize({ width: 390, height: 844 });
    expect(await link.isVisible()).toBe(false);
    await page.getByRole("button", { name: "Menu" }).click();
    await link.click();
    await page.waitForURL(/renames\.html$/);
  });

  test("code is highlighted and can be copied", async () => {
    const { page } = await site.tab();
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.goto(`${site.url}pipeline.html`);
    expect(await page.locator(".hljs-attr").first().innerText()).toBe("name:");
    await page.getByRole("button", { name: "Copy" }).first().click();
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toMatch(/^name: plan\n.*stateful$/s);
  });

  test("the element loads when an example scrolls near, and responds to edits", async () => {
    const { page } = await site.tab();
    await page.setViewportSize({ width: 1280, height: 400 });
    site.requests.length = 0;
    await page.goto(`${site.url}javascript.html`);
    expect(site.requests.join()).not.toContain("element.js");
    await page.goto(`${site.url}differences.html`);
    const [first, last] = [page.locator(".example").first(), page.locator(".example").last()];
    await expect
      .poll(() => first.locator(".class").allInnerTexts())
      .toEqual(["Type mismatch", "Type mismatch"]);
    expect(await last.locator(".verdict").count()).toBe(0);
    await fillEditor(first.locator("#new-field"), '{ "replication_factor": 7, "retention_ms": 604800000 }');
    await expect
      .poll(() => first.locator(".row.is-changed .path").allInnerTexts())
      .toEqual(["replication_factor"]);
    await last.scrollIntoViewIfNeeded();
    await last.locator(".verdict h2").waitFor();
  });

  test("Reset returns an edited plan to its first text and report", async () => {
    const { page } = await site.tab();
    await page.goto(`${site.url}renames.html`);
    const example = page.locator(".example:has(textarea)").first();
    const [field, reset] = [example.locator("textarea"), example.getByRole("button", { name: "Reset" })];
    const report = () => example.locator(".plan-summary, #list, .detail").allInnerTexts();
    await example.scrollIntoViewIfNeeded();
    await example.locator("#list[aria-busy=false] .resource").first().waitFor();
    const [text, first] = [await field.inputValue(), await report()];
    expect(await reset.count()).toBe(0);
    await field.fill(text.replace("shop-orders", "shop-archive"));
    await example.locator(".previous-plan").waitFor();
    await reset.click();
    await expect.poll(report).toEqual(first);
    expect(await example.locator(".previous-plan").count()).toBe(0);
    expect([await example.locator("textarea:focus").inputValue(), await reset.count()]).toEqual([text, 0]);
  });

  test("a live example is a table beside its editors on a wide screen", async () => {
    const { page } = await site.tab();
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto(`${site.url}differences.html`);
    const example = page.locator(".example").first();
    const row = example.locator("tbody.row > tr").first();
    expect(await row.evaluate((row) => getComputedStyle(row).display)).toBe("table-row");
    const [old, now] = await Promise.all(
      ["old", "new"].map((side) => example.locator(`#${side}-field`).boundingBox()),
    );
    expect(old?.y).toBe(now?.y);
    expect(await page.locator(".example .copy").count()).toBe(0);
  });
});
