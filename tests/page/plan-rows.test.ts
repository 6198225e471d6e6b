// The content of a plan's open rows.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { oneLine, sharedInspector } from "../support/browser/inspector.js";
import { violations } from "../support/browser/page.js";
import { databricksPlan, terraformPlan } from "../support/browser/plan.js";
import { planOf } from "../support/plans.js";
import { REPLACEMENT } from "../support/provider-log.js";

const { shown, page, inspector } = await sharedInspector();

describe("a resource", () => {
  test("opens with its differences, unchanged values and plan details", async () => {
    const detail = await inspector.showRow();
    expect(await shown.rows()).toContain('partitions | "6" string | 6 number | Type mismatch');
    expect(await inspector.texts(".values :is(dt, dd)")).toEqual(["name", '"orders"']);

    await detail.getByText("Plan details").click();
    expect(oneLine(await detail.locator(".facts dl").innerText())).toMatchSnapshot();
  });

  test("links to its root cause, also if the search hides that", async () => {
    const row = await inspector.showRow(terraformPlan(), "store_view.latest");
    await inspector.search("store_view");
    await expect.poll(inspector.addresses).toEqual(["store_view.latest"]);

    await row.locator(".root-cause button").click();
    await expect.poll(inspector.focusedAddresses).toEqual(["store_topic.orders"]);
    expect(await page.getByRole("searchbox").inputValue()).toBe("");
  });

  test("that is created shows its values, and folds the defaults", async () => {
    const after = '{"policy": "AdministratorAccess", "password": "correct horse", "tags": {}}';
    await inspector.showRow(planOf([{ address: "role.ci", actions: ["create"], after }]), "role.ci");
    expect(await inspector.texts(".line:visible")).toEqual([
      '+ policy "AdministratorAccess"',
      "+ password (sensitive value)",
    ]);
    expect(await inspector.texts(".values dt:visible")).toEqual([]);

    await page.locator(".values summary").click();
    expect(await inspector.texts(".values dt:visible")).toEqual(["tags"]);
    expect(await violations(shown)).toEqual([]);
  });

  test("that is swapped in counts an equal document, and shows it when opened", async () => {
    const script = Array.from({ length: 12 }, (_, step) => `hoist crate-${step}`).join("\n");
    const values = (name: string) => JSON.stringify({ name, zone: "north", size: 4, script });
    const plan = planOf([
      { address: "store_disk.orders", actions: ["delete"], before: values("orders") },
      { address: "store_disk.orders_large", actions: ["create"], after: values("orders-large") },
    ]);

    await inspector.show(plan);
    const closed = await page.locator("#list").innerText();
    expect(closed).toContain("(12 unchanged lines hidden)");
    expect(closed).not.toContain("crate-11");

    const opened = await inspector.open("store_disk.orders_large");
    expect(await opened.innerText()).toContain("crate-11");
  });

  test("that drifted is labeled as drift", async () => {
    const plan = terraformPlan().replace('"after":{"name":"K"}', '"after":{"name":"other"}');
    await inspector.show(plan);
    await page.locator("[data-kind=drift] .unloaded button").click();
    const row = await inspector.open("store_key.same");

    expect(await row.locator(".action").innerText()).toBe("drifted");
    expect(await shown.attributes("td", "data-label")).toEqual(["In state", "Live", "Diagnosis"]);
    expect(await shown.rows()).toEqual(['name | "k" | "other" | Details']);
    expect(await row.locator(".fix, .flag, .forcing").count()).toBe(0);
    expect(await inspector.resource("address").locator(".action").innerText()).toBe("output");
  });

  test("has expandable rows, even if both sides look the same", async () => {
    await inspector.showRow(terraformPlan().replace('"partitions":6}', '"partitions":"6"}'));
    await inspector.expand("partitions");
    const row = shown.row("partitions");
    expect(await row.locator(".flag").count()).toBe(1);
    expect(await row.locator(".message").innerText()).toContain("partitions");
    const label = row.locator(".choices label:has(select)").last();
    const [one, two] = [await label.boundingBox(), await label.locator("select").boundingBox()];
    // Its purpose fits on one line.
    expect(one?.height).toBe(two?.height);
  });

  test("has the difference marked inside of long values", async () => {
    const text = (end: string) => `${"x".repeat(500)}${end}${"y".repeat(500)}`;
    const change = { before: { a: text("old") }, after: { a: text("new") }, replace_paths: [["a"]] };
    const resource = { address: "t.a", type: "t", change: { actions: ["delete", "create"], ...change } };
    await inspector.showRow(JSON.stringify({ format_version: "1.2", resource_changes: [resource] }), "t.a");
    expect(await shown.row("a").locator("mark").allInnerTexts()).toEqual(["old", "new"]);
  });
});

