// Loading a plan into the page, and replacing it with another.
/** @module-tag browser */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { review } from "whyreplace";
import { FIELD_LIMIT } from "../../www/src/engine/source.js";
import { oneLine, PageInspector, sharedInspector } from "../support/browser/inspector.js";
import { recordToasts, violations } from "../support/browser/page.js";
import { alikePlan, calmPlan, ROWS, TOTALS, terraformPlan } from "../support/browser/plan.js";
import { planOf, REPLACE, updated } from "../support/plans.js";

const { site, shown, page, inspector } = await sharedInspector();

describe("a plan is loaded", () => {
  test("from a paste anywhere, and leads with its destructive changes", { tags: "journey" }, async () => {
    await inspector.show();

    expect(await inspector.totals()).toBe(TOTALS);
    expect(await shown.attributes(".format", "data-format")).toEqual(["terraform-plan"]);
    expect(await shown.field("old").count()).toBe(0);
    await expect.poll(inspector.status).toContain(TOTALS.slice(0, -1));
    expect(await inspector.addresses()).toEqual(ROWS);
    expect(await inspector.texts(".resource:has(.diagnosis:text('type mismatch')) .address")).toEqual(
      expect.arrayContaining(["store_topic.orders", "store_topic.events"]),
    );
    expect(await inspector.texts(".plan-summary .causes")).toEqual([
      "3 causes explain 4 of 5 destructive changes.",
    ]);
    expect(await inspector.texts(".plan-summary > *, .plan-card > header, .row-content")).toMatchSnapshot();
  });

  test.each(["#old-field", "#new-field"])("from a paste into %s", async (field) => {
    await inspector.paste(terraformPlan(), field);
    await page.locator("#list").waitFor();
    await page.getByRole("button", { name: "Old and new" }).click();
    expect(await shown.text("old")).toBe("");
    expect(await shown.text("new")).toBe("");
  });

  test("from a file, whose name is shown until another document replaces it", async () => {
    const file = (name: string, text: string) => ({ name, mimeType: "text/json", buffer: Buffer.from(text) });
    await page.locator("#new-file").setInputFiles(file("plan.json", terraformPlan()));
    await page.locator("#list").waitFor();
    expect(await page.locator(".source strong").innerText()).toBe("plan.json");
    await page.locator("#open-files").setInputFiles(file("more.json", terraformPlan(20)));
    await expect.poll(inspector.filters).toContain("Update 21");
    await page.locator("#open-files").setInputFiles(file("old.json", '{"a": 1}'));
    await expect.poll(() => shown.text("old")).toBe('{"a": 1}');
    expect(await page.locator(".source").count()).toBe(0);
  });

  test("and closed: the earlier documents return", async () => {
    await shown.fill("old", '{"a": 1}');
    await shown.after(() => shown.fill("new", '{"a": 2}'));
    await inspector.showRow();
    const left = await shown.after(() => page.getByRole("button", { name: "Old and new" }).click());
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
    await page.locator(".resource").first().waitFor();
    expect(await page.locator(".source strong").innerText()).toBe("Pasted text");
    await context.close();
  });

  test("but a pair stays a pair", async () => {
    await inspector.paste('{"partitions": "6"}');
    await expect.poll(() => shown.text("old")).toBe('{"partitions": "6"}');
    const told = await shown.after(() => inspector.paste('{"partitions": 6}'));
    expect(told.counts.real).toBe(1);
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
  await inspector.showRow(JSON.stringify(plan, null, 1));
  const errors = page.locator(".notes [data-severity=error]");
  expect([await errors.count(), await errors.locator("li:visible").count()]).toEqual([1, 0]);
  await errors.locator("summary", { hasText: "19" }).click();
  expect(new Set((await errors.innerText()).match(/line \d+/g)).size).toBe(20);
  expect(await violations(shown)).toEqual([]);
});

test("two templates show their declarations, and what was not read", async () => {
  const template = (Parameters: object) =>
    JSON.stringify({
      Transform: "AWS::Serverless-2016-10-31",
      Parameters,
      Resources: { Jobs: { Type: "AWS::SQS::Queue" } },
    });
  await shown.set({
    old: template({ Size: { Type: "Number", Default: 45 } }),
    new: template({ Size: { Type: "Number", Default: 720 }, Team: { Type: "String" } }),
  });
  await expect.poll(inspector.addresses).toEqual(["Parameters.Size", "Parameters.Team"]);
  expect(await inspector.texts(".alert, .line")).toMatchSnapshot();
});

describe("the text of cdk diff", () => {
  test("is a plan whose cascade names constructs", async () => {
    await inspector.paste(readFileSync("tests/corpus/cdk-diff/cascade.txt", "utf8"));
    await expect.poll(inspector.addresses).toEqual(expect.arrayContaining(["Queue", "Mapping", "Inline"]));
    expect(await shown.attributes(".format", "data-format")).toEqual(["cdk-diff"]);
    expect(await inspector.texts(".resource[data-loss=yes] .address")).toEqual(["Queue"]);
    expect(await inspector.texts("[data-dependent] .address")).toEqual(["Mapping", "Inline"]);
  });

  test("does not call a value that it omits unset", async () => {
    await inspector.paste(`Stack Shop
Resources
[~] AWS::RDS::DBInstance Database DatabaseB269D8BB replace
 └─ [~] StorageEncrypted (requires replacement)
`);
    await inspector.open();
    const cells = await shown.row("StorageEncrypted").locator("td").allInnerTexts();
    expect(cells.map(oneLine)).toEqual(["(values not shown)", "Omitted from the input"]);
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
    ["pulumi", /Pulumi preview/, "Acl orders-readers", "Topic orders", "User billing"],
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
    await shown.example(id);
    await inspector.loaded();
    expect(await page.locator(".source").innerText()).toMatch(format);
    await expect.poll(inspector.totals).toContain("2 to replace");

    await inspector.filter("All").waitFor();
    if (avoidable === null) expect(await inspector.filter("Avoidable").count()).toBe(0);
    else {
      await inspector.filter("Avoidable").check();
      await expect.poll(inspector.addresses).toContainEqual(expect.stringContaining(avoidable));
      await inspector.filter("All").check();
    }

    await inspector.openAll();
    expect(await inspector.resource(new RegExp(cascade)).locator(".root-cause").count()).toBe(1);
    expect(await inspector.resource(new RegExp(secret)).innerText()).toContain("password");
    expect(await page.locator("#list").innerHTML()).not.toMatch(/horse|staple/);
  });

  test("is closed by another document, and its rules are cleared", async () => {
    await shown.example("terraform");
    await inspector.resource("aws_db_instance.orders").waitFor();
    await inspector.showRow();
    expect(await shown.rules()).toBe("{}");
    await page.evaluate(() => document.querySelector("why-replace")?.removeAttribute("example"));
  });
});

describe("a plan that changes no resource", () => {
  test("shows a message, without search or filters", async () => {
    await inspector.paste(calmPlan());
    await expect.poll(inspector.totals).toContain("No changes");
    expect(await page.locator(".filters, #search, .resource, .waiting").count()).toBe(0);
  });

  test("lists its outputs", async () => {
    await inspector.show(calmPlan("output_changes"));
    expect(await inspector.addresses()).toEqual(["address"]);
  });

  test("counts routine drift, as the terminal does, and lists it on request", async () => {
    await inspector.show(calmPlan("resource_drift"));
    await page.getByRole("button", { name: "Show 1 drifted resource" }).click();
    await expect.poll(inspector.focusedAddresses).toEqual(["store_key.same"]);
  });
});

describe("the comparison with the previous plan", () => {
  const FIXED = terraformPlan().replace('["delete","create"]', '["no-op"]');
  const offer = page.getByRole("button", { name: "Compare with the previous plan" });
  const comparison = page.locator(".previous-plan");

  test("is offered after a second paste, and opens both plans with their rules", async () => {
    await inspector.show();
    expect(await offer.count()).toBe(0);
    await inspector.show(FIXED);
    await shown.openOptions();
    await shown.after(() => shown.fill("rules", '{"store_bucket": {"days": "secret"}}'));
    expect(await comparison.count()).toBe(0);

    await shown.after(() => offer.click());
    expect(oneLine(await comparison.innerText())).toMatch(/1 no longer planned.*store_topic\.orders/);
    expect(await shown.rules()).toContain("secret");
  });

  test("follows Undo", async () => {
    await inspector.show();
    await inspector.show(FIXED);
    await shown.after(() => page.locator("#undo").click());
    expect(await offer.count()).toBe(0);

    await inspector.show(`${FIXED}\n`);
    await shown.after(() => offer.click());
    expect(await comparison.innerText()).toContain("1 no longer planned");
  });

  test.each([
    ["small", ""],
    ["large", " ".repeat(FIELD_LIMIT)],
  ])("is offered after a %s file that the next plan overwrites", async (_, padding) => {
    const path = join(mkdtempSync(join(tmpdir(), "whyreplace-")), "plan.json");
    onTestFinished(() => rmSync(dirname(path), { recursive: true }));
    await page.getByRole("button", { name: "Plan", exact: true }).click();
    for (const plan of [terraformPlan(), FIXED]) {
      writeFileSync(path, plan + padding);
      await shown.after(() => page.locator("#open-files").setInputFiles(path));
    }

    await shown.after(() => offer.click());
    expect(await comparison.innerText()).toContain("1 no longer planned");
  });

  test("names every change that it counts", async () => {
    const logs = (name: string, days: number) =>
      updated(
        `aws_cloudwatch_log_group.${name}`,
        '{"retention_in_days": 365}',
        `{"retention_in_days": ${days}}`,
      );
    await inspector.show(planOf([{ ...logs("a", 365), actions: REPLACE }, logs("b", 7), logs("c", 7)]));
    await inspector.show(planOf([logs("a", 7), logs("b", 7), logs("c", 400), logs("d", 7)]));
    await shown.after(() => offer.click());
    expect(await inspector.texts(".previous-plan :is(summary, p:not(.note))")).toMatchSnapshot();
  });

  test("names each unconfirmed resource, and folds a long list of those that are no longer planned", async () => {
    const planned = (name: string, length: number, actions: string[]) =>
      Array.from({ length }, (_, index) => ({
        address: `store_db.${name}${index}`,
        actions,
        before: "{}",
        after: "{}",
      }));
    await inspector.show(planOf([...planned("missing", 5, REPLACE), ...planned("kept", 11, REPLACE)]));
    await inspector.show(planOf(planned("kept", 11, ["no-op"])));
    await shown.after(() => offer.click());

    const named = async (name: string) => (await comparison.innerText()).split(`store_db.${name}`).length - 1;
    expect([await named("missing"), await named("kept")]).toEqual([5, 0]);
    await comparison.getByText("No longer planned: 11 changes").click();
    expect(await named("kept")).toBe(11);
  });

  test("redacts a value that only the previous plan marks as sensitive", async () => {
    const change = updated(
      "store_db.main",
      '{"id": "d", "note": "a"}',
      '{"id": "d", "note": "correct horse"}',
    );
    await inspector.show(planOf([{ ...change, change: { after_sensitive: '{"note": true}' } }]));
    await inspector.show(planOf([change]));
    await shown.after(() => offer.click());

    await inspector.open("store_db.main");
    expect(await page.locator(".plan").innerHTML()).not.toContain("horse");
  });

  test.each<[string, () => Promise<unknown>]>([
    ["an example", () => shown.after(() => shown.example("terraform"))],
    ["a script's plan", () => shown.after(() => shown.set({ plan: terraformPlan(1) }))],
    ["Clear", () => inspector.show().then(() => page.getByRole("button", { name: "Clear" }).click())],
    [
      "a saved report",
      () => inspector.show().then(() => inspector.show(JSON.stringify(review(calmPlan("output_changes"))))),
    ],
  ])("is not offered after %s", async (_, enter) => {
    await enter();
    await inspector.show(FIXED);
    expect([await offer.count(), await comparison.count()]).toEqual([0, 0]);
  });
});

test("a plan that is pasted into the search box opens, and other text is searched for", async () => {
  await inspector.show();
  await inspector.paste('{"days": 7}', "#search");
  await expect.poll(() => page.getByRole("searchbox").inputValue()).toBe('{"days": 7}');

  await shown.after(() => inspector.paste(alikePlan(2), "#search"));
  await expect.poll(inspector.addresses).toContain("store_net.main");
});

test("an HTML report is not read as a document", async () => {
  const toasts = await recordToasts(page);
  const file = { name: "plan.html", mimeType: "text/html", buffer: Buffer.from("<!doctype html>") };
  await page.locator("#old-file").setInputFiles(file);
  await expect.poll(toasts).toEqual([expect.stringContaining("in a browser")]);
  expect(await shown.text("old")).toBe("");
});

describe("several inputs in a row", () => {
  test("keep no filter, search, open row or revealed value", async () => {
    const row = await inspector.showRow(terraformPlan(), "store_bucket.logs");
    await row.getByRole("button", { name: "Show the values" }).first().click();
    await row.getByText("horse").waitFor();
    await inspector.filter("Update").check();
    await inspector.search("days");

    await inspector.show(terraformPlan(1));
    expect(await inspector.addresses()).toHaveLength(ROWS.length + 1);
    expect(await page.locator(".resource[open]").count()).toBe(0);
    expect(await page.getByRole("searchbox").inputValue()).toBe("");

    await inspector.open("store_bucket.logs");
    expect(await row.innerText()).not.toContain("horse");
  });

  test("keep no batch of a plan that was still loading", async () => {
    await shown.stall("batch", () => shown.set({ plan: terraformPlan(80) }));
    const resume = await shown.stall("batch", () => shown.set({ plan: alikePlan(80) }));
    await shown.after(async () => {
      await shown.set({ plan: terraformPlan() });
      await resume();
    });

    await inspector.open("store_key.gone");
    expect(await inspector.addresses()).toEqual(ROWS);
  });
});

test("hostile addresses are text", async () => {
  const hostile = "<img src=x onerror=alert(1)>\u202e";
  await inspector.showRow(terraformPlan().replaceAll("store_key.gone", JSON.stringify(hostile).slice(1, -1)));
  await inspector.filter("Destroy").check();
  await expect.poll(inspector.addresses).toEqual(["<img src=x onerror=alert(1)>U+202E"]);
  expect(await page.locator("#list img").count()).toBe(0);
});

test("no request is made while a plan is analyzed", async () => {
  const asked: string[] = [];
  page.on("request", (request) => asked.push(request.url()));
  await page.context().setOffline(true);
  await inspector.showRow();
  await inspector.normalize("partitions");
  await expect.poll(inspector.equivalentAddresses).toContain("store_topic.events");
  expect(asked.filter((url) => !url.startsWith("blob:"))).toEqual([]);
  const stored = () => [Object.keys(localStorage), sessionStorage.length];
  expect(await page.evaluate(stored)).toEqual([[], 0]);
  await page.context().setOffline(false);
});

/** Delays what the worker sends after a plan's totals, until the window gets a `release` event. */
function holdAnalysis(): void {
  window.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      let isHeld = false;
      this.addEventListener("message", (event) => {
        const { data } = event;
        if (isHeld && event.isTrusted) {
          event.stopImmediatePropagation();
          addEventListener("release", () => this.dispatchEvent(new MessageEvent("message", { data })));
        }
        isHeld ||= "totals" in data;
      });
      addEventListener("release", () => {
        isHeld = false;
      });
    }
  };
}

