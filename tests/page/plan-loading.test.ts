// Rows that arrive in later batches, or on request. Drift always loads on request, so a small plan has such rows. The limit after which
// routine changes do too is tested in plan-document.test.ts.
/** @module-tag browser */

import { describe, expect, test } from "vitest";
import { sharedInspector } from "../support/browser/inspector.js";
import { driftedPlan, ROWS, terraformPlan } from "../support/browser/plan.js";

const { shown, page, inspector } = await sharedInspector();

test("a plan of three batches has every row", async () => {
  await inspector.show(terraformPlan(80));
  expect(await inspector.addresses()).toHaveLength(ROWS.length + 80);
});

test("a search says that its count is incomplete until every row has arrived", async () => {
  const resume = await shown.stall("batch", () => inspector.paste(terraformPlan(30)));
  await inspector.search("store_item.n29");
  await expect.poll(() => inspector.texts(".match-count")).toEqual(["0 matches so far"]);

  await resume();
  await expect.poll(() => inspector.texts(".match-count")).toEqual(["1 match"]);
});

describe("the rows that a batch leaves out", () => {
  const drift = page.locator("[data-kind=drift] .resource");
  const showMore = page.locator("[data-kind=drift] .unloaded button");

  test("load by search", async () => {
    await inspector.show(driftedPlan(3));
    expect(await drift.count()).toBe(0);

    await inspector.search("store_item.n2");
    await expect.poll(inspector.addresses).toEqual(["store_item.n2"]);
    expect(await drift.count()).toBe(1);
  });

  test("load on request, after the first 100 matches", async () => {
    await inspector.show(driftedPlan(103));
    await inspector.search("store_item");
    await expect.poll(inspector.addresses).toHaveLength(100);

    await showMore.click();
    await expect.poll(inspector.addresses).toHaveLength(103);
  });

  test("stay after a rule edit", async () => {
    await inspector.show(driftedPlan(3));
    await showMore.click();
    await expect.poll(() => drift.count()).toBe(3);

    await inspector.normalize("partitions", await inspector.open("store_topic.events"));
    await expect.poll(inspector.equivalentAddresses).toContain("store_topic.events");
    expect(await drift.count()).toBe(3);
  });
});
