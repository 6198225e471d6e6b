// The element around a code block, as site generators render it.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import MarkdownIt from "markdown-it";
import { expect, test } from "vitest";
import { type Hosted, Hosts } from "../support/browser/host.js";
import { actionsIn, fillEditor } from "../support/browser/page.js";

const hosts = await Hosts.open();

const markdown = new MarkdownIt({ html: true });

const inputsOf = (host: Hosted) =>
  host.element().evaluate((element) => ["old", "new", "rules"].map((name) => Reflect.get(element, name)));

/** The first Markdown sample in a file. */
function snippetIn(file: string): string {
  const tokens = markdown.parse(readFileSync(file, "utf8"), {});
  const sample = tokens.find(({ type, info }) => type === "fence" && info === "md");
  return sample?.content ?? expect.fail(`${file} has no snippet`);
}

test("the snippet of the README and the guide shows its verdict", { tags: "journey" }, async () => {
  expect(snippetIn("docs/element.md")).toBe(snippetIn("README.md"));

  const host = await hosts.show({ body: markdown.render(snippetIn("README.md")) });
  await host.title().waitFor();

  expect(await actionsIn(host.element())).toEqual(["replace", "no-op"]);
  expect(await host.page.locator("why-replace > pre").isVisible()).toBe(false);
});

