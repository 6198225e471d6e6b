// The page with a whole plan: the summary, the resource list and navigation.
/** @module-tag thorough */

import { readFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { choose, onDisk, Site, violations } from "../browser/page.js";
import { alikePlan, calmPlan, databricksPlan, terraformPlan } from "../browser/plan.js";
import { cascadePlan, root, wordOf } from "../support/cascades.js";
import { planOf, replaced, updated } from "../support/plans.js";
import { REPLACEMENT } from "../support/provider-log.js";

// The tests share a page, so that leftover state from one plan would break the next.
const site = await Site.open();
const shown = await site.page();

beforeEach(async () => {
  await shown.clear();
  await shown.page.locator(".empty").waitFor();
});

/** Pastes text into the page, outside any field unless one is named. */
async function paste(text: string, field = "") {
  await shown.page.evaluate(
    ([text, field]) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text", text);
      const root = document.querySelector("why-replace")?.shadowRoot;
      const target = field === "" ? document.body : (root?.querySelector(field) ?? document.body);
      const how = { clipboardData, bubbles: true, composed: true, cancelable: true };
      target.dispatchEvent(new ClipboardEvent("paste", how));
    },
    [text, field] as const,
  );
}

/** Opens a plan, and one of its replacements. */
async function open(plan = terraformPlan(), address = "store_topic.orders") {
  await paste(plan);
  await expect.poll(detailed).not.toBe("");
  await shown.page.locator("#list li", { hasText: address }).first().click();
  await expect.poll(detailed).toBe(address);
}

/** Adds a normalizer for a property. */
async function judge(path: string, word: string) {
  await lookInto(path);
  await choose(shown.comparison(path), word);
}

const openRules = () => shown.openOptions();

const oneLine = (text: string) => text.replace(/\s+/g, " ").trim();

/** The totals, which follow the headline if that names the causes. */
const title = async () =>
  oneLine(await shown.page.locator(".plan-summary :is(h2, .totals)").last().innerText());
/** The text of each resource row. */
const listed = async () => (await shown.page.locator("#list li").allInnerTexts()).map(oneLine);
const causes = () => shown.page.locator("#list .cause code").allInnerTexts();
const HEADLINE = "Plan: 1 to create, 1 to update, 4 to replace, 1 to destroy";
const ORDER = [
  "store_topic.orders",
  "store_key.gone",
  "store_topic.events",
  "store_topic.renamed",
  "store_bucket.logs",
  "store_key.fresh",
];
const AVOIDABLE = ["store_topic.orders", "store_topic.events"];
const addresses = () => shown.page.locator("#list .name").allInnerTexts();
const filters = async () => (await shown.page.locator(".filter").allInnerTexts()).map(oneLine);
const filter = (name: string) => shown.page.getByRole("radio", { name });
const chosen = () => shown.page.locator("#list [aria-selected=true] .name").innerText();
/** The address of the resource whose differences are shown. */
const detailed = () => shown.page.locator(".detail .address code").innerText();
/** Expands a difference, which shows its values and rule choices. */
const lookInto = async (path: string) => {
  await shown.row(path).locator("button.class").click();
  await shown.row(path).locator(".choices").waitFor();
};
const focused = () =>
  shown.page.evaluate(() => {
    const element = document.querySelector("why-replace")?.shadowRoot?.activeElement;
    return element?.id || element?.getAttribute("aria-label") || element?.tagName;
  });
const status = () => shown.page.locator("#status").innerText();

const RULES = '{"store_topic": {"partitions": "integer"}}';

