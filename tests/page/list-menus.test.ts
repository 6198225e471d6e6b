// Each menu edits one rule. A list's line, and the export dialog, ask whether its elements come and go in place.
/** @module-tag browser */

import { beforeEach, describe, expect, test } from "vitest";
import { choose, Site, violations } from "../support/browser/page.js";
import { scaled } from "../support/sampling.js";
import { seeded } from "../support/seeded.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;
beforeEach(() => site.page());

const BOOT = { name: "boot", id: "d1", kind: "ssd" };
const DATA = { name: "data", id: "d2", kind: "hdd" };
const OLD = { zone: "a", disks: [BOOT, DATA] };
const NEW = { zone: "a", disks: [BOOT, { ...DATA, kind: "nvme" }] };
const KIND = { "disks[*].kind": "immutable" };
const KEYED = { disks: "keyed(name)", ...KIND };

const compare = (rules: object, old: object = OLD, now: object = NEW) =>
  shown.compare(JSON.stringify(old), JSON.stringify(now), JSON.stringify({ "*": rules }));
const rules = async (): Promise<Record<string, unknown>> => JSON.parse(await shown.rules())["*"] ?? {};
const menu = (name: string) => page.getByRole("combobox", { name, exact: true });
const matching = menu("Match the elements of disks by");
const question = (key: string) => menu(`Adding or removing an element: ${key}`);
const button = (name: string) => page.getByRole("button", { name, exact: true });

describe("a list's line", () => {
  test("appears with a member's cost, and asks once the list has a key", { tags: "journey" }, async () => {
    await compare({});
    expect(await page.locator(".list-line").count()).toBe(0);

    await shown.after(() => choose(shown.mutability("disks[*].kind"), "immutable"));
    expect(await rules()).toEqual(KIND);
    const withoutKey = await page.locator(".list-line small").allInnerTexts();

    await shown.after(() => choose(matching, "keyed(name)"));
    expect(await rules()).toEqual(KEYED);
    const choices = await question("disks[*].name").locator("option").allInnerTexts();

    await shown.after(() => choose(question("disks[*].name"), "mutable"));
    expect(await rules()).toEqual({ ...KEYED, "disks[*].name": "mutable" });
    expect({ withoutKey, choices }).toMatchSnapshot();
    expect(await violations(shown)).toEqual([]);
  });

  test("marks the cost of a former key, and asks about the new one", async () => {
    await compare({ ...KEYED, "disks[*].name": "immutable" });
    await shown.showOtherKeys();
    await shown.after(() => choose(matching, "keyed(id)"));

    expect(await question("disks[*].id").inputValue()).toBe("");
    expect(await page.locator(".list-line small code").innerText()).toBe("kind: immutable; name: immutable");
  });

  test("has a question for each key, which shows another keyword as written", async () => {
    await compare({ ...KIND, disks: 'keyed(name, "disk id")', "disks[*].name": "ignore" });

    expect(await question("disks[*].name").locator(":checked").innerText()).toBe("name: ignore");
    expect(await question('disks[*]["disk id"]').inputValue()).toBe("");
  });

  test("is there for nested lists, but not for one that the documents lack", async () => {
    const costs = { "pools[*].disks[*].kind": "immutable", "nics[*].subnet": "immutable" };
    await compare(costs, { pools: [OLD] }, { pools: [NEW] });

    expect(await shown.attributes(".list-line", "data-list")).toEqual(["pools", "pools[*].disks"]);
  });
});

test("the dialog has no code until the question is answered", { tags: "journey" }, async () => {
  await compare(KIND, OLD, { ...OLD, disks: [DATA, BOOT] });
  await shown.after(() => shown.normalize("disks"));
  expect(await rules()).toEqual(KEYED);

  await button("Generate diff()").click();
  const asked = page.locator("#exported").getByRole("combobox");
  await asked.waitFor();
  expect([await button("Copy").isDisabled(), await button("Download").isDisabled()]).toEqual([true, true]);
  expect(await violations(shown)).toEqual([]);

  await choose(asked, "mutable");
  await page.locator("pre.preview").waitFor();
  expect(await shown.exportedText()).toContain('"disks[*].name": "mutable"');
  expect(await page.locator("#exported select:focus").inputValue()).toBe("mutable");
});

const seeds = Array.from({ length: scaled(6) }, (_, index) => index + 1);

test.for(seeds)(
  "a menu changes only its rule, and changes it back: seed %i",
  { tags: "journey" },
  async (seed) => {
    const random = seeded(seed);
    const pick = <Item>(items: Item[]) => items[random(items.length)] as Item;
    await compare(pick([KIND, KEYED, { ...KEYED, "disks[*].name": "immutable" }]));
    await shown.showOtherKeys();
    await page.getByRole("button", { name: "unchanged in disks" }).click();
    await shown.mutability("disks[*].id").waitFor();

    for (let step = 0; step < 5; step++) {
      const name = String(pick(await shown.attributes(".mutability, .matching select", "aria-label")));
      const path = name.replace(/^.*: |^Match the elements of | by$/g, "");
      const [before, earlier] = [await rules(), await menu(name).inputValue()];
      const values = await shown.attributes(`select[aria-label="${name}"] option`, "value");
      // An ignored key loses its row, and an ignored list those of its members.
      const choice = String(pick(values.filter((value) => value !== earlier && value !== "ignore")));

      await shown.after(() => choose(menu(name), choice));
      const after = await rules();
      const changed = Object.keys({ ...before, ...after }).filter(
        (each) => String(before[each]) !== String(after[each]),
      );
      expect(changed, `${name}: ${choice}`).toEqual([path]);

      if (random(2) === 0 || (await menu(name).count()) === 0) continue;
      await shown.after(() => choose(menu(name), earlier));
      expect(await rules(), `${name}: back to ${earlier}`).toEqual(before);
    }
  },
);
