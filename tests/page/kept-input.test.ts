// The page discards nothing that the user gave it, and the note about a link stays with that link's input.
/** @module-tag browser */

import { describe, expect, test } from "vitest";
import { compare, review, type Shared, toFragment } from "whyreplace";
import { Site } from "../support/browser/page.js";
import { terraformPlan } from "../support/browser/plan.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;

const PAIR = { old: '{"name": "a", "size": 1}', new: '{"name": "b", "size": 2}' };
const PLAN_REPORT = review(terraformPlan()).toJSON();

const click = (name: string) => page.getByRole("button", { name, exact: true }).click();

async function openLink(shared: Shared): Promise<void> {
  await page.goto("about:blank");
  await page.goto(site.url + (await toFragment(shared)));
  await page.locator("[part=verdict]").waitFor();
}

async function paste(text: string): Promise<void> {
  await page.locator("h1").click();
  await shown.after(() => shown.paste(text));
}

describe("a row's menu", () => {
  test.each([
    ["YAML", '# Topics\n"*":\n  name: immutable # at creation\n'],
    ["JSON", '// Topics\n{\n  "*": {\n    "name": "immutable" // at creation\n  }\n}'],
    ["an empty rule set", "// Topics\n// at creation\n{}"],
    ["an empty mapping", '// Topics\n{"*": {\n  // at creation\n}}'],
  ])("keeps the comments in %s", async (_, rules) => {
    await openLink({ ...PAIR, rules });
    const { verdict } = await shown.after(() => shown.mutability("size").selectOption("immutable"));

    expect(verdict.replaces).toContain("size");
    expect(await shown.rules()).toMatch(/ Topics\n.* at creation\n/s);
    expect(await page.locator(".lost-comments").count()).toBe(0);
  });

  test("says that it cannot keep a comment, and offers the undo", async () => {
    const rules = '"*":\n  size:\n    - integer # from the API\n    - mutable\n';
    await openLink({ ...PAIR, rules });
    await shown.after(() => shown.mutability("size").selectOption("immutable"));
    await shown.after(() => click("Undo the edit"));

    expect([await shown.rules(), await page.locator(".lost-comments").count()]).toEqual([rules, 0]);
  });
});

describe("a change of tabs", () => {
  const saved = page.locator(".source.saved");

  test.each([
    ["pasted", () => site.page().then(() => paste(JSON.stringify(PLAN_REPORT)))],
    ["linked", () => openLink({ report: PLAN_REPORT })],
    ["assigned", () => site.page().then(() => shown.after(() => shown.set({ report: PLAN_REPORT })))],
  ])("keeps a saved plan that was %s", async (_, open) => {
    await open();
    const summary = await page.locator(".plan-summary").innerText();

    await click("Old and new");
    await shown.field("old").waitFor();
    await shown.after(() => click("Plan"));
    expect([await page.locator(".plan-summary").innerText(), await saved.count()]).toEqual([summary, 1]);
  });

  test("keeps a saved comparison beside a plan, until other documents replace it", async () => {
    await openLink({ report: compare(PAIR.old, PAIR.new).toJSON() });
    const rows = await shown.rows();
    await paste(terraformPlan());

    await shown.after(() => click("Old and new"));
    expect([await shown.rows(), await saved.count()]).toEqual([rows, 1]);

    await shown.after(() => click("Plan"));
    await paste('{"before": {"lanes": 1}, "after": {"lanes": 2}}');
    expect([await shown.rows(), await saved.count()]).toEqual([[expect.stringContaining("lanes")], 0]);
  });

  test("does not bring back a saved plan that was cleared", async () => {
    await openLink({ report: PLAN_REPORT });
    await click("Clear");
    await click("Plan");
    await page.locator("#plan-field").waitFor();
    expect(await saved.count()).toBe(0);
  });
});

describe("the note about a link", () => {
  const notes = () => page.locator(".notice").count();

  test.each<[string, Shared]>([
    ["documents", PAIR],
    ["plan", { plan: terraformPlan(2) }],
    ["report", { report: PLAN_REPORT }],
  ])("leaves with its %s, and returns with an undo", async (_, shared) => {
    await openLink(shared);
    expect(await notes()).toBe(1);

    await paste(terraformPlan(1));
    expect(await notes()).toBe(0);

    await shown.after(() => click("Undo"));
    expect(await notes()).toBe(1);
  });

  test("returns with its tab", async () => {
    await openLink({ report: PLAN_REPORT });
    await click("Old and new");
    await expect.poll(notes).toBe(0);

    await click("Plan");
    await expect.poll(notes).toBe(1);
  });
});