describe("a plan is loaded", () => {
  test("from a paste anywhere, and leads with its destructive changes", { tags: "feature" }, async () => {
    await open();
    expect(await title()).toBe(HEADLINE);
    expect(await shown.attributes(".format", "data-format")).toEqual(["terraform-plan"]);
    expect(await shown.field("old").count()).toBe(0);
    await expect.poll(status).toContain(HEADLINE);
    await expect
      .poll(() => shown.page.locator("#list li:has([data-badge=avoidable]) .name").allInnerTexts())
      .toEqual(AVOIDABLE);
    expect(await shown.page.locator(".plan-summary .causes").innerText()).toBe(
      "3 causes explain 4 of 5 destructive changes",
    );
    expect([...(await shown.page.locator(".alert").allInnerTexts()), ...(await listed())]).toMatchSnapshot();
  });

  test.each(["#old-field", "#new-field"])("from a paste into %s", async (field) => {
    await paste(terraformPlan(), field);
    await shown.page.locator("#list").waitFor();
    await shown.page.getByRole("button", { name: "Old and new" }).click();
    expect(await shown.text("old")).toBe("");
    expect(await shown.text("new")).toBe("");
  });

  test("from a file, whose name is shown until another document replaces it", {
    tags: "feature",
  }, async () => {
    const file = (name: string, text: string) => ({ name, mimeType: "text/json", buffer: Buffer.from(text) });
    await shown.page.locator("#new-file").setInputFiles(file("plan.json", terraformPlan()));
    await shown.page.locator("#list").waitFor();
    expect(await shown.page.locator(".source strong").innerText()).toBe("plan.json");
    await shown.page.locator("#open-files").setInputFiles(file("more.json", terraformPlan(20)));
    await expect.poll(filters).toContain("Update 21");
    await shown.page.locator("#open-files").setInputFiles(file("old.json", '{"a": 1}'));
    await expect.poll(() => shown.text("old")).toBe('{"a": 1}');
    expect(await shown.page.locator(".source").count()).toBe(0);
  });

  test("and closed: the earlier documents return", async () => {
    await shown.field("old").fill('{"a": 1}');
    await shown.after(() => shown.field("new").fill('{"a": 2}'));
    await open();
    const left = await shown.after(() => shown.page.getByRole("button", { name: "Old and new" }).click());
    expect([left.verdict.action, await shown.text("new")]).toEqual(["update", '{"a": 2}']);
  });

  test("from a paste while the page still starts", async () => {
    const context = await site.context();
    const page = await context.newPage();
    await page.addInitScript((plan) => {
      const paste = () => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text", plan);
        const how = { clipboardData, bubbles: true, composed: true, cancelable: true };
        document.body.dispatchEvent(new ClipboardEvent("paste", how));
      };
      void customElements.whenDefined("why-replace").then(() => requestAnimationFrame(paste));
    }, terraformPlan());
    await page.goto(site.url);
    await page.locator("#list li").first().waitFor();
    expect(await page.locator(".source strong").innerText()).toBe("Pasted text");
    await context.close();
  });

  test("but a pair stays a pair", async () => {
    await paste('{"partitions": "6"}');
    await expect.poll(() => shown.text("old")).toBe('{"partitions": "6"}');
    const told = await shown.after(() => paste('{"partitions": 6}'));
    expect(told.counts.real).toBe(1);
  });
});