test("a plan's totals are shown while it is still analyzed", async () => {
  const context = await site.context();
  await context.addInitScript(holdAnalysis);
  const own = new PageInspector(await site.page(context));
  const early = own.page.locator(".early-totals");

  await own.paste(terraformPlan());
  expect(await early.innerText()).toBe(TOTALS);
  expect(await own.addresses()).toEqual([]);

  await own.page.evaluate(() => dispatchEvent(new Event("release")));
  await own.loaded();
  expect([await own.totals(), await early.count()]).toEqual([TOTALS, 0]);
});

test("a canceled plan's totals are not shown while the next input is read", async () => {
  const context = await site.context();
  await context.addInitScript(holdAnalysis);
  const next = await site.page(context);
  const early = next.page.locator(".progress .early-totals");
  await next.paste(terraformPlan());
  await early.waitFor();
  await next.page.getByRole("button", { name: "Cancel" }).click();

  await next.stall("classify", () => next.paste('{"size": 1}'));
  await next.page.locator(".progress").waitFor();
  expect(await early.count()).toBe(0);
});

test("a replacement whose data is not copied is marked as a risk", async () => {
  const database = (engine: string) =>
    JSON.stringify({ engine, skip_final_snapshot: false, final_snapshot_identifier: "last" });
  const change = { replace_paths: '[["engine"]]' };
  const sides = { before: database("mysql"), after: database("postgres") };
  await inspector.show(planOf([{ address: "aws_db_instance.main", actions: REPLACE, ...sides, change }]));

  expect(await inspector.texts(".resource[data-loss=not-copied] .address")).toEqual(["aws_db_instance.main"]);
});
