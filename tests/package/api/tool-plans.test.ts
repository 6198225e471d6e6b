// A tool's own list states its plan, and gets the report that a Terraform plan gets.

import { describe, expect, test } from "vitest";
import {
  compare,
  type GateCondition,
  gate,
  type Plan,
  type PlanEntry,
  review,
  toAlerts,
  toMarkdown,
  toText,
  unknown,
} from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { entryOf, recordedPlans } from "../../support/plan-lists.js";

const CONDITIONS: GateCondition[] = [
  "replace",
  "delete",
  "destroy",
  "update",
  "data-loss",
  "stateful",
  "any",
];

const resultOf = (plan: Plan, condition: GateCondition) => gate(plan, { failOn: [condition] }).result;
const resized = { address: "worker", type: "Machine", old: { size: 1 }, new: { size: 2 } };

describe("an entry", () => {
  test.each([
    [{ action: "replace" }, "replace"],
    [{ action: "UPDATE" }, "update"],
    [{ action: "noop" }, "no-op"],
    [{ action: "destroy", new: null }, "delete"],
    [{ action: "forget", new: null }, "forget"],
    [{ action: "replace", new: { size: 1 } }, "replace"],
    [{ action: "replace", old: null, new: null }, "replace"],
    [{ replaces: ["size"] }, "replace"],
    [{ action: "update", replaces: [] }, "update"],
  ])("%j states %s", (fields, action) => {
    const plan = review([{ ...resized, ...fields }], { rules: { Machine: { size: "mutable" } } });

    expect(plan.resources[0]?.happens?.action).toBe(action);
    expect(plan.diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  });

  test.each([
    { action: "recreate" },
    { action: 1 },
    { action: "update", new: null },
    { action: "no-op", new: null },
    { action: "update", replaces: ["size"] },
    { replaces: "size" },
    { replaces: ["a["] },
    { stateful: "yes" },
  ])("%j passes no gate", (fields) => {
    const plan = review([{ ...resized, ...fields }]);

    expect(plan.diagnostics.map(({ code }) => code)).toContain("plan-entry");
    expect(CONDITIONS.map((condition) => resultOf(plan, condition))).not.toContain("passed");
  });

  test("without an action or rules, an update may be a replacement that loses data", () => {
    expect(resultOf(review([{ ...resized, type: "aws_ebs_volume" }]), "data-loss")).toBe("undecided");
  });

  test("a replacement that the rules derive is assessed", () => {
    const plan = review([{ ...resized, type: "aws_ebs_volume" }], { rules: { "*": { size: "immutable" } } });

    expect(resultOf(plan, "data-loss")).toBe("failed");
  });
});

test.each<
  [type: string, old: object, stateful: boolean | undefined, dataLoss: string, ending: string | undefined]
>([
  ["Database", {}, true, "yes", "deleted"],
  ["Database", {}, false, "no", undefined],
  ["Database", {}, undefined, "possible", undefined],
  ["AWS::IAM::Role", {}, undefined, "no", undefined],
  ["AWS::IAM::Role", {}, true, "yes", "deleted"],
  ["AWS::DynamoDB::Table", {}, false, "yes", "deleted"],
  ["AWS::DynamoDB::Table", { DeletionProtectionEnabled: true }, undefined, "no", "refused"],
  ["aws:s3/bucket:Bucket", {}, undefined, "yes", "deleted"],
  ["aws_s3_bucket", { force_destroy: false }, undefined, "no", "refused-not-empty"],
  ["aws_kms_key", {}, undefined, "yes", "deleted"],
  ["kubernetes_manifest", {}, false, "possible", undefined],
])("deleting %s %j with stateful: %s", (type, old, stateful, dataLoss, ending) => {
  const [resource] = review([{ address: "store", type, action: "delete", stateful, old }]).resources;

  expect([resource?.impact.dataLoss, resource?.atStake?.ending]).toEqual([dataLoss, ending]);
});

describe("a cascade", () => {
  const entries = (replaces?: string[]): PlanEntry[] => [
    {
      address: "core",
      action: "replace",
      replaces: ["range"],
      stateful: false,
      old: { range: "a" },
      new: { range: "b" },
    },
    {
      address: "orders",
      action: "replace",
      replaces,
      stateful: true,
      dependsOn: ["core"],
      old: { network: "net-7be0" },
      new: { network: unknown() },
    },
  ];

  test.each([[["network"]], [undefined]])("has one cause, with replaces: %j", (replaces) => {
    const plan = review(JSON.stringify(entries(replaces)));

    expect(plan.causes).toHaveLength(1);
    expect(plan.resources[1]?.parents).toMatchObject([{ from: "core", property: "network" }]);
    expect(plan.diagnostics).toEqual([]);
  });

  test("reads like any plan", () => expect(toText(review(entries(["network"])))).toMatchSnapshot());
});

test.each([1 / 3, 0.1 + 0.2, 2 ** 63, 1.2345678901234568e21, 5e-324])("%d stays a number", (value) => {
  expect(compare({ a: 0 }, { a: [value] }).changedProperties[0]?.newValue).toEqual([value]);
});

test.each(["9007199254740993", "9223372036854776000", "0.33333333333333331"])(
  "%s in text stays exact",
  (text) => {
    expect(compare('{"a": 0}', `{"a": ${text}}`).changedProperties[0]?.newValue).toBe(text);
  },
);

const FOREIGN_SYNTAX =
  /terraform (?:state|plan|apply|import|untaint)|ignore_changes|depends_on|lifecycle \{|moved \{|-target|`moved`|pulumi /;

test.each(recordedPlans())("$name as a list", ({ changes }) => {
  const terraform = review({ format_version: "1.2", resource_changes: changes }, { facts });
  const list = review(changes.map(entryOf), { facts });
  const forcing = (plan: Plan, index: number) => {
    const rows = plan.resources[index]?.rows?.filter(({ forcesReplace }) => forcesReplace) ?? [];
    return new Set(rows.map(({ path }) => /^[^.[]+/.exec(path)?.[0]));
  };

  const actionsOf = (plan: Plan) => plan.resources.map(({ address, happens }) => [address, happens?.action]);
  expect(actionsOf(list)).toEqual(actionsOf(terraform));

  for (const [index, { address, change }] of changes.entries()) {
    const isEqual = (name = "") =>
      JSON.stringify(Object(change.before)[name]) === JSON.stringify(Object(change.after)[name]);
    const missing = [...forcing(terraform, index)].filter((name) => !forcing(list, index).has(name));
    const invented = [...forcing(list, index)].filter((name) => !forcing(terraform, index).has(name));
    expect([missing.filter((name) => !isEqual(name)), invented], address).toEqual([[], []]);
  }

  const failing = CONDITIONS.filter((condition) => resultOf(terraform, condition) === "failed");
  expect(failing.filter((condition) => resultOf(list, condition) === "passed")).toEqual([]);

  const fixes = [...list.causes, ...list.resources].flatMap(({ fixes }) => fixes);
  const advice = fixes.flatMap(({ text, cost, snippets }) => [
    text,
    cost,
    ...snippets.map(({ code }) => code),
  ]);
  expect(advice.filter((text) => FOREIGN_SYNTAX.test(text))).toEqual([]);
});

describe("an entry without an action", () => {
  const warnings = (plan: Plan) => plan.diagnostics.filter(({ code }) => code === "entry-undecided");

  test.each([
    ["no rules", undefined, 1],
    ["only a normalizer", { "*": { size: "integer" } }, 1],
    ["a cost for another key", { "*": { name: "mutable" } }, 1],
    ["a cost for the changed key", { "*": { size: "mutable" } }, 0],
    ["a forcing rule", { "*": { zone: "immutable" } }, 0],
    ["the empty rule set", {}, 0],
  ])("has a warning exactly if its gate is undecided, with %s", (_, rules, count) => {
    const plan = review([resized], { rules });

    expect(warnings(plan)).toHaveLength(count);
    expect(resultOf(plan, "replace")).toBe(count > 0 ? "undecided" : "passed");
  });

  test("shares one warning with the others, in every output and in a saved report", () => {
    const stated = { ...resized, address: "stated", action: "update" };
    const plan = review([resized, stated, { ...resized, address: "spare" }, { address: "added", new: {} }]);
    const message = warnings(plan)[0]?.message ?? "";

    expect(message.match(/`\w+`/g)).toEqual(["`worker`", "`spare`"]);
    expect(toAlerts(plan)).toMatchObject([{ level: "warning" }]);
    expect(toAlerts(JSON.parse(JSON.stringify(plan)))).toEqual(toAlerts(plan));
    expect(toText(plan)).toMatchSnapshot();
    expect(toMarkdown(plan)).toMatchSnapshot();
  });
});