describe("the list", () => {
  test("has filters with counts, and hides and counts no-ops", { tags: "feature" }, async () => {
    await open();
    expect(await filters()).toEqual([
      "All 7",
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
      ["Avoidable", AVOIDABLE],
      ["Destroy", ["store_key.gone"]],
      ["Drift", ["store_key.same"]],
      ["outputs", ["address"]],
      ["unchanged", ["store_key.same"]],
    ] as const) {
      await filter(name).check();
      await expect.poll(addresses, { message: name }).toEqual(expected);
    }
    await expect.poll(status).toBe("1 result");
  });

  test("is searched by address, attribute and unmasked value", { tags: "feature" }, async () => {
    await open();
    const search = shown.page.getByRole("searchbox");
    await search.fill("STORE_topic renam");
    await expect.poll(addresses).toEqual(["store_topic.renamed"]);
    expect(await filters()).toEqual(["All 1", "Replace 1"]);
    await search.fill("days 30");
    await expect.poll(detailed).toBe("store_bucket.logs");
    await search.fill("horse");
    await shown.page.locator(".resources .waiting").waitFor();
    await search.fill("");
    await expect.poll(addresses).toEqual(ORDER);
  });

  test("has pages when it is long, and every row is counted", { tags: "feature" }, async () => {
    await open(terraformPlan(300));
    const page = async () => oneLine(await shown.page.locator(".pages").innerText());
    expect(await page()).toBe("Previous 1–100 of 306 Next");
    await shown.page.getByRole("button", { name: "Next" }).click();
    await expect.poll(page).toBe("Previous 101–200 of 306 Next");
    expect((await addresses())[0]).toBe("store_item.n95");
    await shown.page.locator("#list").focus();
    await shown.page.keyboard.press("End");
    await expect.poll(chosen).toBe("store_key.fresh");
    expect(await page()).toBe("Previous 301–306 of 306 Next");
    expect(
      await shown.page
        .locator("#list [aria-selected=true]")
        .evaluate((row) => [row.ariaPosInSet, row.ariaSetSize]),
    ).toEqual(["306", "306"]);
    await shown.page.keyboard.press("Home");
    await expect.poll(chosen).toBe(ORDER[0]);
  });

  test("stays sorted by severity, whatever the rules are", async () => {
    await paste(terraformPlan());
    await expect.poll(detailed).toBe("store_topic.orders");
    expect([await addresses(), await chosen()]).toEqual([ORDER, "store_topic.orders"]);
    await judge("partitions", "integer");
    await expect.poll(async () => (await listed())[0]).toContain("equivalent by your rules");
    expect(await addresses()).toEqual(ORDER);
    const rules = await shown.rules();
    await paste(terraformPlan(1));
    await expect.poll(filters).toContain("Update 2");
    expect(await shown.rules()).toBe(rules);
    expect((await addresses()).slice(0, 5)).toEqual(ORDER.slice(0, 5));
  });

  test("has one row for a cause, and a search finds its dependents", async () => {
    await open(alikePlan(200), "store_net.main");
    expect(await listed()).toEqual([expect.stringMatching(/^store_net\.main.*201 to replace/)]);
    await shown.page.getByRole("searchbox").fill("store_host.n42");
    await expect.poll(detailed).toBe("store_host.n42");
    expect(await listed()).toEqual([expect.stringMatching(/^store_net\.main.*Affects store_host\.n42/)]);
  });

  test("has one row for an edit, which opens with its unusual value", { tags: "feature" }, async () => {
    const cidr = (index: number) => (index === 3 ? "172.16.0.0/12" : `10.1.${index}.0/24`);
    const rules = [0, 1, 2, 3, 4].map((index) =>
      updated(`rule.r${index}`, '{"cidr": "x"}', `{"cidr": "${cidr(index)}"}`),
    );
    await paste(planOf(rules));
    await expect.poll(detailed).toBe("rule.r3");
    expect(await addresses()).toEqual(["rule.r* ×5"]);
    await shown.page.locator(".members").getByRole("button", { name: "rule.r1" }).click();
    await expect.poll(detailed).toBe("rule.r1");
    expect(await violations(shown)).toEqual([]);
  });

  test.each([
    [4, false],
    [30, true],
  ])("with %i more rows is whole on a phone, or says that it scrolls", async (more, scrolls) => {
    await open(terraformPlan(more));
    const cue = shown.page.locator(".resources .scroll-cue");
    expect(await cue.isVisible()).toBe(false);
    await shown.page.setViewportSize({ width: 390, height: 844 });
    const isClipped = await shown.page
      .locator("#list")
      .evaluate((list) => list.scrollHeight > list.clientHeight);
    const hasCue = await cue.isVisible();
    await shown.page.setViewportSize({ width: 1280, height: 900 });
    expect([isClipped, hasCue]).toEqual([scrolls, scrolls]);
  });

  test("counts avoidable changes as the summary of the other outputs does", async () => {
    const update = updated("c.c", '{"size": "1"}', '{"size": 1}');
    const real = replaced("b.b", "name", '"a"', '"b"');
    await open(planOf([replaced("a.a", "port", '"80"', "80"), real, update]), "a.a");
    expect((await filters()).at(-1)).toBe("Avoidable 1");
    await paste(planOf([real, update]));
    await expect.poll(async () => (await filters()).at(-1)).toBe("Avoidable updates 1");
  });

  test("labels a cause that the plan does not state", async () => {
    await open(terraformPlan(), "store_key.gone");
    for (const cause of ["#list [aria-selected=true] .cause", ".detail .cause"])
      expect(await shown.page.locator(cause).innerText()).toMatch(/^Cause: Not stated/);
  });

  test("has no filters or search for a single change", async () => {
    await open(alikePlan(0), "store_net.main");
    expect(await shown.page.locator(".filters, #search").count()).toBe(0);
  });
});

test("repeated errors are one counted entry, which lists each position", async () => {
  const plan = JSON.parse(terraformPlan());
  for (let index = 0; index < 20; index += 1)
    plan.resource_changes.push({
      address: `t.n${index}`,
      type: "t",
      name: `n${index}`,
      change: { actions: [] },
    });
  await open(JSON.stringify(plan, null, 1));
  const errors = shown.page.locator(".notes [data-severity=error]");
  expect([await errors.count(), await errors.locator("li:visible").count()]).toEqual([1, 0]);
  await errors.locator("summary", { hasText: "19" }).click();
  expect(new Set((await errors.innerText()).match(/line \d+/g)).size).toBe(20);
  expect(await violations(shown)).toEqual([]);
});

describe("the text of cdk diff", () => {
  test("is a plan whose cascade names constructs", { tags: "feature" }, async () => {
    await paste(readFileSync("tests/corpus/cdk-diff/cascade.txt", "utf8"));
    await shown.page.locator(".cascade .node").first().waitFor();
    expect(await shown.attributes(".format", "data-format")).toEqual(["cdk-diff"]);
    expect(await shown.page.locator(".cascade .node").allInnerTexts()).toMatchSnapshot();
  });

  test("does not call a value that it omits unset", async () => {
    await paste(`Stack Shop
Resources
[~] AWS::RDS::DBInstance Database DatabaseB269D8BB replace
 └─ [~] StorageEncrypted (requires replacement)
`);
    await shown.row("StorageEncrypted").waitFor();
    const cells = await shown.row("StorageEncrypted").locator("td").allInnerTexts();
    expect(cells.map(oneLine)).toEqual(["(values not shown)", "Omitted from the input"]);
  });
});

