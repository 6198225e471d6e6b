// A value can equal a variable by chance, and come from another reference that the plan does not record.

import { expect, test } from "vitest";
import { review } from "whyreplace";

/** Lists the sources of a replacement whose triggers refer to all `variables`, and to one `other` value. */
function sourcesOf(variables: object, before: unknown, after: unknown, other = "local.other") {
  const resource = { address: "terraform_data.db", type: "terraform_data", name: "db", mode: "managed" };
  const change = {
    actions: ["delete", "create"],
    before: { triggers_replace: before },
    after: { triggers_replace: after },
    replace_paths: [["triggers_replace"]],
  };
  const references = [...Object.keys(variables).map((name) => `var.${name}`), other];
  const plan = {
    format_version: "1.2",
    variables: Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, { value }])),
    resource_changes: [{ ...resource, change }],
    configuration: {
      root_module: { resources: [{ ...resource, expressions: { triggers_replace: { references } } }] },
    },
  };
  return review(plan).causes.flatMap(({ sources }) => sources.map(({ name }) => name));
}

test.each([
  ["a condition", { is_prod: true }, "encrypted", true, []],
  ["a count", { replicas: 1 }, "version", 1, []],
  ["a key with the variable's name", { db_replicas: 1 }, "replicas", 1, ["var.db_replicas"]],
  ["a longer number", { listener: 5432 }, "port", 5432, []],
  ["a list that has the number", { sizes: [5432, 5] }, "port", 5432, []],
  ["an object that has the key", { db: { port: 5432 } }, "port", 5432, ["var.db"]],
])("the source beside a local value, for %s", (_, variables, key, value, expected) => {
  const triggers = (each: unknown) => ({ size: "large", [key]: each });
  expect(sourcesOf(variables, triggers(String(value)), triggers(value))).toEqual(expected);
});

test.each([
  ["module.net.port", []],
  ["data.shop_service.db.port", []],
  ["terraform_data.base.output", []],
  ["terraform_data.base.id", ["var.listener"]],
])("the source beside %s", (other, expected) => {
  expect(sourcesOf({ listener: 5432 }, ["a", "5432"], ["a", 5432], other)).toEqual(expected);
});
