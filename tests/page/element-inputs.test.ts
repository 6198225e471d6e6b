// The element reads its inputs as the API does, and keeps the reader's edits apart from them.
/** @module-tag browser */

import { describe, expect, test } from "vitest";
import { compare } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { type Hosted, Hosts, slotted } from "../support/browser/host.js";
import { editorText, fillEditor, type VerdictEvent } from "../support/browser/page.js";

const hosts = await Hosts.open();

const RULES = { "*": { size: "immutable" } };
const PAIR = { old: { size: 1 }, new: { size: 2 }, rules: RULES };

/** Runs statements on the element as `host`. Unlike an argument, they can hold any value. */
const run = (host: Hosted, statements: string) =>
  host.page.evaluate(`{ const host = document.querySelector("why-replace"); ${statements}; undefined }`);

const listOf = (old: string, now: string) =>
  `[{ address: "orders", type: "Database", stateful: true, old: { size: ${old} }, new: { size: ${now} } }]`;

/** Waits until the element has analyzed what it has been given, without asking it to. */
async function settled(host: Hosted): Promise<void> {
  await host.element().evaluate(async (element) => {
    await Reflect.get(element, "updateComplete");
    await new Promise((resolve) => setTimeout(resolve, 300));
  });
}

async function showPair(): Promise<Hosted> {
  const host = await hosts.show({ body: slotted(PAIR, "readonly") });
  await expect.poll(() => host.title().innerText()).toBe("Replacement");
  return host;
}

test.each([
  ["a bigint", listOf("2n ** 64n", "2n ** 64n + 1n"), "replace"],
  [
    "an undefined side",
    '[{ address: "orders", type: "Database", old: { size: 1 }, new: undefined }]',
    "delete",
  ],
  ["bytes", `new TextEncoder().encode(JSON.stringify(${listOf("1", "2")}))`, "replace"],
  [
    "a parsed plan",
    `{ format_version: "1.2", terraform_version: "1.9.0", resource_changes: [{ address: "a.b", mode: "managed", type: "a",
      name: "b", change: { actions: ["delete"], before: {}, after: null } }] }`,
    "delete",
  ],
])("`plan` takes %s", async (_, plan, action) => {
  const host = await showPair();
  await run(host, `host.plan = ${plan}`);
  await expect.poll(async () => (await host.told()).length).toBe(2);
  expect((await host.told()).at(-1)).toMatchObject({ summary: { verdicts: { [action]: 1 } } });
});

test("`options` takes a framework's reactive list", async () => {
  const host = await showPair();
  await run(host, 'host.options = { ignoreChanges: new Proxy(["size"], {}) }');
  await expect.poll(async () => (await host.told()).length).toBe(2);
  expect((await host.told<VerdictEvent>()).at(-1)?.verdict.replaces).toEqual([]);
});

test("a refused value shows its error in place of the verdict, until it is cleared", async () => {
  const host = await showPair();
  const refused = {
    plan: listOf("new Set([1])", "new Set([2])"),
    new: "{ size: Promise.resolve(2) }",
    report: "7",
    rules: "true",
    type: "7",
    oldIs: '"input"',
    dialect: '"yaml"',
    options: '{ ignore: ["size"] }',
  };

  const errors: string[] = [];
  for (const [name, value] of Object.entries(refused)) {
    await run(host, `window.valid = host.${name}; host.${name} = ${value}`);
    errors.push(await host.element().getByRole("alert").innerText());
    expect(await host.title().count()).toBe(0);

    await run(host, `host.${name} = valid`);
    await host.title().waitFor();
  }
  expect(errors).toMatchSnapshot();
  expect(await host.told()).toHaveLength(1 + errors.length);
});

test("an object that may hide its state gets the API's warning", async () => {
  const host = await showPair();
  await run(host, "host.new = { size: { toJSON: () => 1 } }");
  await expect.poll(() => host.element().locator("[data-code=hidden-state]").count()).toBe(1);
});

test("null is a resource that does not exist, unless both sides are null", async () => {
  const host = await showPair();
  await host.set({ new: null });
  await expect.poll(async () => (await host.told<VerdictEvent>()).at(-1)?.verdict.action).toBe("delete");

  await host.set({ old: null });
  await host.title().waitFor({ state: "detached" });
  expect(await host.told()).toHaveLength(2);
});

test("invalid rules give an error, and neither a verdict nor an event", async () => {
  const host = await showPair();
  await host.set({ rules: { "*": { size: "imutable" } } });

  await expect.poll(() => host.element().locator(".notes").innerText()).toContain("imutable");
  expect([await host.title().count(), (await host.told()).length]).toEqual([0, 1]);
});

