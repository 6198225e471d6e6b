// `whyreplace/element` from the packed package, in host pages.
/** @module-tag browser */

import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { build } from "vite";
import { describe, expect, test } from "vitest";
import type { Summary } from "whyreplace";
import { type Hosted, type HostPage, Hosts, slotted } from "../support/browser/host.js";
import { Inspector } from "../support/browser/inspector.js";
import { actionsIn, editorText, fillEditor, violations } from "../support/browser/page.js";
import { TOTALS, terraformPlan } from "../support/browser/plan.js";

const hosts = await Hosts.open();

/** Runs a test on a host page, and expects no errors in it. */
async function within(host: HostPage, act: (host: Awaited<ReturnType<Hosts["show"]>>) => Promise<void>) {
  const shown = await hosts.show(host);
  await act(shown);
}

const TOPIC = {
  old: { partitions: "6", policy: "delete" },
  new: { partitions: 6, policy: "DELETE" },
  rules: { topic: { partitions: ["integer", "increase-only"], policy: ["case-insensitive", "immutable"] } },
};
const HEADLINE = "Spurious replacement";

test("objects are compared, and the event says that their difference is spurious", () =>
  within({ body: "<why-replace></why-replace>" }, async ({ page }) => {
    await page.locator(".empty").waitFor();
    const seen = await page.locator("why-replace").evaluate(async (element) => {
      const verdict = new Promise((resolve) =>
        element.addEventListener("why-replace-verdict", (event) => resolve((event as CustomEvent).detail)),
      );
      Object.assign(element, { old: { port: "80", id: 2n ** 64n }, new: { port: 80, id: 2n ** 64n } });
      return { detail: await verdict, old: Reflect.get(element, "old") };
    });

    expect(seen).toMatchObject({
      old: expect.stringContaining("18446744073709551616"),
      detail: {
        counts: { real: 1, spurious: 0 },
        conclusion: { expected: { action: "update" }, normalized: { action: "no-op" } },
      },
    });
  }));

test("an indented slot loses its common indentation", () =>
  within(
    {
      body: '<why-replace><script slot="old" type="text/yaml">\n    a:\n      b: 1\n    c: 2\n  </script></why-replace>',
    },
    async ({ page }) => {
      const old = () => page.locator("why-replace").evaluate((element) => Reflect.get(element, "old"));
      await expect.poll(old).toBe("a:\n  b: 1\nc: 2");
    },
  ));
const CHANGED = "1 changed value";
const SPURIOUS = slotted(TOPIC, 'type="topic"');
const REAL = slotted({ ...TOPIC, new: { partitions: 6, policy: "compact" } }, 'type="topic"');

test.each([
  ["an editor", SPURIOUS, "#new-field"],
  ["the search box", slotted({ plan: terraformPlan() }), "#search"],
])("typing in %s triggers no shortcut of the host", async (_name, body, selector) => {
  const script = `window.keys = [];
    for (const type of ["keydown", "keypress", "keyup"]) addEventListener(type, ({ key }) => keys.push(key));`;
  const { page } = await hosts.show({ body, script });
  const hostKeys = () => page.evaluate(() => Reflect.get(window, "keys"));
  const field = page.locator(selector);

  await field.pressSequentially("10.0.0.0/16");
  expect(await (selector === "#search" ? field.inputValue() : editorText(field))).toContain("10.0.0.0/16");
  expect(await hostKeys()).toEqual([]);

  await page.keyboard.press("ControlOrMeta+k");
  expect(await hostKeys()).toContain("k");
});

test("going to a row leaves the host's URL alone", async () => {
  const { page } = await hosts.show({ body: slotted({ plan: terraformPlan() }) });
  const inspector = new Inspector(page);
  const url = page.url();

  const row = await inspector.open("store_view.latest");
  await row.locator(".root-cause button").click();
  await expect.poll(inspector.focusedAddresses).toEqual(["store_topic.orders"]);
  expect([page.url(), await page.locator("#list a").count()]).toEqual([url, 0]);
});

test.each([
  ["a flex row", "display: flex"],
  ["a centered flex column", "display: flex; flex-direction: column; align-items: center"],
  ["a centered grid", "display: grid; place-items: center"],
])("takes the width of %s, within its margins", async (_, style) => {
  const element = slotted(TOPIC, 'readonly style="margin: 10px"');
  const host = await hosts.show({ body: `<div style="width: 760px; ${style}">${element}</div>` });
  await host.title().waitFor();
  expect((await host.element().boundingBox())?.width).toBe(740);
});

