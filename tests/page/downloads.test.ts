// The page while the module downloads, and if that fails.
/** @module-tag browser */

import type { Route } from "playwright-core";
import { expect, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open();

test("a slow download says so, and a failed one offers no Retry", async () => {
  const page = await (await site.context()).newPage();
  const held: Route[] = [];
  await page.route(/\/wasm-/, (route) => void held.push(route));
  await page.goto(site.url, { waitUntil: "commit" });

  await page.locator("#new-field").press("Space");
  await page.locator(".progress", { hasText: "Loading…" }).waitFor();

  for (const route of held) await route.abort();
  expect(await page.locator(".failure").innerText()).toMatchSnapshot();
  expect(await page.locator("#retry").count()).toBe(0);
});

test("an element that is removed during the download leaves no worker", async () => {
  const shown = await site.tab();
  const { page } = shown;
  const download = Promise.withResolvers<void>();
  await page.route(/\/wasm-/, (route) => download.promise.then(() => route.continue()));
  await page.goto(site.url, { waitUntil: "commit" });
  await page.locator("#new-field").press("Space");
  await page.locator(".progress", { hasText: "Loading…" }).waitFor();

  await page.locator("why-replace").evaluate((old) => old.replaceWith(document.createElement("why-replace")));
  download.resolve();
  await shown.compare('{"a": 1}', '{"a": 2}');
  await expect.poll(() => page.workers().length).toBe(1);
  await page.unrouteAll();
});
