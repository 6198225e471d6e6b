// The page keeps the user's work: undo, redo and the warning before leaving.
/** @module-tag browser */

import { beforeEach, describe, expect, test } from "vitest";
import { toFragment } from "whyreplace";
import { FIELD_LIMIT } from "../../www/src/engine/source.js";
import { Site, violations } from "../support/browser/page.js";
import { alikePlan, terraformPlan } from "../support/browser/plan.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;
beforeEach(() => site.page());

const PLAN = terraformPlan();
const PAIR = { old: '{"a": 1}', new: '{"a": 2}' };
const TEMPLATES = {
  old: '{"Resources": {"Queue": {"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "a"}}}}',
  new: '{"Resources": {"Queue": {"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "b"}}}}',
};
const LARGE = JSON.stringify({ a: "x".repeat(FIELD_LIMIT) });

const button = (name: string) => page.getByRole("button", { name, exact: true });
const press = (key: string) => page.keyboard.press(key);

/** The element's inputs, with each file as its name. */
const inputs = () =>
  page.locator("why-replace").evaluate((element) => {
    const names = ["old", "new", "plan", "rules", "type", "options"];
    const values = names.map((name) => Reflect.get(element, name));
    return Object.fromEntries(names.map((name, at) => [name, values[at].name ?? values[at]])) as {
      plan: unknown;
    };
  });

async function pasteOnPage(text: string) {
  await page.locator("h1").click();
  await shown.paste(text);
}

async function pasteInto(side: "old" | "new", text: string) {
  await shown.field(side).focus();
  await press("ControlOrMeta+a");
  await shown.paste(text);
}

const drop = (...texts: string[]) =>
  page.evaluate((texts) => {
    const dataTransfer = new DataTransfer();
    for (const [at, text] of texts.entries()) dataTransfer.items.add(new File([text], `${at}.json`));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, texts);

/** Presses Ctrl+Z before the worker can say whether the pasted text is a plan. */
const pasteAndUndoAtOnce = (selector: string, text: string) =>
  page.locator(selector).evaluate((target, text) => {
    const init = { bubbles: true, cancelable: true, composed: true };
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    target.dispatchEvent(new ClipboardEvent("paste", { ...init, clipboardData }));
    target.dispatchEvent(new KeyboardEvent("keydown", { ...init, key: "z", ctrlKey: true }));
  }, text);

const openLink = async () => page.evaluate((hash) => location.assign(hash), await toFragment(PAIR));

async function chooseExample() {
  await page.locator("[data-menu=Examples] > summary").click();
  await page.getByRole("button", { name: "Pulumi preview" }).click();
}

const START = {
  "a plan": { old: "", new: "", plan: PLAN },
  "a pair": PAIR,
  templates: TEMPLATES,
  "a large document": { old: LARGE, new: PAIR.new },
};

const ACTIONS = {
  "a pasted plan": () => pasteOnPage(alikePlan(2)),
  "a pasted document": () => pasteOnPage('{"b": 1}'),
  "a plan in an editor": () => pasteInto("new", alikePlan(2)),
  "a large paste in an editor": () => pasteInto("new", LARGE),
  "a dropped plan": () => drop(alikePlan(2)),
  "a dropped pair": () => drop('{"b": 1}', '{"b": 2}'),
  "dropped stacks": () => drop(alikePlan(1), alikePlan(2), alikePlan(3)),
  "an example": chooseExample,
  Clear: () => button("Clear").click(),
  Remove: () => button("Remove").click(),
  Swap: () => button("Swap").click(),
};

describe("undo", () => {
  test.each<[keyof typeof START, keyof typeof ACTIONS]>([
    ["a plan", "a pasted plan"],
    ["a plan", "a pasted document"],
    ["a plan", "a dropped plan"],
    ["a plan", "a dropped pair"],
    ["a plan", "dropped stacks"],
    ["a plan", "an example"],
    ["a plan", "Clear"],
    ["a pair", "a plan in an editor"],
    ["a pair", "a large paste in an editor"],
    ["a pair", "Swap"],
    ["templates", "a dropped pair"],
    ["templates", "an example"],
    ["a large document", "a pasted document"],
    ["a large document", "Remove"],
  ])("restores %s after %s, by key and by button", async (start, action) => {
    await shown.after(() => shown.set({ ...START[start], rules: '{"*": {"a": "immutable"}}', type: "" }));
    const before = await inputs();
    await ACTIONS[action]();
    const isReplaced = async () => {
      const now = await inputs();
      return action === "a plan in an editor"
        ? now.plan !== ""
        : JSON.stringify(now) !== JSON.stringify(before);
    };
    await expect.poll(isReplaced).toBe(true);
    const after = await inputs();
    await press("ControlOrMeta+z");
    await expect.poll(inputs).toEqual(before);
    await button("Redo").click();
    await expect.poll(inputs).toEqual(after);
    await button("Undo").click();
    await expect.poll(inputs).toEqual(before);
    await page
      .locator(start === "a plan" || start === "templates" ? ".resource" : "tbody.row")
      .first()
      .waitFor();
    expect(await button("Undo").isDisabled()).toBe(true);
  });

  test("goes back through pastes, typing and rules in order, and redo loses none of them", async () => {
    await shown.after(() => pasteOnPage(PLAN));
    const states = [await inputs()];
    for (const step of [
      () => pasteOnPage(PAIR.old).then(() => shown.field("new").waitFor()),
      () => shown.after(() => shown.fill("new", PAIR.new)),
      () => shown.after(() => shown.classify("a", "immutable")),
      () => shown.after(() => button("Swap").click()),
    ]) {
      await step();
      states.push(await inputs());
    }
    await shown.field("old").focus();
    for (const state of states.slice(0, -1).reverse()) {
      await press("ControlOrMeta+z");
      await expect.poll(inputs).toEqual(state);
    }
    for (const state of states.slice(1)) {
      await press("ControlOrMeta+Shift+Z");
      await expect.poll(inputs).toEqual(state);
    }
  });

  test.each([
    ["the page", "h1", PLAN],
    ["an editor", "#old-field", PAIR.old],
  ])("waits for a paste into %s that is still being read", async (_, selector, first) => {
    await shown.after(() => pasteOnPage(PLAN));
    if (first !== PLAN) await pasteOnPage(first).then(() => shown.field("old").focus());
    const before = await inputs();
    await pasteAndUndoAtOnce(selector, alikePlan(2));
    await button("Redo").waitFor();
    expect(await inputs()).toEqual(before);
    await shown.after(() => button("Redo").click());
    expect(await inputs()).toEqual({ ...before, plan: alikePlan(2) });
  });

  test("of typing keeps a plan that was pasted into the same editor", async () => {
    await shown.clear();
    await shown.after(() => pasteInto("old", PLAN));
    await button("Old and new").click();
    await shown.field("old").press("x");
    await press("ControlOrMeta+z");
    await button("Plan").click();
    expect(await inputs()).toMatchObject({ old: "", plan: PLAN });
  });

  test("in an editor puts the cursor at the change", async () => {
    await shown.compare('{"a": 1, "b": 1}', PAIR.new);
    await shown.field("old").press("ControlOrMeta+Home");
    for (const _ of '{"a": 1') await press("ArrowRight");
    await shown.paste("23");
    await press("End");
    await press("ControlOrMeta+z");
    await press("4");
    await expect.poll(() => shown.text("old")).toBe('{"a": 14, "b": 1}');
  });

  test("restores the user's plan after a link, without the link's notice", async () => {
    await shown.after(() => pasteOnPage(PLAN));
    await shown.after(openLink);
    await shown.after(() => button("Undo").click());
    expect([(await inputs()).plan, await page.locator(".notice").count()]).toEqual([PLAN, 0]);
  });

  test("does not go back beyond documents that a script has set", async () => {
    await shown.after(() => pasteOnPage(PLAN));
    await shown.after(() => shown.set({ plan: alikePlan(1) }));
    expect(await button("Undo").isDisabled()).toBe(true);
  });

  test("stays in place on a phone when Redo appears", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await button("Menu").click();
    for (const _ of [1, 2]) await shown.after(() => button("Swap").click());
    const before = await button("Undo").boundingBox();
    await shown.after(() => button("Undo").click());
    expect(await button("Undo").boundingBox()).toEqual(before);
    expect(await violations(shown)).toEqual([]);
  });
});