test("no control lies over a host's popup, even with the focus", async () => {
  const popup = '<div id="popup" style="position: fixed; z-index: 1; inset: 0"></div>';
  const host = await hosts.show({ body: popup + slotted(TOPIC, "compact") });
  await host.title().waitFor();

  const topmost = await host.page.locator("#options").evaluate((button) => {
    button.focus();
    const { x, y } = button.getBoundingClientRect();
    return document.elementFromPoint(x + 5, y + 5)?.id;
  });
  expect(topmost).toBe("popup");
});

test("an open menu lies over the next element", async () => {
  const plan = [{ address: "orders", type: "Database", old: { size: 1 }, new: { size: 1 } }];
  const host = await hosts.show({ body: slotted({ plan }).repeat(2) });
  await Promise.all([host.title(0).waitFor(), host.title(1).waitFor()]);
  await host.element().locator("[data-menu=Export] summary").click();

  const item = host.element().locator("[data-export]").last();
  const layers = () =>
    item.evaluate((button) => {
      const { x, bottom } = button.getBoundingClientRect();
      const elements: Element[] = [...document.querySelectorAll("why-replace")];
      const atItem = document.elementsFromPoint(x + 5, bottom - 5);
      return atItem.map((each) => elements.indexOf(each)).filter((index) => index >= 0);
    });
  await expect.poll(layers).toEqual([0, 1]);
});

describe("inputs", () => {
  test("documents in slots, settings in attributes", { tags: "journey" }, () =>
    within({ body: SPURIOUS }, async (host) => {
      await host.title().waitFor();
      expect(await host.title().innerText()).toBe(HEADLINE);
      expect(await host.told()).toEqual([
        expect.objectContaining({
          format: "pair",
          verdict: expect.objectContaining({ action: "replace" }),
          counts: expect.objectContaining({ spurious: 2, real: 0 }),
        }),
      ]);
    }),
  );

  test("documents in any slotted element", () =>
    within(
      { body: SPURIOUS.replaceAll(/<script[^>]*slot/g, "<pre slot").replaceAll("</script>", "</pre>") },
      (host) => expect.poll(() => host.title().innerText()).toBe(HEADLINE),
    ));

  test.each<[name: string, set: Record<string, unknown>, title: string]>([
    ["old and new", { old: '{"a": 1}', new: '{"a": 2}' }, CHANGED],
    [
      "rules and type",
      { old: '{"a": 1}', new: '{"a": 2}', rules: '{"t": {"a": "immutable"}}', type: "t" },
      "Replacement",
    ],
    ["dialect", { old: '{"a": null}', new: "{}", dialect: "pulumi" }, "No changes"],
    ["oldIs", { old: '{"a": 1, "b": 2}', new: '{"a": 1}', oldIs: "state" }, "No changes, 1 key not compared"],
    ["a plan", { plan: terraformPlan() }, TOTALS],
  ])("properties: %s", (_, set, title) =>
    within({ body: "<why-replace></why-replace>" }, async (host) => {
      await host.set(set);
      await expect.poll(() => host.title().innerText()).toBe(title);
    }),
  );

  test("properties set before the element is defined", () =>
    within(
      {
        body: "<why-replace></why-replace>",
        script: `addEventListener("DOMContentLoaded", () => {}, true);
          new MutationObserver(() => {
            const element = document.querySelector("why-replace");
            if (element && !element.old) Object.assign(element, { old: '{"a": 1}', new: '{"a": 2}', readonly: true });
          }).observe(document, { subtree: true, childList: true });`,
      },
      async (host) => {
        await host.title().waitFor();
        expect(await host.element().locator(".editor").count()).toBe(0);
      },
    ));

  test("slots that are parsed later or that change", () =>
    within({ body: "<main></main>" }, async (host) => {
      const change = (slots: string) =>
        host.page.evaluate((slots) => {
          const main = document.querySelector("main") as HTMLElement;
          const element = document.querySelector("why-replace") ?? document.createElement("why-replace");
          main.append(element);
          element.replaceChildren(document.createRange().createContextualFragment(slots));
        }, slots);
      await host.page.waitForFunction(() => customElements.get("why-replace"));
      await change("");
      await change(slotted({ old: { a: 1 }, new: { a: 2 } }).replace(/<\/?why-replace[^>]*>/g, ""));
      await expect.poll(() => host.title().innerText()).toBe(CHANGED);
      await change(slotted({ old: { a: 1 }, new: { a: 1 } }).replace(/<\/?why-replace[^>]*>/g, ""));
      await expect.poll(() => host.title().innerText()).toBe("The documents are identical");
    }));

  test("a plan emits its summary", () =>
    within({ body: slotted({ plan: terraformPlan() }) }, async (host) => {
      await host.title().waitFor();
      const [told] = await host.told<{ format: string; summary: Summary }>();
      expect(told?.format).toBe("terraform-plan");
      expect(told?.summary.happens.replace).toBe(4);
    }));

  test("readonly shows the result and accepts no input", () =>
    within(
      { body: `<input id="own">${SPURIOUS.replace("<why-replace", "<why-replace readonly")}` },
      async (host) => {
        await host.title().waitFor();
        const element = host.element();
        expect(await element.locator(".pane, .rules, .input").count()).toBe(0);
        expect(await element.locator("td :is(select, input):enabled").count()).toBe(0);
        await element.locator("tr[tabindex]").first().focus();
        expect(await host.paste('{"a": 1}')).toBe(false);
        await element.evaluate((element) => element.removeAttribute("readonly"));
        await element.locator("#old-field").waitFor();
        await host.set({ readonly: true });
        await expect.poll(() => element.locator(".editor").count()).toBe(0);
        expect(await element.getAttribute("readonly")).toBe("");
        await host.set({ old: '{"a": }' });
        await expect.poll(() => element.locator(".notes").innerText()).toMatch(/line 1/i);
      },
    ));
});

