// A report folds equivalent rows away, except those that its fix names.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { keysOf, leadingPath } from "#package/text/path-syntax.js";
import { attributesOf } from "#package/view/values/attributes.js";
import { terraformPlan } from "../../support/run-cli.js";

function rowsOf(action: "update" | "replace", before: object, after: object) {
  const change =
    action === "update"
      ? { actions: ["update"] }
      : { actions: ["delete", "create"], replace_paths: [["settings", "port"]] };
  const [resource] = review(terraformPlan({ "acme_app.main": { ...change, before, after } })).resources;
  if (resource === undefined) throw new Error("the plan has no resource");

  const { attributes, folded } = attributesOf(resource, {});
  return { shown: attributes.map(({ path }) => path), folded };
}

test("a fix for one key does not unfold the equivalent rows beside it", () => {
  const before = { settings: { port: "80", size: "1024Mi", image: "a" } };
  const after = { settings: { port: 80, size: "1Gi", image: "b" } };

  const { shown, folded } = rowsOf("replace", before, after);
  expect(shown).toEqual(["settings.port", "settings.image"]);
  expect(folded).toMatchObject([{ reason: "equivalent", count: 1 }]);
});

test("a fix unfolds the equivalent row that it names in another notation", () => {
  const id = (group: string) => `/subscriptions/0/resourceGroups/${group}/providers/Microsoft.Web/sites/a`;
  const before = { site: { id: id("SHOP"), zoned: false } };
  const after = { site: { id: id("Shop") } };

  expect(rowsOf("update", before, after).shown).toEqual(["site.id", "site.zoned"]);
});

test.each([
  ['input["port"] = "80"', ["input", "port"]],
  ['tags["a = b"] = "c"', ["tags", "a = b"]],
  ['tags["a.b]"]', ["tags", "a.b]"]],
  ["disk[0].size = 1", ["disk", "size"]],
  ['env[name="A B"].value', ["env", "value"]],
  ['["app.kubernetes.io/name"] = "web"', ["app.kubernetes.io/name"]],
  ["labels.app-name", ["labels", "app-name"]],
  ["", []],
])("the path that starts %s has its keys", (code, keys) => {
  expect(keysOf(leadingPath(code))).toEqual(keys);
});
