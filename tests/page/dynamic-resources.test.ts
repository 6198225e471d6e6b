// A dynamic resource leads from its preview to generated code.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { review } from "whyreplace";
import { PageInspector } from "../support/browser/inspector.js";
import { Site, violations } from "../support/browser/page.js";
import { dynamicPreview } from "../support/dynamic-previews.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;
const inspector = new PageInspector(shown);
beforeEach(() => site.page());

const button = (name: string) => page.getByRole("button", { name, exact: true });
const open = button("Open as Old and New");

const topic = (name: string) => ({
  name,
  state: { name, partitions: "3", password: "tiger-4711", url: "broker:9092" },
  inputs: { name, partitions: 3, password: "tiger-4711" },
  replaces: ["partitions"],
});
const PREVIEW = dynamicPreview(topic("orders"));

test("one button opens the state and the inputs, from which diff() finds no change", async () => {
  await inspector.show(PREVIEW);
  await inspector.open();
  expect(await violations(shown)).toEqual([]);
  await shown.after(() => open.press("Enter"));
  await page.locator(".verdict:focus").waitFor();

  const { state, inputs } = topic("orders");
  expect(JSON.parse(await shown.text("old"))).toEqual({ ...state, password: "[secret]" });
  expect(JSON.parse(await shown.text("new"))).toEqual({ ...inputs, password: "[secret]" });
  expect(JSON.parse(await shown.rules())).toEqual({ "*": { partitions: "immutable" } });
  expect(await shown.mutability("name").inputValue()).toBe("");

  await shown.after(() => button("The service sets it").click());
  await shown.openExport("typescript");
  expect(await shown.attributes(".result.calm", "data-result")).toEqual(["existing", "after-outputs"]);
});

test("Undo returns to the plan, and restores what the editors held", async () => {
  const held = ['{"a": 1}', '{"a": 2}', '{"*": {"a": "mutable"}}'] as const;
  await shown.compare(...held);
  await inspector.show(PREVIEW);
  await shown.after(() => open.click());

  await shown.after(() => button("Undo").click());
  await open.waitFor();
  await shown.after(() => button("Old and new").click());
  expect([await shown.text("old"), await shown.text("new"), await shown.rules()]).toEqual(held);
});

test("another resource of the card has the button in its row", async () => {
  await inspector.show(dynamicPreview(topic("orders"), topic("refunds")));
  const row = await inspector.open(/refunds/);
  await shown.after(() => row.locator(open).click());
  expect(JSON.parse(await shown.text("new")).name).toBe("refunds");
});

test("a saved report and a read-only element have no button", async () => {
  await inspector.show(JSON.stringify(review(PREVIEW)));
  await inspector.open();
  expect(await open.count()).toBe(0);

  await inspector.show(PREVIEW);
  await open.waitFor();
  await shown.set({ plan: PREVIEW, readonly: true });
  await expect.poll(() => open.count()).toBe(0);
  expect(await inspector.addresses()).not.toEqual([]);
});