describe("isolation from the host page", () => {
  const keys = `addEventListener("keydown", (event) => setTimeout(() => { window.prevented = event.defaultPrevented; }));`;
  const prevented = (host: { page: import("playwright-core").Page }) =>
    host.page.evaluate(async () => {
      await new Promise((resolve) => setTimeout(resolve));
      return (window as unknown as { prevented?: boolean }).prevented;
    });

  test("handles keys and pastes only while it has the focus", () =>
    within({ body: `<input id="own"><p>text</p>${SPURIOUS}`, script: keys }, async (host) => {
      await host.title().waitFor();
      await host.page.keyboard.press("?");
      expect([await prevented(host), await host.paste("{}")]).toEqual([false, false]);
      expect(await host.element().locator("dialog[open]").count()).toBe(0);
      await host.element().locator("tr[tabindex]").first().focus();
      await host.page.locator("#own").focus();
      await host.page.keyboard.press("F6");
      expect([await prevented(host), await host.paste("{}")]).toEqual([false, false]);
      await host.element().locator("tr[tabindex]").first().focus();
      await host.page.getByText("text", { exact: true }).click();
      await host.page.keyboard.press("j");
      expect([await prevented(host), await host.paste("{}")]).toEqual([false, false]);
      await host.element().locator("tr[tabindex]").first().focus();
      await host.page.keyboard.press("j");
      expect([await prevented(host), await host.paste('{"a": 1}')]).toEqual([true, true]);
    }));

  test("keeps the focus if a shortcut removes the focused button, and after a click on its footnote", () =>
    within({ body: slotted(TOPIC, 'type="topic" compact') }, async (host) => {
      const hasFocus = () => host.element().evaluate((element) => element.matches(":focus-within"));
      const reset = host.page.getByRole("button", { name: "Reset" });
      await host.page.getByRole("combobox", { name: "Mutability: policy" }).selectOption("");
      await reset.press("ControlOrMeta+z");
      await reset.waitFor({ state: "detached" });
      await expect.poll(hasFocus).toBe(true);

      await host.page.keyboard.press("[");
      const show = host.page.getByRole("button", { name: "Show the input" });
      await show.press("]");
      await show.waitFor({ state: "detached" });
      await expect.poll(hasFocus).toBe(true);

      await host.element().locator(".basis").click();
      expect(await hasFocus()).toBe(true);
    }));

  test("with two elements, keys, pastes and choices go to the focused one", () =>
    within({ body: SPURIOUS + REAL }, async (host) => {
      await host.title(0).waitFor();
      await host.title(1).waitFor();
      const verdict = (at: number) => actionsIn(host.element(at));
      const verdicts = async () => [await verdict(0), await verdict(1)];
      const first = ["replace", "no-op"];
      expect(await verdicts()).toEqual([first, ["replace"]]);
      for (const at of [1, 0])
        await host.element(at).getByRole("combobox", { name: "Mutability: policy" }).selectOption("");
      const inPlace = ["update"];
      await expect.poll(verdicts).toEqual([["update", "no-op"], inPlace]);
      await host.element(0).locator("tr[tabindex]").first().focus();
      await host.page.keyboard.press("ControlOrMeta+z");
      await expect.poll(verdicts).toEqual([first, inPlace]);
      await host.element(1).locator("tr[tabindex]").first().focus();
      expect(await host.paste(terraformPlan())).toBe(true);
      await expect.poll(() => host.title(1).innerText()).toContain("4 to replace");
      expect(await verdict(0)).toEqual(first);
    }));

  test("a compact one can be reset once it is edited, and never holds up leaving the page", () =>
    within({ body: slotted(TOPIC, 'type="topic" compact') }, async (host) => {
      const reset = host.page.getByRole("button", { name: "Reset" });
      const field = host.page.locator("#new-field");
      const original = await editorText(field);
      expect(await reset.count()).toBe(0);
      await host.page.getByRole("combobox", { name: "Mutability: policy" }).selectOption("");
      await reset.waitFor();
      await field.press("ControlOrMeta+a");
      await host.page.keyboard.insertText('{"partitions": 7}');
      expect(
        await host.page.evaluate(() => dispatchEvent(new Event("beforeunload", { cancelable: true }))),
      ).toBe(true);
      await expect.poll(() => host.title().innerText()).not.toBe(HEADLINE);
      await reset.click();
      await expect.poll(() => host.title().innerText()).toBe(HEADLINE);
      expect([await editorText(field), await reset.count()]).toEqual([original, 0]);
      await host.page.keyboard.press("ControlOrMeta+z");
      await expect.poll(() => editorText(field)).toBe('{"partitions": 7}');
    }));

  test("Reset keeps a setting that a script has changed since the edit", () =>
    within({ body: slotted(TOPIC, 'type="topic" compact') }, async (host) => {
      const reset = host.page.getByRole("button", { name: "Reset" });
      const settings = () =>
        host.element().evaluate((element) => ["rules", "type"].map((name) => Reflect.get(element, name)));
      await host.title().waitFor();
      const [rules] = await settings();
      await host.page.getByRole("combobox", { name: "Mutability: policy" }).selectOption("");
      await reset.waitFor();
      await host.set({ type: "queue" });
      await reset.click();
      expect(await settings()).toEqual([rules, "queue"]);
      await host.set({ type: "topic" });
      expect(await reset.count()).toBe(0);
    }));

  test("removed and put back", () =>
    within({ body: `<main>${SPURIOUS}</main><aside></aside>` }, async (host) => {
      await host.title().waitFor();
      await host.set({ old: '{"a": 1}', new: '{"a": 2}', type: "", rules: "{}" });
      await expect.poll(() => host.title().innerText()).toBe(CHANGED);
      const before = (await host.told()).length;
      const element = await host.element().elementHandle();
      await element?.evaluate((element) => element.remove());
      await expect.poll(() => host.page.workers()).toEqual([]);
      await element?.evaluate((element) => document.querySelector("aside")?.append(element));
      await expect.poll(async () => (await host.told()).length).toBe(before + 1);
      expect(await host.title().innerText()).toBe(CHANGED);
      await host.set({ new: '{"a": 1}' });
      await expect.poll(() => host.title().innerText()).toMatch(/^The documents are identical/);
    }));

  test("accepts only drops on itself", () =>
    within({ body: `<p id="own">text</p>${SPURIOUS}` }, async (host) => {
      await host.title().waitFor();
      const drop = (selector: string) =>
        host.page.evaluate((selector) => {
          const dataTransfer = new DataTransfer();
          dataTransfer.items.add(new File(['{"a": 1}'], "new.json"));
          const on = document.querySelector(selector);
          const target = on?.shadowRoot?.querySelector(".verdict") ?? on;
          const options = { dataTransfer, bubbles: true, composed: true, cancelable: true };
          const wasOver = target?.dispatchEvent(new DragEvent("dragover", options)) === false;
          return [wasOver, target?.dispatchEvent(new DragEvent("drop", options)) === false];
        }, selector);
      expect(await drop("#own")).toEqual([false, false]);
      expect(await drop("why-replace")).toEqual([true, true]);
      await expect.poll(() => editorText(host.element().locator("#new-field"))).toBe('{"a": 1}');
      expect(await host.element().locator(".drop").count()).toBe(0);
    }));

  test("with lazy loading, loads nothing until it nears the viewport", () =>
    within(
      {
        body: `<div id="above" style="height: 5000px"></div>${slotted(TOPIC, 'loading="lazy"')}`,
      },
      async (host) => {
        const loaded: string[] = [];
        host.page.on("request", (request) => loaded.push(request.url()));
        // Observers are notified in the order of their creation, so the element's has run by then.
        await host.element().evaluate(async (element) => {
          await customElements.whenDefined("why-replace");
          await new Promise((resolve) => new IntersectionObserver(resolve).observe(element));
        });
        expect(loaded).toEqual([]);
        expect(await host.element().evaluate((element) => element.shadowRoot)).toBe(null);
        await host.page.evaluate(() => scrollTo(0, 4000));
        await host.title().waitFor();
        // It asks for nothing else; its worker is a blob.
        expect(loaded.filter((url) => !url.startsWith("blob:"))).toEqual([
          expect.stringMatching(/module-text\.js$/),
        ]);
      },
    ));

  test("requests the CloudFormation schemas only for input that needs them", () =>
    within({ body: slotted(TOPIC), policy: STRICT }, async (host) => {
      const requested = () =>
        hosts.site.requests.slice(earlier).filter((request) => request.includes("cloudformation-schemas"));
      const earlier = hosts.site.requests.lastIndexOf(`GET ${new URL(host.page.url()).pathname}`);
      const template = (BucketName: string) =>
        JSON.stringify({ Resources: { Logs: { Type: "AWS::S3::Bucket", Properties: { BucketName } } } });
      await host.title().waitFor();
      expect(requested()).toHaveLength(0);
      await host.set({ old: template("a"), new: template("b") });
      await host.element().locator("#list [data-action=replace]").waitFor();
      expect(requested()).toHaveLength(1);
    }));

  test("does not inherit text styles, and can be hidden", () =>
    within(
      {
        body: `<style>body { font: italic 30px serif; letter-spacing: 9px; text-align: right; text-transform: uppercase; white-space: pre; line-height: 4; cursor: wait }</style>${SPURIOUS}`,
      },
      async (host) => {
        await host.title().waitFor();
        const look = await host
          .element()
          .locator(".panes")
          .evaluate((panes) => {
            const { fontStyle, fontSize, letterSpacing, textAlign, textTransform, whiteSpace, lineHeight } =
              getComputedStyle(panes);
            return [fontStyle, fontSize, letterSpacing, textAlign, textTransform, whiteSpace, lineHeight];
          });
        expect(look).toEqual(["normal", "16px", "normal", "start", "none", "normal", "24px"]);
        await host.element().evaluate((element) => element.toggleAttribute("hidden", true));
        expect(await host.element().isVisible()).toBe(false);
      },
    ));

  test("imported twice, and from two places", async () => {
    hosts.write(
      "second.js",
      'import "./package/element.js"; import "./copy/element.js"; window.isThere = true;',
    );
    cpSync(join(hosts.folder, "package"), join(hosts.folder, "copy"), { recursive: true });
    const policy = `${STRICT}; ${TRUSTED}`;
    await within({ body: SPURIOUS, element: "./second.js", policy }, async (host) => {
      await host.title().waitFor();
      expect(await host.page.evaluate(() => (window as unknown as { isThere: boolean }).isThere)).toBe(true);
    });
  });
});