test("element.js imports no computed URL, of which a host's bundler would warn", () => {
  const script = readFileSync(join(hosts.folder, "package", "element.js"), "utf8");
  const imported = [...script.matchAll(/\bimport\((?:[`"](.+?)[`"]\))?/g)].map(([, file]) => file);
  expect(new Set(imported)).toEqual(
    new Set(["./module-text.js", "./provider-facts.js", "./cloudformation-schemas.js"]),
  );
});

const LINES = ["# old", "a:", "", "  b: &lt;1&gt;", "# new", "a: 2"];
const TEXT = LINES.join("\n");
const INPUTS = ["a:\n\n  b: <1>", "a: 2", "{}"];

const eachLine = (render: (line: string, number: number) => string, separator = "") =>
  LINES.map((line, index) => render(line, index + 1)).join(separator);

test.each<[name: string, html: string]>([
  ["a title and a button", `<div><p>a.yaml</p><pre><button>Copy</button><code>${TEXT}</code></pre></div>`],
  ["a span for each line", `<pre><code>${eachLine((line) => `<span>${line}</span>`, "\n")}</code></pre>`],
  [
    "a break in each line",
    `<pre><code>${eachLine((line) => `<span>${line || "\n"}<br></span>`)}</code></pre>`,
  ],
  ["a div for each line", `<pre><code>${eachLine((line) => `<div>${line || "\n"}</div>`)}</code></pre>`],
  [
    "numbers in its lines",
    `<pre>${eachLine((line, number) => `<span> ${number}</span>${line}`, "\n")}</pre>`,
  ],
  ["a column of numbers", `<table><tr><td><pre>1\n2</pre></td><td><pre>${TEXT}</pre></td></tr></table>`],
])("reads a block with %s", async (_, html) => {
  const host = await hosts.show({ body: `<why-replace readonly>${html}</why-replace>` });
  await expect.poll(() => inputsOf(host)).toEqual(INPUTS);
});

const BLOCK = '<pre>// old\n[1]\n// new\n[2]\n// rules\n{"a": {}}</pre>';

/** Sets properties as soon as the element is parsed, which is before it is defined. */
const settingEarly = (properties: object) =>
  `new MutationObserver((_, observer) => {
    const element = document.querySelector("why-replace");
    if (element) Object.assign(element, ${JSON.stringify(properties)}), observer.disconnect();
  }).observe(document, { subtree: true, childList: true });`;

test.each<{ name: string; attributes?: string; slots?: string; properties?: object; inputs: string[] }>([
  { name: "document attribute", attributes: 'old="[3]" new="[4]"', inputs: ["[3]", "[4]", '{"a": {}}'] },
  { name: "pair of properties", properties: { old: "[3]", new: "[4]" }, inputs: ["[3]", "[4]", '{"a": {}}'] },
  {
    name: "slot beside an attribute",
    attributes: 'old="[3]"',
    slots: '<p slot="new">[4]</p>',
    inputs: ["[3]", "[4]", "{}"],
  },
  {
    name: "slot beside a property",
    properties: { old: "[3]" },
    slots: '<p slot="new">[4]</p>',
    inputs: ["[3]", "[4]", "{}"],
  },
  {
    name: "document slot",
    slots: '<p slot="old">[3]</p><p slot="new">[4]</p>',
    inputs: ["[3]", "[4]", "{}"],
  },
  { name: "document property", properties: { new: "[4]" }, inputs: ["[1]", "[4]", '{"a": {}}'] },
  { name: "single document attribute", attributes: 'old="[3]"', inputs: ["[3]", "[2]", '{"a": {}}'] },
  {
    name: "plan property",
    properties: { plan: "Plan: 0 to add, 0 to change, 0 to destroy." },
    inputs: ["", "", "{}"],
  },
  { name: "rules attribute", attributes: 'rules="{}"', inputs: ["[1]", "[2]", "{}"] },
  { name: "rules slot", slots: '<p slot="rules">b: {}</p>', inputs: ["[1]", "[2]", "b: {}"] },
  { name: "rules property", properties: { rules: "b: {}" }, inputs: ["[1]", "[2]", "b: {}"] },
])("a $name wins over a block", async ({ attributes = "", slots = "", properties = {}, inputs }) => {
  const body = `<why-replace ${attributes}>${BLOCK}${slots}</why-replace>`;
  const host = await hosts.show({ body, script: settingEarly(properties) });
  await host.title().waitFor();

  expect(await inputsOf(host)).toEqual(inputs);
  expect(await host.page.locator("why-replace > pre").isVisible()).toBe(false);
});

test("a block that cannot be read stays visible, with a note, until the element has input", async () => {
  const host = await hosts.show({ body: "<why-replace compact><pre>// old\n[1]</pre></why-replace>" });
  const block = host.page.locator("why-replace > pre");
  expect(await host.element().locator(".note").innerText()).toMatchInlineSnapshot(
    `"This block needs the lines // old and // new, or // plan, then optionally // rules."`,
  );
  expect(await block.isVisible()).toBe(true);
  expect(await host.page.locator("#old-field").count()).toBe(0);

  await host.set({ old: "[1]", new: "[2]" });
  await host.title().waitFor();
  expect(await block.isVisible()).toBe(false);
});

test("a lazy element shows its block until it starts", async () => {
  const body = `<div style="height: 5000px"></div><why-replace loading="lazy">${BLOCK}</why-replace>`;
  const host = await hosts.show({ body });
  const block = host.page.locator("why-replace > pre");
  await host.page.waitForFunction(() => customElements.get("why-replace"));
  expect(await block.isVisible()).toBe(true);

  await block.evaluate((element) => element.scrollIntoView());
  await host.title().waitFor();
  expect(await block.isVisible()).toBe(false);
});

test("highlighting a block again keeps the reader's edit, and a new document in it discards that", async () => {
  const host = await hosts.show({ body: `<why-replace compact>${BLOCK}</why-replace>` });
  const render = (html: string) =>
    host.element().evaluate((element, innerHTML) => Object.assign(element, { innerHTML }), html);
  await fillEditor(host.page.locator("#new-field"), "[5]");

  await render(`<div>${BLOCK.replace("[1]", "<b>[1]</b>")}</div>`);
  expect(await inputsOf(host)).toEqual(["[1]", "[5]", '{"a": {}}']);

  await render(BLOCK.replace("[1]", "[6]"));
  expect(await inputsOf(host)).toEqual(["[6]", "[2]", '{"a": {}}']);
});