describe("a cascade", () => {
  const hostile = "<img src=x onerror=alert(1)>";
  const plan = cascadePlan([root("t.a")], {
    "t.b": ["t.a"],
    [`t.${hostile}`]: ["t.a"],
    "aws_dynamodb_table.d": ["t.b", `t.${hostile}`],
  });
  const nodes = shown.page.locator(".cascade .node");

  test("is a graph from left to right, in which data loss is marked and names are text", {
    tags: "feature",
  }, async () => {
    await open(plan, "t.a");
    expect(await nodes.allInnerTexts()).toEqual([
      "-/+ t.a",
      "-/+ t.b",
      "data loss\n-/+ aws_dynamodb_table.d",
      `-/+ t.${hostile}`,
    ]);
    const [a = 0, b = 0, d = 0] = await nodes.evaluateAll((all) =>
      all.map((node) => node.getBoundingClientRect().x),
    );
    expect([a < b, b < d]).toEqual([true, true]);
    expect(await shown.page.locator(".cascade .arrow").count()).toBe(4);
    expect(await shown.page.locator(".cascade img").count()).toBe(0);
    expect(await violations(shown)).toEqual([]);
  });

  test("has a list that names every parent, and its nodes work with the keyboard", async () => {
    await open(plan, "t.a");
    await shown.page.getByRole("checkbox", { name: "Show as a list" }).check();
    expect(await shown.page.locator(".cascade svg").isVisible()).toBe(false);
    expect((await shown.page.locator(".cascade li").allInnerTexts()).map(oneLine)).toMatchSnapshot();
    for (const key of ["Tab", "Tab", "Enter"]) await shown.page.keyboard.press(key);
    await expect.poll(detailed).toBe("t.b");
    expect(await shown.page.locator(".cascade .node:focus").getAttribute("aria-current")).toBe("true");
    await shown.page.getByRole("checkbox", { name: "Show as a list" }).uncheck();
  });

  test("names its nodes without the action's symbol, and tells long names apart", async () => {
    const long = (middle: string) => `t.${"long_".repeat(6)}${middle}${"_name".repeat(6)}`;
    await open(cascadePlan([root("t.a")], { [long("one")]: ["t.a"], [long("two")]: [long("one")] }), "t.a");
    for (const name of [/^t\.a$/, /^t\.long.*one/, /^t\.long.*two/])
      expect(await shown.page.locator(".cascade").getByRole("button", { name }).count()).toBe(1);
  });

  test("leads to another root through its node", async () => {
    await open(cascadePlan([root("t.a"), root("t.b", '"82"')], { "t.c": ["t.a", "t.b"] }), "t.a");
    await shown.page.locator(".node[data-external]").click();
    await expect.poll(chosen).toBe("t.b");
  });

  test("of 1,000 resources renders 40 nodes and counts the rest", async () => {
    const name = (index: number) => `t${wordOf(index)}.x`;
    const parents = Array.from({ length: 1000 }, (_, index) => [
      name(index + 1),
      [name(index >> 2), name(index >> 3)],
    ]);
    const file = onDisk("plan.json", cascadePlan([root(name(0))], Object.fromEntries(parents)));
    await shown.page.locator("#new-file").setInputFiles(file);
    await expect.poll(() => nodes.count()).toBe(40);
    await nodes.nth(1).click();
    await expect.poll(detailed).toBe(name(1));
    expect(await shown.page.locator(".cascade .omitted").innerText()).toContain("961");
  });
});

