// The export dialog first offers a short function for the user's own diff, and warns of what the module replaces.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;
beforeEach(() => site.page());

const button = (name: string) => page.getByRole("button", { name, exact: true });
const choice = page.getByRole("checkbox", { name: "Generate a whole diff() instead" });
const statements = async () =>
  (await page.locator("div.forecast :is(p, li)").allInnerTexts()).map((text) =>
    text.replace(/\s+/g, " ").trim(),
  );

async function open(old: object, now: object, rules: object) {
  await shown.compare(JSON.stringify(old), JSON.stringify(now), JSON.stringify({ "*": rules }), null);
  await shown.openExport("python");
}

async function expectToExportWhatIsShown() {
  const text = await shown.exportedText();
  await button("Copy").click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(text);

  const [download] = await Promise.all([page.waitForEvent("download"), button("Download").click()]);
  expect(readFileSync(await download.path(), "utf8")).toBe(text);
}

test("the dialog opens on the short function, and a checkbox shows the module", async () => {
  await open({ size: "1" }, { size: 1 }, { size: "immutable" });
  expect(await shown.exportedText()).toMatch(/def normalize_state\(/);
  expect(await page.getByText("More limits").count()).toBe(0);
  expect(await violations(shown)).toEqual([]);
  await expectToExportWhatIsShown();
  const short = await statements();

  await choice.check();
  await expect.poll(() => shown.exportedText()).toMatch(/def diff\(/);
  expect(await page.locator("#export [role=status]").innerText()).not.toContain("Copied");
  expect(await violations(shown)).toEqual([]);
  await expectToExportWhatIsShown();
  expect({ short, whole: await statements() }).toMatchSnapshot();
});

test("the choice lasts until the dialog closes", async () => {
  await open({ size: "1" }, { size: 1 }, {});
  await choice.check();
  await page.getByRole("tab", { name: "TypeScript" }).click();
  await expect.poll(() => shown.exportedText()).toMatch(/function diff\(/);

  await page.keyboard.press("Escape");
  await shown.openExport("typescript");
  expect(await shown.exportedText()).toMatch(/function normalizeState</);
});

test("the short function says what it leaves", async () => {
  await open({ id: 7, size: "1", mode: "FAST" }, { size: 1, mode: "fast", pin: 1 }, { size: "immutable" });
  expect(await statements()).toMatchSnapshot();
});

test("rules that need the module get no choice, but the warning", async () => {
  await open({ spec: { size: "1" } }, { spec: { size: 1 }, name: "a" }, { "spec.size": "integer" });
  expect(await choice.count()).toBe(0);
  expect((await statements())[0]).toMatch(/^This replaces your diff/);
});
