// The module that the page exports for `whyreplace/diff`.

import { spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, inject, test } from "vitest";
import { compare, type Options, review } from "whyreplace";
import type { Diff } from "whyreplace/diff";
import { packageExport } from "#package/codegen/package/export.js";
import { toolPath } from "../../../scripts/process.mjs";
import { liveResource } from "../../support/live-resources.js";
import { nestedPair } from "../../support/nested-pairs.js";
import { packed } from "../../support/packed.js";

interface Decider {
  rules: { "*": object };
  decide(last: object, now: object, live?: object, liveAfterApply?: object): Diff;
  testDecide?(): void;
  unwrap(response: object): object;
}

const folder = mkdtempSync(join(dirname(inject("package")), "decide-"));
const DIFF = join(process.cwd(), "js/diff/node-bundle.ts");
let count = 0;

async function exported(old: object, now: object, own = {}, options: Options = {}) {
  const rules = JSON.stringify({ "*": own });
  const comparison = compare(old, now, { ...options, rules, facts: { tables: {}, schemas: "" } });
  const { action } = comparison.conclusion.normalized;
  const { source, run } = packageExport(rules, comparison, { action, question: [{ isComputed: false }] });

  const file = join(folder, `${count++}.ts`);
  writeFileSync(file, source.replace('"whyreplace/diff"', JSON.stringify(DIFF)));
  return { ...((await import(file)) as Decider), source, run };
}

describe("computed", () => {
  const [old, now] = [
    { a: { b: 1 }, size: 1, mode: "auto" },
    { size: 1, mode: null },
  ];

  test.each<[string, object, object]>([
    ["goes", { id: "computed" }, {}],
    ["goes with its bare optional", { a: ["optional", "computed", "unique"] }, { a: "unique" }],
    ["goes beside a forcing rule", { "a.b": "computed", "a.c": "immutable" }, { "a.c": "immutable" }],
    [
      "goes if its own cost overrides a forcing one",
      { "*": "immutable", id: ["mutable", "computed"] },
      { "*": "immutable", id: "mutable" },
    ],
  ])("%s", async (_, rules, expected) => {
    expect((await exported(old, now, rules)).rules).toEqual({ "*": expected });
  });

  test.each<[string, object]>([
    ["if it is stable", { id: ["computed", "stable"] }],
    ["if New has null", { mode: ["optional", "computed"] }],
    ["with a forcing rule", { id: ["computed", "increase-only"] }],
    ["below one", { a: "immutable", "a.b": "computed" }],
    ["below a wildcard's", { "*": "immutable", id: "computed" }],
    ["above one", { a: ["optional", "computed"], "a.b": "immutable" }],
    ["below ignore", { a: "ignore", "a.b": "computed" }],
  ])("stays %s", async (_, rules) => {
    expect((await exported(old, now, rules)).rules).toEqual({ "*": rules });
  });
});

test("write-only goes only if the response has a value", async () => {
  const now = { ttl: 0, pin: "1", key: "k", users: [{ role: "a" }] };
  const rules = Object.fromEntries(
    ["ttl", "pin", "key", "users[*].role"].map((path) => [path, "write-only"]),
  );
  const module = await exported({ ttl: -1, key: null, users: [{ role: "A" }] }, now, rules);
  expect(module.rules).toEqual({ "*": { pin: "write-only", key: "write-only" } });
});

test("write-only stays if Old has the last inputs", async () => {
  const inputs = { name: "a", pin: "1" };
  const { decide } = await exported(inputs, inputs, { pin: "write-only" }, { oldIs: "inputs" });
  expect(decide(inputs, inputs, { name: "a" }).action).toBe("no-op");
});

test("the rules apply to a key beside two levels of a wrapper", async () => {
  const resource = { name: "jobs", zone: "a", size: 1 };
  const inputs = (note: string) => ({ data: { attributes: resource }, note });
  const { decide } = await exported(resource, inputs("a"), { note: "ignore" });
  expect(decide(inputs("a"), inputs("b")).action).toBe("no-op");
});