const STRICT =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; worker-src blob:; connect-src 'none'; img-src data:";
const TRUSTED = "require-trusted-types-for 'script'; trusted-types whyreplace lit-html 'allow-duplicates'";

describe("strict hosts", () => {
  test.each([
    ["a policy without inline styles", STRICT],
    ["trusted types", `${STRICT}; ${TRUSTED}`],
  ])("%s: works without violations", (_, policy) =>
    within({ policy, body: SPURIOUS }, async (host) => {
      await host.title().waitFor();
      expect(await host.title().innerText()).toBe(HEADLINE);
      const surface = await host
        .element()
        .locator(".verdict")
        .evaluate((verdict) => getComputedStyle(verdict).display);
      expect(surface).toBe("grid");
      await fillEditor(host.element().locator("#new-field"), '{"partitions": 7, "policy": "delete"}');
      await host.element().locator("#new-field .marked.change").waitFor();
    }),
  );

  test("element.js and module-text.js alone give the verdict, and a note about the facts", async () => {
    for (const name of ["element.js", "module-text.js"])
      cpSync(join(hosts.folder, "package", name), join(hosts.folder, "two", name));
    const host = await hosts.show({
      policy: `${STRICT}; ${TRUSTED}`,
      body: SPURIOUS,
      element: "./two/element.js",
    });
    await host.element().locator("#old-field .marked").first().waitFor();
    expect(await actionsIn(host.element())).toEqual(["replace", "no-op"]);
    expect(await host.element().locator(".no-facts").count()).toBe(0);
    await host.set({ type: "aws_sqs_queue" });
    await host.element().locator(".no-facts").waitFor();
    expect(host.faults.splice(0)).toEqual([expect.stringMatching(/404.*provider-facts\.js/)]);
  });

  test.each([
    ["no WebAssembly", STRICT.replace(" 'wasm-unsafe-eval'", ""), /'wasm-unsafe-eval'/],
    ["no worker", STRICT.replace("worker-src blob:", "worker-src 'none'"), /worker-src blob:/],
    [
      "no policy of trusted types for the worker",
      `${STRICT}; ${TRUSTED.replace(" whyreplace ", " ")}`,
      /whyreplace to trusted-types/,
    ],
  ])("%s: shows an error with a solution", async (_, policy, sentence) => {
    const host = await hosts.show({ policy, body: SPURIOUS });
    const failure = host.element().locator(".failure");
    await expect.poll(() => failure.innerText()).toMatch(sentence);
    host.faults.length = 0;
  });

  test("a saved report needs no WebAssembly, worker or connection", async () => {
    const whyreplace = await hosts.load();
    const report = whyreplace.compare(JSON.stringify(TOPIC.old), JSON.stringify(TOPIC.new), {
      type: "topic",
      rules: TOPIC.rules,
    });
    const policy = "default-src 'none'; script-src 'self'; img-src data:";
    await within({ policy, body: slotted({ report }) }, async (host) => {
      await host.title().waitFor();
      expect(await host.title().innerText()).toBe(HEADLINE);
      expect(await host.told()).toEqual([expect.objectContaining({ format: "pair" })]);
    });
  });

  test.each(["readonly compact", ""])(
    "<why-replace %s> loads no WebAssembly while it waits for a report",
    async (attributes) => {
      const report = (await hosts.load()).review(terraformPlan()).toJSON();
      const policy = "default-src 'none'; script-src 'self'; img-src data:";
      const earlier = hosts.site.requests.length;

      await within({ policy, body: `<why-replace ${attributes}></why-replace>` }, async (host) => {
        await host.page.waitForFunction(() => customElements.get("why-replace"));
        // The element starts its first analysis from a timer, and this one follows it.
        await host.element().evaluate(async (element) => {
          await Reflect.get(element, "updateComplete");
          await new Promise((resolve) => setTimeout(resolve));
        });
        await host.set({ report });
        await host.title().waitFor();

        expect(await host.element().locator(".failure").count()).toBe(0);
        expect(hosts.site.requests.slice(earlier).filter((each) => each.includes("module-text"))).toEqual([]);
      });
    },
  );

  test("rules alone are validated", () =>
    within({ policy: STRICT, body: slotted({ rules: { "*": { size: "interger" } } }) }, async (host) => {
      await expect.poll(() => host.element().locator("#rules-problem").innerText()).toContain("interger");
    }));

  test("a missing file", async () => {
    cpSync(join(hosts.folder, "package", "element.js"), join(hosts.folder, "alone.js"));
    const host = await hosts.show({ body: SPURIOUS, element: "./alone.js" });
    await expect.poll(() => host.element().locator(".failure").innerText()).toMatch(/module-text\.js/);
    host.faults.length = 0;
  });
});

