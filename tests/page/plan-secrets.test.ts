// Secrets in a plan's open rows and in its search.
/** @module-tag browser */

import { expect, test } from "vitest";
import { sharedInspector } from "../support/browser/inspector.js";
import { PLANS, SECRET_BY_RULE, tracesIn } from "../support/canaries.js";
import { root } from "../support/cascades.js";
import { planOf, updated } from "../support/plans.js";

const { shown, page, inspector } = await sharedInspector();

const markup = () => page.locator("#list").innerHTML();

test("each row reveals only its own values, until it is closed", async () => {
  const user = (name: string) =>
    updated(`user.${name}`, `{"password": "old-${name}-horse"}`, `{"password": "new-${name}-horse"}`);
  const reveal = (address: string) =>
    inspector.resource(address).getByRole("button", { name: "Show the values" }).first().click();
  const revealed = async () => (await inspector.texts("#list")).join().match(/new-\w-horse/g) ?? [];

  await inspector.show(planOf([user("a"), user("b")]));
  await inspector.openAll();
  expect(await markup()).not.toContain("horse");

  await reveal("user.b");
  await expect.poll(revealed).toEqual(["new-b-horse"]);
  await reveal("user.a");
  await expect.poll(revealed).toEqual(["new-a-horse", "new-b-horse"]);
  expect((await inspector.texts(".row-content")).join()).not.toContain("horse");

  await inspector.close("user.b");
  await inspector.open("user.b");
  expect(await revealed()).toEqual(["new-a-horse"]);

  await inspector.search("horse");
  await expect.poll(inspector.addresses).toEqual([]);
});

test("a new rule masks the changed and unchanged values of an open row, and their matches", async () => {
  await inspector.showRow(
    planOf([updated("t.a", '{"a": "horse", "b": "staple"}', '{"a": "horse", "b": "x"}'), root("t.b")]),
    "t.a",
  );
  await inspector.search("horse");
  await expect.poll(inspector.addresses).toEqual(["t.a"]);

  await shown.set({ rules: '{"t": {"a": "secret", "b": "secret"}}' });
  await expect.poll(markup).not.toMatch(/horse|staple/);
  await expect.poll(inspector.addresses).toEqual([]);
});

test.each(Object.entries(PLANS))("no open row or search shows a canary: %s", async (_format, plan) => {
  await shown.after(() => shown.set({ plan: plan(), rules: SECRET_BY_RULE }));
  await inspector.openAll();
  expect(await inspector.openAddresses()).not.toEqual([]);
  expect(tracesIn(await markup())).toEqual([]);

  await inspector.search("canary");
  await expect.poll(inspector.addresses).toEqual([]);
});