test("a type's ignore takes the place of a cost for all types", () => {
  const rules = JSON.stringify({ "*": { a: "immutable" }, topic: { a: "ignore" } });
  const comparison = compare({ a: "x" }, { a: "y" }, { rules, type: "topic" });
  const { run } = packageExport(rules, comparison, { action: "no-op", question: [] });
  expect(run.unlike).toBeUndefined();
});

test("the module sees a removal and drift that the rule file hides", async () => {
  const [live, inputs] = [
    { name: "a", limit: -1, ttl: -1 },
    { name: "a", ttl: 0 },
  ];
  const { decide } = await exported(live, inputs, { limit: "computed", ttl: "write-only" });

  expect(decide({ ...inputs, limit: 9 }, inputs).changedKeys).toEqual(["limit"]);
  expect(decide(inputs, inputs, { ...live, ttl: 5 }, live).changedKeys).toEqual(["ttl"]);
  expect(decide(inputs, inputs, live, live).action).toBe("no-op");
});

test("the rules of a type take precedence in each family", () => {
  const rules = JSON.stringify({ "*": { a: ["mutable", "trim"] }, topic: { a: "immutable" } });
  const comparison = compare({ a: "x" }, { a: "y" }, { rules, type: "topic" });
  const { source } = packageExport(rules, comparison, { action: "replace", question: [] });
  expect(source).toContain('a: ["immutable", "trim"]');
});

test("a manifest gets the rules for its kind", () => {
  const manifest = (x: string) => ({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "a" },
    data: { x },
  });
  const rules = JSON.stringify({ Job: { spec: "ignore" }, ConfigMap: { "data.x": "immutable" } });
  const comparison = compare(manifest("a"), manifest("b"), { rules, facts: { tables: {}, schemas: "" } });
  const { source } = packageExport(rules, comparison, { action: "replace", question: [] });
  expect(source).toContain('"data.x": "immutable"');
});

describe.each<[string, (resource: object) => object]>([
  ["config", (resource) => ({ config: resource })],
  ["a reserved word", (resource) => ({ function: resource })],
  ["a list", (resource) => ({ "the-queues": [resource] })],
  ["two levels", (resource) => ({ data: { attributes: resource } })],
])("a wrapper: %s", (_, wrap) => {
  const resource = { name: "jobs", zone: "a", size: 1 };

  test("is removed from a response", async () => {
    const live = wrap({ ...resource, zone: "b" });
    const { decide, testDecide, run } = await exported(live, resource, { zone: "immutable" });
    expect(decide(resource, resource, live)).toMatchObject({ action: "no-op", unrepaired: ["zone"] });
    expect(run).toMatchObject({ calls: [{ role: "response", unrepaired: ["zone"] }], unlike: undefined });
    expect(testDecide).not.toThrow();
  });

  test("is removed for review too", async () => {
    const { unwrap } = await exported(wrap(resource), resource);
    const rules = { "*": { zone: "immutable" } };
    const reviewed = (live: object) =>
      JSON.stringify(
        review([{ address: "jobs", type: "Queue", old: resource, new: resource, live }], { rules }),
      );
    expect(reviewed(unwrap(wrap(resource)))).toBe(reviewed(resource));
  });

  test("is removed from the inputs, whose other keys still count", async () => {
    const inputs = (zone: string, count: number) => ({ ...wrap({ ...resource, zone }), count });
    const { decide, testDecide } = await exported(resource, inputs("b", 1), { zone: "immutable" });
    expect(decide(inputs("a", 1), inputs("b", 1)).replaces).toEqual(["zone"]);
    expect(decide(inputs("a", 1), inputs("a", 2)).changedKeys).toContain("count");
    expect(testDecide).not.toThrow();
  });
});

test("unwrapping hides no edit of another element, or of a key that the resource has too", async () => {
  const host = { name: "a", zone: "z", size: 1, site: 1 };
  for (const [last, now] of [
    [{ host }, { size: 2, host }],
    [
      { site: 1, host },
      { site: 2, host },
    ],
    [{ hosts: [host] }, { hosts: [host, { name: "b" }] }],
  ] as const) {
    const { decide } = await exported(host, last);
    expect([decide(last, last, host).action, decide(last, now, host).action]).toEqual(["no-op", "update"]);
  }
});

