// The first screen, the effect of each key, and the layout of a plan.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { beforeEach, describe, expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;
beforeEach(async () => {
  await site.page();
  await shown.after(() => shown.example("spurious"));
});

const PHONE = { width: 390, height: 844 };
const LAMBDA = { function_name: "a", role: "r", handler: "h", memory_size: 512, runtime: "python3.12" };

const button = (name: string) => page.getByRole("button", { name, exact: true });
const texts = async (selector: string) =>
  (await page.locator(selector).allInnerTexts()).map((text) => text.replace(/\s+/g, " ").trim());
const effects = () => texts("[data-label=Effect]");
const json = (value: unknown) => JSON.stringify(value, null, 2);
const compare = (old: object, now: object, settings = {}) =>
  shown.after(() => shown.set({ old: json(old), new: json(now), type: "", rules: "{}", ...settings }));
const infer = () =>
  compare(LAMBDA, { ...LAMBDA, memory_size: "512", runtime: "python3.13" }, { infersType: true });

describe("the first screen", () => {
  test("has one verdict, and a fix that can be tried and undone", async () => {
    const before = await shown.text("new");
    expect(await shown.verdictText()).toEqual([
      "Spurious replacement",
      "Nothing really changes. A type mismatch in replication_factor forces the replacement.",
      "Fix: Normalize replication_factor and retention_ms on both sides in the provider.",
      "Workaround: In New, write them as strings.",
    ]);
    expect(await effects()).toEqual(["Forces replacement", "Updates in place"]);
    expect(await shown.marks("new")).toEqual([
      'destroy: "replication_factor": 3,',
      'change: "retention_ms": 604800000,',
    ]);
    await shown.after(() => button("Try the edits").click());
    expect(await shown.text("new")).toBe(await shown.text("old"));
    expect(await texts("button:focus")).toEqual(["Undo the edits"]);
    await shown.after(() => button("Undo the edits").click());
    expect(await shown.text("new")).toBe(before);
  });

  test("a paste drops the introduction, type and rules, even after the fix", async () => {
    await shown.after(() => button("Try the edits").click());
    await page.locator(".intro").click();
    await shown.paste('{"partitions": 1}');
    await page.getByText("Waiting for New.").waitFor();
    expect([await texts(".intro"), await page.locator("#type").inputValue()]).toEqual([[], ""]);
    expect(await shown.rules()).not.toContain("immutable");
  });

  test("fits a phone, with the secondary actions in Menu", async () => {
    await page.setViewportSize(PHONE);
    await expect
      .poll(() => shown.row("replication_factor").evaluate((row) => row.getBoundingClientRect().bottom))
      .toBeLessThan(PHONE.height);
    const visible = () => Promise.all(["Share", "Swap"].map((name) => button(name).isVisible()));
    expect(await visible()).toEqual([false, false]);
    await button("Menu").click();
    expect(await visible()).toEqual([true, true]);
  });

  test("offers six examples first", async () => {
    await page.locator("[data-menu=Examples] > summary").click();
    expect(await texts("[data-example]:visible")).toHaveLength(6);
    await page.getByText("More examples").click();
    await shown.after(() => page.locator("[data-example=real-in-noise]").click());
    expect(await shown.title()).toBe("Replacement");
  });
});

describe("effects", () => {
  test("are sorted, and only likely under an inferred type", async () => {
    await infer();
    expect(await effects()).toEqual(["Likely updates in place", "Likely no change (converted)"]);
    await shown.after(() => button("Dismiss").click());
    expect(await effects()).toEqual(["", ""]);
  });

  test("follow the provider facts beside a replacement", async () => {
    const now = { ...LAMBDA, function_name: "b", memory_size: "512", handler: "i", unheard_of: 1 };
    await compare(LAMBDA, now, { type: "aws_lambda_function" });
    expect(await effects()).toEqual([
      "Forces replacement",
      "Updates or replaces",
      "Likely updates in place",
      "No change (converted)",
    ]);
  });

  test("are only possible for an unknown value", async () => {
    await shown.after(() => shown.example("unknown"));
    expect(await effects()).toEqual(["May force replacement", "Updates in place"]);
  });

  test("of a rule show in the verdict, without a toast", async () => {
    await compare({ a: "x", b: 1 }, { a: "X", b: 2 });
    await shown.after(() => page.getByRole("button", { name: "Normalize" }).click());
    expect([await shown.title(), await texts(".toast")]).toEqual(["1 changed value, 1 equivalent value", []]);
  });
});

