// A compact element at the width of a documentation page.
/** @module-tag browser */

import { describe, expect, test } from "vitest";
import { Hosts, slotted } from "../support/browser/host.js";
import { actionsIn, fillEditor } from "../support/browser/page.js";
import { terraformPlan } from "../support/browser/plan.js";

const hosts = await Hosts.open();

const DOCUMENTS = { old: { replicas: "6" }, new: { replicas: 6 }, rules: { "*": { replicas: "immutable" } } };

async function playground(attributes: string, documents: object = DOCUMENTS, width = 688) {
  const element = slotted({ ...documents }, `compact ${attributes}`);
  const host = await hosts.show({ body: `<main style="width: ${width}px">${element}</main>` });
  await host.title().waitFor();
  return host.page;
}

test("shows the outcomes as written and after normalizing, and no empty type field", async () => {
  const page = await playground("");
  expect(await page.locator(".outcomes").isVisible()).toBe(true);
  expect(await page.locator("#type").count()).toBe(0);
});

test("keeps a type field that the reader empties", async () => {
  const page = await playground('type="topic"');
  await page.locator("#type").fill("");
  await page.getByRole("button", { name: "Reset" }).waitFor();
  expect(await page.locator("#type:focus").count()).toBe(1);
});

test("offers the type field with the other options", async () => {
  const page = await playground("", { old: { size: 1 }, new: { size: 2 } });
  expect(await page.locator("#type").count()).toBe(0);

  await page.locator("#options").click();
  await page.locator("#type").waitFor();
});

const LONG_KEY = "minimum_number_of_replicas_in_each_availability_zone";

test.each([
  { width: 724, key: "replicas", attributes: "" },
  { width: 760, key: "replicas", attributes: "" },
  { width: 760, key: "replicas", attributes: "readonly" },
  { width: 760, key: LONG_KEY, attributes: "" },
  { width: 860, key: LONG_KEY, attributes: "readonly" },
])("at $width px, the diagnosis of $key takes one line $attributes", async ({ width, key, attributes }) => {
  const documents = { old: { [key]: "6" }, new: { [key]: 6 }, rules: { "*": { [key]: "immutable" } } };
  const page = await playground(attributes, documents, width);

  const diagnosis = await page.locator("tbody.row .class").boundingBox();
  const overflow = await page.locator(".differences").evaluate((each) => each.scrollWidth - each.clientWidth);
  expect(diagnosis?.height).toBeLessThan(30);
  expect(overflow).toBe(0);
});

test.each([
  { attributes: "", width: 688 },
  { attributes: 'type="topic"', width: 688 },
  { attributes: "", width: 358 },
  { attributes: 'type="topic"', width: 358 },
])("at $width px, Reset does not move the editor $attributes", async ({ attributes, width }) => {
  const page = await playground(attributes, DOCUMENTS, width);
  const editor = page.locator("#new-field");
  const top = () => editor.evaluate((each) => each.getBoundingClientRect().top + scrollY);
  const before = await top();

  await fillEditor(editor, '{ "replicas": 7 }');
  await page.getByRole("button", { name: "Reset" }).waitFor();
  expect(await top()).toBe(before);
});

test.each([
  ["old", "Old"],
  ["new", "New"],
])("without %s, no note says that a rule matches nothing", async (side, name) => {
  const page = await playground("", {
    ...DOCUMENTS,
    rules: { "*": { replicas: "immutable", zone: "immutable" } },
  });
  const notes = page.locator("[data-code=rule-unused]");
  expect(await notes.count()).toBe(1);

  await fillEditor(page.locator(`#${side}-field`), " ");
  await page.getByText(`Waiting for ${name}.`).waitFor();
  await expect.poll(() => notes.count()).toBe(0);
});

test.each([["immutable"], ["decrease-only", "computed"]])(
  "on a phone, the menus show all of %s",
  async (...words) => {
    const page = await playground("", { ...DOCUMENTS, rules: { "*": { replicas: words } } }, 343);
    const missingWidths = await page.locator(".menus select").evaluateAll((all) =>
      all.map((menu) => {
        const { width } = menu.getBoundingClientRect();
        Object.assign(menu.style, {
          position: "fixed",
          width: "auto",
          maxWidth: "none",
          fieldSizing: "content",
        });
        return Math.max(0, Math.floor(menu.getBoundingClientRect().width - width));
      }),
    );
    expect(missingWidths).toEqual([0, 0]);
  },
);

