// A provider author's loop: paste, classify every key, and copy a diff(). Settings stay with their resource.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { fromFragment } from "whyreplace";
import { Site, violations } from "../support/browser/page.js";
import { terraformPlan } from "../support/browser/plan.js";
import { hasPython, runPython, runTypeScript } from "../support/normalizers.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;
beforeEach(async () => {
  await site.page();
  await shown.after(() => shown.example("spurious"));
});

const input = (name: string) =>
  JSON.parse(
    readFileSync(new URL(`../../www/src/examples/inputs/topic-${name}.json`, import.meta.url), "utf8"),
  );
const [STATE, INPUTS] = [input("state"), input("inputs")];

const button = (name: string) => page.getByRole("button", { name, exact: true });
const menusOfNew = page.locator("tbody:not(.only-in-old) select.mutability");
const answers = () => menusOfNew.locator("option:checked").allTextContents();

async function pasteOver(side: "old" | "new", document: object) {
  await shown.field(side).press("ControlOrMeta+a");
  await shown.paste(JSON.stringify(document));
}

async function pastePair(old: object, now: object) {
  await pasteOver("old", old);
  await pasteOver("new", now);
  const countControls = async () => {
    await shown.showOtherKeys();
    return menusOfNew.count();
  };
  await expect.poll(countControls).toBe(Object.keys(now).length);
}

async function exported(kind: string) {
  await shown.openExport(kind);
  const text = await shown.exportedText();
  await page.keyboard.press("Escape");
  return text;
}

test("answers by keyboard alone give a complete diff()", { tags: "journey" }, async () => {
  await pastePair(STATE, { ...INPUTS, retention_ms: 1000 });
  await expect.poll(answers).toEqual(Array(4).fill("Is it immutable?"));

  const typed = {
    name: "I",
    cleanup_policy: "I",
    partitions: "I",
    retention_ms: "M",
  };
  const ifOmitted = await shown.openKey("bootstrap_url");
  await shown.after(() => ifOmitted.press("S"));
  await shown.after(() => button("The service sets them").press("Enter"));
  for (const [key, letter] of Object.entries(typed)) {
    await shown.after(() => shown.mutability(key).press(letter));
    if (key === "partitions") await shown.after(() => page.keyboard.press("ArrowDown"));
  }
  await shown.after(() => page.getByRole("button", { name: "Normalize" }).press("Enter"));
  const closed = page.locator(".key-details:not([open]) summary");
  while ((await closed.count()) > 0) await closed.first().press("Enter");
  for (const name of ["Unique: name", "Stable: bootstrap_url", "Stable: created_at"])
    await shown.after(() => page.getByRole("checkbox", { name }).press("Space"));
  expect(await page.locator(".outcomes b").allInnerTexts()).toEqual(["Replace", "Update in place"]);
  expect(await violations(shown)).toEqual([]);

  const update = {
    changes: true,
    replaces: [],
    stables: ["bootstrap_url", "created_at"],
    deleteBeforeReplace: false,
  };
  const cases = [
    [{ name: "other" }, { ...update, replaces: ["name"], deleteBeforeReplace: true }],
    [{ partitions: 12 }, update],
    [{ partitions: 3 }, { ...update, replaces: ["partitions"], deleteBeforeReplace: true }],
    [{ retention_ms: 1000 }, update],
    [{ cleanup_policy: "compact" }, { ...update, replaces: ["cleanup_policy"], deleteBeforeReplace: true }],
    [{}, { ...update, changes: false }],
  ];
  const pairs = cases.map(([edit]) => ({ old: STATE, now: { ...INPUTS, ...edit } }));
  for (const [kind, run] of Object.entries({
    typescript: runTypeScript,
    ...(hasPython && { python: runPython }),
  })) {
    const [result] = await run([{ source: await exported(kind), pairs }]);
    expect(result?.diffs).toEqual(cases.map(([, expected]) => expected));
  }
});