describe("a resource", () => {
  test("is shown with its cause, fixes and affected resources", { tags: "feature" }, async () => {
    await open();
    const detail = shown.page.locator(".detail");
    expect(oneLine(await detail.locator(".verdict").innerText())).toMatchSnapshot();
    expect(await shown.rows()).toContain('partitions | "6" string | 6 number | Type mismatch');
    await detail.getByText("Plan details").click();
    expect(oneLine(await detail.locator(".facts dl").innerText())).toMatchSnapshot();
    await shown.page.getByRole("searchbox").fill("topic.orders");
    await expect.poll(addresses).toEqual(["store_topic.orders"]);
    await detail.getByRole("button", { name: "store_view.latest" }).click();
    await expect.poll(detailed).toBe("store_view.latest");
    expect(await chosen()).toBe("store_topic.orders");
    // A cascade is fixed at its root.
    await detail.locator(".root-cause").getByRole("button", { name: "store_topic.orders" }).click();
    await expect.poll(detailed).toBe("store_topic.orders");
  });

  test("that is created shows its values, and folds the defaults", { tags: "feature" }, async () => {
    const after = '{"policy": "AdministratorAccess", "password": "correct horse", "tags": {}}';
    await open(planOf([{ address: "role.ci", actions: ["create"], after }]), "role.ci");
    const rows = () => shown.page.locator(".values tr:visible").allInnerTexts();
    expect((await rows()).map(oneLine)).toEqual([
      'policy "AdministratorAccess"',
      "password (sensitive value)",
    ]);
    await shown.page.getByText("Other attributes").click();
    expect(await rows()).toHaveLength(3);
    expect(await violations(shown)).toEqual([]);
  });

  test("that drifted is labeled as drift", { tags: "feature" }, async () => {
    await open(terraformPlan().replace('"after":{"name":"K"}', '"after":{"name":"other"}'));
    await filter("Drift").check();
    await expect.poll(detailed).toBe("store_key.same");
    expect(await shown.page.locator(".address .action").innerText()).toBe("drifted");
    expect(await shown.attributes("td", "data-label")).toEqual(["In state", "Live", "Diagnosis"]);
    expect(await shown.rows()).toEqual(['name | "k" | "other" | Changed']);
    expect(await shown.page.locator(".advice, .flag").count()).toBe(0);
    await expect.poll(causes).toEqual(["name", '"k"', '"other"']);
    await filter("outputs").check();
    await expect.poll(detailed).toBe("address");
    expect(await shown.page.locator(".address .action").innerText()).toBe("output");
  });

  test("has fixes that are copied verbatim", { tags: "feature" }, async () => {
    await open();
    const step = shown.page.locator(".advice .snippet").first();
    const code = 'resource "store_topic" "orders" {\n  partitions = "6"\n}';
    expect((await step.locator("code").innerText()).trim()).toBe(code);
    await step.getByRole("button", { name: "Copy" }).click();
    await expect.poll(status).toBe("Copied");
    expect(await shown.page.evaluate(() => navigator.clipboard.readText())).toBe(code);
  });

  test("has expandable rows, even if both sides look the same", async () => {
    await open(terraformPlan().replace('"partitions":6}', '"partitions":"6"}'));
    await lookInto("partitions");
    const row = shown.row("partitions");
    expect(await row.locator(".flag").count()).toBe(1);
    expect(await row.locator(".message").innerText()).toContain("partitions");
    const label = row.locator(".choices label").last();
    const [one, two] = [await label.boundingBox(), await label.locator("select").boundingBox()];
    // Its purpose fits on one line.
    expect(one?.height).toBe(two?.height);
  });

  test("has the difference marked inside of long values", async () => {
    const text = (end: string) => `${"x".repeat(500)}${end}${"y".repeat(500)}`;
    const change = { before: { a: text("old") }, after: { a: text("new") }, replace_paths: [["a"]] };
    const resource = { address: "t.a", type: "t", change: { actions: ["delete", "create"], ...change } };
    await open(JSON.stringify({ format_version: "1.2", resource_changes: [resource] }), "t.a");
    expect(await shown.row("a").locator("mark").allInnerTexts()).toEqual(["old", "new"]);
  });

  test("masks its secrets again when another one is shown", async () => {
    await open();
    const choose = (address: string) => shown.page.locator("#list li", { hasText: address }).click();
    await choose("store_bucket.logs");
    await expect.poll(detailed).toBe("store_bucket.logs");
    const detail = shown.page.locator(".detail");
    expect(await detail.innerText()).not.toMatch(/horse|staple/);
    await shown.row("password").getByRole("button", { name: "Show" }).first().click();
    await expect.poll(() => detail.innerText()).toMatch(/correct horse[\s\S]*battery staple/);
    await shown.page.getByRole("searchbox").fill("days");
    await expect.poll(addresses).toEqual(["store_bucket.logs"]);
    expect((await listed()).join()).not.toMatch(/horse|staple/);
    await shown.page.getByRole("searchbox").fill("");
    await choose("store_key.gone");
    await expect.poll(detailed).toBe("store_key.gone");
    await choose("store_bucket.logs");
    await expect.poll(detailed).toBe("store_bucket.logs");
    expect(await detail.innerText()).not.toMatch(/horse|staple/);
  });
});

describe("a three-way plan", () => {
  const columns = () => shown.page.locator("thead th").allInnerTexts();
  /** The text of a difference's row, up to its class. */
  const values = async (path: string) =>
    (await shown.row(path).locator("td").allInnerTexts()).slice(0, 3).map(oneLine);
  const asked = (path: string) => shown.row(path).locator(".field-action").innerText();

  test("shows the remote value with its type, and the action with its reason", {
    tags: "feature",
  }, async () => {
    await open(databricksPlan(), "resources.jobs.etl");
    expect((await columns()).slice(0, 4)).toEqual(["Attribute", "Old", "New", "Live"]);
    await shown.page.locator(".differences summary").click();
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
    await shown.page.locator("#list li", { hasText: "flow" }).click();
    await expect.poll(detailed).toBe("resources.pipelines.flow");
    expect(await asked("storage")).toBe("Replace (immutable)");
  });

  test("expands the remote value separately", async () => {
    await open(databricksPlan(), "resources.jobs.etl");
    await shown.row("description").locator('td[data-label="Live"]').getByRole("button").click();
    await expect.poll(async () => (await values("description"))[2]).toBe(`"${"z".repeat(300)}"`);
    expect((await values("description"))[0]).toMatch(/… \d+ more characters/);
  });

  test("loses the remote column when a two-way plan follows", async () => {
    await open(databricksPlan(), "resources.jobs.etl");
    await open();
    expect((await columns()).slice(0, 4)).toEqual(["Attribute", "Old", "New", "Diagnosis"]);
    expect(await shown.page.locator(".field-action").count()).toBe(0);
  });
});

