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

test("Generate diff() is offered once, beside the verdict", async () => {
  await compare({ size: "1" }, { size: 1 });
  const countIn = (part: string) =>
    page.locator(part).getByRole("button", { name: "Generate diff()" }).count();
  expect([await countIn(".verdict"), await countIn(".pair")]).toEqual([1, 1]);
});

test("the headline counts the differences, and real changes come first in their own color", async () => {
  await compare({ id: 7, port: "80", size: 1 }, { port: 80, size: 2 });
  expect(await shown.title()).toBe("1 changed value, 1 type mismatch, 1 key only in Old");
  expect(await shown.attributes("tbody.row", "data-path")).toEqual(["size", "port"]);
  await expect.poll(() => shown.marks("new")).toEqual(['calm: "port": 80,', 'change: "size": 2']);
});

test("the other keys unfold below the rows, and their button keeps the focus", async () => {
  const names = () => page.locator("tbody th").allInnerTexts();
  await compare({ name: "a", disk: { size: "1", tier: "a" } }, { name: "a", disk: { size: 1, tier: "b" } });
  expect(await names()).toEqual(["disk.tier", "disk.size"]);

  await page.locator("#mutability").press("Enter");
  await expect.poll(names).toEqual(["disk.tier", "disk.size", "name", "disk"]);
  expect(await shown.attributes("#mutability:focus", "aria-expanded")).toEqual(["true"]);
});

test("a readonly element has no disabled control, and no advice to use one", async () => {
  await compare({ id: 7, mode: "a", size: 1 }, { mode: "A", size: 2 });
  await shown.set({ readonly: true });

  await expect.poll(() => page.locator(".pair :is(:disabled, #mutability, .answers)").count()).toBe(0);
  expect(await page.locator(".pair").innerText()).not.toMatch(/mark|resource type/i);
});

test("open keys are gray in the editor", async () => {
  await compare({ id: 7, size: 1 }, { size: 2 });
  await expect.poll(() => shown.marks("old")).toEqual(['ignored: "id": 7,', 'change: "size": 1']);
});

test("an answer moves no row and no menu", async () => {
  const menus = () => Promise.all(["size", "port"].map((key) => boxOf(`[data-path=${key}] .mutability`)));
  await compare({ port: "80", size: 1 }, { port: 80, size: 2 });
  const before = await menus();

  await shown.after(() => shown.classify("port", "immutable"));
  expect(await menus()).toMatchObject(
    before.map(({ x, y }) => ({ x: expect.closeTo(x, -0.5), y: expect.closeTo(y, -0.5) })),
  );
});

test("after an answer, only a new width releases the room that keeps the rows in place", async () => {
  const reservedHeights = () =>
    page.locator("html, .pair .verdict").evaluateAll((all) => all.map((each) => each.style.minHeight));
  const resize = async (width: number, height: number) => {
    await page.setViewportSize({ width, height });
    await page.evaluate(() => new Promise(requestAnimationFrame));
  };
  await resize(390, 844);
  await compare({ port: "80", size: 1 }, { port: 80, size: 2 });
  await shown.after(() => shown.classify("size", "immutable"));
  const reserved = await reservedHeights();
  expect(reserved).not.toEqual(["", ""]);

  // A phone's toolbar appears.
  await resize(390, 780);
  expect(await reservedHeights()).toEqual(reserved);

  await resize(844, 390);
  await expect.poll(reservedHeights).toEqual(["", ""]);
});

test("on a tablet, a key of ordinary length stays on one line beside its menu", async () => {
  await page.setViewportSize({ width: 800, height: 800 });
  await compare({ availabilityZone: "a" }, { availabilityZone: "b" });

  expect(await shown.mutability("availabilityZone").isVisible()).toBe(true);
  expect((await boxOf("[data-path=availabilityZone] th code")).height).toBeLessThan(24);
});

test("a long value spans its row, Old above New", async () => {
  await compare({ name: LONG, size: 1 }, { name: "short", size: 2 });
  const cells = (path: string) =>
    Promise.all([
      boxOf(`[data-path=${path}] [data-label=Old]`),
      boxOf(`[data-path=${path}] [data-label=New]`),
    ]);

  const [old, now] = await cells("name");
  expect(old.width).toBeCloseTo((await boxOf("table")).width, 1);
  expect(now.y).toBeGreaterThanOrEqual(old.y + old.height);
  const [shortOld, shortNew] = await cells("size");
  expect(shortNew.y).toBe(shortOld.y);
  expect(await violations(shown)).toEqual([]);
});

test("on a phone, a long value squeezes no key", async () => {
  await page.setViewportSize({ width: 390, height: 844 });
  await compare({ name: LONG, createTime: LONG, enable: 1, size: 1 }, { name: LONG, size: 2 });
  for (const key of ["[data-open-key=createTime] th code", "[data-open-key=enable] th code"])
    expect((await boxOf(key)).height).toBeLessThan(24);
});

test("the members of a shared wrapper are the top-level rows, and rules keep their whole paths", async () => {
  const server = { zone: "a", title: "x", disks: [{ size: 1 }] };
  await compare(
    { server: { ...server, id: 7 } },
    { server: { ...server, title: "y", disks: [{ size: 2 }] }, wait: true },
  );

  await shown.showOtherKeys();
  const names = await page.locator(".wrapper code, tbody th code").allInnerTexts();
  expect(names).toEqual(["server", "title", "disks[0].size", "wait (outside server)", "id", "zone", "disks"]);

  await shown.after(() => shown.mutability("server.zone").selectOption("immutable"));
  await shown.after(() => shown.mutability("server.disks[*].size").selectOption("increase-only"));
  expect(JSON.parse(await shown.rules())).toEqual({
    "*": { "server.zone": "immutable", "server.disks[*].size": "increase-only" },
  });
});

test("edits that leave the replacement in place get no workaround and no button", async () => {
  await shown.compare(
    '{"network": "vpc-main", "groups": ["web", "ssh"]}',
    '{"network": {"id": "vpc-main", "cidr": "{{resolve:ssm:cidr}}"}, "groups": ["ssh", "web"]}',
    '{"*": {"network": ["ref", "immutable"], "groups": "set"}}',
  );

  expect(await page.locator(".remedy p > b").allInnerTexts()).toEqual(["Fix:"]);
  expect(await page.locator(".remedy button").count()).toBe(0);
});
