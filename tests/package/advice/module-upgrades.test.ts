// An undo offers to pin a downloaded module, and to edit only a local one.

import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import {
  type CallShape,
  literal,
  type ModuleShape,
  modulePlan,
  named,
  naming,
} from "../../support/modules.js";

const PIN = "If you upgraded the module, pin its previous version.";
const RENAMED = named("module.a.t.r", "north", "south");

function undosOf(call: CallShape, change = RENAMED): string[] {
  const { causes, resources } = review(modulePlan([change], { calls: { a: call } }, { title: "south" }));
  const fixes = [...causes, ...resources].flatMap((each) => each.fixes);
  const undos = fixes.filter(({ kind }) => kind === "keep" || kind === "trigger");

  expect(undos).not.toEqual([]);
  return undos.flatMap(({ text, reviewText }) => (reviewText ? [text, reviewText] : text));
}

describe.each<[string, CallShape]>([
  ["a literal input", naming(literal("south"))],
  ["a root variable", naming("var.title")],
  ["an input's default", { resources: { "t.r": { name: "var.title" } } }],
  ["a local value", { resources: { "t.r": { name: "local.inner" } } }],
  ["a constant", { resources: { "t.r": { name: literal("south") } } }],
])("the undo of %s", (_, call) => {
  test("pins a downloaded module", () => {
    for (const text of undosOf(call)) {
      expect(text).toContain(PIN);
      expect(text).not.toMatch(/in the module|Set `name/);
    }
  });

  test("does not pin a local module", () => {
    expect(undosOf({ ...call, source: "./a" }).join()).not.toContain("upgraded");
  });
});

describe("a changed variable", () => {
  const direct = { "t.r": { name: "var.title" } };
  const downloaded = naming("var.title");
  const local = { ...downloaded, source: "./a" };
  const wrapper = { source: "./a", inputs: { title: "var.title" }, calls: { b: downloaded } };
  const supplier = { inputs: { title: "var.title" } };
  const supplied = { "t.r": { name: "module.a.id" }, "t.s": { name: "module.a.id" } };

  function causeOf(root: ModuleShape, addresses: string[]) {
    const changes = addresses.map((address) => named(address, "north", "south"));
    const { causes } = review(modulePlan(changes, root, { title: "south" }));

    expect(causes).toHaveLength(1);
    expect(causes[0]?.sources[0]?.name).toBe("var.title");
    return { probable: causes[0]?.probable, undo: causes[0]?.fixes[0]?.text };
  }

  test.each<[string, ModuleShape, string[]]>([
    ["a downloaded module", { calls: { a: downloaded } }, ["module.a.t.r"]],
    ["two calls of one", { calls: { a: downloaded, b: downloaded } }, ["module.a.t.r", "module.b.t.r"]],
    ["one inside a local module", { calls: { a: wrapper } }, ["module.a.module.b.t.r"]],
    ["the output of one", { resources: supplied, calls: { a: supplier } }, ["t.r", "t.s"]],
  ])("is only likely if it arrives through %s", (_, root, addresses) => {
    expect(causeOf(root, addresses)).toEqual({
      probable: true,
      undo: expect.stringMatching(`^If you changed \`var.title\`, .*${PIN}$`),
    });
  });

  test.each<[string, ModuleShape, string[]]>([
    ["a local module", { calls: { a: local } }, ["module.a.t.r"]],
    ["a local module too", { calls: { a: downloaded, b: local } }, ["module.a.t.r", "module.b.t.r"]],
    ["the root module too", { resources: direct, calls: { a: downloaded } }, ["module.a.t.r", "t.r"]],
  ])("is definite if it changes a resource of %s", (_, root, addresses) => {
    expect(causeOf(root, addresses)).toEqual({
      probable: false,
      undo: expect.stringMatching(/^Set `var.title` back/),
    });
  });
});

test("a local module that calls a downloaded one gets both undos", () => {
  const call = { source: "./a", inputs: { title: literal("south") }, calls: { b: naming("var.title") } };
  for (const text of undosOf(call, named("module.a.module.b.t.r", "north", "south")))
    expect(text).toMatch(/in the module.*If you upgraded a downloaded module/);
});

test("the trigger of a downloaded module is not narrowed", () => {
  const triggered = { ...RENAMED, resource: { action_reason: '"replace_by_triggers"' } };
  const text = undosOf(naming(literal("south")), triggered).join();

  expect(text).toContain(`Undo the change that fires the trigger. ${PIN}`);
  expect(text).not.toContain("narrow");
});
