// A compact element at the width of a documentation page.
/** @module-tag browser */

import { expect, test } from "vitest";
import { Hosts, slotted } from "../support/browser/host.js";

const hosts = await Hosts.open();

const DOCUMENTS = { old: { replicas: "6" }, new: { replicas: 6 }, rules: { "*": { replicas: "immutable" } } };

async function playground(attributes: string, documents: object = DOCUMENTS) {
  const element = slotted({ ...documents }, `compact ${attributes}`);
  const host = await hosts.show({ body: `<main style="width: 688px">${element}</main>` });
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
