// State from one document, resource or run does not leak into the next.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { init, review } from "whyreplace";
import { Inspector } from "../support/browser/inspector.js";
import { recordToasts, Site } from "../support/browser/page.js";
import { terraformPlan } from "../support/browser/plan.js";

await init();
const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

const status = () => shown.page.locator("#status").innerText();
const title = () => shown.page.locator(".plan-summary").innerText();
const inspector = new Inspector(shown.page);

const set = (properties: object) => shown.set(properties);

async function openPlan(rules = "{}") {
  await set({ plan: terraformPlan(), rules });
  await shown.page.locator(".resource:visible").first().waitFor();
}

test("a saved plan is unaffected by the previous comparison", async () => {
  await openPlan();

  const said = await title();
  const report = review(terraformPlan());
  await shown.clear();
  await shown.page.locator(".empty").waitFor();
  await set({ report: JSON.parse(JSON.stringify(report)) });
  report.dispose();
  await expect.poll(title).toBe(said);
});

test("a saved result ignores shortcuts that need the documents", async () => {
  await shown.compare('{"name": "before"}', '{"name": "after"}');
  const report = review(
    JSON.stringify([{ address: "a.b", type: "a", old: { name: "1" }, new: { name: 1 } }]),
  );
  await set({ report: JSON.parse(JSON.stringify(report)) });
  report.dispose();
  await inspector.loaded();
  await shown.page.keyboard.press("j");
  await shown.page.locator("tr:focus").waitFor();
  for (const [key, says] of [
    ["o", "Not available in a saved report."],
    ["x", "Rules cannot be changed here."],
    ["u", "Not available in a saved report."],
  ] as const) {
    await shown.page.keyboard.press(key);
    await expect.poll(status).toBe(says);
  }
  expect(await shown.page.locator(".row-detail, .unlisted li").count()).toBe(0);
  expect(await shown.page.locator("why-replace").evaluate((each) => Reflect.get(each, "rules"))).toBe("{}");
});

test("undo restores a removed rule only in its original place", async () => {
  await openPlan('{"store_topic": {"partitions": "integer"}}');
  await inspector.open("store_topic.events");
  const row = shown.row("partitions").locator("tr").first();
  await row.focus();
  await shown.page.keyboard.press("x");
  await expect.poll(() => shown.rules()).not.toContain("integer");
  await set({ plan: "" });
  await shown.compare('{"partitions": "a"}', '{"partitions": "b"}');
  await shown.row("partitions").locator("tr").first().focus();
  await shown.page.keyboard.press("x");
  await expect.poll(status).toBe("This row has no rule or suggestion.");
});

test("revealed values are redacted as soon as the rules become invalid", async () => {
  await shown.compare('{"password": "correct horse"}', '{"password": "battery staple"}');
  await shown.page.getByRole("button", { name: "Show the values of password" }).first().click();
  await expect.poll(() => shown.row("password").innerText()).toContain("correct horse");
  await shown.openOptions();
  await shown.fill("rules", "{oops");
  await shown.page.locator("#rules-problem .problem").waitFor();
  await expect.poll(() => shown.row("password").innerText()).not.toContain("horse");
  expect(
    await shown
      .row("password")
      .getByRole("button", { name: /values of/ })
      .count(),
  ).toBe(0);
});

test("a value that a rule marks as secret stays redacted while the rules have an error", async () => {
  await shown.compare('{"pin": "correct horse"}', '{"pin": "battery staple"}', '{"*": {"pin": "secret"}}');
  await shown.openOptions();
  await shown.fill("rules", "{oops");
  await shown.page.locator("#rules-problem .problem").waitFor();
  await shown.open("pin");
  expect(await shown.page.locator(".detail").innerHTML()).not.toMatch(/horse|staple/);
});

test("the effect of a choice is shown only for its own documents", async () => {
  await shown.compare('{"n": "1"}', '{"n": 1}');
  await shown.page.evaluate(() => {
    const element = document.querySelector("why-replace");
    element?.shadowRoot?.querySelector<HTMLElement>(".row .mutability")?.click();
  });
  await openPlan();
  await expect.poll(status).toContain("4 to replace");
  expect(await status()).not.toContain("Rules changed");
});

test("rule files that finish loading too late are ignored", async () => {
  await openPlan();
  await shown.openOptions();
  // The documents are cleared before the worker can respond.
  const toasts = await recordToasts(shown.page);
  await shown.page.evaluate(() => {
    const root = document.querySelector("why-replace")?.shadowRoot;
    const input = root?.querySelector<HTMLInputElement>("#rule-files");
    const files = new DataTransfer();
    files.items.add(new File(['{"store_topic": {"partitions": "integer"}}'], "r.json"));
    if (input) input.files = files.files;
    input?.dispatchEvent(new Event("change"));
    Object.assign(document.querySelector("why-replace") ?? {}, { plan: "", old: "1", new: "2" });
  });
  await expect.poll(toasts).toEqual([expect.stringMatching(/not loaded/)]);
  expect(await shown.rules()).toBe("{}");
});

test("a list that becomes empty keeps the focus", async () => {
  const updated = { address: "a.b", type: "a", action: "update", old: { n: 1 }, new: { n: 2 } };
  await set({ plan: JSON.stringify([updated]), rules: "{}" });
  await shown.page.locator(".resource:visible").first().waitFor();
  await shown.page.locator("#list").focus();
  await shown.page.keyboard.press("r");
  await expect.poll(() => shown.page.locator(".resource:visible").count()).toBe(0);
  expect(
    await shown.page.evaluate(() => document.querySelector("why-replace")?.shadowRoot?.activeElement?.id),
  ).toBe("list");
  await shown.page.keyboard.press("r");
  await expect.poll(() => shown.page.locator(".resource:visible").count()).toBeGreaterThan(0);
});