describe("a three-way plan", () => {
  const columns = () => page.locator("thead th").allInnerTexts();
  /** The text of a difference's row, up to its class. */
  const values = async (path: string) =>
    (await shown.row(path).locator("td").allInnerTexts()).slice(0, 3).map(oneLine);
  const asked = (path: string) => shown.row(path).locator(".field-action").innerText();

  test("shows the remote value with its type, and the action with its reason", async () => {
    await inspector.showRow(databricksPlan(), "resources.jobs.etl");
    expect((await columns()).slice(0, 4)).toEqual(["Attribute", "Old", "New", "Live"]);
    await page.locator(".differences summary").click();
    const main = 'tasks[task_key="main"]';
    expect([await values(`${main}.retries`), await asked(`${main}.retries`)]).toEqual([
      ["1", "2", '"1" string'],
      "Update in place",
    ]);
    expect([await values(`${main}.run_if`), await asked(`${main}.run_if`)]).toEqual([
      ["not set", "not set", '"ALL_SUCCESS"'],
      "No action (backend_default)",
    ]);
    expect(await asked("tags.team")).toBe("No action (remote_already_set)");

    await inspector.open("resources.pipelines.flow");
    expect(await asked("storage")).toBe("Replace (immutable)");
  });

  test("expands the remote value separately", async () => {
    await inspector.showRow(databricksPlan(), "resources.jobs.etl");
    await shown.row("description").locator('td[data-label="Live"]').getByRole("button").click();
    await expect.poll(async () => (await values("description"))[2]).toBe(`"${"z".repeat(300)}"`);
    expect((await values("description"))[0]).toMatch(/… \d+ more characters/);
  });

  test("loses the remote column when a two-way plan follows", async () => {
    await inspector.showRow(databricksPlan(), "resources.jobs.etl");
    await inspector.showRow();
    expect((await columns()).slice(0, 4)).toEqual(["Attribute", "Old", "New", "Diagnosis"]);
    expect(await page.locator(".field-action").count()).toBe(0);
  });
});

test("a provider log is shown as a collapsible RPC trace", async () => {
  await inspector.paste(REPLACEMENT);
  await inspector.open();
  const lines = page.locator(".trace li");
  await expect.poll(() => lines.count()).toBe(5);
  expect((await lines.allInnerTexts()).map(oneLine).slice(0, 2)).toMatchSnapshot();
  expect(await violations(shown)).toEqual([]);
  await page.locator(".trace summary").click();
  expect(await lines.first().isVisible()).toBe(false);
});

describe("a change without a table row", () => {
  test("stays visible beside the table", async () => {
    const urn = "urn:pulumi:prod::shop::store:index:Queue::jobs";
    const state = (provider: string, size: number) => ({
      urn,
      type: "store:index:Queue",
      custom: true,
      inputs: { size },
      provider: `urn:pulumi:prod::shop::pulumi:providers:store::${provider}::1`,
    });
    const step = { op: "replace", urn, oldState: state("east", 1), newState: state("west", 2) };
    await inspector.show(JSON.stringify({ steps: [step] }));
    await inspector.open();

    expect(await shown.attributes("tbody.row", "data-path")).toEqual(["size"]);
    expect(await inspector.texts(".line-path:visible")).toEqual(["~ provider"]);
  });

  test("is listed once if there is no table", async () => {
    const names = ["Delay", "Size"];
    const ResourceChange = {
      Action: "Modify",
      LogicalResourceId: "Jobs",
      ResourceType: "Custom::Queue",
      Replacement: "False",
      Details: names.map((Name) => ({
        Target: { Attribute: "Properties", Name, RequiresRecreation: "Never" },
        Evaluation: "Static",
        ChangeSource: "DirectModification",
      })),
    };
    await inspector.show(
      JSON.stringify({ StackName: "shop", Changes: [{ Type: "Resource", ResourceChange }] }),
    );
    await inspector.open();

    expect(await inspector.texts(".line-path:visible")).toEqual(names.map((name) => `~ ${name}`));
  });
});

test("the table names the unknown members of a block", async () => {
  const values = { before: '{"disk": null}', after: '{"disk": [{}]}' };
  const change = { after_unknown: '{"disk": [{"size": true}]}' };
  await inspector.showRow(planOf([{ address: "t.a", actions: ["update"], ...values, change }]), "t.a");

  expect(await inspector.texts("[data-label=New] .value")).toEqual(['[{"size": (known after apply)}]']);
});

test("a value that the input omits is not offered as a secret", async () => {
  const file = new URL("../cli/cases/inputs/hidden-values/unprinted-cdk-value.txt", import.meta.url);
  await inspector.show(readFileSync(file, "utf8"));
  await inspector.open();

  expect(await inspector.texts("[data-label=New]")).toEqual(["(value not shown)"]);
});
