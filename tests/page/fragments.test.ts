// The page answers a pasted fragment with its action and one note. A stored report keeps everything.
/** @module-tag browser */

import { expect, test } from "vitest";
import { init, review } from "whyreplace";
import { sharedInspector } from "../support/browser/inspector.js";
import { planText } from "../support/plan-text.js";

const { page, inspector } = await sharedInspector();
await init();

const FORCING = '~ zone = "north-1" -> "north-2" # forces replacement';
const block = (plan: string) => plan.split("\n\n")[1] ?? "";
const summary = () => inspector.texts(".plan-summary > :is(h2, p, .alert)");

test.each([
  [FORCING, "Replacement", "changes may be missing, and paths may be nested."],
  ["~ size = 1 -> 2", "Update or replacement", "this may be a replacement, and paths may be nested."],
  [block(planText("update", ["~ size = 1 -> 2"])), "Update", "changes may be missing."],
])("the headline is the action, and the note follows it (%#)", async (text, headline, note) => {
  await inspector.show(text);
  expect(await summary()).toEqual([headline, `Incomplete plan: ${note}`]);
  expect(await page.locator('[data-code="plan-fragment"]').count()).toBe(1);
});

test("an unnamed resource has a title, and nothing is said about its type or its count", async () => {
  await inspector.show(FORCING);
  await inspector.open();
  expect(await inspector.texts(".address")).toEqual(["Pasted lines"]);
  const visible = await page.locator(".plan-summary, #list").allInnerTexts();
  expect(visible.join()).not.toMatch(/unknown|1 to replace|relative/i);
});

test("data loss is stated below the note", async () => {
  await inspector.show(block(planText("replace", [FORCING], "aws_db_instance")));
  expect((await summary())[2]).toMatch(/data loss: aws_db_instance\.main will be replaced/i);
});

test("a headline that says Incomplete input is followed by the reason", async () => {
  const blocks = ["a", "b"].map((type) => block(planText("replace", [FORCING], type)));
  await inspector.show(blocks.join("\n\n"));
  expect((await summary()).slice(0, 2)).toMatchSnapshot();
});

test("a saved report keeps its totals and its reasons", async () => {
  await inspector.show(JSON.stringify(review(FORCING)));
  expect((await summary()).join()).toMatch(/Incomplete input.*1 to replace/);
  expect(await page.locator('[data-code="plan-fragment"]').count()).toBe(1);
  expect(await page.locator(".plan-summary h2 + .note").innerText()).toContain("heading is missing");
});
