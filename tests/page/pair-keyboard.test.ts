// Comparing two documents without a mouse.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

test("without a mouse", async () => {
  const { page } = shown;
  const { keyboard } = page;
  const focused = () =>
    page.evaluate(() => {
      const element = document.querySelector("why-replace")?.shadowRoot?.activeElement;
      return (
        element?.id ||
        element?.getAttribute("aria-label") ||
        element?.querySelector("th .path")?.textContent ||
        ""
      );
    });
  // Every part of the input is on the way of the Tab key.
  const passed = new Set<string>();
  for (let step = 0; step < 25; step++) {
    await keyboard.press("Tab");
    passed.add(await focused());
  }
  expect([...passed]).toEqual(expect.arrayContaining(["old-field", "new-field"]));
  await keyboard.press("Escape");
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  await keyboard.press("j");
  expect(await focused()).toBe("cleanup_policy");
  await keyboard.press("j");
  expect(await focused()).toBe("partitions");
  await keyboard.press("k");
  expect(await focused()).toBe("cleanup_policy");
  await keyboard.press("Tab");
  expect(await focused()).toBe("Equivalent: details for cleanup_policy");
  await keyboard.press("Enter");
  await shown.row("cleanup_policy").locator(".choices").waitFor();
  await keyboard.press("Tab");
  expect(await focused()).toBe("Mutability: cleanup_policy");
  await keyboard.press("Tab");
  expect(await focused()).toBe("If omitted: cleanup_policy");
  await keyboard.press("Tab");
  const chosen = await shown.after(() => keyboard.press("Enter"));
  expect(chosen.conclusion.normalized.paths).toEqual(["cleanup_policy"]);
  const undone = await shown.after(() => keyboard.press("ControlOrMeta+z"));
  expect(undone.conclusion.normalized.action).toBe("no-op");
  await shown.page.locator("#new-field").focus();
  expect(await focused()).toBe("new-field");
  await keyboard.press("ControlOrMeta+a");
  await keyboard.type('{"name": "j"}');
  const typed = await shown.after(() => keyboard.press("ControlOrMeta+Enter"));
  expect(typed.verdict.replaces).toEqual(["name"]);
  for (const region of ["Verdict", "Differences", "Input"]) {
    await keyboard.press("F6");
    expect(await focused()).toBe(region);
  }
  await keyboard.press("Shift+F6");
  expect(await focused()).toBe("Differences");
  await keyboard.press("[");
  await expect.poll(() => shown.field("new").isVisible()).toBe(false);
  await keyboard.press("]");
  await expect.poll(() => shown.field("new").isVisible()).toBe(true);
  await keyboard.press("?");
  expect(await page.getByRole("dialog").isVisible()).toBe(true);
  await keyboard.press("Escape");
  await expect.poll(() => page.getByRole("dialog").isVisible()).toBe(false);
});

test("single letters can be switched off", async () => {
  await shown.page.keyboard.press("?");
  await shown.page.getByRole("checkbox", { name: /single-key/ }).uncheck();
  await shown.page.keyboard.press("Escape");

  const verdict = shown.page.locator(".verdict");
  await verdict.focus();
  await shown.page.keyboard.press("j");
  expect(await verdict.evaluate((element) => element.matches(":focus"))).toBe(true);
});