describe("an example of each tool", () => {
  test.each<[id: string, format: RegExp, cascade: string, avoidable: string | null, secret: string]>([
    [
      "terraform",
      /Terraform plan/,

      "aws_ecs_service.api",
      "aws_ecs_task_definition.api",
      "aws_db_instance.orders",
    ],
    [
      "pulumi",
      /Pulumi preview/,

      "Acl::orders-readers",
      "Topic::orders",
      "User::billing",
    ],
    [
      "databricks",
      /Databricks plan/,

      "resources.jobs.nightly",
      // There is no evidence that its trailing slash is harmless.
      null,
      "resources.jobs.nightly",
    ],
  ])("%s: a cascade, any avoidable replacement, a secret", async (...example) => {
    const [id, format, cascade, avoidable, secret] = example;
    await shown.page.locator("[data-menu=Examples] > summary").click();
    await shown.page.locator(".menu .more-examples summary").click();
    await shown.page.locator(`.menu [data-example=${id}]`).click();
    await expect.poll(detailed).not.toBe("");
    expect(await shown.page.locator(".source").innerText()).toMatch(format);
    await expect.poll(title).toContain("2 to replace");
    const find = async (address: string) => {
      await shown.page.getByRole("searchbox").fill(address);
      await expect.poll(detailed).toContain(address);
    };
    if (avoidable === null) expect((await listed()).join()).not.toContain("avoidable");
    else
      expect((await listed()).find((row) => row.includes(avoidable))).toMatch(
        /avoidable|equivalent by your rules/,
      );
    await find(cascade);
    await shown.page.locator(".root-cause").waitFor();
    await find(secret);
    await expect.poll(() => shown.page.locator(".detail").innerText()).toContain("password");
    expect(await shown.page.locator("why-replace").innerText()).not.toMatch(/horse|staple/);
  });

  test("is closed by another document, and its rules are cleared", async () => {
    await shown.example("terraform");
    await expect.poll(detailed).toBe("aws_db_instance.orders");
    await open();
    expect(await shown.rules()).toBe("{}");
    await shown.page.evaluate(() => document.querySelector("why-replace")?.removeAttribute("example"));
  });
});

describe("rules", () => {
  test("never change planned actions; equivalent values are marked, and undo reverts it", {
    tags: "feature",
  }, async () => {
    await open();
    const before = [await title(), await filters()];
    await judge("partitions", "integer");
    await expect
      .poll(async () => (await listed()).filter((row) => row.includes("equivalent by your rules")))
      .toHaveLength(2);
    expect(JSON.parse(await shown.rules())).toEqual(JSON.parse(RULES));
    expect([await title(), await filters()]).toEqual(before);
    expect([await detailed(), await chosen()]).toEqual(["store_topic.orders", "store_topic.orders"]);
    await expect.poll(status).toContain("still replaces");
    expect(await shown.row("partitions").locator(".flag").count()).toBe(1);
    expect(await shown.page.getByRole("group", { name: "Affected resources" }).first().innerText()).toContain(
      "store_view.latest",
    );
    await shown.page.locator("#list").focus();
    await shown.page.keyboard.press("Control+z");
    await expect.poll(async () => (await listed()).join()).not.toContain("equivalent by your rules");
  });

  test("with a higher cost than the plan's do not explain its action", async () => {
    await open(terraformPlan(), "store_bucket.logs");
    await lookInto("days");
    await choose(shown.cost("days"), "immutable");
    await expect.poll(status).toContain("not affected");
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
    await judge("partitions", "integer");
    await expect.poll(status).toBe("Rules changed: UPDATE IN PLACE → NO CHANGE");
  });

  test("for an address override those for its type, and choices edit the matching section", async () => {
    await open();
    await openRules();
    await shown.field("rules").fill('{"store_topic.events": {}}');
    await shown.page.locator("#list li", { hasText: "store_topic.events" }).click();
    await expect.poll(detailed).toBe("store_topic.events");
    await judge("partitions", "integer");
    await expect
      .poll(async () => JSON.parse(await shown.rules()))
      .toEqual({
        "store_topic.events": { partitions: "integer" },
      });
  });

  test("with an error keep the last result, and show the error", async () => {
    await open();
    await openRules();
    await shown.field("rules").fill("{,}");
    await shown.page.locator("#rules-problem .problem").waitFor();
    expect(await shown.attributes(".staleness", "data-rules")).toEqual(["previous"]);
    await shown.field("rules").fill(RULES);
    await expect.poll(() => shown.page.locator(".staleness").count()).toBe(0);
  });
});