test("a bundler finds the element and its module", async () => {
  const from = join(hosts.folder, "bundled");
  cpSync(join(hosts.folder, "package"), join(from, "node_modules", "whyreplace", "dist", "package"), {
    recursive: true,
  });
  cpSync("package.json", join(from, "node_modules", "whyreplace", "package.json"));
  hosts.write("bundled/main.js", 'import "whyreplace/element";');
  hosts.write(
    "bundled/index.html",
    `<link rel="icon" href="data:,"><script type="module" src="./main.js"></script>${SPURIOUS}`,
  );
  await build({ root: from, configFile: false, logLevel: "warn", base: "./" });
  const { page } = await hosts.site.tab();
  await page.goto(`${hosts.site.url}bundled/dist/index.html`);
  expect(await page.locator(".verdict h2").innerText()).toBe(HEADLINE);
});

test.each([
  [1280, 0],
  [1280, 760],
  [390, 400],
])("at %i px, the menu of a preview opens at its button at y = %i, inside the screen", (width, top) =>
  within(
    { body: `<main style="padding-block: 100vh">${slotted(TOPIC, "readonly")}</main>` },
    async (host) => {
      await host.page.setViewportSize({ width, height: 800 });
      const opener = host.element().locator("[data-menu=Export] summary");
      await opener.evaluate((each, top) => scrollBy(0, each.getBoundingClientRect().top - top), top);
      await opener.click();

      const boxOf = (part: Locator) => part.evaluate((each) => each.getBoundingClientRect().toJSON());
      const [button, menu] = [await boxOf(opener), await boxOf(host.element().locator(".popup"))];
      expect(Math.min(menu.left, menu.top, width - menu.right, 800 - menu.bottom)).toBeGreaterThanOrEqual(0);
      expect(Math.max(menu.top - button.bottom, button.top - menu.bottom)).toBeLessThan(10);
      expect([menu.left < button.right, menu.right > button.left]).toEqual([true, true]);
    },
  ),
);

