// A value inside a reordered list or a JSON string has a row of its own, with its own marks and mutability.
/** @module-tag browser */

import { beforeEach, expect, test } from "vitest";
import { Site, violations } from "../support/browser/page.js";

const site = await Site.open();
const shown = await site.tab();
const { page } = shown;
beforeEach(() => site.page());

const compare = (old: object, now: object, rules = {}) =>
  shown.compare(JSON.stringify(old, null, 1), JSON.stringify(now, null, 1), JSON.stringify({ "*": rules }));
const keys = () => shown.attributes("tbody.row", "data-row");
const row = (key: string) => page.locator(`tbody.row[data-row=${JSON.stringify(key)}]`);

const env = (values: object) => ({ env: Object.entries(values).map(([name, value]) => ({ name, value })) });
const retry = (settings: object) => ({ retry: JSON.stringify(settings) });

const OLD = env({ PORT: "80", LANES: "8", WORKERS: "4" });
const NEW = env({ WORKERS: "8", PORT: 80, LANES: "8" });
const WORKERS = 'env[name="WORKERS"].value';

test("changed values come first, then undecided and equivalent ones", async () => {
  await compare({ ...OLD, ...retry({ limit: 5 }) }, { ...NEW, ...retry({ limit: 6 }) });

  expect(await keys()).toEqual([WORKERS, "retry.limit", "env", 'env[name="PORT"].value']);
  expect(await page.locator("[part=row]:has([part=badge]):has(.effect)").count()).toBe(4);
  expect(await violations(shown)).toEqual([]);
});

test("a key selects its own value, although another element has the same text", async () => {
  await compare(OLD, NEW);
  await row(WORKERS).locator(".key").click();
  await page.locator("#new-field:focus").waitFor();

  await shown.after(() => page.keyboard.insertText('"4"'));
  expect(await keys()).toEqual(["env", 'env[name="PORT"].value']);
});

test("a JSON string is marked once, by its gravest row", async () => {
  await compare(retry({ delay: "1", limit: 5 }), retry({ delay: 1, limit: 6 }));
  await expect.poll(() => shown.attributes("#new-field .marked", "title")).toEqual(["retry.limit: Changed"]);
});

const ADMIN = { name: "admin", port: 22 };

test.each<[key: string, old: object, now: object, rules: object]>([
  [WORKERS, OLD, NEW, { env: "keyed(name)", [WORKERS]: "immutable" }],
  [
    'listeners[name="web"].port',
    { listeners: [ADMIN, { name: "web", port: 80 }] },
    { listeners: [{ name: "web", port: 81 }, ADMIN] },
    { "listeners[*].port": "immutable" },
  ],
  [
    "retry.limit",
    retry({ delay: 1, limit: 5 }),
    retry({ delay: 2, limit: 6 }),
    { retry: "json", "retry.limit": "immutable" },
  ],
  [
    'jobs[name="web"].retry.limit',
    { jobs: [ADMIN, { name: "web", ...retry({ limit: 5 }) }] },
    { jobs: [{ name: "web", ...retry({ limit: 6 }) }, ADMIN] },
    { "jobs[*].retry": "json", "jobs[*].retry.limit": "immutable" },
  ],
])("an answer about %s moves no row, and is one step of undo", async (key, old, now, rules) => {
  await compare(old, now);
  await shown.showOtherKeys();
  const nestedKeys = () => shown.attributes("tbody.nested", "data-row");
  const before = await nestedKeys();

  const { verdict } = await shown.after(() => row(key).locator(".mutability").selectOption("immutable"));
  expect(JSON.parse(await shown.rules())).toEqual({ "*": rules });
  expect(verdict.action).toBe("replace");
  expect(await nestedKeys()).toEqual(before);

  await shown.after(() => page.keyboard.press("ControlOrMeta+z"));
  expect(JSON.parse(await shown.rules())).toEqual({ "*": {} });
});

test("the details say if a value forces replacement only as a part of its string", async () => {
  const rules = { retry: "json", "retry.limit": "immutable" };
  await compare(retry({ delay: 1, limit: 5 }), retry({ delay: 2, limit: 6 }), rules);
  await shown.open("retry.delay");
  await shown.open("retry.limit");

  expect(await shown.attributes("tbody:has(.whole-value)", "data-path")).toEqual(["retry.delay"]);
  expect(await page.locator(".whole-value").innerText()).toMatchSnapshot();
});

test("a removed and an added element with one path open separately", async () => {
  await compare({ ports: [ADMIN, { name: "web", port: 80 }] }, { ports: [ADMIN, { name: "dns", port: 53 }] });
  expect(await shown.row("ports[1]").count()).toBe(2);

  await page.locator("button.class").last().click();
  await expect.poll(() => shown.attributes("button.class", "aria-expanded")).toEqual(["false", "true"]);
});

test("a secret stays hidden until its list is shown", async () => {
  await compare(env({ PORT: "80", PASSWORD: "tide-4471" }), env({ PASSWORD: "tide-9902", PORT: "80" }));
  const text = () => page.locator("[part=table]").textContent();
  expect(await text()).not.toContain("tide-");

  await page.getByRole("button", { name: "Show the values of env" }).first().click();
  await expect.poll(text).toContain("tide-9902");
});

test("a shown secret can be hidden after a rule opens its list", async () => {
  await compare(env({ PORT: "80", PASSWORD: "tide-4471" }), env({ PASSWORD: "tide-9902", PORT: "80" }));
  const text = () => page.locator("[part=table]").textContent();
  await page.getByRole("button", { name: "Show the values" }).first().click();
  await expect.poll(text).toContain("tide-9902");

  await shown.after(() => page.getByRole("button", { name: "Normalize" }).click());
  await page.getByRole("button", { name: "Hide the values" }).first().click();
  await expect.poll(text).not.toContain("tide-");
});

test("a rule that several elements share states all of its conditions", async () => {
  await compare(env({ DOCK: "north ", MODE: "Fast" }), env({ MODE: "fast", DOCK: "north" }));

  const condition = await row('env[name="MODE"].value').locator(".condition").innerText();
  expect(condition).toMatch(/whitespace.*ignores letter case/);
});

test("if a rule merges the rows of a string, its row gets the focus", async () => {
  await compare(retry({ delay: 1, limit: 5 }), retry({ delay: 2, limit: 6 }));
  await shown.open("retry.limit");
  await shown.after(() => page.getByRole("checkbox", { name: "Secret: retry" }).click());

  await expect.poll(() => shown.attributes("tbody:focus-within", "data-row")).toEqual(["retry"]);
});

test("an open row has its message once", async () => {
  await compare({ zones: ["a", "b", "c"] }, { zones: ["c", "x", "a"] });
  const note = await row("zones").locator(".condition").innerText();
  await shown.open("zones");

  expect(await row("zones").getByText(note).count()).toBe(1);
});
