// Reordered lists and embedded documents in the table of two documents, with their suggested rules.
/** @module-tag browser */

import { beforeEach, describe, expect, test } from "vitest";
import { Site } from "../support/browser/page.js";
import { permuted } from "../support/browser/permuted.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

describe("a list in another order", () => {
  const focused = () =>
    shown.page.evaluate(() => {
      const element = document.querySelector("why-replace")?.shadowRoot?.activeElement;
      return element?.closest("tbody")?.getAttribute("data-path");
    });
  /** Presses Tab until something of this name has the focus. */
  const tabTo = async (name: RegExp) => {
    const button = shown.page.getByRole("button", { name });
    await button.waitFor();
    for (let step = 0; step < 20; step++) {
      if (await button.evaluate((each) => each.matches(":focus"))) return;
      await shown.page.keyboard.press("Tab");
    }
    expect.fail(`no way to ${name}`);
  };

  test("is one row, whose suggestion can be accepted and undone by keyboard", async () => {
    const { old, now, rules } = permuted();
    const told = await shown.compare(old, now, rules);
    expect([told.verdict.replaces, told.counts.real]).toEqual([["env"], 5]);
    expect(await shown.page.locator("tbody.row[data-path^=env]").count()).toBe(1);
    expect(await shown.actions()).toEqual(["replace"]);
    expect([
      ...(await shown.verdictText()),
      ...(await shown.page.locator("td[data-label=Differences]").allInnerTexts()),
    ]).toMatchSnapshot();
    await shown.page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
    await shown.page.keyboard.press("j");
    expect(await focused()).toBe("env");
    await shown.page.keyboard.press("o");
    await tabTo(/^Normalize ?: env$/);
    const accepted = await shown.after(() => shown.page.keyboard.press("Enter"));
    expect([accepted.conclusion.normalized.action, accepted.verdict.action]).toEqual(["update", "replace"]);
    expect(await shown.actions()).toEqual(["replace", "update"]);
    expect(JSON.parse(await shown.rules())).toEqual({ "*": { env: ["immutable", "keyed(name)"] } });
    expect(await shown.row("env").locator(".class").innerText()).toMatch(/^Equivalent/);
    expect(await focused()).toBe("env");
    const undone = await shown.after(() => shown.page.keyboard.press("ControlOrMeta+z"));
    expect([undone.verdict.action, await shown.rules()]).toEqual(["replace", rules]);
    expect(await focused()).toBe("env");
  });

  test("has a row for an inserted element, and one for its order", async () => {
    const items = [{ name: "a" }, { name: "b" }, { name: "c" }];
    const side = (items: object[]) => JSON.stringify({ env: items });
    await shown.compare(side(items), side([{ name: "new" }, ...items.slice(2), ...items.slice(0, 2)]));
    expect(await shown.attributes("tbody.row", "data-path")).toEqual(["env[0]", "env"]);
  });

  test("stays one row if it is long", async () => {
    const items = Array.from({ length: 260 }, (_, at) => ({ name: `n${at}`, value: `v${at}` }));
    const side = (items: object[], z: number) => JSON.stringify({ env: items, z });
    await shown.compare(side(items, 1), side([...items].reverse(), 2));
    expect(await shown.attributes("tbody.row", "data-path")).toEqual(["z", "env"]);
    expect(await shown.title()).toBe("1 changed value, 1 difference in order");
  });

  test("nested rules are accepted with their document, and the remaining row keeps its place and focus", async () => {
    const { old, now, rules } = permuted();
    await shown.compare(old, now, rules);
    const paths = await shown.attributes("tbody.row", "data-path");
    await shown.open("policy.Statement[0].Effect");
    const suggestion = shown.row("policy.Statement[0].Effect").locator(".suggestion");
    expect((await suggestion.innerText()).replace(/\s+/g, " ")).toMatchSnapshot();
    const accept = suggestion.getByRole("button");
    await accept.focus();
    await shown.after(() => shown.page.keyboard.press("Enter"));
    expect(JSON.parse(await shown.rules())).toEqual({
      "*": {
        env: "immutable",
        policy: "json",
        "policy.Statement[*].Action": "set",
        "policy.max": "integer",
      },
    });
    expect(await shown.attributes("tbody.row", "data-path")).toEqual(paths);
    await expect.poll(focused).toBe("policy.Statement[0].Effect");
  });

  test("a rule that needs the user's knowledge is a question", async () => {
    await shown.compare('{"a": 1}', '{"a": "04da6b54-80e4-46f7-96ec-b56ff0331ba9"}');
    await shown.open("a");
    const suggestion = shown.row("a").locator(".suggestion");
    expect(await suggestion.locator(".grade.ask").count()).toBe(1);
    await suggestion.getByRole("button", { name: "Normalize a with ignore" }).waitFor();
    // The page does not encourage accepting it.
    expect(await shown.page.getByRole("button", { name: /^(Normalize ?:|Add \d)/ }).count()).toBe(0);
  });
});
