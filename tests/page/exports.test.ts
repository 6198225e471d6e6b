// Exports from the page match their preview, are complete and keep their redactions.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { init, review, toMarkdown } from "whyreplace";
import { Inspector } from "../support/browser/inspector.js";
import { recordToasts, Site, violations } from "../support/browser/page.js";
import {
  databricksPlan,
  terraformPlan,
  UNCHANGED_VALUE,
  WITH_UNCHANGED_VALUE,
} from "../support/browser/plan.js";

await init();
const site = await Site.open();
const shown = await site.tab();

beforeEach(() => site.page());

type Tab = "Markdown" | "Rules" | "JSON report" | "Pulumi TypeScript" | "Pulumi Python";
/** The exports for every input. Code is generated only for two documents. */
const TABS: readonly Tab[] = ["Markdown", "Rules", "JSON report"];

const preview = () => shown.exportedText();
const tab = (name: Tab) => shown.page.getByRole("tab", { name, exact: true });
const suggestions = () => shown.page.getByRole("checkbox", { name: /suggestions/ });
const copied = () => shown.page.locator("#export [role=status]").innerText();
const status = () => shown.page.locator("#status").innerText();

const close = () => shown.page.keyboard.press("Escape");

async function openTab(name: Tab) {
  if ((await shown.page.locator("#export").count()) === 0) await shown.openExport("markdown");
  await tab(name).click();
  await shown.page.locator("pre.preview").waitFor();
}

async function openPlan(plan = terraformPlan()) {
  await shown.set({ plan, rules: "{}" });
  await new Inspector(shown.page).loaded();
}

/** These use the prototype's getter, because some tests replace `navigator.clipboard`. */
const clipboard = () =>
  shown.page.evaluate(() => Reflect.get(Navigator.prototype, "clipboard", navigator).readText());
const resetClipboard = () =>
  shown.page.evaluate(() => Reflect.get(Navigator.prototype, "clipboard", navigator).writeText("nothing"));

async function copy(): Promise<string> {
  await resetClipboard();
  await shown.page.getByRole("button", { name: "Copy", exact: true }).click();
  await expect.poll(copied).toMatch(/^Copied: /);
  await expect.poll(clipboard).not.toBe("nothing");
  return clipboard();
}

async function download(): Promise<{ name: string; text: string }> {
  const [download] = await Promise.all([
    shown.page.waitForEvent("download"),
    shown.page.getByRole("button", { name: "Download" }).click(),
  ]);
  return { name: download.suggestedFilename(), text: readFileSync(await download.path(), "utf8") };
}

