// The removed instances of a module are traced to the values in its `for_each` or `count`.

import { expect, test } from "vitest";
import { review } from "whyreplace";

interface Setup {
  keys: string[];
  /** The `for_each_expression` or `count_expression` of the call. */
  repetition: object;
  value?: unknown;
}

function causesOf({ keys, repetition, value = 1 }: Setup) {
  const deleted = (address: string) => ({
    address,
    type: "acme_app",
    action_reason: "delete_because_no_module",
    change: { actions: ["delete"], before: { id: address }, after: null },
  });
  const resources = ["api", "web"].map((name) => ({ address: `acme_app.${name}`, type: "acme_app" }));
  const plan = {
    format_version: "1.2",
    variables: { size: { value } },
    resource_changes: keys.flatMap((key) =>
      resources.map(({ address }) => deleted(`module.m[${key}].${address}`)),
    ),
    configuration: {
      root_module: {
        variables: { size: { default: value === 1 ? 1 : { a: [1] } } },
        module_calls: { m: { source: "./m", ...repetition, module: { resources } } },
      },
    },
  };
  return review(JSON.stringify(plan, null, 2)).causes;
}

const COUNTED = { keys: ["1", "2"], repetition: { count_expression: { references: ["var.size"] } } };

test("the instances that a count loses are one cause", () => {
  expect(causesOf(COUNTED)).toMatchObject([
    {
      kind: "module-removal",
      old: null,
      forces: [0, 1, 2, 3],
      sources: [{ name: "var.size" }, { name: "count" }],
    },
  ]);
});

test.each([
  [1, true],
  [{ a: [1] }, true],
  [{ a: [2] }, false],
])("the advice says whether %j is the default: %s", (value, isDefault) => {
  expect(causesOf({ ...COUNTED, value })[0]?.fixes[0]?.text.includes("default value")).toBe(isDefault);
});

test("a literal has no source, so each instance is its own cause", () => {
  const causes = causesOf({
    keys: ['"a"', '"b"'],
    repetition: { for_each_expression: { constant_value: {} } },
  });
  expect(causes.map(({ sources, fixes }) => [sources, fixes[0]?.text])).toEqual([
    [[], 'Restore `module.m["a"]` in the configuration.'],
    [[], 'Restore `module.m["b"]` in the configuration.'],
  ]);
});

test("the result of a data source gets no undo", () => {
  const repetition = { for_each_expression: { references: ["data.acme_list.all"] } };
  expect(causesOf({ keys: ['"a"', '"b"'], repetition })).toMatchObject([
    { sources: [{ kind: "data" }, {}], fixes: [] },
  ]);
});
