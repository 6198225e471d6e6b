// Rules for two documents: their verdicts, and editing them in a row or as text.
/** @module-tag browser */

import { beforeEach, describe, expect, test } from "vitest";
import { Site } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
beforeEach(() => site.page());

const TOPIC_NEW = {
  name: "orders-events",
  cleanup_policy: "DELETE",
  partitions: 6,
  retention_ms: 604800000,
} satisfies Record<string, unknown>;

describe("the topic", () => {
  const { retention_ms: _left, ...withoutRetention } = TOPIC_NEW;
  test.each<[edit: string, now: object, action: string, replaces: string[], deletesFirst: boolean]>([
    ["none", TOPIC_NEW, "no-op", [], false],
    ["retention", { ...TOPIC_NEW, retention_ms: 259200000 }, "update", [], false],
    ["partitions grow", { ...TOPIC_NEW, partitions: 12 }, "update", [], false],
    ["partitions shrink", { ...TOPIC_NEW, partitions: 3 }, "replace", ["partitions"], false],
    ["another policy", { ...TOPIC_NEW, cleanup_policy: "compact" }, "replace", ["cleanup_policy"], false],
    ["another name", { ...TOPIC_NEW, name: "orders-events-2" }, "replace", ["name"], true],
    ["retention left out", withoutRetention, "no-op", [], false],
  ])("%s", async (edit, now, action, replaces, deletesFirst) => {
    const told = await shown.after(() => shown.fill("new", JSON.stringify(now)));
    expect(await shown.actions()).toEqual([...new Set(["replace", action])]);
    expect(await shown.verdictText()).toMatchSnapshot();
    expect(await shown.replaces()).toEqual(replaces);
    expect(told.verdict.action).toBe("replace");
    expect(told.verdict.deleteBeforeReplace).toBe(deletesFirst);
    expect(await shown.page.locator(".stables").innerText()).toMatch(/bootstrap_url, created_at$/);
    if (edit === "retention left out") {
      const ifOmitted = await shown.openKey("retention_ms");
      expect(await ifOmitted.inputValue()).toBe("computed");
      await shown.openOptions();
      const inputs = await shown.after(() => shown.page.locator("#oldIs").selectOption("inputs"));
      expect(inputs.conclusion.normalized.action).toBe("update");
      expect(await shown.rows()).toContain('retention_ms | "604800000" | not set | Removed');
    }
  });

  test("shows old and new with their types", { tags: "journey" }, async () => {
    expect(await shown.rows()).toEqual([
      'cleanup_policy | "delete" | "DELETE" | Equivalent',
      'partitions | "6" string | 6 number | Type mismatch',
      'retention_ms | "604800000" string | 604800000 number | Type mismatch',
    ]);
    expect(await shown.attributes("[data-open-key]", "data-open-key")).toEqual([
      "bootstrap_url",
      "created_at",
    ]);
  });
});

describe("choices in a row", () => {
  test("cost and comparison change the result, and undo restores it", async () => {
    const before = await shown.rules();
    const undo = shown.page.getByRole("button", { name: "Undo", exact: true });
    expect(await undo.isDisabled()).toBe(true);
    const exact = await shown.after(() => shown.undoRule("partitions"));
    expect(await undo.isDisabled()).toBe(false);
    expect(exact.counts.real).toBe(1);
    expect(await shown.actions()).toEqual(["replace", "no-op"]);
    expect(await shown.page.locator(".outcomes b").allInnerTexts()).toEqual(["Replace", "No change"]);
    const costly = await shown.after(() => shown.classify("partitions", "immutable"));
    expect([costly.verdict.action, await shown.replaces()]).toEqual(["replace", ["partitions"]]);
    expect(await shown.rules()).toBe(before.replace('["integer", "increase-only"]', '"immutable"'));
    await expect.poll(() => shown.page.locator("#status").innerText()).toMatch(/^Spurious replacement/);
    await shown.row("partitions").locator("tr").first().focus();
    await shown.after(() => shown.page.keyboard.press("ControlOrMeta+z"));
    const back = await shown.after(() => shown.page.keyboard.press("ControlOrMeta+z"));
    expect([back.counts.real, await shown.rules()]).toEqual([0, before]);
    const again = await shown.after(() => shown.page.keyboard.press("ControlOrMeta+Shift+z"));
    expect(again.counts.real).toBe(1);
  });

  test("a row stays where it is, and keeps the focus", async () => {
    const select = shown.mutability("retention_ms");
    await shown.after(() => shown.classify("retention_ms", "immutable"));
    expect((await shown.rows()).map((row) => row.split(" | ")[0]).slice(0, 3)).toEqual([
      "cleanup_policy",
      "partitions",
      "retention_ms",
    ]);
    expect(
      await select.evaluate((select) => (select.getRootNode() as ShadowRoot).activeElement === select),
    ).toBe(true);
  });

  test("a suggestion is accepted", async () => {
    const told = await shown.after(() => shown.example("case"));
    expect(told.verdict.action).toBe("replace");
    for (const path of ["delivery_policy", "max_attempts"]) await shown.open(path);
    await shown.after(() =>
      shown
        .row("delivery_policy")
        .getByRole("button", { name: /^Normalize/ })
        .click(),
    );
    const accepted = await shown.after(() =>
      shown
        .row("max_attempts")
        .getByRole("button", { name: /^Normalize/ })
        .click(),
    );
    expect([accepted.verdict.action, accepted.counts.real]).toEqual(["replace", 0]);
    expect(await shown.row("delivery_policy").locator(".rule code").innerText()).toBe("case-insensitive");
    expect(await shown.page.locator(".suggestion").count()).toBe(0);
  });

  test("the rules can be edited as text", async () => {
    await shown.openOptions();
    const told = await shown.after(() => shown.fill("rules", '{"topic": {"retention_ms": "immutable"}}'));
    expect(told.verdict.replaces).toEqual(["retention_ms"]);
    expect(await shown.mutability("retention_ms").inputValue()).toBe("immutable");
    await shown.fill("rules", '{"topic": {"retention_ms": "imutable"}}');
    await shown.page.locator("#rules-problem .problem").waitFor();
    expect(await shown.page.locator("#rules-problem").innerText()).toMatch(/^Line 1, column 28: /);
    expect(await shown.page.locator(".staleness").innerText()).toContain("rules");
    expect(await shown.mutability("retention_ms").isDisabled()).toBe(true);
  });
});

test("the heading and the footer say whether the provider's applying the rules has an effect", async () => {
  const labels = async () => [
    await shown.page.locator("th.effects").textContent(),
    (await shown.page.locator(".basis").innerText()).includes("Options: provider applies the rules"),
  ];
  await shown.compare('{"identifier": "a"}', '{"identifier": "b"}', '{"*": {"identifier": "immutable"}}');
  expect(await labels()).toEqual(["Effect as written", false]);

  await shown.after(() => shown.set({ rulesApplied: true, oldIs: undefined }));
  expect(await labels()).toEqual(["Effect", true]);

  await shown.after(() => shown.set({ type: "aws_db_instance" }));
  expect(await labels()).toEqual(["Effect as written", false]);
});
