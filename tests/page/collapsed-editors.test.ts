// The editors of two templates, states or plans give way to their result.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { Site } from "../support/browser/page.js";
import { grantingTemplate } from "../support/risky-plans.js";

const shown = await (await Site.open()).page();
const { page } = shown;
beforeEach(() => shown.clear());

const [OLD, NEW] = [grantingTemplate("s3:GetObject"), grantingTemplate("s3:PutObject")];

const showsEditors = () => page.locator(".panes").isVisible();
const toggle = page.locator("#editors");

async function pasteBoth(): Promise<void> {
  await shown.paste(OLD);
  await page.getByText("Waiting for New.").waitFor();
  await shown.field("new").focus();
  await shown.after(() => shown.paste(NEW));
}

test("pasted templates collapse, and the focus goes to the result", async () => {
  await pasteBoth();
  expect(await showsEditors()).toBe(false);
  await page.locator(".plan-summary:focus").waitFor();
});

test("once opened, the editors stay open through edits and pastes, until they are hidden", async () => {
  await pasteBoth();
  await toggle.click();
  await page.locator("#old-field:focus").waitFor();

  await shown.after(() => page.keyboard.type(" "));
  expect(await showsEditors()).toBe(true);
  await shown.after(() => shown.paste(grantingTemplate("s3:ListBucket")));
  expect(await showsEditors()).toBe(true);

  await toggle.click();
  await expect.poll(showsEditors).toBe(false);
});

test("typing that completes a template does not collapse its editor", async () => {
  await shown.paste(OLD);
  await page.getByText("Waiting for New.").waitFor();
  await shown.field("new").focus();
  await shown.paste(NEW.slice(0, -1));
  await page.locator("#new-problem .problem").waitFor();

  await shown.after(() => page.keyboard.type("}"));
  await page.locator(".plan-summary").waitFor();
  expect(await showsEditors()).toBe(true);
});

test("the editors return for input that gives no plan", async () => {
  await pasteBoth();
  await shown.paste('{"a": 1}');
  await page.getByText("Waiting for New.").waitFor();
  expect(await showsEditors()).toBe(true);

  await shown.compare('{"a": 1}', '{"a": 2}');
  expect([await showsEditors(), await toggle.count()]).toEqual([true, 0]);
});
