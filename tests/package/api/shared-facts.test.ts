// Comparisons share decoded facts and their rules, but no result depends on an earlier call.

import { expect, test } from "vitest";
import { compare, type Options, type ProviderFacts } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { generatorRulesOf } from "../../../js/bridge/generator-rules.js";

function factsWith(attributes: object, source = "demo 1.0"): ProviderFacts {
  const table = `demo_disk\t${JSON.stringify({ attributes })}\ndemo:index:Disk\t{"as":"demo_disk"}`;
  return { schemas: "", tables: { [source]: table } };
}

const moved = (options: Options) => compare({ zone: "a" }, { zone: "b" }, { type: "demo_disk", ...options });

test.each(["demo_disk", "demo:index:Disk"])("two facts objects keep their own entries for %s", (type) => {
  const [forcing, updating] = [factsWith({ zone: "!" }), factsWith({ zone: "r" })];
  const actions = [forcing, updating, forcing].map((facts) => moved({ type, facts }).verdict.action);
  expect(actions).toEqual(["replace", "update", "replace"]);
});

test("equal entries keep their own source", () => {
  const report = (source: string) => JSON.stringify(moved({ facts: factsWith({ zone: "!" }, source) }));
  expect(report("demo 1.0")).toContain("demo 1.0");
  expect(report("demo 2.0")).not.toContain("demo 1.0");
});

test("one call's rules do not reach the next", () => {
  const facts = factsWith({ zone: "!" });
  const ruleSets = [undefined, { "*": { zone: "mutable" } }, { "*": { zone: "ignore" } }, undefined];
  const actions = ruleSets.map((rules) => moved({ facts, rules }).verdict.action);
  expect(actions).toEqual(["replace", "update", "no-op", "replace"]);
});

test("facts that depend on the values are evaluated for each call", () => {
  const side = (immutable: boolean, mode: string) => ({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "web" },
    immutable,
    data: { mode },
  });
  const action = (immutable: boolean) =>
    compare(side(immutable, "a"), side(immutable, "b"), { facts }).verdict.action;
  expect([false, true, false].map(action)).toEqual(["update", "replace", "update"]);
});

test("the rules of an absent block follow each call's spelling", () => {
  const facts = factsWith({
    boot_disk: { is: "", in: { size: "n", source: { is: "", in: { image: "!" } } } },
  });
  const paths = (key: string) => {
    const report = compare({ [key]: { size: 1 } }, { [key]: { size: 2 } }, { type: "demo_disk", facts });
    return generatorRulesOf(report).rules.map(({ path }) => path);
  };
  expect(paths("boot_disk")).toContain("boot_disk.source.image");
  expect(paths("bootDisk")).toContain("bootDisk.source.image");
});
