// A long plan on the page: its contents, the tables of similar creations, and the search above them.
/** @module-tag browser */

import { expect, test } from "vitest";
import { oneLine, PHONE, sharedInspector } from "../support/browser/inspector.js";
import { violations } from "../support/browser/page.js";
import { LONG_CREATIONS, longPlan } from "../support/long-plan.js";

const { shown, page, inspector } = await sharedInspector();

const highlighted = () =>
  page.evaluate(() =>
    [...(CSS.highlights.get("whyreplace-match") ?? [])].map(
      ({ startContainer, startOffset, endContainer, endOffset }) => {
        const range = new Range();
        range.setStart(startContainer, startOffset);
        range.setEnd(endContainer, endOffset);
        return range.toString();
      },
    ),
  );

/** The gap between the filter bar and the focused element. It is negative if the bar covers it. */
const gapBelowBar = () =>
  page.locator(".filter-bar").evaluate((bar) => {
    const focused = (bar.getRootNode() as ShadowRoot).activeElement;
    return (focused?.getBoundingClientRect().top ?? -1) - bar.getBoundingClientRect().bottom;
  });

test("contents lead to a table that has every address", async () => {
  await inspector.show(longPlan());
  const text = oneLine(await page.locator("#list").innerText());
  expect(LONG_CREATIONS.filter(({ address }) => !text.includes(address))).toEqual([]);
  expect(text.match(/"tcp"/g)).toHaveLength(1);
  expect(await violations(shown)).toEqual([]);

  await page.getByRole("button", { name: "rule ×12" }).press("Enter");
  await expect.poll(inspector.focusedAddresses).toEqual([expect.stringContaining("module.web.store_rule.")]);
  expect(await gapBelowBar()).toBeGreaterThanOrEqual(0);
});

test("a search highlights its words, and no table or highlight has a secret", async () => {
  await inspector.show(longPlan());
  expect(await page.locator("#list").innerHTML()).not.toContain("horse");

  await inspector.search("store_rule.R3 8003");
  await expect.poll(inspector.addresses).toEqual(["module.web.store_rule.r3"]);
  expect(await highlighted()).toEqual(["store_rule.r3", "8003"]);

  await inspector.search("horse");
  await expect.poll(inspector.addresses).toEqual([]);
  expect(await highlighted()).toEqual([]);
});

test("the filter bar stays in view, and never covers the focus", async () => {
  await page.setViewportSize(PHONE);
  await inspector.show(longPlan());
  await page.locator("[data-member]").last().focus();
  expect((await page.locator(".filter-bar").boundingBox())?.y).toBe(0);

  for (let step = 0; step < 23; step++) {
    await page.keyboard.press("Shift+Tab");
    expect(await gapBelowBar()).toBeGreaterThanOrEqual(0);
  }
});
