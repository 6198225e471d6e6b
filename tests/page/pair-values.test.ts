// The table of two documents shows unusual keys and values faithfully.
/** @module-tag browser */

import { beforeEach, describe, expect, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

describe("hostile keys", () => {
  const KEYS = ["__proto__", "constructor", "", "a.b", "a[0]", 'a"b', "<img src=x onerror=alert(1)>"];
  const PATHS = [
    "__proto__",
    "constructor",
    '[""]',
    '["a.b"]',
    '["a[0]"]',
    '["a\\"b"]',
    '["<img src=x onerror=alert(1)>"]',
  ];
  const document = (value: string) => `{${KEYS.map((key) => `${JSON.stringify(key)}: ${value}`).join(",")}}`;

  test("from paste to screen and through the selects", async () => {
    // Waits for each verdict, because a late one would be mistaken for the next.
    await shown.after(() => shown.fill("old", document('"1"')));
    await shown.after(() => shown.fill("new", document("1")));
    expect([await shown.page.locator("#type").inputValue(), await shown.rules()]).toEqual(["", "{}"]);
    expect(await shown.page.locator(".path").allInnerTexts()).toEqual(PATHS);
    let last = await shown.after(() => shown.normalize("__proto__"));
    expect(last.counts).toMatchObject({ spurious: 1, real: KEYS.length - 1 });
    for (const path of PATHS.slice(1)) {
      last = await shown.after(() => shown.normalize(path));
    }
    expect([last.conclusion.normalized.action, last.counts.spurious]).toEqual(["no-op", KEYS.length]);
    for (const [at, path] of PATHS.entries()) {
      const told = await shown.after(() => shown.undoRule(path));
      expect(told.counts.real).toBe(1);
      const { verdict } = await shown.after(() => shown.classify(path, "immutable"));
      expect(verdict.replaces).toEqual([KEYS[at]]);
      expect(await shown.page.locator(".verdict img").count()).toBe(0);
      await shown.after(() => shown.classify(path, ""));
      await shown.after(() => shown.normalize(path));
    }
    expect(await shown.page.locator("tbody img").count()).toBe(0);
  });

  test("hidden characters are marked", async () => {
    await shown.compare('{"a\u202e": "x\u200b"}', '{"a\u202e": "x"}');
    expect(await shown.rows()).toEqual(['["aU+202E"] | "xU+200B" | "x" | Changed']);
  });
});

test("a change that JavaScript cannot see is shown in full", async () => {
  const told = await shown.compare('{"n": 9007199254740993}', '{"n": 9007199254740992}');
  expect(told.verdict.action).toBe("update");
  expect(await shown.rows()).toEqual(["n | 9007199254740993 | 9007199254740992 | Changed"]);
});

test("more than 500 rows are paginated", async () => {
  const list = (value: number) => `[${Array.from({ length: 1010 }, () => value).join()}]`;
  await shown.compare(list(1), list(2));
  const [rows, more] = [shown.page.locator("tbody.row"), shown.page.locator(".more-rows")];
  for (const [count, says] of [
    [500, "Show 500 more (510 left)"],
    [1000, "Show 10 more (10 left)"],
  ] as const) {
    await expect.poll(() => rows.count()).toBe(count);
    expect(await more.innerText()).toBe(says);
    await more.click();
  }
  await expect.poll(() => rows.count()).toBe(1010);
});

test("no character is cut in half where two values differ", async () => {
  await shown.compare('{"a": "status \u{1f642}"}', '{"a": "status \u{1f643}"}');
  expect(await shown.row("a").locator("mark").allInnerTexts()).toEqual(["\u{1f642}", "\u{1f643}"]);
});

test("an unknown value is inconclusive, not a change", async () => {
  const told = await shown.after(() => shown.example("unknown"));
  expect([told.verdict.certainty, told.verdict.atLeast]).toEqual(["possible", "update"]);
  expect(await shown.verdictText()).toMatchSnapshot();
  expect(await shown.rows()).toEqual([
    'subnet | "10.0.4.0/24" | (known after apply) | Known after apply',
    "replicas | 2 | 3 | Changed",
  ]);
});

test("masked values are shown on request only", async () => {
  await shown.after(() => shown.example("masked"));
  const row = shown.row("admin_password");
  expect(await row.innerText()).not.toMatch(/horse|staple/);
  await shown.after(() => row.getByRole("button", { name: "Show" }).first().click());
  expect(await row.innerText()).toMatch(/correct horse[\s\S]*battery staple/);
  await shown.after(() => row.getByRole("button", { name: "Hide" }).first().click());
  expect(await row.innerText()).not.toMatch(/horse|staple/);
});
