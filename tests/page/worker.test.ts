// The page copes with a worker that is busy, has crashed or cannot start.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

test("a newer run replaces a running one", async () => {
  await shown.stall("analyze", () => shown.set({ old: "[1]", new: "[2]", type: "" }));
  const stalled = shown.page.workers();
  const told = await shown.compare('{"a": 1}', '{"a": 2}', '{"*": {"a": "immutable"}}');
  expect(told.verdict.replaces).toEqual(["a"]);
  await expect.poll(() => shown.page.workers().filter((each) => stalled.includes(each)).length).toBe(0);
  expect(await shown.rows()).toEqual(["a | 1 | 2 | Changed"]);
});

test("a crashed worker is replaced, and its report is rebuilt", async () => {
  const worker = shown.page.workers().at(-1);
  await worker?.evaluate(() => {
    setTimeout(() => {
      throw new Error("an end that the test wanted");
    });
  });
  // A replacement worker may already be running for a newer request.
  await expect.poll(() => shown.page.workers().some((each) => each === worker)).toBe(false);
  const told = await shown.after(() => shown.classify("partitions", "immutable"));
  expect(told.counts).toMatchObject({ real: 0, spurious: 3 });
  shown.faults.splice(0);
});

test("a page that blocks WebAssembly shows an error", async () => {
  await shown.page.route(site.url, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll(" 'wasm-unsafe-eval'", "") });
  });
  await shown.page.goto("about:blank");
  await shown.page.goto(site.url);
  await shown.page.getByRole("alert").waitFor();
  expect(await shown.page.getByRole("alert").innerText()).toContain("WebAssembly");
  shown.faults.splice(0);
});