test("a property outlasts the slot that it has replaced", async () => {
  const host = await showPair();
  await run(host, 'host.rules = host.rules; host.querySelector("[slot=rules]").remove()');
  await run(host, "host.replaceChildren(); Object.assign(host, { old: { size: 1 }, new: { size: 1 } })");

  await expect.poll(() => host.title().innerText()).toBe("The documents are identical");
  expect(await host.element().evaluate((element) => Reflect.get(element, "rules"))).toBe(
    JSON.stringify(RULES),
  );
});

describe.each([
  ["slots", false],
  ["slots and a precomputed report", true],
])("over %s, a property counts if it is set", async (_, isPrecomputed) => {
  const same = { ...PAIR, new: PAIR.old };
  const precomputed = (await hosts.load()).compare(same.old, same.new, { rules: RULES });
  const lazy = slotted({ ...same, ...(isPrecomputed && { precomputed }) }, 'compact loading="lazy"');
  const assigning = (size: number) =>
    `<script>document.querySelector("why-replace").new = { size: ${size} }</script>`;

  async function actionsAfterScrolling(host: Hosted): Promise<string[]> {
    await host.element().evaluate((element) => element.scrollIntoView());
    await host.title().waitFor();
    return (await host.told<VerdictEvent>()).map(({ verdict }) => verdict.action);
  }

  test("before the definition", async () => {
    expect(await actionsAfterScrolling(await hosts.show({ body: lazy + assigning(2) }))).toEqual(["replace"]);
  });

  test("while the element is lazy, also over an earlier one", async () => {
    const host = await hosts.show({ body: `<div style="height: 5000px"></div>${lazy}${assigning(1)}` });
    await host.page.waitForFunction(() => customElements.get("why-replace"));
    await host.set({ new: PAIR.new });
    expect(await actionsAfterScrolling(host)).toEqual(["replace"]);
  });
});

test("a new setting discards only the reader's version of it, and Reset discards the rest", async () => {
  const host = await hosts.show({ body: slotted(PAIR) });
  const inputs = () =>
    host.element().evaluate((each) => ["new", "rules"].map((name) => Reflect.get(each, name)));
  await fillEditor(host.page.locator("#new-field"), '{"size":7}');
  await expect.poll(() => host.page.locator("tbody.row").innerText()).toContain("7");
  await host.page.locator("select.mutability").selectOption("mutable");
  await expect.poll(() => host.title().innerText()).toBe("Update in place");

  await host.set({ rules: "{ }" });
  expect(await inputs()).toEqual(['{"size":7}', "{ }"]);

  await host.page.getByRole("button", { name: "Reset" }).click();
  expect(await inputs()).toEqual(['{"size":2}', "{ }"]);
});

test("a host that assigns back what it reads keeps the reader's other edits, and their undo", async () => {
  const host = await hosts.show({ body: slotted(PAIR) });
  await host.page.locator("select.mutability").selectOption("mutable");
  await expect.poll(() => host.title().innerText()).toBe("Update in place");
  await fillEditor(host.page.locator("#old-field"), '{"size":6}');
  await fillEditor(host.page.locator("#new-field"), '{"size":7}');
  const sides = () =>
    host.element().evaluate((each) => ["old", "new"].map((name) => Reflect.get(each, name)));

  await run(host, "host.old = host.old; host.new = host.new");
  await settled(host);
  expect(await sides()).toEqual(['{"size":6}', '{"size":7}']);
  expect(await host.title().innerText()).toBe("Update in place");

  await host.page.getByRole("button", { name: "Undo" }).click();
  expect(await sides()).toEqual(['{"size":6}', '{"size":2}']);
});

test("the event's verdict is the API's with provider facts, although they are not loaded", async () => {
  const [old, now] = ['{"size": 1}', '{"size": 2}'];
  hosts.site.requests.length = 0;
  const host = await hosts.show({ body: slotted({ old, new: now }) });
  await host.title().waitFor();

  const [event] = await host.told<VerdictEvent>();
  expect(event?.verdict).toEqual(compare(old, now, { facts }).verdict);
  expect(hosts.site.requests.join()).not.toContain("provider-facts");
});