test("unchanged values are masked, and enter no report or redacted link", async () => {
  const old = { lane: 1, password: "CANARY-secret-1", motto: "CANARY-plain" };
  await pastePair(old, { ...old, lane: 2 });
  expect(await page.locator(".unchanged th + td").allInnerTexts()).toEqual(["(not shown)", '"CANARY-plain"']);
  expect(await exported("report")).not.toContain("CANARY");

  await button("Share").click();
  for (const mode of ["masked", "types"]) {
    await page.locator(`#share input[aria-describedby=mode-${mode}]`).check();
    await page.getByRole("button", { name: "Copy link" }).click();
    const link = () => page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(link).toContain("#v");
    expect(JSON.stringify(await fromFragment(new URL(await link()).hash))).not.toContain("CANARY");
    await page.evaluate(() => navigator.clipboard.writeText(""));
  }
});

test("an edited New keeps the example's Old and rules", async () => {
  const [old, rules] = [await shown.text("old"), await shown.rules()];
  await shown.after(() => pasteOver("new", { ...JSON.parse(old), partitions: 3 }));
  expect([await shown.text("old"), await shown.rules(), await shown.title()]).toEqual([
    old,
    rules,
    "Replacement",
  ]);
});

test("a loaded file and an option outlast the example, and answers end with their resource", async () => {
  const loaded = { "*": { lane: "immutable" } };
  await shown.openOptions();
  await page
    .locator("#rule-files")
    .setInputFiles({ name: "rules.json", mimeType: "", buffer: Buffer.from(JSON.stringify(loaded)) });
  await page.locator(".loaded li").waitFor();
  await page.locator("#dialect").selectOption("pulumi");
  await pastePair({ lane: 1, depth: 1 }, { lane: 1, depth: 2 });
  expect(JSON.parse(await shown.rules())).toEqual(loaded);
  expect(await page.locator(".basis").innerText()).toContain("Pulumi dialect");

  await shown.after(() => shown.classify("depth", "immutable"));
  await pastePair({ width: 1 }, { width: 2 });
  expect([JSON.parse(await shown.rules()), await page.locator("#dialect").inputValue()]).toEqual([
    loaded,
    "json",
  ]);
});

test("each tab keeps its own input", async () => {
  await pastePair({ lane: 1 }, { lane: 2 });
  await shown.after(() => shown.classify("lane", "immutable"));
  await page.locator("h1").click();
  await shown.after(() => shown.paste(terraformPlan()));
  expect(await shown.rules()).toBe("{}");

  await shown.after(() => button("Old and new").click());
  expect(await answers()).toEqual(["Immutable"]);
  await button("Clear").click();
  await button("Plan").click();
  await page.locator(".plan-summary").waitFor();
});

test("an answer about one listener's port protects every listener", async () => {
  const edge = (...ports: unknown[]) => ({
    listeners: ports.map((port, index) => ({ name: ["http", "https"][index], port })),
  });
  await pasteOver("old", edge("80", "443"));
  await pasteOver("new", edge(80, 443));
  await expect
    .poll(() => shown.attributes("tbody.row", "data-path"))
    .toEqual(["listeners[0].port", "listeners[1].port"]);
  await shown.showOtherKeys();

  const menus = shown.mutability("listeners[*].port");
  await shown.after(() => menus.first().selectOption({ label: "Immutable" }));
  expect(await menus.last().inputValue()).toBe("immutable");

  const matching = page.getByRole("combobox", { name: "Match the elements of listeners by" });
  await shown.after(() => matching.selectOption({ label: "name" }));
  expect(await violations(shown)).toEqual([]);

  const rules = await page.locator("why-replace").evaluate((element) => Reflect.get(element, "rules"));
  expect(JSON.parse(rules)).toEqual({
    "*": { listeners: "keyed(name)", "listeners[*].port": "immutable" },
  });
});
