// A report that was made before, shown in a page whose policy forbids WebAssembly and workers.
/** @module-tag browser */

import { afterEach, describe, expect, test } from "vitest";
import type { PlainReport } from "whyreplace";
import * as whyreplace from "whyreplace";
import { Inspector } from "../support/browser/inspector.js";
import { Site, violations } from "../support/browser/page.js";
import { ROWS, terraformPlan } from "../support/browser/plan.js";

const site = await Site.open();
const shown = await site.tab();
const workers: string[] = [];
shown.page.on("worker", (worker) => workers.push(worker.url()));
afterEach(() => expect(workers.splice(0)).toEqual([]));

/** The page with a policy that lets it run scripts and nothing else. */
async function strict() {
  const { page } = await site.tab();
  await page.route(site.url, async (route) => {
    const response = await route.fetch();
    const body = (await response.text())
      .replaceAll(" 'wasm-unsafe-eval'", "")
      .replaceAll("worker-src blob:", "worker-src 'none'")
      .replace(/<why-replace example="[^"]+">/, "<why-replace>");
    await route.fulfill({ response, body });
  });
  await page.goto(site.url);
}

const plain = <Kind extends PlainReport>(report: Kind) => JSON.parse(JSON.stringify(report)) as Kind;

const OLD = '{"partitions": "6", "name": "a", "password": "correct horse", "tags": ["x", "y", "z"]}';
const NEW = '{"partitions": 6, "name": "b", "password": "battery staple", "tags": ["z", "x", "y"]}';
const RULES = { "*": { partitions: ["integer", "immutable"], name: "immutable" } };

const pair = () => plain(whyreplace.compare(OLD, NEW, { rules: RULES }));

async function set(report: unknown) {
  await shown.page.evaluate((report) => {
    Object.assign(document.querySelector("why-replace") ?? {}, { report });
  }, report);
}

async function show(report: unknown) {
  await strict();
  await set(report);
  await shown.page.locator("[part=verdict]").first().waitFor();
}

const texts = (selector: string) => shown.page.locator(selector).allInnerTexts();

describe("a pair", () => {
  test("has its verdict and rows, but no controls that need the documents", async () => {
    await show(pair());
    expect(await shown.actions()).toEqual(["replace"]);
    expect(await shown.verdictText()).toMatchSnapshot();
    expect(await shown.replaces()).toEqual(["name"]);
    expect(await shown.rows()).toEqual([
      'name | "a" | "b" | Changed',
      'partitions | "6" string | 6 number | Type mismatch',
      "password | •••• | •••• | Changed",
      'tags | ["x", "y", "z"] | ["z", "x", "y"] | Order differs',
    ]);
    expect(await texts(".source.saved p")).toMatchSnapshot();
    expect(
      await shown.page.locator("select, .editor, #options, .immutable, .suggestion button").count(),
    ).toBe(0);
    expect(
      await shown.page.getByRole("button", { name: /Show the values|Swap|Undo|Normalize/ }).count(),
    ).toBe(0);
    expect(await violations(shown)).toEqual([]);
  });

  test("opens its groups and its pages", async () => {
    const numbers = Array.from({ length: 620 }, (_, at) => [`k${String(at).padStart(3, "0")}`, at] as const);
    const changed = numbers.map(([key, at]) => [key, at + 1000] as const);
    const report = whyreplace.compare(
      { ...Object.fromEntries(numbers), list: ["x", "y", "z"] },
      { ...Object.fromEntries(changed), list: ["z", "x", "y"] },
    );
    await show(plain(report));
    expect(await shown.page.locator("tbody.row").count()).toBe(500);
    await shown.page.getByRole("button", { name: "Show 121 more" }).click();
    await shown.row("k619").waitFor();
    expect(await shown.page.locator("tbody.row").count()).toBe(621);
  });

  test("unfolds a long value", async () => {
    await show(plain(whyreplace.compare({ a: "x".repeat(900) }, { a: "y" })));
    await shown.page.getByRole("button", { name: "… 702 more characters" }).click();
    await expect.poll(() => shown.row("a").locator("code.value").first().innerText()).toHaveLength(902);
  });

  test("is exported as Markdown and as JSON", async () => {
    const report = pair();
    await show(report);
    await shown.openExport("markdown");
    expect(await texts("[role=tab]")).toEqual(["Markdown", "JSON report"]);
    const preview = shown.page.locator("pre.preview");
    expect((await preview.innerText()).trim()).toBe(whyreplace.toMarkdown(report).trim());
    await shown.page.getByRole("tab", { name: "JSON report" }).click();
    await expect.poll(() => preview.innerText().then((text) => text.startsWith("{"))).toBe(true);
    expect(JSON.parse(await preview.innerText())).toEqual(report);
  });
});

