// Rule files of all kinds, brought into the rules of the page.
/** @module-tag browser */

import { readFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { init, readRules } from "whyreplace";
import { Site, violations } from "../support/browser/page.js";
import { terraformPlan } from "../support/browser/plan.js";

await init();
const site = await Site.open();
const shown = await site.tab();
beforeEach(async () => {
  await site.page();
  await shown.openOptions();
  await shown.compare('{"a": "1"}', '{"a": 1}');
});

const ruleFile = (name: string) => readFileSync(new URL(`../rule-files/${name}`, import.meta.url));
const file = (name: string, content: string | Buffer) => ({
  name,
  mimeType: "application/json",
  buffer: Buffer.from(content),
});
const ruleSet = (name: string, rules: unknown) => file(name, JSON.stringify(rules));

/** The message shown after the files are read. */
async function load(...files: ReturnType<typeof file>[]): Promise<string[]> {
  await shown.page.locator("#rule-files").setInputFiles(files);
  await expect.poll(() => shown.page.locator(".loaded li").count()).toBe(files.length);
  return (await shown.page.locator(".loaded li").allInnerTexts()).map((text) => text.replace(/\s+/g, " "));
}

const rules = async () => JSON.parse(await shown.rules()) as unknown;

test.each(["resources.yml", "generated.yml", "pulumi-schema.json", "terraform-schema.json"])(
  "%s, as the package reads it",
  async (name) => {
    const [said] = await load(file(name, ruleFile(name)));
    const read = readRules(ruleFile(name));
    expect(said).toMatch(/^[\w.-]+: loaded \d+ rules? for \d+ types?\./);
    expect(await rules()).toEqual(JSON.parse(read.rules));
  },
);

test("a rule set replaces the page's keywords of its families, says so, and can be undone", async () => {
  const own = { "*": { a: ["mutable", "trim"], b: ["secret", "computed"] } };
  await shown.after(() => shown.fill("rules", JSON.stringify(own)));
  await load(ruleSet("ours.json", { "*": { a: "immutable", b: "ignore" } }));

  await expect.poll(() => shown.title()).toBe("Spurious replacement");
  expect(await rules()).toEqual({ "*": { a: ["trim", "immutable"], b: ["secret", "ignore"] } });
  expect(await shown.page.locator(".overridden code").allInnerTexts()).toEqual([
    "mutable",
    "a",
    "computed",
    "b",
  ]);

  await shown.after(() => shown.page.getByRole("button", { name: "Undo", exact: true }).click());
  expect(await rules()).toEqual(own);
  expect(await shown.page.locator(".loaded li, .overridden").count()).toBe(0);
});

test("secret replaces nothing", async () => {
  await shown.after(() => shown.fill("rules", '{"*": {"b": "write-only"}}'));
  await shown.after(() => load(ruleSet("secrets.json", { "*": { b: "secret" } })));
  expect(await rules()).toEqual({ "*": { b: ["write-only", "secret"] } });
});

test("a converted schema replaces nothing", async () => {
  await shown.after(() => shown.fill("rules", '{"topics:index:Topic": {"name": "mutable"}}'));
  await load(file("schema.json", ruleFile("pulumi-schema.json")));

  const words = [JSON.parse(await shown.rules())["topics:index:Topic"].name].flat();
  expect([words.includes("mutable"), words.includes("immutable")]).toEqual([true, false]);
  expect(await shown.page.locator(".overridden").count()).toBe(0);
});

test("the earlier file's cost rule wins", async () => {
  await load(
    ruleSet("first.json", { "*": { a: ["immutable", "integer"] } }),
    ruleSet("second.json", { "*": { a: ["mutable", "stable"] } }),
  );
  expect(await rules()).toEqual({ "*": { a: ["immutable", "integer", "stable"] } });
});

test("for a plan, only rules for its types are loaded, and the others are counted", async () => {
  await shown.page.evaluate((plan) => {
    Object.assign(document.querySelector("why-replace") ?? {}, { plan });
  }, terraformPlan());
  await shown.page.locator(".resource").first().waitFor();
  const [said] = await load(
    ruleSet("all.json", { store_topic: { name: "immutable" }, other: { a: "set" }, "*": { b: "set" } }),
  );
  expect(said).toMatchSnapshot();
  expect(await rules()).toEqual({ store_topic: { name: "immutable" }, "*": { b: "set" } });
});

test.each([
  ["no rule file", "plainly not JSON", /^bad\.json: not loaded/],
  ["a rule with an unknown word", '{"*": {"a": "sett"}}', /^bad\.json: not loaded.*sett/],
] as const)("%s is rejected with a reason", async (_name, content, says) => {
  const [said] = await load(file("bad.json", content));
  expect(said).toMatch(says);
  expect(await rules()).toEqual({});
  expect(await violations(shown)).toEqual([]);
});
