// Two documents on a phone, in print and with assistive technology.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";
import { permuted } from "../support/browser/permuted.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

test("a narrow page does not scroll sideways", async () => {
  const narrow = await site.page(await site.context({ viewport: { width: 320, height: 800 } }));
  for (const id of ["type-mismatch", "topic", "case", "order", "spelling", "invalid"]) {
    await narrow.example(id);
    await narrow.page.locator(id === "invalid" ? "#new-problem .problem" : ".verdict").waitFor();
    const { scroll, client } = await narrow.page.evaluate(() => ({
      scroll: document.documentElement.scrollWidth,
      client: document.documentElement.clientWidth,
    }));
    expect(scroll, id).toBeLessThanOrEqual(client);
  }
  expect(narrow.faults).toEqual([]);
});

test("printing shows the verdict and every row, but no controls", async () => {
  const many = (value: number) =>
    JSON.stringify(Object.fromEntries(Array.from({ length: 60 }, (_, at) => [`key${at}`, value])));
  await shown.compare(many(1), many(2));
  await shown.page.emulateMedia({ media: "print" });
  const seen = (selector: string) =>
    shown.page.locator(selector).evaluateAll((all) => all.filter((each) => each.checkVisibility()).length);
  expect(await seen(".verdict h2")).toBe(1);
  expect(await seen("tbody.row")).toBe(60);
  expect(await seen("h1")).toBe(1);
  expect(await seen(".editor, .bar button, .more-rows, footer.links button")).toBe(0);
  await shown.after(() => shown.example("type-mismatch"));
  expect(await seen(".remedy")).toBe(1);
  expect(await seen(".remedy button, td button.small")).toBe(0);
});

test("no accessibility violations in any state", async () => {
  const { page } = shown;
  const found: Record<string, string[]> = {};
  const check = async (state: string) => {
    const problems = await violations(shown);
    if (problems.length > 0) found[state] = problems;
  };
  await shown.openOptions();
  for (const id of ["topic", "type-mismatch", "order", "unknown", "masked", "spelling"]) {
    if (id !== "topic") await shown.after(() => shown.example(id));
    await check(id);
  }
  const { old, now, rules } = permuted();
  await shown.compare(old, now, rules);
  await check("a group");
  await shown.open("policy.max");
  await check("an open row");
  await shown.after(() =>
    shown
      .row("policy.max")
      .getByRole("button", { name: /^Normalize/ })
      .click(),
  );
  await check("a document in a text");
  await page.locator(".menu summary").first().click();
  await check("the examples open");
  await page.keyboard.press("Escape");
  await shown.after(() => shown.fill("new", '{"a": 1}'));
  await shown.fill("new", '{"a": 1');
  await page.locator("#new-problem .problem").waitFor();
  await check("invalid and stale");
  await shown.after(() => shown.fill("new", '{"a": 1}'));
  await shown.fill("rules", "{,}");
  await page.locator("#rules-problem .problem").waitFor();
  await check("invalid rules");
  await shown.clear();
  await page.locator(".empty").waitFor();
  await check("empty");
  await shown.fill("old", "{}");
  await page.getByText("Waiting for New.").waitFor();
  await check("one side");
  await page.getByRole("button", { name: "Shortcuts", exact: true }).click();
  await check("the keys");
  await page.keyboard.press("Escape");
  await page.locator("#how").click();
  await check("how to check");
  expect(found).toEqual({});
});
