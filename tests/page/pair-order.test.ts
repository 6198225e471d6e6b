// The result for two documents shows its rows first, and nothing of an earlier input.
/** @module-tag browser */

import { expect, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open();

test("the remedy follows the rows, with or without rules", async () => {
  const shown = await site.page();
  const [old, now] = ['{"name": "a", "port": "80"}', '{"name": "a", "port": 80}'];

  await shown.compare(old, now);
  expect(await shown.page.locator(".differences ~ .remedy").count()).toBe(1);

  await shown.compare(old, now, '{"*": {"port": "immutable"}}');
  expect(await shown.page.locator(".differences ~ .remedy").count()).toBe(1);
});

test("the focus stays in the result if a fix moves the remedy", async () => {
  const shown = await site.page();
  await shown.compare('{"zone": "a"}', '{"zone": "b"}', '{"*": {"zone": "immutable"}}');

  await shown.after(() => shown.page.getByRole("button", { name: "Try the edits" }).click());
  await expect.poll(() => shown.page.locator(".pair :focus").count()).toBe(1);
});

test("YAML gets no note, and a key with a slash is marked whole", async () => {
  const shown = await site.page();
  await shown.compare("app.kubernetes.io/name: mill\n", "app.kubernetes.io/name: kiln\n");

  await expect.poll(() => shown.marks("new")).toEqual(["change: app.kubernetes.io/name: kiln"]);
  expect(await shown.page.getByText("read as YAML").count()).toBe(0);
});

test("a syntax error empties the status for screen readers", async () => {
  const shown = await site.page();
  const status = () => shown.page.locator("#status").textContent();
  await shown.compare('{"size": 1}', '{"size": 2}');
  await expect.poll(status).toContain("1 changed value");

  await shown.fill("new", '{"size": 2');
  await expect.poll(status).toBe("");
});
