// Filters and search, which only hide the rows of a plan.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { sharedInspector } from "../support/browser/inspector.js";
import { alikePlan, ROWS } from "../support/browser/plan.js";
import { root } from "../support/cascades.js";
import { planOf, replaced, updated } from "../support/plans.js";

const { page, inspector } = await sharedInspector();

describe("filters", () => {
  test("do not claim to count the unchanged resources that Pulumi omits", async () => {
    await inspector.show(`Previewing update (dev):
     Type                 Name      Plan
     pulumi:pulumi:Stack  shop-dev
 +   ├─ aws:sqs:Queue     jobs      create
 +   └─ aws:sqs:Queue     mail      create

Resources:
    + 2 to create
    7 unchanged
`);
    expect(await inspector.filters()).toEqual(["All", "Create 2", "Listed as unchanged 1"]);
  });

  test("have counts, and show unchanged resources only on request", async () => {
    await inspector.show();
    expect(await inspector.filters()).toEqual([
      "All",
      "Replace 4",
      "Destroy 1",
      "Update 1",
      "Create 1",
      "Unchanged 1",
      "Drift 1",
      "Outputs 1",
      "Avoidable 3",
    ]);

    for (const [name, expected] of [
      ["Avoidable", ["store_topic.orders", "store_view.latest", "store_topic.events"]],
      ["Destroy", ["store_key.gone"]],
      ["Drift", ["store_key.same"]],
      ["outputs", ["address"]],
      ["unchanged", ["store_key.same"]],
    ] as const) {
      await inspector.filter(name).check();
      await expect.poll(inspector.addresses, { message: name }).toEqual(expected);
    }
    await expect.poll(inspector.status).toBe("1 match");
  });

  test("count avoidable changes as the summary of the other outputs does", async () => {
    const update = updated("c.c", '{"size": "1"}', '{"size": 1}');
    const real = replaced("b.b", "name", '"a"', '"b"');
    await inspector.showRow(planOf([replaced("a.a", "port", '"80"', "80"), real, update]), "a.a");
    expect((await inspector.filters()).at(-1)).toBe("Avoidable 1");
    await inspector.paste(planOf([real, update]));
    await expect.poll(async () => (await inspector.filters()).at(-1)).toBe("Avoidable updates 1");
  });

  test("find the resources whose data is not copied", async () => {
    await inspector.paste(readFileSync("examples/tool-plan.json", "utf8"));
    await inspector.filter("Data not copied").check();
    await expect.poll(inspector.addresses).toEqual(["orders"]);
    expect(await inspector.filters()).toContain("Data not copied 1");
  });

  test("are not offered for a single change", async () => {
    await inspector.showRow(alikePlan(0), "store_net.main");
    expect(await page.locator(".filters, #search").count()).toBe(0);
  });
});

test.each([
  ["search", () => inspector.search("store_item")],
  ["filter", () => inspector.filter("Update").check()],
])("a %s that starts far down shows its first result", async (_, narrow) => {
  const items = Array.from({ length: 80 }, (_, at) =>
    updated(`store_item.n${at}`, `{"k${at}": 1}`, `{"k${at}": 2}`),
  );
  await inspector.show(planOf([root("t.first"), ...items]));
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await narrow();

  await expect.poll(inspector.addresses).toHaveLength(items.length);
  const [first = ""] = await inspector.addresses();
  expect(await inspector.isInView(first)).toBe(true);
});

describe("search", () => {
  test("finds addresses, attributes and unmasked values", async () => {
    await inspector.show();

    for (const [query, expected] of [
      ["STORE_topic renam", ["store_topic.renamed"]],
      ["days 30", ["store_bucket.logs"]],
      ["horse", []],
      ['"y"', ["address"]],
      ["", ROWS],
    ] as const) {
      await inspector.search(query);
      await expect.poll(inspector.addresses, { message: query }).toEqual(expected);
    }
  });

  test("names the attribute of a match that the closed row does not show", async () => {
    await inspector.show(
      planOf([updated("db.a", '{"port": 5432, "size": 1}', '{"port": 5432, "size": 2}'), root("t.b")]),
    );
    await inspector.search("5432");

    await expect.poll(inspector.addresses).toEqual(["db.a"]);
    expect(await inspector.texts(".match code")).toEqual(["port"]);
  });

  test("combines with a filter", async () => {
    await inspector.show();
    await inspector.search("store_key");
    await inspector.filter("Create").check();

    await expect.poll(inspector.addresses).toEqual(["store_key.fresh"]);
  });
});

test("a filter that hides every match says so, and a fold counts the members that it shows", async () => {
  await inspector.show(alikePlan(12));
  await inspector.search("store_host.n7");
  await expect.poll(() => inspector.texts(".fold .subject > b")).toEqual(["1 of 12 resources"]);

  await inspector.show();
  await inspector.filter("Destroy").check();
  await inspector.search("store_bucket");
  await page.getByRole("button", { name: "Show them" }).click();
  await expect.poll(inspector.addresses).toEqual(["store_bucket.logs"]);
});

test("a saved report says why a search may find nothing, and can open the plan", async () => {
  const plan = planOf(
    ["a", "b"].map((name) => updated(`t.${name}`, '{"n": 1, "team": "atlas"}', '{"n": 2, "team": "atlas"}')),
  );
  const caveat = page.locator("#list").getByText("A saved report has no unchanged values.");
  await inspector.show(JSON.stringify(review(plan)));
  await inspector.search("atlas");
  await caveat.waitFor();

  await page
    .locator("#open-files")
    .setInputFiles({ name: "plan.json", mimeType: "", buffer: Buffer.from(plan) });
  await page.locator(".source.saved").waitFor({ state: "detached" });
  await inspector.search("nowhere");
  await expect.poll(() => inspector.texts(".match-count")).toEqual(["0 matches"]);
  expect(await caveat.count()).toBe(0);
});
