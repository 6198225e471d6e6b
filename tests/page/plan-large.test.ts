import { expect, test } from "vitest";
import { sharedInspector } from "../support/browser/inspector.js";
import { onDisk } from "../support/browser/page.js";
import { ROWS, terraformPlan } from "../support/browser/plan.js";

const { page, inspector } = await sharedInspector();

const rowCount = () => page.locator("#list").evaluate((list) => list.querySelectorAll(".resource").length);

test("a long plan has every row", { tags: "feature" }, async () => {
  await inspector.show(terraformPlan(300));
  expect(await rowCount()).toBe(ROWS.length + 300);
});

test("of 20,000 changes, the routine ones load by search or on request", {
  tags: "slow",
  timeout: 240_000,
}, async () => {
  const search = page.locator("#search");
  const file = onDisk("plan.json", terraformPlan(20_000));
  await page.locator("#new-file").setInputFiles(file);
  await page.locator("#list[aria-busy=false]").waitFor({ timeout: 90_000 });
  // The output is not routine.
  expect(await rowCount()).toBe(3_001);

  await search.fill("n19999");
  await expect.poll(inspector.addresses).toEqual(["store_item.n19999"]);

  await search.fill("n149");
  await expect.poll(inspector.addresses).toHaveLength(100);
  await page.locator("[data-kind=section] .unloaded button").click();
  await expect.poll(inspector.addresses).toHaveLength(111);

  const loaded = await rowCount();
  await search.fill("store_topic.events");
  await inspector.compareAs("partitions", "integer", await inspector.open("store_topic.events"));
  await expect.poll(inspector.equivalentAddresses, { timeout: 90_000 }).toContain("store_topic.events");
  expect(await rowCount()).toBe(loaded);
});
