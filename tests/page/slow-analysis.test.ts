// While a slow analysis runs, a control keeps the keyboard focus, and does nothing.
/** @module-tag browser */

import type { Locator } from "playwright-core";
import { beforeEach, expect, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;

const same = { disks: [{ name: "a" }, { name: "b" }] };
const OLD = { ...same, id: 7, uid: 8, mode: "FAST", ttl: "1", password: "tiger-4711" };
const NEW = { ...same, mode: "fast", ttl: 1, pin: 1, password: "tiger-4712" };
const RULES = { ttl: "integer" };
const NEXT_RULES = JSON.stringify({ "*": { ...RULES, disks: "mutable" } });

beforeEach(async () => {
  await site.page();
  await shown.compare(JSON.stringify(OLD), JSON.stringify(NEW), JSON.stringify({ "*": RULES }), null);
});

const control = (role: "button" | "combobox" | "checkbox", name: string | RegExp) =>
  page.getByRole(role, { name });
const hasFocus = (locator: Locator) => locator.evaluate((element) => element.matches(":focus"));
const stateOf = (locator: Locator) =>
  locator.evaluate(({ value, checked, ariaPressed }: HTMLInputElement) => ({ value, checked, ariaPressed }));

/** Returns the function that lets the analysis finish. A reader's edit only decides again, and a script's starts over. */
async function slowDown(edit?: () => Promise<void>) {
  const release = edit
    ? await shown.stall("decide", edit)
    : await shown.stall("analyze", () => shown.set({ rules: NEXT_RULES }));
  await page.locator(".stale").waitFor();
  return () => shown.after(release);
}

test("an answer keeps the focus through the analysis that it starts", async () => {
  const answer = control("button", "I removed them");
  const finish = await slowDown(() => answer.press("Enter"));
  await finish();
  expect(await hasFocus(answer)).toBe(true);
  expect(await answer.getAttribute("aria-pressed")).toBe("true");
});

test("Try the edits waits for the result", async () => {
  await shown.compare('{"ttl": "1", "size": 1}', '{"ttl": 1, "size": 2}');
  const release = await shown.stall("decide", () => shown.classify("ttl", "immutable"));
  await page.locator(".stale").waitFor();

  await control("button", "Try the edits").press("Enter");
  await release();
  await control("button", "Undo the edits").waitFor();
  expect(JSON.parse(await shown.text("new"))).toEqual({ ttl: "1", size: 2 });
});

test("the progress bar moves no row after an answer", async () => {
  const answer = control("button", "I removed them");
  const top = () => page.locator(".pair table").evaluate((table) => table.getBoundingClientRect().top);
  await answer.focus();
  const before = await top();

  const finish = await slowDown(() => answer.press("Enter"));
  expect(Math.abs((await top()) - before)).toBeLessThan(2);
  await finish();
  expect(Math.abs((await top()) - before)).toBeLessThan(2);
});

test.each<Parameters<typeof control>>([
  ["button", "I removed them"],
  ["button", "The service sets them"],
  ["button", /^Normalize/],
  ["button", "Undo the rule for ttl"],
  ["button", "Never returned?"],
  ["button", "Show the values of password"],
  ["button", "Share"],
  ["combobox", "Mutability: mode"],
  ["combobox", "If omitted: pin"],
  ["combobox", "If omitted: id"],
  ["combobox", "Match the elements of disks"],
  ["checkbox", "Unique: pin"],
  ["checkbox", "Stable: pin"],
])("the %s %s waits", async (role, name) => {
  await shown.open("pin");
  await shown.showOtherKeys();
  await shown.openKey("id");
  const waiting = control(role, name).first();
  const before = await stateOf(waiting);
  await waiting.focus();

  const finish = await slowDown();
  expect(await waiting.getAttribute("aria-disabled")).toBe("true");
  await page.keyboard.press(role === "combobox" ? "ArrowDown" : "Space");
  expect(await stateOf(waiting)).toEqual(before);

  await finish();
  expect([await hasFocus(waiting), await waiting.isEnabled()]).toEqual([true, true]);

  // Edits are written in order, so one that got through would precede this one.
  await shown.after(() => shown.classify("ttl", "mutable"));
  expect(Object.keys(JSON.parse(await shown.rules())["*"])).toEqual(["ttl", "disks"]);
  expect(await stateOf(waiting)).toEqual(before);
});

test.each([".skip", "[data-menu=Export] summary"])("%s stays in the toolbar", async (selector) => {
  await page.locator(selector).focus();
  const finish = await slowDown();
  await finish();
  expect(await hasFocus(page.locator(selector))).toBe(true);
});

test("a read-only element disables its controls outright", async () => {
  await shown.open("mode");
  await shown.set({ readonly: true });
  await expect.poll(() => shown.row("mode").locator(".suggestion button:disabled").count()).toBe(1);
});
