// Host pages that release 0.20.0 made possible: inputs in a code block, and `rules-applied`.
/** @module-tag slow */

import { describe, expect, test } from "vitest";
import { type Hosted, Hosts, slotted } from "../support/browser/host.js";
import { api, fixture } from "./support.js";

type Texts = Record<string, string>;

const hosts = await Hosts.open();

const PAIR = { old: '{ "replicas": "6" }', new: '{ "replicas": 6 }' };
const AS_WRITTEN = { ...PAIR, rules: '{ "*": { "replicas": "immutable" } }' };
const EQUATED = { ...PAIR, rules: '{ "*": { "replicas": ["integer", "immutable"], "zone": "immutable" } }' };
const REPLACE = { verdict: { action: "replace" } };

const show = (body: string) => hosts.show({ body });

async function lastVerdict(hosted: Hosted): Promise<unknown> {
  await hosted.page.waitForFunction(() => Reflect.get(window, "told").length > 0);
  return (await hosted.told()).at(-1);
}

describe("a code block", () => {
  const YAML = {
    old: 'replicas: "6"\nlabels:\n  app: shop',
    new: "replicas: 6\nlabels:\n  app: shop",
    rules: '"*":\n  replicas: immutable',
  };
  const COMMENTED = { ...YAML, old: `# new\n${YAML.old}` };

  const marked = (texts: Texts, comment = "//") =>
    Object.entries(texts).flatMap(([name, text]) => [`${comment} ${name}`, ...text.split("\n")]);
  const escaped = (text: string) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const block = (lines: string[]) =>
    `<pre><code class="language-jsonc">${escaped(lines.join("\n"))}\n</code></pre>`;
  const showInElement = (children: string, attributes = "") =>
    show(`<div><why-replace compact ${attributes}>${children}</why-replace></div>`);
  const propertiesOf = (hosted: Hosted, names: string[]) =>
    hosted
      .element()
      .evaluate(
        (host, names) => Object.fromEntries(names.map((name) => [name, Reflect.get(host, name)])),
        names,
      );

  const LINES = marked(AS_WRITTEN);
  const spans = LINES.map((line) => `<span><span>${line}</span><br></span>`).join("");
  const numbered = LINES.map((line, index) => `<span>${index + 1}</span>${line}`).join("\n");
  const divs = marked(YAML)
    .map((line) => `<div>${line}</div>`)
    .join("");

  test.each([
    ["the README's", AS_WRITTEN, block(LINES)],
    ["YAML, with # markers", YAML, block(marked(YAML, "#"))],
    ["a comment like the other kind of marker", COMMENTED, block(marked(COMMENTED))],
    [
      "a span and a break for each line",
      AS_WRITTEN,
      `<div><pre><code>${spans}</code></pre><button>Copy</button></div>`,
    ],
    ["a div for each line", YAML, `<figure><pre><code>${divs}</code></pre></figure>`],
    ["line numbers in the text", AS_WRITTEN, `<pre>${numbered}\n</pre>`],
    [
      "line numbers in a table",
      AS_WRITTEN,
      `<table><tr><td><pre>1\n2\n3\n4\n5\n6</pre></td><td>${block(LINES)}</td></tr></table>`,
    ],
  ])("is read: %s", async (_, texts, html) => {
    const hosted = await showInElement(html);

    expect(await lastVerdict(hosted)).toMatchObject(REPLACE);
    expect(await propertiesOf(hosted, Object.keys(texts))).toEqual(texts);
  });

  test("can hold a plan", async () => {
    const plan = fixture("0.20.0/computed-plan.txt");
    const hosted = await showInElement(block(marked({ plan })));

    expect(await lastVerdict(hosted)).toMatchObject({ summary: { happens: { replace: 1 } } });
    expect(await propertiesOf(hosted, ["plan"])).toEqual({ plan: plan.trim() });
  });

  test("yields to a rules attribute", async () => {
    const hosted = await showInElement(block(LINES), `rules='${EQUATED.rules}'`);
    expect(await lastVerdict(hosted)).toMatchObject({ verdict: { action: "no-op" } });
  });

  test("yields to documents in slots", async () => {
    const documents = { old: "[1]", new: "[2]" };
    const hosted = await show(slotted(documents).replace("</why-replace>", `${block(LINES)}</why-replace>`));

    await lastVerdict(hosted);
    expect(await propertiesOf(hosted, ["old", "new"])).toEqual(documents);
  });

  test("stays visible if it is unreadable", async () => {
    const hosted = await showInElement(block(marked({ before: "[1]", after: "[2]" })));
    await hosted.element().evaluate(async (host) => {
      await customElements.whenDefined("why-replace");
      await Reflect.get(host, "updateComplete");
    });

    expect(await hosted.page.getByText("// before").isVisible()).toBe(true);
  });
});

describe("rules-applied", () => {
  const NO_CHANGE = /No changes?/;
  const EDITED = {
    ...EQUATED,
    old: '{ "replicas": "6", "zone": "a" }',
    new: '{ "replicas": 6, "zone": "b" }',
  };
  const QUEUE = {
    old: '{ "name": "Mail" }',
    new: '{ "name": "mail" }',
    rules: '{ "*": { "name": "case-insensitive" } }',
  };

  /** Waits until the banner has this text, and returns all of its text. */
  const bannerWith = (hosted: Hosted, hasText: RegExp) =>
    hosted.element().locator("[part~=verdict]", { hasText }).textContent();

  test.each([
    ["a rule that equates the values gives no change", "rules-applied", EQUATED, NO_CHANGE],
    ["without the attribute, it does not", "", EQUATED, /Spurious replacement/],
    ["a mismatch without a rule still replaces", "rules-applied", AS_WRITTEN, /replacement/i],
    ["a real edit still replaces", "rules-applied", EDITED, /Replacement/],
    ["a known type is not affected", 'rules-applied type="aws_sqs_queue"', QUEUE, /replacement/i],
  ])("%s", async (_, attributes, texts, text) => {
    expect(await bannerWith(await show(slotted(texts, attributes)), text)).toMatch(text);
  });

  test("the property changes the banner, and the event stays as written", async () => {
    const hosted = await show(slotted(EQUATED));
    const before = await lastVerdict(hosted);
    await hosted.set({ rulesApplied: true });
    await bannerWith(hosted, NO_CHANGE);

    expect(before).toMatchObject({ conclusion: { expected: { action: "replace" } } });
    expect(await lastVerdict(hosted)).toEqual(before);
  });

  test("a saved report needs no module", async () => {
    const report = JSON.stringify(api.compare(EQUATED.old, EQUATED.new, { rules: EQUATED.rules }));
    hosts.site.requests.length = 0;

    expect(await bannerWith(await show(slotted({ report }, "rules-applied")), NO_CHANGE)).toMatch(NO_CHANGE);
    expect(hosts.site.requests.join()).not.toMatch(/module-text|whyreplace\.wasm/);
  });
});
