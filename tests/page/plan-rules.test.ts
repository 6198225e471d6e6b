// Rules for a plan, and the rule controls of its open rows.
/** @module-tag browser */

import { describe, expect, test } from "vitest";
import { sharedInspector } from "../support/browser/inspector.js";
import { choose } from "../support/browser/page.js";
import { ROWS, TOTALS, terraformPlan } from "../support/browser/plan.js";
import { planOf, replaced } from "../support/plans.js";

const { shown, page, inspector } = await sharedInspector();

const RULES = '{"store_topic": {"partitions": "integer"}}';

describe("rules", () => {
  test("never change planned actions; equivalent values are marked, and undo reverts it", async () => {
    await inspector.showRow();
    const before = [await inspector.totals(), await inspector.filters()];

    await inspector.normalize("partitions");
    await expect
      .poll(inspector.equivalentAddresses)
      .toEqual(["store_topic.orders", "store_view.latest", "store_topic.events"]);
    expect(JSON.parse(await shown.rules())).toEqual(JSON.parse(RULES));
    expect([await inspector.totals(), await inspector.filters()]).toEqual(before);
    expect(await inspector.openAddresses()).toEqual(["store_topic.orders"]);
    await expect.poll(inspector.status).toContain("still replaces");
    expect(await shown.row("partitions").locator(".flag").count()).toBe(1);
    expect(await inspector.texts("[data-dependent] .address")).toEqual(["store_view.latest"]);

    await page.locator("#list").focus();
    await page.keyboard.press("ControlOrMeta+z");
    await expect.poll(inspector.equivalentAddresses).toEqual([]);
  });

  test("keep the order of the rows, and apply to the next plan", async () => {
    await inspector.showRow();
    await inspector.normalize("partitions");
    await expect.poll(inspector.equivalentAddresses).toContain("store_topic.events");
    expect(await inspector.addresses()).toEqual(ROWS);

    const rules = await shown.rules();
    await inspector.paste(terraformPlan(1));
    await expect.poll(inspector.filters).toContain("Update 2");
    expect(await shown.rules()).toBe(rules);
    expect((await inspector.addresses()).slice(0, 5)).toEqual(ROWS.slice(0, 5));
  });

  test("are edited for the open row that has the control", async () => {
    const rules = async () => JSON.parse(await shown.rules());
    await inspector.show(
      planOf([replaced("a.x", "port", '"80"', "80"), replaced("b.x", "port", '"81"', "81")]),
    );
    const [first, second] = [await inspector.open("a.x"), await inspector.open("b.x")];

    await inspector.normalize("port", first);
    await expect.poll(inspector.equivalentAddresses).toEqual(["a.x"]);
    expect(await rules()).toEqual({ a: { port: "integer" } });
    expect(await second.locator(".choices").count()).toBe(0);

    await inspector.expand("port", second);
    expect(await second.getByRole("button", { name: /^Normalize/ }).count()).toBe(1);

    await page.keyboard.press("x");
    await expect.poll(inspector.equivalentAddresses).toEqual(["a.x", "b.x"]);
    expect(Object.keys(await rules())).toEqual(["a", "b"]);
    expect(await inspector.openAddresses()).toEqual(["a.x", "b.x"]);
  });

  test("with a higher cost than the plan's do not explain its action", async () => {
    await inspector.showRow(terraformPlan(), "store_bucket.logs");
    await inspector.expand("days");
    await choose(shown.mutability("days"), "immutable");
    await expect.poll(inspector.status).toContain("not affected");
    expect(await shown.row("days").locator(".flag").count()).toBe(0);
  });

  test("decide between two state exports, which have no planned actions", async () => {
    const resource = {
      urn: "urn:pulumi:dev::shop::acme:index:Topic::orders",
      type: "acme:index:Topic",
      custom: true,
    };
    const state = (partitions: unknown) =>
      JSON.stringify({
        version: 3,
        deployment: { resources: [{ ...resource, id: "t", inputs: { partitions } }] },
      });
    await shown.compare(state("6"), state(6));
    await inspector.open();
    await inspector.normalize("partitions");
    await expect.poll(inspector.status).toBe("Rules changed: UPDATE IN PLACE → NO CHANGE");
  });

  test("for an address override those for its type, and choices edit the matching section", async () => {
    await inspector.show();
    await shown.openOptions();
    await shown.fill("rules", '{"store_topic.events": {}}');
    await inspector.open("store_topic.events");
    await inspector.normalize("partitions");
    await expect
      .poll(async () => JSON.parse(await shown.rules()))
      .toEqual({
        "store_topic.events": { partitions: "integer" },
      });
  });

  test("with an error keep the last result, and show the error", async () => {
    await inspector.showRow();
    await shown.openOptions();
    await shown.fill("rules", "{,}");
    await page.locator("#rules-problem .problem").waitFor();
    expect(await shown.attributes(".staleness", "data-rules")).toEqual(["previous"]);
    await shown.fill("rules", RULES);
    await expect.poll(() => page.locator(".staleness").count()).toBe(0);
  });
});

test("a plan that comes while the rules have an error is shown without them", async () => {
  await shown.openOptions();
  await shown.fill("rules", '{"store_topic": {"partitions": "intger"}}');
  await inspector.paste(terraformPlan());
  const warning = page.locator(".staleness[data-rules=none]");
  await warning.waitFor();
  expect(await inspector.totals()).toBe(TOTALS);
  expect(await page.locator("#rules-problem").innerText()).toContain("integer");
  await shown.fill("rules", '{"store_topic": {"partitions": "intege"}}');
  await expect.poll(() => page.locator("#rules-problem").innerText()).toMatch(/intege\b/);
  expect(await warning.count()).toBe(1);
  await shown.fill("rules", RULES);
  await expect.poll(inspector.equivalentAddresses).toContain("store_topic.events");
  expect(await warning.count()).toBe(0);
});