test("after a paste, both editors show the first difference", async () => {
  const long = (value: string) =>
    json(Object.fromEntries(Array.from({ length: 200 }, (_, at) => [`key${at}`, at === 90 ? value : at])));
  for (const side of ["old", "new"] as const) {
    await shown.field(side).click();
    await shown.paste(long(side));
  }
  const inView = () =>
    page.locator(".marked").evaluateAll((lines) =>
      lines.map((line) => {
        const { x, y } = line.getBoundingClientRect();
        return line.contains((line.getRootNode() as ShadowRoot).elementFromPoint(x + 5, y + 5));
      }),
    );
  await expect.poll(inView).toEqual([true, true]);
});

test.each([
  { width: 1440, changed: 20 },
  { width: 1440, changed: 39 },
  { width: 390, changed: 20 },
  { width: 390, changed: 39 },
])("at $width px, the editors scroll to key $changed of 40 by whole lines", async ({ width, changed }) => {
  await page.setViewportSize({ width, height: 1000 });
  const keys = Object.fromEntries(Array.from({ length: 40 }, (_, at) => [`key${at}`, at]));
  for (const side of ["old", "new"] as const) {
    await shown.field(side).click();
    await shown.paste(json({ ...keys, [`key${changed}`]: side }));
  }

  const startsAtLine = () =>
    page.locator(".panes .cm-scroller").evaluateAll((scrollers) =>
      scrollers.map((scroller) => {
        const { top } = scroller.getBoundingClientRect();
        const isAtTop = (line: Element) => Math.abs(line.getBoundingClientRect().top - top) < 1.5;
        return [...scroller.querySelectorAll(".cm-line")].slice(1).some(isAtTop);
      }),
    );
  await expect.poll(() => page.locator(".marked", { hasText: `key${changed}` }).count()).toBe(2);
  await expect.poll(startsAtLine).toEqual([true, true]);
});

test("list elements are matched by key", async () => {
  const [web, ssh] = [
    { name: "web", port: 443, cidr: "0.0.0.0/0" },
    { name: "ssh", port: 22, cidr: "10.0.0.0/8" },
  ];
  await compare({ ingress: [web, ssh] }, { ingress: [{ ...ssh, port: 2222 }, web] });
  expect(await texts("tbody.row")).toEqual([
    expect.stringMatching(/ssh.*port .*22 2222 Changed/),
    expect.stringMatching(/^ingress.*Order differs/),
  ]);
});

describe("a plan", () => {
  test("has data loss as its title, and a graph that fits", async () => {
    await shown.after(() => shown.set({ plan: readFileSync("examples/cascade.json", "utf8") }));
    expect(await shown.attributes(".plan-summary h2", "data-risk")).toEqual(["data-loss"]);
    await page.locator(".graph svg").waitFor();
    for (const width of [1440, 1100, 950, 390]) {
      await page.setViewportSize({ width, height: 900 });
      await expect
        .poll(() => page.locator(".cascade").evaluate((box) => box.scrollWidth - box.clientWidth))
        .toBe(0);
    }
  });

  test("shows an inserted element, and those that only shift", async () => {
    const plan = gunzipSync(readFileSync("tests/corpus/moves/inserted.json.gz")).toString();
    await shown.after(() => shown.set({ plan }));
    await page.locator(".shift").first().waitFor();
    expect((await texts(".plan-card"))[0]).toMatch(
      /New element.* \+.*Existing elements at a new index \[\d\] → \[\d\]/i,
    );
  });
});

test.each(["spurious", "inferred", "unanswered", "modules"])("axe finds no violation: %s", async (id) => {
  if (id === "inferred") await infer();
  else if (id !== "spurious") await shown.after(() => shown.example(id));
  expect(await violations(shown)).toEqual([]);
  await page.setViewportSize(PHONE);
  expect(await violations(shown)).toEqual([]);
});

test("a deferred policy document shows its known statements", async () => {
  const document = {
    address: "data.aws_iam_policy_document.trust",
    mode: "data",
    type: "aws_iam_policy_document",
    change: {
      actions: ["read"],
      before: null,
      after: { statement: [{ actions: ["sts:TagSession"] }] },
      after_unknown: { json: true },
    },
  };
  const role = {
    address: "aws_iam_role.app",
    type: "aws_iam_role",
    change: {
      actions: ["update"],
      before: { assume_role_policy: "{}" },
      after: {},
      after_unknown: { assume_role_policy: true },
    },
  };
  await shown.after(() =>
    shown.set({ plan: json({ format_version: "1.2", resource_changes: [document, role] }) }),
  );
  await expect.poll(() => page.locator("[data-kind=reads]").innerText()).toContain("sts:TagSession");
});
