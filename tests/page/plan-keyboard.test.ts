// Reading a plan without a mouse.
/** @module-tag browser */

import { expect, test } from "vitest";
import { sharedInspector } from "../support/browser/inspector.js";
import { alikePlan, ROWS, terraformPlan } from "../support/browser/plan.js";

const { shown, page, inspector } = await sharedInspector();
const { keyboard } = page;

const focused = () =>
  page.evaluate(() => {
    const element = document.querySelector("why-replace")?.shadowRoot?.activeElement;
    return element?.id || element?.getAttribute("aria-label") || element?.tagName;
  });

test("Escape clears the search or else leaves it, and Enter leaves it even if nothing matches", async () => {
  await inspector.show();
  await keyboard.press("/");
  await expect.poll(focused).toBe("search");
  await keyboard.press("Escape");
  await expect.poll(inspector.focusedAddresses).toEqual([ROWS[0]]);

  await inspector.search("nothing");
  await expect.poll(inspector.addresses).toEqual([]);
  await keyboard.press("Enter");
  await expect.poll(focused).toBe("list");

  await page.locator("#search").press("Escape");
  await expect.poll(inspector.addresses).toEqual(ROWS);
  expect([await focused(), await page.locator("#search").inputValue()]).toEqual(["search", ""]);
});

test("the next resource after an open member of a folded row is the next member", async () => {
  await inspector.show(alikePlan(8));
  const members = page.locator("[data-member]");
  await members.nth(2).press("Enter");
  await page.locator(".resource > summary:focus").waitFor();

  await keyboard.press("n");
  expect(await page.locator("[data-member]:focus").innerText()).toBe(await members.nth(3).innerText());
});

test("keys lead through resources, differences and regions", async () => {
  await inspector.show();
  for (const [key, index] of [
    ["n", 0],
    ["n", 1],
    ["Tab", 2],
    ["p", 1],
    ["p", 0],
    ["p", 0],
  ] as const) {
    await keyboard.press(key);
    await expect.poll(inspector.focusedAddresses, { message: key }).toEqual([ROWS[index]]);
  }

  await keyboard.press("Enter");
  await expect.poll(inspector.openAddresses).toEqual([ROWS[0]]);
  await keyboard.press("j");
  expect(await page.locator("tbody.row tr:focus th .path").innerText()).toBe("partitions");
  await keyboard.press("o");
  await page.locator(".choices").waitFor();

  for (const region of ["list", "Summary"]) {
    await keyboard.press("Shift+F6");
    expect(await focused()).toBe(region);
  }
});

test.each([
  ["j", "tr:focus"],
  ["u", ".values > summary:focus"],
])("%s opens the row that has the focus", async (key, target) => {
  await inspector.show();
  const row = inspector.resource("store_topic.events");
  await row.locator("> summary").focus();
  await keyboard.press(key);

  await expect.poll(() => row.locator(target).count()).toBe(1);
});

test("keys toggle the filters", async () => {
  await inspector.show();
  for (const [key, count] of [
    ["d", 1],
    ["d", 8],
    ["r", 4],
    ["d", 1],
    ["d", 8],
  ] as const) {
    await keyboard.press(key);
    await expect.poll(inspector.addresses, { message: key }).toHaveLength(count);
  }

  // The filters are one Tab stop, and the arrows go through them.
  await inspector.filter("All").focus();
  await keyboard.press("ArrowDown");
  await expect.poll(inspector.addresses).toHaveLength(4);
  expect(await inspector.filter("Replace").isChecked()).toBe(true);
});

test("a filter that hides the focused row moves the focus to the list", async () => {
  await inspector.show();
  for (const key of ["n", "d"]) await keyboard.press(key);

  await expect.poll(focused).toBe("list");
});

test("rapid key presses lose no step", async () => {
  await inspector.show(terraformPlan(200));
  for (let step = 0; step < 42; step++) await keyboard.press("n");
  await keyboard.press("Enter");

  await expect.poll(inspector.openAddresses).toEqual(["store_item.n34"]);
  expect(await shown.rows()).toEqual(["at34 | 34 | 35 | Details"]);
});
