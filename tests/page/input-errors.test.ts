// The page locates the error in a document that it cannot read.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { recordToasts, Site } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

test("shows the line, column and excerpt, with a link to them", async () => {
  await shown.fill("new", '{\n  "name": "x"\n  "partitions": 6\n}');
  const problem = shown.page.locator("#new-problem .problem");
  await problem.waitFor();
  expect(await problem.innerText()).toMatch(/^Line 3, column 3: /);
  expect(await problem.locator(".line").allTextContents()).toEqual([
    '2  "name": "x"\n',
    '3  "partitions": 6\n',
    "   ^\n",
    "4}\n",
  ]);
  expect(await shown.field("new").getAttribute("aria-invalid")).toBe("true");
  expect(await shown.attributes(".staleness", "data-rules")).toEqual(["current"]);
  await problem.getByRole("button", { name: "Go to" }).click();
  await shown.page.locator("#new-field:focus").waitFor();
  expect(await shown.page.evaluate(() => String(getSelection()))).toBe('"');
  expect(await shown.marks("new")).toEqual([expect.stringMatching(/^destroy: "/)]);
  await shown.after(() => shown.fill("new", '{"name": "x"}'));
  expect(await problem.count()).toBe(0);
});

test.each(["<html><body>404</body></html>", '{"a": 1 "b": 2}'])("do not prompt for New: %s", async (text) => {
  await shown.clear();
  await shown.paste(text);
  await shown.page.locator("#old-problem .problem").waitFor();
  expect(await shown.page.locator(".waiting").allInnerTexts()).toEqual(["Fix the error in Old."]);
});

test("a 5 MB line is excerpted around the error", async () => {
  const line = `{"a": [${"1,".repeat(2_500_000)}`;
  await shown.set({ new: line });
  const problem = shown.page.locator("#new-problem .problem");
  await problem.waitFor();
  expect(await problem.innerText()).toMatch(/^Line 1, column 5000008: /);
  expect((await problem.locator(".excerpt").innerText()).length).toBeLessThan(300);
  expect(await shown.page.locator('[data-side="new"] .chip').innerText()).toContain("Pasted text");
});

test("100,000 levels of nesting, and the page works afterwards", async () => {
  const deep = Buffer.from(`${"[".repeat(100_000)}${"]".repeat(100_000)}`);
  await shown.page
    .locator("#old-file")
    .setInputFiles({ name: "deep.json", mimeType: "application/json", buffer: deep });
  await shown.page.locator("#old-problem .problem").waitFor();
  expect(await shown.page.locator("#old-problem").innerText()).toMatch(/^Line 1, column \d+: /);
  const told = await shown.compare('{"a": 1}', '{"a": 2}');
  expect(told.verdict.action).toBe("update");
});

const chooseFile = (id: string, text: string) =>
  shown.page.locator(id).setInputFiles({ name: "chosen.json", mimeType: "", buffer: Buffer.from(text) });

test("a broken file removes the previous verdict, as a paste does", async () => {
  await shown.compare('{"a": 1}', '{"a": 2}');
  await chooseFile("#new-file", '{"b": }');
  await shown.page.locator("#new-problem .problem").waitFor();
  expect(await shown.page.locator(".verdict").count()).toBe(0);
});

test("an empty file is named, and changes neither the tab nor the input", async () => {
  await shown.page.getByRole("button", { name: "Plan", exact: true }).click();
  const toasts = await recordToasts(shown.page);
  await chooseFile("#open-files", "");
  await expect.poll(toasts).toEqual([expect.stringMatching(/^chosen\.json .*is empty/)]);
  expect(await shown.page.locator("#plan-field").count()).toBe(1);
});

test.each([
  ['{"a": 1 "b": 2}', '{"a": 1, "b": 2}'],
  ['{"a": 1, "b": 2', '{"a": 1, "b": 2}'],
  ['{"a": 1, ', '"b": 2}'],
])("after %s in Old, pasting %s repairs it", async (broken, repair) => {
  await shown.clear();
  await shown.paste(broken);
  await shown.page.locator("#old-problem .problem").waitFor();
  await shown.paste(repair);
  await shown.page.getByText("Waiting for New.").waitFor();
  expect([await shown.text("old"), await shown.text("new")]).toEqual(['{"a": 1, "b": 2}', ""]);
});
