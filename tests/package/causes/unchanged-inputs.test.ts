// A module input is not blamed if an attribute that it alone supplies stays the same.

import { expect, test } from "vitest";
import { review } from "whyreplace";

/** A name gains the value of the `family` input, which another resource of the module uses too. */
function blamedInputs(familyExpression: object, oldFamily: string): string[] {
  const resource = (name: string, change: object) => ({
    address: `module.db.acme_group.${name}`,
    module_address: "module.db",
    type: "acme_group",
    name,
    change,
  });
  const declared = (name: string, expressions: object) => ({
    address: `acme_group.${name}`,
    type: "acme_group",
    name,
    expressions,
  });
  const reference = { references: ["var.family"] };

  const plan = review({
    format_version: "1.2",
    resource_changes: [
      resource("named", {
        actions: ["delete", "create"],
        before: { name: "db-params" },
        after: { name: "db-postgres16-params" },
        replace_paths: [["name"]],
      }),
      resource("other", {
        actions: [oldFamily === "postgres16" ? "no-op" : "update"],
        before: { family: oldFamily },
        after: { family: "postgres16" },
      }),
    ],
    configuration: {
      root_module: {
        module_calls: {
          db: {
            source: "./db",
            expressions: { family: familyExpression },
            module: {
              resources: [declared("named", { name: reference }), declared("other", { family: reference })],
              variables: { family: {} },
            },
          },
        },
      },
    },
  });
  return plan.causes.flatMap(({ sources }) => sources.map(({ name }) => name));
}

test.each([{ constant_value: "postgres16" }, { references: ["local.family"] }])(
  "an input set to %j",
  (expression) => {
    expect(blamedInputs(expression, "postgres16")).toEqual([]);
    expect(blamedInputs(expression, "postgres15")).not.toEqual([]);
  },
);