test("a rule for a wrapped path applies without the wrapper", async () => {
  const inputs = { name: "jobs", zone: "a" };
  const { decide } = await exported({ config: inputs }, inputs, { "config.zone": "immutable" });
  expect(decide(inputs, { ...inputs, zone: "b" }).action).toBe("replace");
});

test("a secret is neither in the code nor in its test", async () => {
  const [old, now] = [
    { password: "correct horse", size: 1 },
    { password: "battery staple", size: 2 },
  ];
  const { source, testDecide } = await exported(old, now, {}, { oldIs: "inputs" });
  expect(source).not.toMatch(/horse|staple/);
  expect(testDecide).not.toThrow();
});

test("odd keys stay text", async () => {
  const keys = ["__proto__", 'a"b', "it's", "a\\", "*/ x", "a\nb"];
  const side = (value: number) => Object.fromEntries(keys.map((key) => [key, value]));
  const rules = Object.fromEntries(compare(side(1), side(2)).findings.map(({ path }) => [path, "immutable"]));
  const { decide, testDecide } = await exported(side(1), side(2), rules, { oldIs: "inputs" });
  expect(decide(side(1), side(2)).replaces).toEqual(keys.toSorted());
  expect(testDecide).not.toThrow();
});

test("a refusal is the first comment, and leaves no test", async () => {
  const [old, now] = [{ size: "10Gi" }, { size: "20Gi" }];
  const { decide, source, run, testDecide } = await exported(
    old,
    now,
    { size: "increase-only" },
    { oldIs: "inputs" },
  );

  expect([run.calls, testDecide]).toEqual([[], undefined]);
  expect(source.split("\n")[0]).toBe(`// ${run.unlike}`);
  expect(() => decide(old, now)).toThrow(run.unlike?.slice("`diff` throws: ".length, -1));
});

test.for([1, 2, 3, 4, 5, 6, 7, 8])("the stated result is that of the module, with seed %i", async (seed) => {
  const { old: live, now: inputs } = liveResource(seed).pasted;
  const response = await exported(live, inputs, {}, { oldIs: "state" });
  expect([{ role: "response", ...response.decide(inputs, inputs, live) }]).toMatchObject(response.run.calls);
  response.testDecide?.();

  const { pair, rules } = nestedPair(seed);
  const edit = await exported(pair.old, pair.now, rules, { oldIs: "inputs" });
  const [call] = edit.run.calls;
  if (call) expect({ role: "inputs", ...edit.decide(pair.old, pair.now) }).toMatchObject(call);
  else expect(() => edit.decide(pair.old, pair.now)).toThrow(TypeError);
  edit.testDecide?.();
});

test("the module compiles under strict TypeScript, against the packed package", async () => {
  const resource = { name: "jobs", zone: "a", size: 1 };
  const edited = { ...resource, zone: "b" };
  const rules = { zone: ["immutable", 'optional("a")', 'default("a")'], name: "immutable" };
  const modules = [
    await exported(resource, resource),
    await exported(resource, edited, rules, { oldIs: "inputs" }),
    await exported({ id: 1, config: resource }, edited, rules),
    await exported([resource], edited, rules),
    await exported({ Items: [{ data: resource }] }, edited, rules),
    await exported(resource, { records: [edited] }, rules),
    await exported(resource, { count: 1, record: edited }, rules),
  ];

  const { folder: project } = packed();
  const files = modules.map((_, index) => `decide${index}.mts`);
  for (const [index, { source }] of modules.entries())
    writeFileSync(join(project, `decide${index}.mts`), source);
  const compilerOptions = {
    module: "nodenext",
    types: [],
    strict: true,
    exactOptionalPropertyTypes: true,
    noEmit: true,
  };
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));

  const args = [toolPath("typescript", "tsc"), "--project", project];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
});
