// An unknown value that forces replacement gets a step of its own if the provider may compute it.

import { describe, expect, test } from "vitest";
import { type Plan, review } from "whyreplace";
import { planText } from "../../support/plan-text.js";
import { plan, text } from "../../support/rule-inputs.js";
import { constant, type Values } from "../../support/scenario.js";

const forcing = (name: string, old = "other") =>
  `~ ${name} = "${old}" -> (known after apply) # forces replacement`;

const saved = (expressions: Values) =>
  plan({
    before: { name: "a", category: "other" },
    after: { name: "a" },
    forces: ["category"],
    change: { after_unknown: { category: true } },
    expressions: { name: constant("a"), ...expressions },
  });

/** The step, and an empty string if the advice lacks it. */
function stepOf({ resources }: Plan): string | undefined {
  const advice = resources[0]?.fixes[0]?.text;
  return advice && (advice.split("the provider computes it: ")[1] ?? "");
}

test.each([
  ["plan text", text("replace", [forcing("category")])],
  ["a saved plan that does not set it", saved({})],
])("%s gets the step", (_, input) => {
  expect(stepOf(input())).toBe("give each instance its old value, or add `ignore_changes = [category]`.");
});

test("a security setting is not ignored", () => {
  const input = text("replace", [forcing("kms_key_id")], "aws_db_instance");
  expect(stepOf(input())).toBe("give each instance its old value.");
});

test.each([
  ["an update", text("update", ['~ category = "other" -> (known after apply)'])],
  ["an attribute that the configuration sets", saved({ category: { references: ["local.category"] } })],
  ["an attribute that the provider does not compute", text("replace", [forcing("vpc_id")], "aws_subnet")],
  [
    "an attribute without an old value",
    text("replace", ["+ category = (known after apply) # forces replacement"]),
  ],
  ["a trigger", text("replace", [forcing("triggers_replace")], "terraform_data")],
  ["a map entry", text("replace", ["~ labels = {", `    ${forcing('"team"')}`, "  }"])],
])("%s does not", (_, input) => {
  expect(stepOf(input())).toBe("");
});

test("a value with a named source does not", () => {
  const read =
    '  # data.acme_kind.main will be read during apply\n <= data "acme_kind" "main" {\n      + id = (known after apply)\n    }\n\nPlan:';
  const input = planText("replace", [forcing("category")]).replace("Plan:", read);
  expect(stepOf(review(input))).toBe("");
});

test("a dependent does not", () => {
  const root = `  # acme_net.main must be replaced\n-/+ resource "acme_net" "main" {\n      ~ id = "net-0a1b2c3d" -> (known after apply)\n      ~ range = "a" -> "b" # forces replacement\n    }\n\nPlan:`;
  const input = planText("replace", [forcing("network", "net-0a1b2c3d"), forcing("category")]).replace(
    "Plan:",
    root,
  );

  const { resources, causes } = review(input);
  expect(causes.flatMap(({ affects }) => affects)).toEqual([0]);
  expect(resources[0]?.fixes.filter((fix) => fix.text.includes("provider computes"))).toEqual([]);
});

describe("an unknown argument without a source", () => {
  const VARIABLE = { references: ["var.category"] };
  const PARTLY_SET = { name: "a", note: null };
  const NAME = { references: ["var.category.name", "var.category"] };
  const KEY = { references: ['var.category["a.b"][1]', 'var.category["a.b"]', "var.category"] };

  function resourceWith(root: Values, variables: Values = {}) {
    const isInModule = "module_calls" in root;
    const change = {
      actions: ["delete", "create"],
      before: { category: "other" },
      after: {},
      after_unknown: { category: true },
      replace_paths: [["category"]],
    };
    const address = `${isInModule ? "module.m." : ""}acme_app.main`;
    return review({
      format_version: "1.2",
      variables,
      resource_changes: [{ address, type: "acme_app", change }],
      configuration: { root_module: root },
    }).resources[0];
  }

  const using = (category: Values, for_each_expression?: Values) => ({
    resources: [
      { address: "acme_app.main", type: "acme_app", expressions: { category }, for_each_expression },
    ],
  });
  const inRoot = (value: unknown, category = VARIABLE) =>
    resourceWith(using(category), { category: { value } });
  const inModule = (expressions: Values, fallback: unknown, value: unknown = null, category = VARIABLE) => {
    const module = { ...using(category), variables: { category: { default: fallback } } };
    return resourceWith(
      { module_calls: { m: { source: "./m", expressions, module } } },
      { category: { value } },
    );
  };

  const withTwo = (other: unknown) =>
    resourceWith(using({ references: ["var.a", "var.b"] }), { a: { value: null }, b: { value: other } });
  const perItem = (value: unknown) =>
    resourceWith(using({ references: ["each.value.name", "each.value"] }, VARIABLE), { category: { value } });

  test.each([
    ["a root variable", () => inRoot(null)],
    ["each of two variables", () => withTwo(null)],
    ["a member of a variable", () => inRoot({ name: null, note: "a" }, NAME)],
    ["an element of a variable", () => inRoot({ "a.b": ["a", null] }, KEY)],
    ["a member of an item", () => perItem({ first: { name: null, note: "a" } })],
    ["a member of a module's input", () => inModule({ category: VARIABLE }, {}, { name: null }, NAME)],
    ["a member that is passed on", () => inModule({ category: NAME }, "a", { name: null, note: "a" })],
    ["an omitted optional member", () => inModule({ category: constant({ note: "a" }) }, {}, null, NAME)],
    ["a module's default", () => inModule({}, null)],
    ["a module's argument", () => inModule({ category: constant(null) }, "a")],
    ["a variable that is passed on", () => inModule({ category: VARIABLE }, "a")],
  ])("may not change on every run if %s is null", (_, input) => {
    const resource = input();

    expect(resource?.because).toMatchObject([{ path: "category", event: null }]);
    expect(resource?.fixes[0]?.text).toContain("If `category` uses a function such as");
  });

  test.each([
    ["only a function", () => resourceWith(using({}))],
    ["a variable that is set", () => inRoot("a")],
    ["one null variable and one that is set", () => withTwo("a")],
    ["a null variable and an index", () => inRoot(null, { references: ["var.category", "count.index"] })],
    ["a whole variable with a null member", () => inRoot(PARTLY_SET)],
    ["a member beside a null one", () => inRoot(PARTLY_SET, NAME)],
    ["an element beside a null one", () => inRoot({ "a.b": [null, "a"] }, KEY)],
    ["such a member of an item", () => perItem({ first: PARTLY_SET })],
    ["such a member of a module's input", () => inModule({ category: VARIABLE }, null, PARTLY_SET, NAME)],
    ["such a member of a module's default", () => inModule({}, PARTLY_SET, null, NAME)],
    ["an argument that overrides a null default", () => inModule({ category: VARIABLE }, null, "a")],
  ])("changes on every run if it has %s", (_, input) => {
    expect(input()?.because).toMatchObject([{ path: "category", event: "each-run" }]);
  });
});