test("without anchor positioning, the menu of a short preview opens below its button", () =>
  within({ body: slotted(TOPIC, "readonly") }, async (host) => {
    const opener = host.element().locator("[data-menu=Export] summary");
    await opener.click();
    await host.element().evaluate(({ shadowRoot }) => {
      for (const sheet of shadowRoot?.adoptedStyleSheets ?? []) {
        const index = [...sheet.cssRules].findIndex(({ cssText }) => cssText.startsWith("@supports (anchor"));
        if (index >= 0) sheet.deleteRule(index);
      }
    });

    const popup = host.element().locator(".popup");
    const boxOf = (part: Locator) => part.evaluate((each) => each.getBoundingClientRect().toJSON());
    const [button, menu] = [await boxOf(opener), await boxOf(popup)];
    expect(await popup.evaluate((each) => getComputedStyle(each).position)).toBe("absolute");
    expect([menu.left, menu.top]).toEqual([button.left, expect.closeTo(button.bottom, -1)]);
  }));

describe("why-replace-no-verdict", () => {
  const script = `window.events = [];
    for (const name of ["verdict", "no-verdict"]) addEventListener("why-replace-" + name, () => events.push(name));`;

  test.each<[string, (host: Hosted) => Promise<unknown>]>([
    ["an invalid document", (host) => host.set({ new: "{" })],
    ["an emptied document", (host) => host.set({ new: "" })],
    ["a refused property", (host) => host.set({ dialect: "other" })],
    ["the host's invalid rules", (host) => host.set({ rules: "{" })],
    ["the reader's invalid document", (host) => fillEditor(host.element().locator("#new-field"), "{")],
    ["the reader's invalid rules", (host) => fillEditor(host.element().locator("#rules-field"), "{")],
  ])("fires once for %s, and the next verdict follows", (_, invalidate) =>
    within({ body: slotted(TOPIC, "compact"), script }, async (host) => {
      const events = () => host.page.evaluate(() => Reflect.get(window, "events"));
      await expect.poll(events).toEqual(["verdict"]);

      await invalidate(host);
      await expect.poll(events).toEqual(["verdict", "no-verdict"]);

      await host.set({ new: { partitions: 7 }, rules: TOPIC.rules, dialect: "json" });
      await expect.poll(events).toEqual(["verdict", "no-verdict", "verdict"]);
    }),
  );
});