describe("a plan", () => {
  test("has rows that can be searched and opened", async () => {
    await show(plain(whyreplace.review(terraformPlan())));
    const inspector = new Inspector(shown.page);
    await expect.poll(inspector.addresses).toEqual(ROWS);
    expect(await texts(".line-path")).toContain("~ partitions");

    await inspector.search("days 30");
    await expect.poll(inspector.addresses).toEqual(["store_bucket.logs"]);
    await inspector.open("store_bucket.logs");
    expect(await shown.page.locator("select").count()).toBe(0);
    expect(await violations(shown)).toEqual([]);
  });

  test("of refused input shows the error", async () => {
    await strict();
    await set(plain(whyreplace.review("no plan at all")));
    await shown.page.locator(".notes li").first().waitFor();
    expect(await shown.page.locator(".verdict").count()).toBe(0);
  });
});

describe("an invalid report", () => {
  /** The report of the pair with something else at a place of it. */
  const withAt = (place: readonly (string | number)[], value: unknown) => () => {
    const report = pair();
    const inner = place
      .slice(0, -1)
      .reduce<object>((part, step) => Reflect.get(part, step) as object, report);
    Reflect.set(inner, place.at(-1) ?? "", value);
    return report;
  };
  const NO_REPORT = "expected the output of whyreplace --json. To show a plan, set plan instead of report.";
  const finding = (at: number, field: string) => ["findings", at, field];
  test.each<[name: string, report: () => unknown, message: string]>([
    ["a text that is no JSON", () => "<b>no</b>", NO_REPORT],
    ["the text of a number", () => "3", NO_REPORT],
    ["a plan", () => terraformPlan(), NO_REPORT],
    [
      "a truncated report",
      () => '{"schema": 2,',
      "the report must be JSON, but it is truncated at line 1, column 14.",
    ],
    ["an invalid version", withAt(["schema"], 0), "schema must be 1 or 2."],
    ["no findings", withAt(["findings"], {}), "findings must be a list."],
    [
      "a plan without resources",
      () => ({ ...plain(whyreplace.review(terraformPlan())), resources: {} }),
      "resources must be a list.",
    ],
    [
      "a class that names a built-in property",
      withAt(finding(1, "class"), "constructor"),
      "findings[1].class must be a name of letters, digits and hyphens.",
    ],
    [
      "an action that is no name",
      withAt(["verdict", "action"], "__proto__"),
      "verdict.action must be a name of letters, digits and hyphens.",
    ],
    [
      "markup for a value",
      withAt(finding(0, "old"), "<img src=x onerror=alert(1)>"),
      "findings[0].old must be an object.",
    ],
    ["a count that is none", withAt(["counts", "real"], -1), "counts.real must be a non-negative integer."],
  ])("%s gives a message", async (_, report, message) => {
    await strict();
    await set(report());
    const failure = shown.page.locator(".failure");
    await failure.waitFor();
    expect(await failure.innerText()).toBe(`Invalid report: ${message}`);
    // And the next one is shown.
    await set(pair());
    await shown.page.locator(".verdict").waitFor();
    expect(await failure.count()).toBe(0);
  });

  test("leaves no earlier verdict for a screen reader", async () => {
    await show(pair());
    const status = () => shown.page.locator("#status").innerText();
    await expect.poll(status).not.toBe("");

    await set({ error: "Not found" });
    await shown.page.locator(".failure").waitFor();
    expect(await status()).toBe("");
  });

  test("a number is refused like any other input of the wrong type", async () => {
    await strict();
    await set(3);
    expect(await shown.page.locator(".failure").innerText()).toBe(
      "Invalid input: report must be JSON text, bytes or an object, not number.",
    );
  });

  test("markup in its strings stays text, and duplicate paths are harmless", async () => {
    const markup = "<img src=x onerror=alert(1)>";
    const report = pair();
    const findings = report.findings;
    for (const finding of findings) Object.assign(finding, { message: markup, path: markup });
    for (const row of report.rows ?? []) Object.assign(row, { label: markup, path: markup });
    report.diagnostics.push({
      code: "x",
      severity: "note",
      message: markup,
      document: "old",
      range: null,
      notes: [],
    });
    await show(report);
    expect(await shown.page.locator("img").count()).toBe(0);
    expect(await texts(".path")).toContain(markup);
  });
});

test("a report gives way to documents, and back", async () => {
  await site.page();
  await set(pair());
  await shown.page.locator(".source.saved").waitFor();
  // Other rules are not mentioned either.
  expect(await shown.page.locator("details.settled").count()).toBe(0);
  const told = await shown.after(() =>
    shown.page.evaluate(() => {
      const element = document.querySelector("why-replace");
      Object.assign(element ?? {}, { report: undefined, old: '{"a": 1}', new: '{"a": 2}', rules: "{}" });
    }),
  );
  expect(told.verdict.action).toBe("update");
  await shown.showOtherKeys();
  expect(await shown.page.locator(".row .mutability").count()).toBe(1);
  await set(pair());
  await shown.page.locator(".source.saved").waitFor();
  // A paste replaces it.
  await shown.page.evaluate((plan) => {
    const data = new DataTransfer();
    data.setData("text", plan);
    const event = new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true });
    document.body.dispatchEvent(event);
  }, terraformPlan());
  await shown.page.locator(".resource").first().waitFor();
  expect(await texts(".source strong")).toEqual(["Pasted text"]);
  workers.length = 0;
});