test("a bar that has only its buttons takes no line of its own", async () => {
  const page = await playground("");
  const topOf = async (selector: string) => (await page.locator(selector).boundingBox())?.y ?? Number.NaN;
  expect(await topOf(".panes")).toBeLessThanOrEqual(await topOf("#options"));

  await page.locator("why-replace").evaluate((element) => element.setAttribute("type", "topic"));
  await page.locator("#type").waitFor();
  expect(await topOf(".panes")).toBeGreaterThan(await topOf("#options"));
});

test("shows the documents before the rules", async () => {
  const page = await playground("");
  await page.locator("#rules-field").waitFor();
  const fields = await page.locator(".editor [id$=-field]").evaluateAll((all) => all.map(({ id }) => id));
  expect(fields).toEqual(["old-field", "new-field", "rules-field"]);
});

test("in a narrow column of a wide window, the options have one column", async () => {
  const host = await hosts.show({ body: `<main style="width: 340px">${slotted(DOCUMENTS)}</main>` });
  await host.page.locator("#options").click();
  await host.page.locator("#facts").waitFor();
  const lefts = await host.page
    .locator(".options > *")
    .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().left));
  expect(new Set(lefts).size).toBe(1);
});

test.each([
  [
    "wrapper-skipped",
    { config: { name: "a", size: 1, zone: "b" }, created: 1 },
    { name: "a", size: 2, zone: "b" },
  ],
  ["keys-respelled", { maxSize: 1, minSize: 1 }, { max_size: 2, min_size: 1 }],
  ["duplicate-key", '{"size": 2, "size": 1}', { size: 2 }],
])("the message %s is above the table", async (code, old, now) => {
  const page = await playground("", { old, new: now });
  const parts = page.locator(`[data-code=${code}], .differences`);
  expect(await parts.evaluateAll((all) => all.map(({ localName }) => localName))).toEqual(["li", "section"]);
});

test("only the reader's plan has a way back to the documents", async () => {
  const authors = await playground("", { plan: terraformPlan() });
  expect(await authors.getByRole("button", { name: "Back to the documents" }).count()).toBe(0);

  const host = await hosts.show({ body: slotted(DOCUMENTS, "compact") });
  await host.page.locator("tr[tabindex]").first().focus();
  await host.paste(terraformPlan());
  await host.page.getByRole("button", { name: "Back to the documents" }).click();
  await host.page.locator("#old-field").waitFor();
});

describe("with rules-applied", () => {
  const EQUATED = { ...DOCUMENTS, rules: { "*": { replicas: ["integer", "immutable"] } } };

  test("Normalize turns a replacement into no change, and Undo restores it", async () => {
    const page = await playground("rules-applied");
    const tones = async () => ({
      banner: await page.locator(".verdict.destroy").count(),
      rows: await page.locator("tbody.row.destroy").count(),
      editor: await page.locator("#new-field .destroy").count(),
    });
    await expect.poll(tones).toEqual({ banner: 1, rows: 1, editor: 1 });
    expect(await page.locator(".remedy").count()).toBe(0);

    await page.getByRole("button", { name: "Normalize" }).click();
    await expect.poll(() => actionsIn(page.locator("why-replace"))).toEqual(["no-op"]);
    await expect.poll(tones).toEqual({ banner: 0, rows: 0, editor: 0 });

    await page.getByRole("button", { name: "Undo" }).click();
    await expect.poll(tones).toEqual({ banner: 1, rows: 1, editor: 1 });
  });

  test("a row does not offer a rule that is a guess", async () => {
    const documents = { ...DOCUMENTS, old: { replicas: 6, size: 1 }, new: { size: 1 } };
    const page = await playground('rules-applied old-is="inputs"', documents);
    expect(await page.locator("tbody.row.destroy").count()).toBe(1);
    expect(await page.getByRole("button", { name: "Normalize" }).count()).toBe(0);
  });

  test("in a reordered list, only the row of the order offers its rule", async () => {
    const [http, admin] = [
      { name: "http", port: 80 },
      { name: "admin", port: 443 },
    ];
    const documents = { old: { ports: [http, admin] }, new: { ports: [{ ...admin, port: 8443 }, http] } };
    const page = await playground("rules-applied", documents);

    const offering = page.locator("tbody.row", { has: page.getByRole("button", { name: "Normalize" }) });
    expect(await page.locator("tbody.row").count()).toBe(2);
    expect(await offering.getAttribute("data-path")).toBe("ports");
  });

  test("a precomputed, read-only row names its rule, without a worker", async () => {
    const { compare } = await hosts.load();
    const precomputed = compare(EQUATED.old, EQUATED.new, { rules: EQUATED.rules, rulesApplied: true });
    const page = await playground("rules-applied readonly", { ...EQUATED, precomputed });

    expect(await actionsIn(page.locator("why-replace"))).toEqual(["no-op"]);
    expect(await page.locator(".rule code").allInnerTexts()).toEqual(["integer"]);
    expect(page.workers()).toEqual([]);
  });

  test("a precomputed report without the option is analyzed again", async () => {
    const { compare } = await hosts.load();
    const precomputed = compare(EQUATED.old, EQUATED.new, { rules: EQUATED.rules });
    const page = await playground("rules-applied readonly", { ...EQUATED, precomputed });

    await expect.poll(() => actionsIn(page.locator("why-replace"))).toEqual(["no-op"]);
  });

  test("the verdict follows the property, which Reset leaves alone", async () => {
    const page = await playground("", EQUATED);
    const element = page.locator("why-replace");
    await fillEditor(page.locator("#new-field"), '{ "replicas": 7 }');
    await element.evaluate((each) => Object.assign(each, { rulesApplied: true }));

    await page.getByRole("button", { name: "Reset" }).click();
    await expect.poll(() => actionsIn(element)).toEqual(["no-op"]);

    await element.evaluate((each) => Object.assign(each, { rulesApplied: false }));
    await expect.poll(() => actionsIn(element)).toEqual(["replace", "no-op"]);
  });
});

