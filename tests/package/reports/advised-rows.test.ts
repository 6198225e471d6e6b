// A report folds equivalent rows away, except those that its fix names.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { leadingPath, plainSegmentsOf } from "#package/text/path-syntax.js";
import { attributesOf } from "#package/view/values/attributes.js";
import type { ListedRow } from "../../../www/src/report/lines.js";
import { placeInPlan } from "../../../www/src/report/placement.js";
import { terraformPlan } from "../../support/run-cli.js";

function rowsOf(before: object, after: object, forcingPath?: (string | number)[]) {
  const change = forcingPath
    ? { actions: ["delete", "create"], replace_paths: [forcingPath] }
    : { actions: ["update"] };
  const [resource] = review(terraformPlan({ "acme_app.main": { ...change, before, after } })).resources;
  if (resource === undefined) throw new Error("the plan has no resource");

  const { attributes, folded } = attributesOf(resource, {});
  return { resource, shown: attributes.map(({ path }) => path), folded };
}

test("a fix for one key does not unfold the equivalent rows beside it", () => {
  const before = { settings: { port: "80", size: "1024Mi", image: "a" } };
  const after = { settings: { port: 80, size: "1Gi", image: "b" } };

  const { shown, folded } = rowsOf(before, after, ["settings", "port"]);
  expect(shown).toEqual(["settings.port", "settings.image"]);
  expect(folded).toMatchObject([{ reason: "equivalent", count: 1 }]);
});

test("a fix for one list element does not unfold the same key of another", () => {
  const env = (port: unknown, config: string) => ({
    env: [
      { name: "PORT", value: port },
      { name: "CONFIG", value: config },
    ],
  });

  const { shown, folded } = rowsOf(env("80", '{"a":1,"b":2}'), env(80, '{"b":2,"a":1}'), ["env", 0, "value"]);
  expect(shown).toEqual(['env[name="PORT"].value']);
  expect(folded).toMatchObject([{ reason: "equivalent", count: 1 }]);
});

test("a fix unfolds the equivalent row that it names in another notation", () => {
  const id = (group: string) => `/subscriptions/0/resourceGroups/${group}/providers/Microsoft.Web/sites/a`;
  const before = { site: { id: id("SHOP"), zoned: false } };
  const after = { site: { id: id("Shop") } };

  const { resource, shown } = rowsOf(before, after);
  expect(shown).toEqual(["site.id", "site.zoned"]);

  const place = placeInPlan(resource, resource);
  const inOpenTable = resource.rows?.map((row) => place({ row } as ListedRow).collapsed);
  expect(inOpenTable).toEqual([false, false]);
});

test.each([
  ['input["port"] = "80"', ["input", "port"]],
  ['tags["a = b"] = "c"', ["tags", "a = b"]],
  ['tags["a.b]"]', ["tags", "a.b]"]],
  ["disk[0].size = 1", ["disk", "[0]", "size"]],
  ['env[name="A B"].value', ["env", '[name="A B"]', "value"]],
  ['["app.kubernetes.io/name"] = "web"', ["app.kubernetes.io/name"]],
  ["labels.app-name", ["labels", "app-name"]],
  ["", []],
])("the path that starts %s has its segments", (code, segments) => {
  expect(plainSegmentsOf(leadingPath(code))).toEqual(segments);
});