describe("while the reader types,", () => {
  const MARKUP = slotted({ old: "size: 6", new: "size: 6" }, "compact");

  async function startTyping() {
    const host = await hosts.show({ body: MARKUP });
    await host.title().waitFor();
    await fillEditor(host.page.locator("#old-field"), "size: 5");
    await host.page.locator("#new-field").press("ControlOrMeta+End");
    const sides = () =>
      Promise.all(["old", "new"].map((id) => editorText(host.page.locator(`#${id}-field`))));
    return { host, sides, type: (text: string) => host.page.keyboard.type(text) };
  }

  test("a value that the host has read keeps the later keys, the cursor and the other edits", async () => {
    const { host, sides, type } = await startTyping();
    await type("1");
    await run(host, "window.first = host.new");
    await type("2");
    await run(host, "host.new = first");
    await type("3");
    expect(await sides()).toEqual(["size: 5", "size: 6123"]);

    await host.page.getByRole("button", { name: "Reset" }).click();
    await expect.poll(sides).toEqual(["size: 6", "size: 61"]);
  });

  test("values arrive in order, even if the reader has returned to an earlier one", async () => {
    const { host, sides } = await startTyping();
    await run(host, "window.read = []");
    for (const key of ["1", "Backspace", "1", "2"]) {
      await host.page.keyboard.press(key);
      await run(host, "read.push(host.new)");
    }
    await host.page.keyboard.press("3");
    await run(host, "for (const text of read) host.new = text");
    expect(await sides()).toEqual(["size: 5", "size: 6123"]);
  });

  test.each([
    ["was never read", "", 'host.new = "size: 61"'],
    ["is older than an assigned one", "host.new", 'host.new = host.new; host.new = "size: 61"'],
    ["follows an empty one", "host.new", 'host.new = ""; host.new = "size: 61"'],
    ["follows undefined", "host.new", 'host.new = undefined; host.new = "size: 61"'],
  ])("a value that %s is a new document", async (_, between, after) => {
    const { host, sides, type } = await startTyping();
    await type("1");
    await run(host, between);
    await type("2");
    await run(host, after);
    await expect.poll(sides).toEqual(["size: 6", "size: 61"]);
  });

  test("only the last 100 values that the host has read are recognized", async () => {
    const { host, sides } = await startTyping();
    const readSizes = "for (let n = 100; n <= 200; n++) { host.editInputs({ new: 'size: ' + n }); host.new }";

    await run(host, `${readSizes}; host.new = "size: 101"`);
    await expect.poll(sides).toEqual(["size: 5", "size: 200"]);
    await run(host, `${readSizes}; host.new = "size: 100"`);
    await expect.poll(sides).toEqual(["size: 6", "size: 100"]);
  });

  test("emptied rules stay empty when they are read back", async () => {
    const host = await hosts.show({ body: slotted(PAIR, "compact") });
    await fillEditor(host.page.locator("#rules-field"), "");
    await run(host, "host.rules = host.rules");
    expect(await host.element().evaluate((each) => Reflect.get(each, "rules"))).toBe("");
  });
});

test('`undefined` returns to the slot and removes the attribute, and `""` empties an input', async () => {
  const host = await hosts.show({ body: slotted(PAIR, 'old-is="state"') });
  await host.title().waitFor();
  const state = () =>
    host
      .element()
      .evaluate((each) => [Reflect.get(each, "new"), Reflect.get(each, "oldIs"), each.getAttributeNames()]);

  await run(host, 'host.new = ""');
  expect(await state()).toEqual(["", "state", ["old-is"]]);
  await run(host, "host.new = host.oldIs = undefined");
  expect(await state()).toEqual(['{"size":2}', undefined, []]);
});

test.each([
  ["Export", "#export"],
  ["Share", "#share"],
])("the host's next input closes the dialog of %s", async (name, dialog) => {
  const host = await hosts.show({ body: slotted(PAIR) });
  await host.title().waitFor();
  await host.set({ shareBase: "https://example.com/" });
  await host.page.getByText(name, { exact: true }).click();
  if (name === "Export") await host.page.locator("[data-export=markdown]").click();
  await host.page.locator(`${dialog}[open]`).waitFor();

  await host.set({ new: { size: 3 } });
  expect(await host.page.locator("dialog[open]").count()).toBe(0);
});

describe("readonly", () => {
  test("shows the host's input, and Undo later restores the reader's", async () => {
    const host = await hosts.show({ body: slotted(PAIR) });
    await fillEditor(host.page.locator("#new-field"), '{"size":1}');
    await expect.poll(() => host.title().innerText()).toBe("The documents are identical");

    await host.set({ readonly: true });
    await expect.poll(() => host.title().innerText()).toBe("Replacement");

    await host.set({ readonly: false });
    await host.page.getByRole("button", { name: "Undo" }).click();
    await expect.poll(() => host.title().innerText()).toBe("The documents are identical");
  });

  test("keeps both outcomes and Share", async () => {
    const host = await hosts.show({ body: slotted({ ...PAIR, new: { size: "1" } }, "readonly") });
    await host.title().waitFor();
    expect(await host.page.locator(".outcomes small").allInnerTexts()).toEqual([
      "As written",
      "After normalizing",
    ]);

    await host.set({ shareBase: "https://example.com/" });
    await host.page.getByRole("button", { name: "Share" }).click();
    expect(await host.page.getByRole("textbox", { name: "Link" }).inputValue()).toContain(
      "https://example.com/#v",
    );
  });
});
