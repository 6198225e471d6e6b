// Expanded rows, and keys that are counted without a row.
/** @module-tag browser */

import { beforeEach, describe, expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

const compare = (old: unknown, now: unknown, rules: unknown = {}) =>
  shown.compare(JSON.stringify(old), JSON.stringify(now), JSON.stringify(rules));
const badge = (path: string) => shown.row(path).locator("button.class");
const inside = (path: string) => shown.row(path).locator(".row-detail");
const read = async (path: string) => (await inside(path).innerText()).replace(/\s+/g, " ");

async function look(path: string): Promise<string> {
  await badge(path).click();
  await inside(path).waitFor();
  return read(path);
}

const policy = (effect: string, gap?: number) =>
  JSON.stringify({ Statement: [{ Effect: effect, Action: "s3:GetObject" }] }, null, gap);
const LONG = "a word ".repeat(100);

describe("an expanded row shows the compared values", () => {
  const items = (v: number) => [
    { name: "x", v: 1 },
    { name: "y", v },
  ];
  test.each<[name: string, old: unknown, now: unknown, rule: string, keywords: string[], path?: string]>([
    ["a rule that resolves it", "604800000", 604800000, "number", ["number"]],
    ["a suggested rule", "604800000", 604800000, "", ["integer"]],
    ["a rule that leaves a difference", "Blue ", "red", "case-insensitive", ["case-insensitive"]],
    ["no rule", 1, 2, "", []],
    ["embedded JSON", policy("Deny", 2), policy("Allow"), "", ["json"], "a.Statement[0].Effect"],
    ["embedded YAML", "size: 1\nname: x\n", "name: x\nsize: 2\n", "", ["yaml"]],
    ["a reordered list", ["x", "y", "z"], ["z", "y", "x"], "", ["set"]],
    ["items matched by name", items(2), items(3).reverse(), "", ["keyed"], "a[0].v"],
    ["a long string", `${LONG}end`, `${LONG}END`, "", ["case-insensitive"]],
    ["line endings", "x\r\ny", "x\ny", "", ["line-endings"]],
  ])("%s", async (_name, old, now, rule, keywords, path = "a") => {
    await compare({ a: old }, { a: now }, rule === "" ? {} : { "*": { a: rule } });
    await look(path);
    expect(await inside(path).locator(".keyword b code").allInnerTexts()).toEqual(keywords);
    expect(await inside(path).locator("> :not(.keyword, .inner)").allInnerTexts()).toMatchSnapshot();
  });

  test("and the differences inside them that have no row", async () => {
    await compare({ a: "size: 1\nname: x\n" }, { a: "name: x\nsize: 2\n" });
    await look("a");
    expect(await shown.attributes(".inner li", "data-inner-path")).toContain("a.size");
  });
});

test.each([
  ["an object against its ID", "vpc-1", { id: "vpc-1" }],
  ["another letter case", "FAST", "fast"],
  ["another order", ["x", "y"], ["y", "x"]],
])("an expanded row has one condition and one Normalize: %s", async (_name, old, now) => {
  await compare({ a: old }, { a: now });
  await look("a");

  const text = await shown.row("a").innerText();
  expect(text.match(/only if|Safe when|Unsafe when/g)).toEqual(["only if", "Unsafe when"]);
  expect(
    await shown
      .row("a")
      .getByRole("button", { name: /^Normalize/ })
      .count(),
  ).toBe(1);
});

describe("a row expands", () => {
  test("and collapses with the same key", async () => {
    await compare({ a: "1" }, { a: 1 });
    await shown.page.keyboard.press("j");
    await shown.page.keyboard.press("o");
    await inside("a").waitFor();
    expect(await badge("a").getAttribute("aria-expanded")).toBe("true");
    await shown.page.keyboard.press("o");
    await expect.poll(() => inside("a").count()).toBe(0);
  });

  test("and stays current when the rules change", async () => {
    await compare({ a: "1" }, { a: 1 });
    expect(await look("a")).toContain("suggested rule");
    await shown.after(() => shown.normalize("a"));
    await expect.poll(() => read("a")).not.toContain("suggested rule");
  });

  test("and collapses when the documents change", async () => {
    await compare({ a: "1" }, { a: 1 });
    await look("a");
    await compare({ a: "2" }, { a: 1 });
    expect(await inside("a").count()).toBe(0);
  });

  test("without revealing redacted values", async () => {
    await compare({ password: "hunter2hunter2" }, { password: "hunter3hunter3" });
    const text = await look("password");
    expect(text).not.toContain("hunter");
    expect(text).not.toContain("Text diff");
  });

  test("one page at a time, with omissions counted", async () => {
    const list = (from: number) => Array.from({ length: 400 }, (_, at) => `item ${at + from}`);
    const old = list(0);
    await compare({ a: old }, { a: [...old.slice(1), old[0]] });
    expect(await look("a")).toContain("… 200 more items");
  });

  test("with no accessibility violations", async () => {
    await compare(
      { a: policy("Deny", 2), b: ["x", "y"], same: 1 },
      { a: policy("Allow"), b: ["y", "x"], same: 1 },
    );
    await look("a.Statement[0].Effect");
    await look("b");
    await shown.showOtherKeys();
    await shown.mutability("same").waitFor();
    expect(await violations(shown)).toEqual([]);
  });
});

describe("keys without a row can be listed", () => {
  const keys = async (which: string) => {
    await shown.page.locator(`#unlisted-${which}`).click();
    await shown.page.locator(".unlisted li").first().waitFor();
    return (await shown.page.locator(".unlisted li").allInnerTexts()).map((key) => key.replace(/\s+/g, " "));
  };

  test.each([
    ["unchanged", { a: 1, b: "x", c: 1 }, { a: 2, b: "x", c: 1 }, {}, ["b string", "c number"]],
    ["ignored", { a: 1, b: 1 }, { a: 2 }, { "*": { "*": "computed" } }, ["b number"]],
  ] as const)("those that are %s", async (which, old, now, rules, listed) => {
    await compare(old, now, rules);
    // Otherwise, the last line of the table has the unchanged keys.
    await shown.set({ readonly: true });
    expect(await keys(which)).toEqual(listed);
  });

  test("ignored keys that have a row are counted there", async () => {
    await compare({ a: 1, b: 1 }, { a: 2, b: 2 }, { "*": { b: "ignore" } });
    expect(await shown.rows()).toEqual(["a | 1 | 2 | Changed", "b | 1 | 2 | Ignored by rule"]);
    expect(await shown.page.locator("#unlisted-ignored").count()).toBe(0);
  });

  test("by keyboard, five hundred at a time", async () => {
    const many = Object.fromEntries(Array.from({ length: 1_200 }, (_, at) => [`key${at}`, at]));
    await compare({ ...many, a: 1 }, { ...many, a: 2 });
    await shown.page.keyboard.press("u");
    await expect.poll(() => shown.page.locator(".unlisted li").count()).toBe(500);
    await shown.page.getByRole("button", { name: "Show more (700 left)" }).click();
    await expect.poll(() => shown.page.locator(".unlisted li").count()).toBe(1_000);
  });
});

describe("a shortcut toggles the rule of the focused row", () => {
  test.each([
    ["one that is there, off and on again", { "*": { a: "number" } }, ["{}", '{"a":"number"}']],
    ["one that is suggested, on and off", {}, ['{"a":"integer"}', "{}"]],
  ] as const)("%s", async (_name, rules, becomes) => {
    await compare({ a: "1", b: 1 }, { a: 1, b: 2 }, rules);
    await shown.row("a").locator("tr").first().focus();
    for (const then of becomes) {
      await shown.after(() => shown.page.keyboard.press("x"));
      const { "*": section = {} } = JSON.parse(await shown.rules()) as Record<string, object>;
      expect(JSON.stringify(section)).toBe(then);
    }
  });

  test.each([
    ["no row has it", [], "No row is focused. Press j to go to the first row."],
    ["nothing is suggested", ["j"], "This row has no rule or suggestion."],
  ] as const)("explains why not if %s", async (_name, before, says) => {
    await compare({ a: 1 }, { a: 2 });
    for (const key of before) await shown.page.keyboard.press(key);
    await shown.page.keyboard.press("x");
    await expect.poll(() => shown.page.locator("#status").innerText()).toBe(says);
  });
});

test.each(["o", "x"])("%s on a notation row explains why nothing happens", async (key) => {
  await shown.page.evaluate(() => {
    Object.assign(document.querySelector("why-replace") ?? {}, { old: '{"a": 2.0}', new: '{"a": 2}' });
  });
  await shown.page.locator("tbody.spelling tr").focus();
  await shown.page.keyboard.press(key);
  await expect.poll(() => shown.page.locator("#status").innerText()).toMatch(/^Only the notation differs/);
});

test.each([
  [["s3:PutObject", "s3:GetObject"], "Likely equivalent"],
  [["s3:GetObject", "*"], "Changed"],
])("the policy actions %j are labeled %s", async (actions, label) => {
  const side = (Action: string[]) => ({
    a: JSON.stringify({ Version: "2012-10-17", Statement: [{ Effect: "Allow", Action, Resource: "*" }] }),
  });
  await compare(side(["s3:GetObject", "s3:PutObject"]), side(actions));
  await shown.page.locator("button.class").first().click();
  await shown.page.locator(".row-detail").waitFor();
  expect(new Set(await shown.page.locator(".row .class, .inner .badge").allTextContents())).toEqual(
    new Set([label]),
  );
});