describe("a plan that changes no resource", () => {
  test("shows a message, without search or filters", async () => {
    await paste(calmPlan());
    await expect.poll(title).toContain("No changes");
    expect(await shown.page.locator(".filters, #search, #list, .detail, .waiting").count()).toBe(0);
  });

  test.each([
    ["output_changes", "address"],
    ["resource_drift", "store_key.same"],
  ] as const)("lists what else changed: %s", async (others, address) => {
    await paste(calmPlan(others));
    await expect.poll(detailed).toBe(address);
    expect(await addresses()).toEqual([address]);
  });
});

test("a plan that comes while the rules have an error is shown without them", async () => {
  await openRules();
  await shown.field("rules").fill('{"store_topic": {"partitions": "intger"}}');
  await open();
  const warning = shown.page.locator(".staleness[data-rules=none]");
  await warning.waitFor();
  expect(await title()).toBe(HEADLINE);
  expect(await shown.page.locator("#rules-problem").innerText()).toContain("integer");
  await shown.field("rules").fill('{"store_topic": {"partitions": "intege"}}');
  await expect.poll(() => shown.page.locator("#rules-problem").innerText()).toMatch(/intege\b/);
  expect(await warning.count()).toBe(1);
  await shown.field("rules").fill(RULES);
  await expect.poll(async () => (await listed()).join()).toContain("equivalent by your rules");
  expect(await warning.count()).toBe(0);
});

test("a new plan leads with its comparison to the previous one", { tags: "feature" }, async () => {
  await open();
  await paste(
    terraformPlan()
      .replace(/"partitions":6\b/, '"partitions":"6"')
      .replace('["delete","create"]', '["no-op"]'),
  );
  await expect
    .poll(async () => oneLine((await shown.page.locator(".previous-plan").allInnerTexts()).join()))
    .toMatch(/1 resolved.*store_topic\.orders/);
});

test("Escape leaves the search", async () => {
  await open();
  await shown.page.keyboard.press("/");
  await expect.poll(focused).toBe("search");
  await shown.page.keyboard.press("Escape");
  await expect.poll(focused).toBe("list");
});

test("without a mouse", async () => {
  await open();
  await expect.poll(detailed).toBe("store_topic.orders");
  const { keyboard } = shown.page;
  await keyboard.press("/");
  expect(await focused()).toBe("search");
  // The list is one Tab stop, whatever its length.
  await keyboard.press("Tab");
  expect(await focused()).toBe("list");
  for (const [key, expected] of [
    ["ArrowDown", "store_key.gone"],
    ["n", "store_topic.events"],
    ["ArrowUp", "store_key.gone"],
    ["p", "store_topic.orders"],
    ["ArrowUp", "store_topic.orders"],
    ["End", "store_key.fresh"],
    ["Home", "store_topic.orders"],
  ] as const) {
    await keyboard.press(key);
    await expect.poll(detailed, { message: key }).toBe(expected);
    expect([await chosen(), await focused()]).toEqual([expected, "list"]);
  }
  expect(await shown.page.locator("#list").getAttribute("aria-activedescendant")).toBe("row-0");
  await keyboard.press("Enter");
  await expect.poll(focused).toBe("Verdict");
  await keyboard.press("j");
  expect(await shown.page.locator("tbody.row tr:focus th .path").innerText()).toBe("partitions");
  for (const region of ["Verdict", "list", "Summary"]) {
    await keyboard.press("Shift+F6");
    expect(await focused()).toBe(region);
  }
  for (const [key, count] of [
    ["d", 1],
    ["d", 6],
    ["r", 3],
    ["d", 1],
    ["d", 6],
  ] as const) {
    await keyboard.press(key);
    await expect.poll(addresses, { message: key }).toHaveLength(count);
  }
  // The filters are one stop too, and the arrows go through them.
  await filter("All").focus();
  await keyboard.press("ArrowDown");
  await expect.poll(addresses).toHaveLength(3);
  expect(await filter("Replace").isChecked()).toBe(true);
});

test("rapid key presses end at the last selection", async () => {
  await open(terraformPlan(60));
  await shown.page.locator("#list").focus();
  await shown.page.keyboard.press("Home");
  for (let step = 0; step < 40; step++) await shown.page.keyboard.press("ArrowDown");
  await expect.poll(chosen).toBe("store_item.n35");
  await expect.poll(detailed).toBe("store_item.n35");
  expect((await shown.rows())[0]).toBe("at35 | 35 | 36 | Changed");
});