test("only the reader's answer about a key that only Old has can be taken back", async () => {
  const documents = {
    old: { size: 1, url: "a", id: 7 },
    new: { size: 2 },
    rules: { "*": { url: "computed" } },
  };
  const page = await playground("", documents);
  const asked = () => page.locator("[data-open-key] th").allInnerTexts();
  expect(await asked()).toEqual(["id"]);

  await page.getByRole("button", { name: "The service sets it" }).click();
  await page.locator(".answers [aria-pressed=true]").waitFor();
  expect(await asked()).toEqual(["id"]);
});

test("in a narrow column, a saved plan's row has no empty diagnosis", async () => {
  const { review } = await hosts.load();
  const report = review([{ address: "orders", action: "update", old: { size: 1 }, new: { size: 2 } }]);
  const page = await playground("", { report }, 358);
  await page.locator(".resource > summary .action").click();
  await page.locator("tbody.row").waitFor();
  const labels = await page
    .locator("td[data-label]:visible")
    .evaluateAll((all) => all.map((each) => each.getAttribute("data-label")));
  expect(labels).toEqual(["Old", "New"]);
});

test("only the reader's rule has an Undo", async () => {
  const documents = { old: { a: "1", b: "2" }, new: { a: 1, b: 2 }, rules: { "*": { a: "integer" } } };
  const page = await playground("rules-applied", documents);
  const undo = page.getByRole("button", { name: "Undo" });
  expect(await undo.count()).toBe(0);

  await page.getByRole("button", { name: "Normalize" }).click();
  await expect.poll(() => undo.allTextContents()).toEqual(["Undo the rule for b"]);
});

test("a read-only row names its rule", async () => {
  const page = await playground("readonly", { ...DOCUMENTS, rules: { "*": { replicas: "integer" } } });
  expect(await page.locator(".rule code").allInnerTexts()).toEqual(["integer"]);
});

test("the choice to leave out the suggestions outlasts a visit to another format", async () => {
  const page = await playground("");
  await page.getByRole("button", { name: "Generate diff()" }).click();
  await page.locator("#tab-rules").click();
  await page.locator("#suggestions").uncheck();
  for (const kind of ["markdown", "rules"]) await page.locator(`#tab-${kind}`).click();
  expect(await page.locator("#suggestions").isChecked()).toBe(false);
});

test("a key in a wrapper names the cost that it inherits", async () => {
  const side = (a: number) => ({ config: { name: "a", net: { a }, size: a } });
  const rules = { "*": { "config.net": "mutable", "config.name": "immutable" } };
  const page = await playground("", { old: side(1), new: side(2), rules });
  const chosen = page.getByLabel("Mutability: config.net.a").locator("option:checked");
  expect(await chosen.textContent()).toBe("Mutable (inherited)");
});