test("the Plan tab does not bring back a plan that a later one replaced", async () => {
  await shown.after(() => pasteOnPage(PLAN));
  await button("Old and new").click();
  await shown.after(() => pasteOnPage(alikePlan(2)));
  await pasteOnPage(PAIR.old);
  await shown.field("new").waitFor();
  await button("Plan").click();
  expect((await inputs()).plan).toBe(alikePlan(2));
});

describe("leaving the page", () => {
  const warns = () => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

  test("asks first if the user has entered something, and staying keeps it", async () => {
    await shown.after(() => pasteOnPage(PLAN));
    const asked = page.waitForEvent("dialog");
    await page.evaluate(() => void setTimeout(() => location.reload()));
    const dialog = await asked;
    await dialog.dismiss();
    expect([dialog.type(), (await inputs()).plan]).toEqual(["beforeunload", PLAN]);
  });

  test("does not ask for an example or an empty page", async () => {
    expect(await warns()).toBe(false);
    await shown.after(chooseExample);
    expect(await warns()).toBe(false);
    await shown.clear();
    expect(await warns()).toBe(false);
  });

  test("asks for an edited example, until the edit is undone", async () => {
    await shown.after(() => shown.fill("new", PAIR.new));
    expect(await warns()).toBe(true);
    await shown.after(() => press("ControlOrMeta+z"));
    expect(await warns()).toBe(false);
  });

  test("asks for a plan in the other tab, and for rules alone", async () => {
    await shown.after(() => pasteOnPage(PLAN));
    await button("Old and new").click();
    expect(await warns()).toBe(true);
    await button("Plan").click();
    await shown.clear();
    expect(await warns()).toBe(false);
    await shown.openOptions();
    await shown.fill("rules", '{"*": {"a": "immutable"}}');
    expect(await warns()).toBe(true);
  });

  test("asks for a live state alone", async () => {
    await shown.clear();
    await shown.openOptions();
    await page.locator("#remote-field").fill(PAIR.old);
    expect(await warns()).toBe(true);
  });

  test("asks for a link's input, which the address bar no longer has", async () => {
    await shown.after(openLink);
    expect(await warns()).toBe(true);
  });
});
