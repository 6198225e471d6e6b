// The table of two documents gives its width to the values, and names a shared wrapper once.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;
beforeEach(() => site.page());

const LONG = "projects/example/locations/global/buckets/logging-bucket-with-a-long-name";

const compare = (old: object, now: object) =>
  shown.compare(JSON.stringify(old, null, 2), JSON.stringify(now, null, 2), "{}", null);

async function boxOf(selector: string) {
  const box = await page.locator(selector).first().boundingBox();
  if (box === null) throw new Error(`${selector} is not rendered`);
  return box;
}

test("Generate diff() is beside the verdict, with and without a fix", async () => {
  for (const size of ["1", 2]) {
    await compare({ size }, { size: 1 });
    const buttons = page.getByRole("button", { name: "Generate diff()" });
    expect([await buttons.count(), await page.locator(".verdict").locator(buttons).count()]).toEqual([1, 1]);
  }
});

test("open keys are gray in the editor", async () => {
  await compare({ id: 7, size: 1 }, { size: 2 });
  await expect.poll(() => shown.marks("old")).toEqual(['ignored: "id": 7,', 'open: "size": 1']);
});

test("the column of effects appears with the first definite effect, and is always read out", async () => {
  await compare({ size: 1 }, { size: 2 });
  expect((await boxOf("[data-label=Effect]")).width).toBe(0);
  expect(await shown.row("size").ariaSnapshot()).toContain("Updates or replaces");

  await shown.after(() => shown.classify("size", "immutable"));
  expect((await boxOf("[data-label=Effect]")).width).toBeGreaterThan(100);
});

test("a long value spans its row, Old above New", async () => {
  await compare({ name: LONG, size: 1 }, { name: "short", size: 2 });
  const cells = (path: string) =>
    Promise.all([
      boxOf(`[data-path=${path}] [data-label=Old]`),
      boxOf(`[data-path=${path}] [data-label=New]`),
    ]);

  const [old, now] = await cells("name");
  expect([old.width, now.y >= old.y + old.height]).toEqual([(await boxOf("table")).width, true]);
  const [shortOld, shortNew] = await cells("size");
  expect(shortNew.y).toBe(shortOld.y);
  expect(await violations(shown)).toEqual([]);
});

test("on a phone, a long value squeezes no key", async () => {
  await page.setViewportSize({ width: 390, height: 844 });
  await compare({ name: LONG, createTime: LONG, enable: 1, size: 1 }, { name: LONG, size: 2 });
  for (const key of [
    ".unchanged th code",
    "[data-open-key=createTime] .pattern",
    "[data-open-key=enable] .pattern",
  ])
    expect((await boxOf(key)).height).toBeLessThan(24);
});

test("the members of a shared wrapper are the top-level rows, and rules keep their whole paths", async () => {
  const server = { zone: "a", title: "x", disks: [{ size: 1 }] };
  await compare(
    { server: { ...server, id: 7 } },
    { server: { ...server, title: "y", disks: [{ size: 2 }] }, wait: true },
  );

  const names = await page.locator(".wrapper code, tbody th code, .question .pattern").allInnerTexts();
  expect(names).toEqual(["id", "server", "title", "disks", "[*].size", "wait (outside server)", "zone"]);

  await shown.after(() => shown.mutability("server.zone").selectOption("immutable"));
  await shown.after(() => shown.mutability("server.disks[*].size").selectOption("increase-only"));
  expect(JSON.parse(await shown.rules())).toEqual({
    "*": { "server.zone": "immutable", "server.disks[*].size": "increase-only" },
  });
});
