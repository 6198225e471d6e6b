// The table of two documents is dense, on a desktop and on a phone.
/** @module-tag browser */

import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { init, toFragment } from "whyreplace";
import { PHONE } from "../support/browser/inspector.js";
import { Site, VIEWPORT } from "../support/browser/page.js";

await init();
const site = await Site.open();

const crane = (hoist: object) =>
  JSON.stringify({ name: "quay", terminal_equipment: { gantry_configuration: { hoist } } }, null, 2);
const HOIST = "terminal_equipment.gantry_configuration.hoist";
const OLD = crane({ speed: "2", load: null });
const NEW = crane({ speed: 2, load: 45, brake: { model: "hydraulic", pads: 4 } });

const boxOf = async (locator: Locator) => (await locator.boundingBox()) ?? expect.fail("it is not visible");

test("rows take one line each, below a parent that is named once", async () => {
  const shown = await site.page();
  await shown.compare(OLD, NEW);

  expect(await shown.page.locator("tbody.caption code").allInnerTexts()).toEqual([HOIST]);
  expect(await shown.page.getByRole("rowheader", { name: `${HOIST}.speed` }).count()).toBe(1);
  // Up to three rows get more padding.
  expect((await boxOf(shown.row(`${HOIST}.speed`))).height).toBeLessThan(40);
  expect(await shown.row(`${HOIST}.load`).locator(".type").allInnerTexts()).toEqual(["number"]);
});

test("an added block is compact JSON under New", async () => {
  const shown = await site.page();
  await shown.compare(OLD, NEW);
  const block = shown.row(`${HOIST}.brake`).locator(".value");
  const heading = shown.page.getByRole("columnheader", { name: "New" });

  expect(await block.innerText()).toBe('{"model": "hydraulic", "pads": 4}');
  expect((await boxOf(block)).x).toBeGreaterThanOrEqual((await boxOf(heading)).x);
});

test.each([
  { viewport: VIEWPORT, showsEditors: true },
  { viewport: PHONE, showsEditors: false },
])("a key leads to its editor in a link at $viewport.width px", async ({ viewport, showsEditors }) => {
  const shown = await site.tab();
  await shown.page.setViewportSize(viewport);
  await shown.page.goto(site.url + (await toFragment({ old: OLD, new: NEW })));
  const key = shown.row(`${HOIST}.speed`).locator(".key");
  await key.waitFor();
  expect(await shown.page.locator(".panes").isVisible()).toBe(showsEditors);

  await key.click();
  await shown.page.locator("#new-field:focus").waitFor();
});

test("other input keeps its editors on a phone", async () => {
  const shown = await site.page();
  await shown.page.setViewportSize(PHONE);
  await shown.compare(OLD, NEW);
  expect(await shown.page.locator(".panes").isVisible()).toBe(true);
});

test.each([1440, 900, 390])(
  "at %d px, effects appear with the first answer, which moves no menu",
  async (width) => {
    const shown = await site.page();
    await shown.page.setViewportSize({ ...VIEWPORT, width });
    await shown.compare('{"size": 1, "zone": "a"}', '{"size": 2, "zone": "b"}');
    const effects = shown.page.locator(".effect:visible");
    const heading = shown.page.locator("th.effects > div");
    const layout = async () => {
      const table = await boxOf(shown.page.locator(".pair table"));
      const menu = await boxOf(shown.row("zone").locator("select.mutability"));
      return [menu.x - table.x, menu.y - table.y].map(Math.round);
    };

    const before = await layout();
    expect(await effects.count()).toBe(0);
    expect((await boxOf(heading)).width).toBe(1);

    await shown.after(() => shown.classify("size", "immutable"));
    expect(await effects.allInnerTexts()).toEqual(["Forces replacement", "Updates in place"]);
    expect(await layout()).toEqual(before);
  },
);

test("a table without rows has no headings, until its other keys are unfolded", async () => {
  const shown = await site.page();
  await shown.compare('{"size": 1}', '{"size": 1}');
  const headings = shown.page.getByRole("columnheader");
  expect(await headings.count()).toBe(0);

  await shown.showOtherKeys();
  await expect.poll(() => headings.count()).toBe(6);
});
