// Applying a fix to YAML.
/** @module-tag browser */

import { expect, test } from "vitest";
import { recordToasts, Site } from "../support/browser/page.js";

const site = await Site.open();

test.each([
  ["keeps its comments", "a: 1 # note\nb: 1", /^a: "1" # note/, []],
  [
    "becomes JSON if an alias is in the way",
    "a: &x 1\nb: *x",
    /^\{\n {2}"a": "1",/,
    [expect.stringContaining("is JSON")],
  ],
])("corrected YAML %s", async (_, now, corrected, notes) => {
  const shown = await site.page();
  await shown.compare('{"a": "1", "b": 1}', now);
  const toasts = await recordToasts(shown.page);
  await shown.after(() => shown.page.getByRole("button", { name: "Try the edits" }).click());

  expect(await shown.text("new")).toMatch(corrected);
  expect(await toasts()).toEqual(notes);
});

test.each([
  ['port: "80"\nmode: "0644"', "port: 80\nmode: 0644", 'port: "80"\nmode: 0644'],
  ["port: 0644\nmode: 1", 'port: "0644"\nmode: 1', "port: 0644\nmode: 1"],
])("YAML whose quotes matter is corrected: %j", async (old, now, corrected) => {
  const shown = await site.page();
  await shown.compare(old, now, '{"*": {"port": "immutable"}}');
  const { verdict } = await shown.after(() =>
    shown.page.getByRole("button", { name: "Try the edits" }).click(),
  );

  expect(await shown.text("new")).toBe(corrected);
  expect(verdict.replaces).toEqual([]);
});

test("an edit that cannot be applied is listed, but not offered", async () => {
  const shown = await site.page();
  await shown.compare('{"a": "1", "b": 1, "tls": "no"}', "a: &x 1\nb: *x\ntls: no");

  expect(await shown.page.locator(".remedy").count()).toBe(1);
  expect(await shown.page.getByRole("button", { name: /^Try/ }).count()).toBe(0);
});