describe.each(["a pair", "a plan"] as const)("of %s", (what) => {
  beforeEach(() => (what === "a plan" ? openPlan() : shown.after(() => shown.example("case"))));

  test.each<[tab: Tab, file: string, of: Record<typeof what, RegExp>]>([
    [
      "Markdown",
      "whyreplace.md",
      {
        "a pair": /REPLACE[\s\S]*\| `max_attempts` \|/,
        "a plan": /4 to replace[\s\S]*store_topic\.orders/,
      },
    ],
    [
      "Rules",
      "whyreplace-rules.json",
      {
        "a pair":
          /^\{\s*"subscription": \{\s*"delivery_policy": "immutable",\s*"max_attempts": \["immutable", "integer"\]/,
        "a plan": /^\{\}$/,
      },
    ],
    [
      "JSON report",
      "whyreplace-report.json",
      { "a pair": /"format": "pair"/, "a plan": /"format": "terraform-plan"/ },
    ],
  ])("%s previews the text that is copied and saved", async (name, file, of) => {
    await openTab(name);
    await expect.poll(preview).toMatch(of[what]);
    const text = await copy();
    const saved = await download();
    expect(saved).toEqual({ name: file, text });
    const seen = await preview();
    expect(text.slice(0, seen.length)).toBe(seen);
  });
});

test("the JSON report matches the package's", async () => {
  await openPlan();
  await openTab("JSON report");
  const report = JSON.parse(await copy()) as { resources: { address: string; findings: object[] }[] };
  expect(report.resources.map(({ address, findings }) => [address, findings.length]).slice(0, 3)).toEqual([
    ["store_topic.orders", 2],
    ["store_topic.events", 1],
    ["store_topic.renamed", 5],
  ]);
});

describe("rules", () => {
  test("of a pair include only suggestions that have evidence", async () => {
    await shown.after(() => shown.example("case"));
    await openTab("Rules");
    await suggestions().uncheck();
    const inForce = await shown.rules();
    await expect.poll(preview).not.toContain("integer");
    expect(await copy()).toBe(inForce);
    await suggestions().check();
    await expect.poll(preview).toContain("integer");
    const rules = await copy();
    expect(JSON.parse(rules)).toEqual({
      subscription: {
        delivery_policy: "immutable",
        max_attempts: ["immutable", "integer"],
      },
    });
    // Seeing is not accepting.
    expect([await shown.rules(), await shown.replaces()]).toEqual([
      inForce,
      ["max_attempts", "delivery_policy"],
    ]);
    await close();
    await shown.openOptions();
    const told = await shown.after(() => shown.fill("rules", rules));
    expect(told.conclusion.normalized.paths).toEqual(["delivery_policy"]);
  });

  test("for a plan follow the active rules", async () => {
    await openPlan();
    await shown.openOptions();
    await shown.after(() => shown.fill("rules", '{"store_topic": {"partitions": "immutable"}}'));
    await openTab("Rules");
    await suggestions().check();
    await expect.poll(preview).toMatch(/immutable.*integer/s);
    const rules = await copy();
    expect(JSON.parse(rules)).toMatchObject({ store_topic: { partitions: ["immutable", "integer"] } });
    await close();
    await shown.fill("rules", rules);
    await expect
      .poll(new Inspector(shown.page).equivalentAddresses)
      .toEqual(["store_topic.orders", "store_view.latest", "store_topic.events"]);
  });

  test("reflect accepted suggestions", async () => {
    await shown.after(() => shown.example("case"));
    await shown.open("max_attempts");
    await shown.after(() => shown.row("max_attempts").getByRole("button", { name: "Normalize" }).click());
    await openTab("Rules");
    await suggestions().uncheck();
    await expect.poll(preview).toContain('"integer"');
    expect(await copy()).toBe(await shown.rules());
  });
});

describe("a long export", () => {
  test("is truncated in the preview, but copied whole", async () => {
    await openPlan(terraformPlan(20));
    await openTab("JSON report");
    const { text } = await download();
    expect((JSON.parse(text) as { resources: object[] }).resources).toHaveLength(28);
    const seen = await shown.page.locator("pre.preview").evaluate((pre) => pre.textContent);
    expect(seen).toBe(text.slice(0, 30_000));
    expect(await shown.page.locator("#exported .omitted").innerText()).toBe(
      `… ${(text.length - 30_000).toLocaleString("en")} more characters`,
    );
  });

  test("is exported as the same Markdown that the package produces", async () => {
    // Together, the addresses exceed the size limit of a comment.
    const plan = terraformPlan(70).replaceAll("store_item.n", `store_item.${"n".repeat(900)}`);
    await openPlan(plan);
    await openTab("Markdown");
    const text = await copy();
    expect(text).toBe(toMarkdown(review(plan)));
    expect(text.length).toBeGreaterThan(50_000);
    expect(text.length).toBeLessThanOrEqual(60_000);
  });
});

test("unchanged values are not exported", async () => {
  await openPlan(WITH_UNCHANGED_VALUE);
  const row = await new Inspector(shown.page).open();
  expect(await row.innerText()).toContain(UNCHANGED_VALUE);

  for (const name of TABS) {
    await openTab(name);
    expect(await copy(), name).not.toContain(UNCHANGED_VALUE);
  }
});

test("revealed secrets are not exported", async () => {
  await openPlan();
  await new Inspector(shown.page).open("store_bucket.logs");
  await shown.row("password").getByRole("button", { name: "Show" }).first().click();
  await expect.poll(() => shown.page.locator(".detail").innerText()).toMatch(/correct horse/);
  for (const name of TABS) {
    await openTab(name);
    const text = await copy();
    expect(text, name).not.toMatch(/horse|staple/);
    if (name !== "Rules") expect(text, name).toContain("password");
  }
  expect(await shown.page.locator(".detail").innerText()).toMatch(/correct horse/);
});

describe("the m shortcut", () => {
  test("copies the Markdown from any view, and confirms it", async () => {
    const toasts = await recordToasts(shown.page);
    await shown.page.locator(".verdict").focus();
    await shown.page.keyboard.press("m");
    await expect.poll(toasts).toEqual([expect.stringMatching(/^Copied: Markdown/)]);
    await expect.poll(status).toMatch(/^Copied: Markdown/);
    expect(await clipboard()).toMatchSnapshot();
    await expect.poll(() => shown.page.locator(".toast").count()).toBe(0);
  });

  test("is ignored in text fields and when shortcuts are off", async () => {
    await shown.field("old").focus();
    await shown.page.keyboard.press("m");
    expect(await shown.text("old")).toContain("m");
    await shown.page.getByRole("button", { name: "Shortcuts", exact: true }).click();
    expect(await shown.page.locator("#help").innerText()).toContain("Copy as Markdown");
    await shown.page.locator("#letters").uncheck();
    await shown.page.locator("#help").getByRole("button", { name: "Close" }).click();
    await shown.page.locator(".verdict").focus();
    await shown.page.keyboard.press("m");
    expect(await shown.page.locator(".toast").count()).toBe(0);
  });

  test("copies nothing without a current comparison", async () => {
    const toasts = await recordToasts(shown.page);
    await shown.page.locator(".verdict").focus();
    await shown.page.keyboard.press("m");
    await expect.poll(toasts).toEqual([expect.stringMatching(/^Copied: /)]);
    await shown.clear();
    await shown.page.locator(".empty").focus();
    await shown.page.keyboard.press("m");
    await expect.poll(toasts).toContain("There is nothing to copy yet.");
  });
});

describe("where the clipboard", () => {
  /** Puts something else in the place of the clipboard, and of the old way to copy. */
  const instead = (clipboard: "none" | "refused", isOldWayOpen: boolean) =>
    shown.page.evaluate(
      ([clipboard, isOldWayOpen]) => {
        const write = () => Promise.reject(new DOMException("no", "NotAllowedError"));
        Object.defineProperty(navigator, "clipboard", {
          value: clipboard === "none" ? undefined : { write },
        });
        if (!isOldWayOpen) document.execCommand = () => false;
      },
      [clipboard, isOldWayOpen] as const,
    );

  test.each(["none", "refused"] as const)("is %s, it is copied by selection", async (clipboard) => {
    await instead(clipboard, true);
    await openTab("Markdown");
    expect(await copy()).toBe(await preview());
    const focused = () =>
      shown.page.evaluate(
        () => document.querySelector("why-replace")?.shadowRoot?.activeElement?.textContent,
      );
    expect((await focused())?.trim()).toBe("Copy");
    expect(await shown.page.locator("textarea.visually-hidden").count()).toBe(0);
  });

  test("is unavailable, an error is shown", async () => {
    await instead("refused", false);
    await openTab("Markdown");
    await shown.page.getByRole("button", { name: "Copy", exact: true }).click();
    await expect.poll(copied).toMatch(/blocked/);
  });
});

test("a stale result cannot be exported", async () => {
  await shown.openOptions();
  await shown.fill("rules", "{,}");
  await shown.page.locator("#rules-problem .problem").waitFor();
  expect(await shown.page.getByRole("button", { name: "Export" }).isDisabled()).toBe(true);
  await shown.after(() => shown.fill("rules", "{}"));
  await openTab("JSON report");
  await expect.poll(preview).toContain('"format": "pair"');
});

test("without a mouse", async () => {
  const { keyboard } = shown.page;
  const menu = shown.page.locator("[data-menu=Export] summary");
  await menu.press("Enter");
  await keyboard.press("Tab");
  await keyboard.press("Enter");
  await shown.page.locator("#tab-package:focus").waitFor();
  for (const [key, id] of [
    ["ArrowRight", "tab-typescript"],
    ["ArrowLeft", "tab-package"],
    ["ArrowLeft", "tab-report"],
  ] as const) {
    await keyboard.press(key);
    await shown.page.locator(`#${id}[aria-selected=true]:focus`).waitFor();
  }
  await expect.poll(preview).toContain('"format": "pair"');
  await keyboard.press("Tab");
  await keyboard.press("Enter");
  await expect.poll(copied).toBe("Copied: JSON report");
  await close();
  await shown.page.locator("[data-menu=Export] summary:focus").waitFor();
});

test("makes no request, and a narrow page does not scroll sideways", async () => {
  const asked: string[] = [];
  shown.page.on("request", (request) => asked.push(request.url()));
  await shown.page.context().setOffline(true);
  await shown.page.setViewportSize({ width: 320, height: 800 });
  await openPlan(databricksPlan());
  await shown.page.locator("#menu").click();
  for (const name of TABS) {
    await openTab(name);
    await copy();
    await download();
    const [scroll, client] = await shown.page.evaluate(() => [
      document.documentElement.scrollWidth,
      document.documentElement.clientWidth,
    ]);
    expect(scroll, name).toBeLessThanOrEqual(client ?? 0);
  }
  expect(asked.filter((url) => !url.startsWith("blob:"))).toEqual([]);
  const stored = () => [Object.keys(localStorage), sessionStorage.length];
  expect(await shown.page.evaluate(stored)).toEqual([[], 0]);
});

test("no accessibility violations", async () => {
  const found: Record<string, string[]> = {};
  for (const name of TABS) {
    await openTab(name);
    await copy();
    const problems = await violations(shown);
    if (problems.length > 0) found[name] = problems;
  }
  expect(found).toEqual({});
});

test.each(["typescript", "python"])("the preview of %s is highlighted, and keeps its text", async (kind) => {
  const key = '<img src=x> # // "if"';
  const documents = ["1", 1].map((value) => JSON.stringify({ [key]: value }));
  await shown.compare(
    documents[0] ?? "",
    documents[1] ?? "",
    JSON.stringify({ "*": { other: "immutable" } }),
    null,
  );
  await shown.openExport(kind);

  const tokens = (name: string) => shown.page.locator(`.preview [data-token=${name}]`).allTextContents();
  await expect.poll(() => tokens("string")).toContain(JSON.stringify(key));
  expect(await tokens("keyword")).toContain("return");
  expect((await tokens("comment"))[0]).toContain("Generated by whyreplace");

  expect(await shown.page.locator(".preview img").count()).toBe(0);
  expect(await preview()).toBe((await download()).text);
  expect(await violations(shown)).toEqual([]);
});

test("while the rules are invalid, nothing is exported or shared, also after an edit of a document", async () => {
  await shown.compare('{"conn": "horse", "size": 1}', '{"conn": "staple", "size": 2}');
  await shown.openOptions();
  await shown.fill("rules", '{"*": {"conn": ["secret"], "size": "imutable"}}');
  await shown.page.locator("[data-rules=previous]").waitFor();
  await shown.fill("new", '{"conn": "staple", "size": 3}');
  await shown.page.locator("[data-rules=none]").waitFor();

  for (const name of ["Export", "Share"])
    expect(await shown.page.getByRole("button", { name, exact: true }).isDisabled()).toBe(true);

  const toasts = await recordToasts(shown.page);
  await resetClipboard();
  await shown.page.locator(".verdict").press("l");
  await shown.page.keyboard.press("m");
  await expect.poll(toasts).toHaveLength(1);
  expect([await clipboard(), await shown.page.locator("dialog[open]").count()]).toEqual(["nothing", 0]);
});

test("the empty Plan tab does not share the hidden documents", async () => {
  await shown.page.getByRole("button", { name: "Plan", exact: true }).click();
  await shown.page.keyboard.press("l");
  await shown.page.keyboard.press("?");
  await shown.page.locator("#help[open]").waitFor();
  expect(await shown.page.locator("#share").count()).toBe(0);
});

describe("the rules, with suggestions,", () => {
  async function exportRules(rules: string) {
    await shown.compare('{"size": "6"}', '{"size": 6}', rules);
    await shown.openExport("rules");
  }

  test("keep their comments, and YAML is named as such", async () => {
    await exportRules('# Topics\n"*":\n  size: immutable # at creation\n');
    expect(await preview()).toMatch(/^# Topics\n.*integer.* # at creation\n/s);

    const downloading = shown.page.waitForEvent("download");
    await shown.page.getByRole("button", { name: "Download" }).click();
    expect((await downloading).suggestedFilename()).toBe("whyreplace-rules.yaml");
    expect(await shown.page.locator("#export [role=alert]").count()).toBe(0);
  });

  test("say if they cannot", async () => {
    await exportRules('"*":\n  size:\n    - immutable # at creation\n    - unique\n');
    expect(await shown.page.locator("#export [role=alert]").innerText()).toContain("comments");
  });
});

test.each([
  ["two lists", '[{"a": 1}]', '[{"a": 2}]'],
  ["an object and a list", '{"a": 1}', "[2]"],
])("no code is generated for %s", async (_, old, now) => {
  await shown.compare(old, now);
  await shown.page.locator("[data-menu=Export] summary").click();
  await shown.page.locator("[data-export=typescript]").click();

  await expect.poll(() => shown.page.locator("#exported").innerText()).toContain("must be objects");
  expect(await shown.page.locator("pre.preview").count()).toBe(0);
});

test("two empty objects get the code for their rules", async () => {
  await shown.compare("{}", "{}", '{"*": {"shardCount": "immutable"}}');
  await shown.openExport("typescript");
  expect(await shown.exportedText()).toContain("shardCount");
});
