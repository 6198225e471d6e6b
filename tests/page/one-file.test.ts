// The single-file pages: from disk without a server, and in a sandboxed frame.
/** @module-tag browser */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { afterAll, describe, expect, test } from "vitest";
import { pageFolder } from "../../scripts/build/built.mjs";
import { serve } from "../../scripts/serve/serve.mjs";
import { readRequest } from "../../www/src/embed-message.js";
import { editorText, fillEditor, Site } from "../support/browser/page.js";
import { terraformPlan } from "../support/browser/plan.js";

const site = await Site.open();
/** Around the frame: another site. */
const folder = mkdtempSync(join(tmpdir(), "whyreplace-around-"));
const around = await serve(folder, 0);
afterAll(async () => {
  await around.close();
  rmSync(folder, { recursive: true });
});

test("the single-file page compares a pair and a plan from disk, without requests", {
  tags: "smoke",
}, async () => {
  const { page } = await site.tab();
  await page.context().setOffline(true);
  const asked: string[] = [];
  page.on("request", (request) => asked.push(request.url()));
  const address = pathToFileURL(join(pageFolder, "why-replace.html")).href;
  await page.goto(address);
  const title = page.locator(".plan-summary .totals, .verdict h2").first();
  await title.waitFor();
  expect(await title.innerText()).toMatch(/^Spurious replacement/);
  await fillEditor(page.locator("#new-field"), '{"partitions": 3}');
  await expect.poll(() => title.innerText()).toMatch(/^Replace/);
  await page.locator("#type").fill("aws_db_instance");
  await page.locator(".basis", { hasText: /\d/ }).waitFor();
  await page.evaluate(
    (plan) => Object.assign(document.querySelector("why-replace") ?? {}, { plan }),
    terraformPlan(),
  );
  await expect.poll(() => title.innerText()).toContain("4 to replace");
  expect(await page.getByRole("button", { name: "Share", exact: true }).count()).toBe(0);
  await page.locator("#how").click();
  expect(await page.locator("#check a, footer a").count()).toBe(0);
  expect(asked.filter((url) => url !== address && !/^(?:blob|data):/.test(url))).toEqual([]);
});

test("the page links it", async () => {
  const { page } = await site.page();
  await page.locator("#how").click();
  const download = page.waitForEvent("download");
  await page.locator("#check a").click();
  expect((await download).suggestedFilename()).toBe("why-replace.html");
});