describe("the manifest", () => {
  interface Named {
    name: string;
  }
  const { declarations } = JSON.parse(readFileSync("www/custom-elements.json", "utf8")).modules[0];
  const names = (kind: string): string[] => declarations[0][kind].map(({ name }: Named) => name).sort();
  const documented = ["element", "element-reference"]
    .map((page) => readFileSync(`docs/${page}.md`, "utf8"))
    .join("");

  test("has the properties and attributes of the class", () =>
    within({ body: "" }, async (host) => {
      await host.page.waitForFunction(() => customElements.get("why-replace"));
      const kind = await host.page.evaluate(() => {
        const kind = customElements.get("why-replace") as CustomElementConstructor;
        const members = Object.getOwnPropertyDescriptors(Object.getPrototypeOf(kind.prototype));
        const properties = Object.keys(members).filter((name) => members[name]?.set);
        return { properties, attributes: [...Reflect.get(kind, "observedAttributes")] as string[] };
      });
      // These are internal.
      const isOurs = (name: string) => !["example", "examples", "precomputed"].includes(name);
      expect(names("members")).toEqual(kind.properties.filter(isOurs).sort());
      // It is read once.
      expect(names("attributes")).toEqual([...kind.attributes, "loading"].filter(isOurs).sort());
    }));

  test("has the attributes, properties and events in the JSX declarations", () => {
    const [, declared = ""] =
      /interface WhyReplaceAttributes \{([^}]*)\}/.exec(readFileSync("www/src/public.d.ts", "utf8")) ?? [];
    const told = [...declared.matchAll(/^ {2}"?([\w-]+)"?\?:/gm)].map(([, name]) => name);
    const handlers = names("events").map((name) => `on${name}`);
    expect(new Set(told)).toEqual(new Set([...names("attributes"), ...names("members"), ...handlers]));
  });

  test("lists the actual parts and CSS properties", () =>
    within({ body: slotted({ plan: terraformPlan() }) }, async (host) => {
      await host.title().waitFor();
      await new Inspector(host.page).open();
      await host.element().locator("tbody.row").first().waitFor();
      const parts = await host
        .element()
        .evaluate((element) =>
          [...(element.shadowRoot?.querySelectorAll("[part]") ?? [])].map((each) =>
            each.getAttribute("part"),
          ),
        );
      expect(names("cssParts")).toEqual([...new Set(parts)].sort());
      const declared = /:host \{[^}]*\}/
        .exec(readFileSync("www/src/ui/base.css", "utf8"))?.[0]
        .match(/--[\w-]+(?=:)/g);
      expect(names("cssProperties")).toEqual([...new Set(declared)].sort());
      await host.page.addStyleTag({
        content:
          "why-replace { --size: 20px; --text: rgb(1, 2, 3) } why-replace::part(verdict) { border-radius: 0 }",
      });
      const look = await host
        .element()
        .locator("[part=verdict]")
        .first()
        .evaluate((verdict) => {
          const { color, fontSize, borderRadius } = getComputedStyle(verdict);
          return { color, fontSize, borderRadius };
        });
      expect(look).toEqual({ color: "rgb(1, 2, 3)", fontSize: "20px", borderRadius: "0px" });
    }));

  test("and the example of the documentation works", () => {
    const [, example = ""] = /```html\n[\s\S]*?(<why-replace[\s\S]*?)```/.exec(documented) ?? [];
    return within({ body: example }, async (host) => {
      await host.title().waitFor();
      expect(await actionsIn(host.element())).toEqual(["replace", "no-op"]);
      expect(documented).toContain(STRICT.replace("; img-src data:", ""));
    });
  });

  test.each(["attributes", "members", "slots", "events", "cssParts", "cssProperties"])(
    "and the documentation have the same %s",
    (kind) => expect(names(kind).filter((name) => !documented.includes(`\`${name}\``))).toEqual([]),
  );
});

test.each([
  ["a pair", SPURIOUS],
  ["a plan that is only shown", slotted({ plan: terraformPlan() }, "readonly")],
])("no accessibility violations: %s", (_, body) =>
  within({ body: `<main><h1>Page</h1>${body}</main>` }, async (host) => {
    await host.title().waitFor();
    expect(await violations(host)).toEqual([]);
  }),
);
