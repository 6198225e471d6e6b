// The element inside React 19, with props that come and go, and as a controlled component.
/** @module-tag browser */

import { join, resolve } from "node:path";
import { build } from "vite";
import { describe, expect, test } from "vitest";
import { type Hosted, Hosts } from "../support/browser/host.js";
import { editorText } from "../support/browser/page.js";

const hosts = await Hosts.open();

const PAIR = { old: { size: 1 }, new: { size: 2 }, rules: { "*": { size: "immutable" } } };
const LIST = [{ address: "orders", type: "Database", old: PAIR.old, new: PAIR.new }];

hosts.write(
  "react-app.js",
  `import { createElement as h, useState } from "react";
  import { flushSync } from "react-dom";
  import { createRoot } from "react-dom/client";

  // Each render passes new objects, and each verdict causes a render.
  function Props() {
    const [{ block, ...props }, setProps] = useState({});
    const [verdicts, setVerdicts] = useState(0);
    window.setProps = (next) => flushSync(() => setProps(next));
    const count = () => setVerdicts((previous) => previous + 1);
    const all = { ...structuredClone(props), "onwhy-replace-verdict": count };
    return h("main", null, h("output", null, verdicts), h("why-replace", all, block && h("pre", null, block)));
  }

  // It commits a text that it has read only when the test says so.
  function Controlled() {
    const [texts, setTexts] = useState(["size: 6"]);
    const add = (text) => setTexts((all) => (all.at(-1) === text ? all : [...all, text]));
    window.commit = (text) => flushSync(() => add(text));
    const read = (event) => (window.lastRead = event.target.new);
    return h("main", null,
      h("button", { onClick: () => setTexts(texts.slice(0, 1)) }, "Start over"),
      h("button", { onClick: () => setTexts(texts.slice(0, -1)) }, "Go back"),
      h("why-replace", { compact: true, old: "size: 6", new: texts.at(-1), "onwhy-replace-verdict": read }),
    );
  }

  window.mount = (name) => createRoot(document.querySelector("div")).render(h({ Props, Controlled }[name]));`,
);
await build({
  root: hosts.folder,
  configFile: false,
  logLevel: "warn",
  define: { "process.env.NODE_ENV": '"production"' },
  resolve: {
    alias: ["react", "react-dom"].map((find) => ({ find, replacement: resolve("node_modules", find) })),
  },
  build: {
    outDir: "react",
    lib: { entry: join(hosts.folder, "react-app.js"), formats: ["es"], fileName: () => "app.js" },
  },
});

async function showApp(name = "Props", isDefined = true) {
  const body = '<div></div><script type="module" src="react/app.js"></script>';
  const host = await hosts.show({ body, element: null });
  const define = () => host.page.evaluate('import("./package/element.js").then(() => {})');
  if (isDefined) await define();
  await host.page.evaluate(`mount("${name}")`);
  await host.element().waitFor({ state: "attached" });

  const render = (props: object) =>
    host.page.evaluate((props) => Reflect.get(window, "setProps")(props), props);
  return { host, define, render, verdicts: () => host.page.locator("main > output").innerText() };
}

/** Waits until the element has analyzed what it has been given, without asking it to. */
const settled = (host: Hosted) =>
  host.element().evaluate(async (element) => {
    await Reflect.get(element, "updateComplete");
    await new Promise((resolve) => setTimeout(resolve, 300));
  });

test("removed props clear their inputs", { tags: "journey" }, async () => {
  const { host, render } = await showApp();
  await render({ ...PAIR, type: "topic", oldIs: "state", dialect: "pulumi" });
  await expect.poll(() => host.title().innerText()).toBe("Replacement");

  await render({ plan: LIST });
  await expect.poll(() => host.title().innerText()).toContain("Plan:");

  await render({ old: 7 });
  await host.element().getByRole("alert").waitFor();

  await render({});
  await host.element().locator(".empty").waitFor();
});

test("a render keeps the reader's edits, and the next example has none of them", async () => {
  const { host, render, verdicts } = await showApp();
  await render({ ...PAIR, compact: true });
  await host.page.locator("select.mutability").selectOption("mutable");
  await expect.poll(verdicts).toBe("2");
  await settled(host);
  expect(await host.title().innerText()).toBe("Update in place");

  await render({ ...PAIR, new: { size: 3 }, compact: true });
  await expect.poll(() => host.title().innerText()).toBe("Replacement");
  expect(await host.page.getByRole("button", { name: "Reset" }).count()).toBe(0);
});

test("equal props fire one event", async () => {
  const report = (await hosts.load()).review(LIST).toJSON();
  const bytes = new TextEncoder().encode(JSON.stringify(LIST));
  const all = [{ ...PAIR, options: { ignoreChanges: [] } }, { plan: LIST }, { plan: bytes }, { report }];

  const { host, render, verdicts } = await showApp();
  for (const [index, props] of all.entries()) {
    await render(props);
    await expect.poll(verdicts).toBe(String(index + 1));
    await settled(host);
    expect(await verdicts()).toBe(String(index + 1));
  }
});

describe.each([
  ["before", true],
  ["after", false],
])("with the element defined %s the first render,", (_, isDefined) => {
  const block = '// old\nsize: 1\n// new\nsize: 2\n// rules\n{"*": {"size": "immutable"}}';

  test.each([
    [{ new: "size: 1" }, "The documents are identical"],
    [{ old: "size: 3", new: "size: 4" }, "Replacement"],
    [{ rules: "" }, "1 changed value"],
    [{ rules: null, plan: null, report: null }, "Replacement"],
    [{ plan: JSON.stringify(LIST) }, "Plan: 1 to update"],
  ])("%j lies over the code block until it is removed", async (props, title) => {
    const { host, define, render } = await showApp("Props", isDefined);
    await render({ block, ...props });
    await define();
    await expect.poll(() => host.title().innerText()).toContain(title);

    await render({ block });
    await expect.poll(() => host.title().innerText()).toBe("Replacement");

    await render({ block, ...props });
    await expect.poll(() => host.title().innerText()).toContain(title);
  });
});

test("a controlled component keeps each key, and has its own undo and reset", {
  tags: "journey",
}, async () => {
  const { host } = await showApp("Controlled");
  const { page } = host;
  const text = () => editorText(page.locator("#new-field"));
  const isRead = (text: string) => page.waitForFunction(`window.lastRead === "${text}"`);

  await page.locator("#new-field").press("ControlOrMeta+End");
  await page.keyboard.type("1");
  for (const [read, key] of [
    ["size: 61", "2"],
    ["size: 612", "3"],
  ] as const) {
    await isRead(read);
    await page.keyboard.type(key);
    await page.evaluate(`commit("${read}")`);
  }
  await isRead("size: 6123");
  await page.evaluate('commit("size: 6123")');
  expect(await text()).toBe("size: 6123");

  await page.getByRole("button", { name: "Go back" }).click();
  await expect.poll(text).toBe("size: 612");
  await page.getByRole("button", { name: "Start over" }).click();
  await expect.poll(text).toBe("size: 6");
  await expect.poll(() => host.title().innerText()).toBe("The documents are identical");
});