describe("the frame", () => {
  /** A cross-origin page with the sandboxed frame, which records the frame's messages. */
  async function framed(): Promise<Page> {
    const frame = `<iframe src="${site.url}embed.html" sandbox="allow-scripts" allow="clipboard-write" loading="lazy" title="frame" width="900" height="800"></iframe>`;
    const listen = 'window.told = []; addEventListener("message", ({ data }) => told.push(data));';
    writeFileSync(
      join(folder, "index.html"),
      `<!doctype html><link rel="icon" href="data:,"><script>${listen}</script>${frame}`,
    );
    const { page } = await site.tab();
    await page.goto(around.url);
    await expect.poll(() => told(page)).toEqual([{ whyreplace: 1, kind: "ready" }]);
    return page;
  }

  const told = (page: Page) => page.evaluate(() => (window as unknown as { told: { kind: string }[] }).told);
  const post = (page: Page, message: unknown) =>
    page.evaluate(
      (message) => document.querySelector("iframe")?.contentWindow?.postMessage(message, "*"),
      message,
    );

  test("shows the parent's documents, and posts the verdict to it", { tags: "smoke" }, async () => {
    const page = await framed();
    const title = page.frameLocator("iframe").locator(".plan-summary .totals, .verdict h2").first();
    const inputs = { old: '{"a": "1"}', new: '{"a": 1}', rules: '{"t": {"a": "integer"}}', type: "t" };
    await post(page, { whyreplace: 1, kind: "show", id: "first", inputs });
    await expect.poll(() => title.innerText()).toMatch(/^1 type mismatch/);
    await post(page, {
      whyreplace: 1,
      kind: "show",
      id: 2,
      inputs: { plan: terraformPlan(), readonly: true, theme: "dark" },
    });
    await expect.poll(() => title.innerText()).toContain("4 to replace");
    expect(await page.frameLocator("iframe").locator(".input, .toolbar").count()).toBe(0);
    // The same documents in another look are answered, too.
    await post(page, {
      whyreplace: 1,
      kind: "show",
      id: 3,
      inputs: { plan: terraformPlan(), readonly: true, theme: "light" },
    });
    await expect.poll(async () => (await told(page)).length).toBe(4);
    expect((await told(page)).slice(1)).toEqual([
      { whyreplace: 1, kind: "verdict", id: "first", verdict: expect.objectContaining({ format: "pair" }) },
      {
        whyreplace: 1,
        kind: "verdict",
        id: 2,
        verdict: expect.objectContaining({ format: "terraform-plan" }),
      },
      expect.objectContaining({ id: 3 }),
    ]);
  });

  test("a repeated message discards the reader's edits", async () => {
    const page = await framed();
    const frame = page.frameLocator("iframe");
    const message = { whyreplace: 1, kind: "show", inputs: { old: '{"a": 1}', new: '{"a": 2}' } };
    await post(page, message);
    await frame.locator("select.mutability").selectOption("immutable");
    await frame.getByRole("heading", { name: "Replacement" }).waitFor();

    await post(page, message);
    await expect.poll(async () => (await told(page)).length).toBe(3);
    expect((await told(page))[2]).toMatchObject({ verdict: { verdict: { action: "update" } } });
  });

  test("allows copying", async () => {
    const page = await framed();
    const frame = page.frameLocator("iframe");
    await post(page, {
      whyreplace: 1,
      kind: "show",
      inputs: { old: '{"a": "1"}', new: '{"a": 1}', readonly: true },
    });
    await frame.getByRole("button", { name: "Generate diff()" }).click();
    await frame.getByRole("button", { name: "Copy", exact: true }).click();
    await expect
      .poll(() => frame.locator("#export [role=status]").innerText())
      .toMatch(/^Copied: npm package/);
  });

  test("answers once, and never about the reader's own input or rules", async () => {
    const page = await framed();
    const frame = page.frameLocator("iframe");
    await post(page, { whyreplace: 1, kind: "show", inputs: { old: '{"a": 1}', new: '{"a": 2}' } });
    await frame.getByRole("combobox", { name: "Mutability: a" }).selectOption("immutable");
    await expect.poll(() => frame.locator(".verdict h2").innerText()).toBe("Replacement");

    await fillEditor(frame.locator("#new-field"), '{"a": 1, "password": "secret"}');
    await expect.poll(() => frame.locator("tbody.row .path").allInnerTexts()).toContain("password");
    expect((await told(page)).map(({ kind }) => kind)).toEqual(["ready", "verdict"]);
  });

  test("takes objects, lists and every property of the element", async () => {
    const page = await framed();
    const frame = page.frameLocator("iframe");
    const pair = { old: { a: "1", b: 1 }, new: { a: 1, b: 1 }, rules: { "*": { a: "integer" } } };
    const settings = {
      options: { ignoreChanges: ["b"] },
      compact: true,
      rulesApplied: true,
      shareBase: site.url,
    };
    await post(page, { whyreplace: 1, kind: "show", inputs: { ...pair, ...settings } });
    await expect.poll(() => frame.locator(".basis").innerText()).toContain("applies the rules");
    expect(await frame.locator(".toolbar").count()).toBe(0);

    await post(page, {
      whyreplace: 1,
      kind: "show",
      inputs: { plan: [{ address: "a", old: {}, new: null }] },
    });
    await frame.locator(".toolbar").waitFor();
    await expect
      .poll(async () => (await told(page)).slice(1))
      .toMatchObject([
        { verdict: { format: "pair", verdict: { action: "no-op" } } },
        { verdict: { format: "pairs" } },
      ]);
  });

  test("refuses input that has no verdict, and shows no earlier one", async () => {
    const page = await framed();
    const verdict = page.frameLocator("iframe").locator(".verdict");
    const pair = { old: '{"a": 1}', new: '{"a": 2}' };
    const refused = [
      { ...pair, old: '{"a": }' },
      { ...pair, rules: { "*": { a: "imutable" } } },
      { ...pair, new: 7 },
      { ...pair, news: "" },
      { report: "{}" },
      {},
    ];

    for (const [index, inputs] of refused.flatMap((each) => [pair, each]).entries()) {
      await post(page, { whyreplace: 1, kind: "show", id: index, inputs });
      await expect.poll(async () => (await told(page)).length).toBe(index + 2);
      await expect.poll(() => verdict.count()).toBe(inputs === pair ? 1 : 0);
    }
    expect((await told(page)).filter(({ kind }) => kind === "refused")).toMatchSnapshot();
  });

  test("answers a message that a later one overtakes", async () => {
    const page = await framed();
    await page.evaluate(() => {
      for (const id of [1, 2]) {
        const message = { whyreplace: 1, kind: "show", id, inputs: { old: { a: 0 }, new: { a: id } } };
        document.querySelector("iframe")?.contentWindow?.postMessage(message, "*");
      }
    });
    await expect
      .poll(async () => (await told(page)).slice(1))
      .toMatchObject([
        { kind: "refused", id: 1 },
        { kind: "verdict", id: 2 },
      ]);
  });

  test("listens to its parent only", async () => {
    const page = await framed();
    const frame = page.frames()[1];
    const inputs = { old: "1", new: "2" };
    const old = await frame?.evaluate(async (inputs) => {
      // This listener runs after the page's own.
      const delivered = new Promise((resolve) => addEventListener("message", resolve));
      window.postMessage({ whyreplace: 1, kind: "show", inputs }, "*");
      await delivered;
      return document.querySelector("why-replace")?.old;
    }, inputs);
    expect(old).toBe("");
    expect(await editorText(page.frameLocator("iframe").locator("#old-field"))).toBe("");
    expect((await told(page)).length).toBe(1);
  });
});

describe("a message to the frame", () => {
  const refused = (reason: string, id: string | null = null) => ({ kind: "refused", id, reason });
  const message = (more: object) => ({ whyreplace: 1, kind: "show", ...more });
  test.each<[name: string, message: unknown, outcome: unknown]>([
    ["nothing", null, undefined],
    ["text", "show", undefined],
    ["one of somebody else", { kind: "show" }, undefined],
    [
      "another version",
      { whyreplace: 2, kind: "show", id: "a" },
      refused("unsupported version, expected 1", "a"),
    ],
    ["another kind", { whyreplace: 1, kind: "hide" }, refused('kind must be "show"')],
    ["no inputs", message({}), refused("inputs must be an object")],
    [
      "an inherited name",
      message({ inputs: { constructor: 1 } }),
      refused(expect.stringMatching(/^unknown input/)),
    ],
    [
      "no Boolean",
      message({ inputs: { compact: "no" } }),
      refused('the input "compact" must be true or false'),
    ],
    [
      "no theme",
      message({ id: 7, inputs: { old: "1" } }),
      { id: 7, theme: "auto", properties: { old: "1" } },
    ],
  ])("%s", (_, message, outcome) => expect(readRequest(message)).toEqual(outcome));
});
