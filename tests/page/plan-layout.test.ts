// A plan on a phone, and its accessibility.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PHONE, sharedInspector } from "../support/browser/inspector.js";
import { onDisk, violations } from "../support/browser/page.js";
import { alikePlan, calmPlan, databricksPlan } from "../support/browser/plan.js";

const { shown, page, inspector } = await sharedInspector();

const CASCADE = readFileSync("examples/cascade.json", "utf8");

test.each(["cascade.json", "plan.json"])(
  "the title, cause, fix and first resource fit a phone: %s",
  async (name) => {
    await page.setViewportSize(PHONE);
    await inspector.show(readFileSync(`examples/${name}`, "utf8"));

    for (const part of [".plan-summary h2", ".plan-card h3", ".fix", ".resource"]) {
      const bottom = await page
        .locator(part)
        .first()
        .evaluate((element) => element.getBoundingClientRect().bottom + scrollY);
      expect(bottom, part).toBeLessThanOrEqual(PHONE.height);
    }
  },
);

test("a narrow page does not scroll sideways", async () => {
  await page.setViewportSize({ width: 320, height: 800 });
  await inspector.showRow();
  const { scroll, client } = await page.evaluate(() => ({
    scroll: document.documentElement.scrollWidth,
    client: document.documentElement.clientWidth,
  }));
  expect(scroll).toBeLessThanOrEqual(client);

  // A name has the whole width, and so one line.
  const name = shown.row("partitions").locator("th .path");
  expect(await name.evaluate((name) => new Set([...name.getClientRects()].map(({ y }) => y)).size)).toBe(1);

  // The button beside or below a step's code covers nothing of it.
  const [code, button] = await Promise.all(
    ["pre", "button"].map((part) => page.locator(".plan-card .snippet").first().locator(part).boundingBox()),
  );
  expect(code && button && (code.x + code.width <= button.x || code.y + code.height <= button.y)).toBe(true);
});

const STATES: Record<string, () => Promise<unknown>> = {
  refused: async () => {
    await shown.set({ plan: "not a plan" });
    await page.locator("#plan-problem .problem").waitFor();
  },
  "closed rows": () => inspector.show(CASCADE),
  "open rows": async () => {
    await inspector.show();
    await inspector.openAll();
  },
  "rule controls": async () => {
    await inspector.showRow();
    await inspector.normalize("partitions");
    await expect.poll(inspector.equivalentAddresses).toContain("store_topic.events");
  },
  "a fold": async () => {
    await inspector.show(alikePlan(50));
    await page.locator("[data-member]").first().click();
    await page.locator(".detail").waitFor();
  },
  stacks: async () => {
    const plans = Object.entries({ dev: calmPlan(), test: alikePlan(1), prod: CASCADE });
    await page.getByRole("button", { name: "Plan", exact: true }).click();
    await page
      .locator("#open-files")
      .setInputFiles(plans.map(([name, plan]) => onDisk(`${name}.json`, plan)));
    await inspector.loaded();
    expect(await inspector.texts(".stack-heading code")).toEqual(["prod", "test", "dev"]);
  },
  "a filter and a hidden match": async () => {
    await inspector.show();
    await inspector.filter("Replace").check();
    await inspector.search("events t-1");
    await page.locator(".match").waitFor();
  },
  "no match": async () => {
    await inspector.show();
    await inspector.search("nothing");
    await page.locator(".match-count").waitFor();
  },
  "three sides": () => inspector.showRow(databricksPlan(), "resources.jobs.etl"),
};

test.each(Object.entries(STATES))("axe finds no violation: %s", async (_name, prepare) => {
  await prepare();
  expect(await violations(shown)).toEqual([]);

  await page.setViewportSize(PHONE);
  expect(await violations(shown)).toEqual([]);
});
