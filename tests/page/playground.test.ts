// A compact element at the width of a documentation page.
/** @module-tag browser */

import { expect, test } from "vitest";
import { Hosts, slotted } from "../support/browser/host.js";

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