test("paginates and searches 20,000 resources", async () => {
  const file = onDisk("plan.json", terraformPlan(20_000));
  await shown.page.locator("#new-file").setInputFiles(file);
  await expect.poll(detailed).not.toBe("");
  await shown.page.locator("#list").focus();
  for (const key of ["End", "ArrowUp", "Home", "ArrowDown"]) await shown.page.keyboard.press(key);
  await expect.poll(detailed).toBe("store_key.gone");
  await shown.page.getByRole("searchbox").fill("n49");
  await expect.poll(() => shown.page.locator(".pages").innerText()).toContain("of 111");
  await shown.page.getByRole("searchbox").fill("store_topic.events");
  await expect.poll(detailed).toBe("store_topic.events");
  await judge("partitions", "integer");
  await expect.poll(async () => (await listed())[0]).toContain("equivalent by your rules");
  await shown.page.getByRole("searchbox").fill("");
  await expect.poll(() => shown.page.locator("#list li").count()).toBe(100);
});

test("hostile addresses are text", { tags: "feature" }, async () => {
  const hostile = "<img src=x onerror=alert(1)>\u202e";
  await open(terraformPlan().replaceAll("store_key.gone", JSON.stringify(hostile).slice(1, -1)));
  await filter("Destroy").check();
  await expect.poll(addresses).toEqual(["<img src=x onerror=alert(1)>U+202E"]);
  expect(await shown.page.locator("#list img").count()).toBe(0);
});

test("no request is made while a plan is analyzed", async () => {
  const asked: string[] = [];
  shown.page.on("request", (request) => asked.push(request.url()));
  await shown.page.context().setOffline(true);
  await open();
  await expect.poll(detailed).toBe("store_topic.orders");
  await judge("partitions", "integer");
  await expect.poll(async () => (await listed()).join()).toContain("equivalent by your rules");
  expect(asked.filter((url) => !url.startsWith("blob:"))).toEqual([]);
  const stored = () => [Object.keys(localStorage), sessionStorage.length];
  expect(await shown.page.evaluate(stored)).toEqual([[], 0]);
  await shown.page.context().setOffline(false);
});

test("a provider log is shown as a collapsible RPC trace", { tags: "feature" }, async () => {
  await paste(REPLACEMENT);
  const lines = shown.page.locator(".trace li");
  await expect.poll(() => lines.count()).toBe(5);
  expect((await lines.allInnerTexts()).map(oneLine).slice(0, 2)).toMatchSnapshot();
  expect(await violations(shown)).toEqual([]);
  await shown.page.locator(".trace summary").click();
  expect(await lines.first().isVisible()).toBe(false);
});

test("a narrow page does not scroll sideways", async () => {
  await shown.page.setViewportSize({ width: 320, height: 800 });
  await open();
  await expect.poll(detailed).toBe("store_topic.orders");
  const { scroll, client } = await shown.page.evaluate(() => ({
    scroll: document.documentElement.scrollWidth,
    client: document.documentElement.clientWidth,
  }));
  expect(scroll).toBeLessThanOrEqual(client);
  // A name has the whole width, and so one line.
  const name = shown.row("partitions").locator("th .path");
  expect(await name.evaluate((name) => new Set([...name.getClientRects()].map(({ y }) => y)).size)).toBe(1);
  // The button beside or below a step's code covers nothing of it.
  const [code, button] = await Promise.all(
    ["pre", "button"].map((part) =>
      shown.page.locator(".advice .snippet").first().locator(part).boundingBox(),
    ),
  );
  expect(code && button && (code.x + code.width <= button.x || code.y + code.height <= button.y)).toBe(true);
  // Details appear below the list. A click moves the focus there, but the arrow keys stay in the list.
  await shown.page.locator("#list li", { hasText: "store_topic.renamed" }).click();
  await expect.poll(detailed).toBe("store_topic.renamed");
  await expect.poll(focused).toBe("Verdict");
  await shown.page.locator("#list").focus();
  await shown.page.keyboard.press("ArrowUp");
  await expect.poll(detailed).toBe("store_topic.events");
  expect(await focused()).toBe("list");
  await shown.page.setViewportSize({ width: 1280, height: 900 });
});

test("no accessibility violations", async () => {
  await shown.set({ plan: "not a plan" });
  await shown.page.locator("#plan-problem .problem").waitFor();
  const found: Record<string, string[]> = {};
  const check = async (state: string) => {
    const problems = await violations(shown);
    if (problems.length > 0) found[state] = problems;
  };
  await check("refused");
  await open(terraformPlan(150));
  await expect.poll(detailed).toBe("store_topic.orders");
  await check("a plan");
  await judge("partitions", "integer");
  await expect.poll(async () => (await listed()).join()).toContain("equivalent by your rules");
  await check("with rules");
  await shown.page.getByRole("searchbox").fill("nothing");
  await check("nothing found");
  await shown.page.getByRole("searchbox").fill("");
  for (const name of ["Create", "outputs"]) {
    await filter(name).check();
    await shown.page.locator("#list li").first().click();
    await check(name);
  }
  await open(databricksPlan(), "resources.jobs.etl");
  await check("three sides");
  expect(found).toEqual({});
});
