// The export dialog's first tab, whose module uses `whyreplace/diff`.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;
beforeEach(() => site.page());

const button = (name: string) => page.getByRole("button", { name, exact: true });
const statements = async () =>
  (await page.locator("#exported :is([data-result], .summary, .lacks)").allInnerTexts()).map((text) =>
    text.trim(),
  );

const compare = (old: object, now: object, rules = {}) =>
  shown.compare(JSON.stringify(old), JSON.stringify(now), JSON.stringify({ "*": rules }), null);

test("Generate diff() opens on the module and its result", { tags: "journey" }, async () => {
  const response = {
    created: "today",
    config: { name: "jobs", max_bytes: -1, storage: "file", sealed: false },
  };
  await compare(response, { name: "jobs", max_bytes: 0 }, { name: "immutable" });
  await shown.openKey("storage");
  await shown.after(() => shown.mutability("storage").selectOption("immutable"));
  await shown.after(() => shown.ifOmitted("storage").selectOption("always"));
  await shown.after(() => button("The service sets it").click());

  await button("Generate diff()").click();
  await page.locator("pre.preview").waitFor();
  expect(await page.locator("#export [role=tab]").allInnerTexts()).toEqual([
    "npm package",
    "Pulumi TypeScript",
    "Pulumi Python",
    "Markdown",
    "Rules",
    "JSON report",
  ]);
  expect({ statements: await statements(), code: await shown.exportedText() }).toMatchSnapshot();
  expect(await violations(shown)).toEqual([]);

  const [download] = await Promise.all([page.waitForEvent("download"), button("Download").click()]);
  expect(download.suggestedFilename()).toBe("decide.ts");
  expect(readFileSync(await download.path(), "utf8")).toBe(await shown.exportedText());
});

test.each([
  [
    "a response's replacement",
    { id: 1, name: "JOBS-1" },
    { name: "jobs" },
    { name: "immutable", id: "computed" },
  ],
  ["an edit", { name: "a", size: 1 }, { name: "b", size: 2 }, { name: "immutable" }],
  ["a refusal", { size: "10Gi" }, { size: "20Gi" }, { size: "increase-only" }],
  ["other spellings", { maxSize: "3" }, { max_size: 3 }, {}],
  ["an unanswered key", { id: 1, size: 1 }, { size: 1 }, {}],
  ["an edit beside an unanswered key", { zone: "a", note: "x" }, { zone: "b" }, { zone: "immutable" }],
])("it states the result for %s", async (_, old, now, rules) => {
  await compare(old, now, rules);
  await shown.openExport("package");
  expect(await statements()).toMatchSnapshot();
});

test("it says that the code lacks an inferred type", async () => {
  const old = { function_name: "a", role: "r", handler: "h", memory_size: 512, runtime: "python3.12" };
  await shown.set({ infersType: true });
  await compare(old, { ...old, function_name: "b" });
  await page.getByText("Looks like").waitFor();

  await shown.openExport("package");
  expect(await page.locator("[data-result=unlike]").innerText()).toContain("Select Dismiss");
});

test("it runs the call on YAML, without the labels of a log", async () => {
  await shown.compare("olds:\n  size: 1", "news:\n  size: 2");
  await shown.openExport("package");
  expect(await statements()).toEqual([
    "Only the rules below can force a replacement.",
    "With Old as the last inputs: update (size).",
  ]);
});

test("each tab has the ignored changes, and names the options that it lacks", async () => {
  await compare({ zone: "a", size: 1 }, { zone: "b", size: 2 }, { zone: "immutable", size: "increase-only" });
  await shown.after(() =>
    shown.set({ oldIs: "inputs", dialect: "pulumi", options: { ignoreChanges: ["zone"] } }),
  );
  await shown.openExport("package");

  const tabs: Record<string, string[]> = {};
  for (const name of ["npm package", "Pulumi Python", "Rules"]) {
    await page.getByRole("tab", { name }).click();
    await page.locator(`pre.preview[aria-label="${name}"]`).waitFor();
    tabs[name] = await statements();
  }
  expect(tabs).toMatchSnapshot();
  expect(await violations(shown)).toEqual([]);
});

test.each(["editRules", "decide"])(
  "opened while an answer waits for %s, it shows that answer",
  async (method) => {
    await compare({ name: "a", size: 1 }, { name: "a", size: 2 });
    await shown.showOtherKeys();
    const release = await shown.stall(method, () => shown.mutability("name").selectOption("immutable"));
    await page.locator(".stale").waitFor();

    await button("Generate diff()").press("Enter");
    await page.locator("#exported").getByText("Generating…").waitFor();
    await release();
    await page.locator("pre.preview").waitFor();
    expect(await shown.exportedText()).toContain('name: "immutable"');
  },
);

test("it says why the rules are refused", async () => {
  await compare({ zone: "a" }, { zone: "b" }, { zone: ["ignore", "immutable"] });
  await page.locator("[data-menu=Export] summary").click();
  await page.locator("[data-export=package]").click();
  await expect.poll(() => page.locator("#exported").innerText()).toMatch(/^rules.*remove `ignore`/);
});
