// Resources with `destroy = false` or `enabled = false`.

import { describe, expect, test } from "vitest";
import { gate, review } from "whyreplace";
import { planText } from "../../support/plan-text.js";
import { planOf, replaced } from "../../support/plans.js";

describe("a replacement that keeps the old object", () => {
  const json = (...actions: string[]) =>
    planOf([{ ...replaced("demo_thing.main", "name", '"a"', '"b"'), actions }]);
  const text = (symbol: string, destroyed: number) =>
    planText("replace", ['~ name = "a" -> "b" # forces replacement'])
      .replace("-/+", symbol)
      .replace("1 to destroy", `${destroyed} to destroy`);
  const stream = (action: string, add: number, remove: number) =>
    [
      { type: "version", terraform: "1.16.0", ui: "1.2" },
      {
        type: "planned_change",
        change: { resource: { addr: "demo_thing.main" }, action, reason: "cannot_update" },
      },
      { type: "change_summary", "@message": `Plan: ${add} to add, 0 to change, ${remove} to destroy.` },
    ]
      .map((message) =>
        JSON.stringify({ "@level": "info", "@message": "", "@module": "terraform.ui", ...message }),
      )
      .join("\n");

  test.each([
    ["Terraform's JSON", json("create", "forget"), json("create", "delete")],
    ["OpenTofu's JSON", json("forget", "create"), json("delete", "create")],
    ["Terraform's text", text("+/.", 0), text("+/-", 1)],
    ["OpenTofu's text", text("./+", 0), text("-/+", 1)],
    ["Terraform's stream", stream("replace", 0, 0), stream("replace", 1, 1)],
    ["OpenTofu's stream", stream("noop", 1, 0), stream("replace", 1, 1)],
  ])("has the reason `forget` in %s", (_, keeping, destroying) => {
    const reasonsOf = (input: string) =>
      review(input).resources[0]?.happens?.reasons.filter((reason) => reason === "forget");

    expect(reasonsOf(keeping)).toEqual(["forget"]);
    expect(reasonsOf(destroying)).toEqual([]);
  });
});

describe("a forgotten database", () => {
  const forget = (
    address: string,
  ) => ` # ${address} will no longer be managed by Terraform, but will not be destroyed
 # (destroy = false is set in the configuration)
 . resource "aws_db_instance" "shop" {
        id = "db-1"
    }
`;
  const create = (address: string) => `  # ${address} will be created
  + resource "aws_db_instance" "shop" {
      + engine = "postgres"
    }
`;
  const text = (adds: number, ...changes: string[]) =>
    `Terraform will perform the following actions:\n\n${changes.join("\n")}\nPlan: ${adds} to add, 0 to change, 0 to destroy.\n`;
  const json = (old: string, reason: string, now: string) => {
    const type = '"aws_db_instance"';
    const resource = { type, action_reason: `"delete_because_${reason}"` };
    return planOf([
      { address: old, actions: ["forget"], before: '{"id": "db-1"}', resource },
      { address: now, actions: ["create"], after: '{"engine": "postgres"}', resource: { type } },
    ]);
  };
  const resultOf = (plan: string) => gate(review(plan), { failOn: ["stateful"] }).result;

  test.each([
    ['aws_db_instance.shop["a"]', "each_key", 'aws_db_instance.shop["b"]', "failed"],
    ["aws_db_instance.shop[1]", "wrong_repetition", 'aws_db_instance.shop["b"]', "failed"],
    ['module.m["a"].aws_db_instance.shop', "no_module", 'module.m["b"].aws_db_instance.shop', "failed"],
    ["module.a.aws_db_instance.shop", "no_resource_config", "module.b.aws_db_instance.shop", "passed"],
  ])("%s (%s) beside a new %s has %s in text and JSON", (old, reason, now, result) => {
    expect([text(1, forget(old), create(now)), json(old, reason, now)].map(resultOf)).toEqual([
      result,
      result,
    ]);
  });

  test("is not retained because of an instance in another plan", () => {
    const log = text(1, create("aws_db_instance.shop[0]")) + text(0, forget("aws_db_instance.shop[1]"));
    expect(resultOf(log)).toBe("passed");
  });
});

describe("a move with another doubt", () => {
  function moveOf(key: string, reason: string, members = {}) {
    const resource = { action_reason: `"delete_because_${reason}"`, ...members };
    const plan = planOf([
      {
        address: `terraform_data.a${key}`,
        actions: ["delete"],
        before: '{"id": "1", "input": "x"}',
        resource,
      },
      {
        address: `terraform_data.b${key}`,
        actions: ["create"],
        after: '{"input": "x"}',
        change: { after_unknown: '{"id": true}' },
      },
    ]);
    return review(plan).resources[0]?.fixes.find(({ kind }) => kind === "move");
  }

  test("is a command while the old resource is declared, and keeps its warning", () => {
    const fix = moveOf("", "enabled_false");
    expect(fix?.snippets[0]?.code).toMatch(/ state mv '?terraform_data\.a'? '?terraform_data\.b'?$/);
    expect(fix?.text).toMatchSnapshot();
  });

  test("starts at the address that the state has", () => {
    const fix = moveOf("", "enabled_false", { previous_address: '"terraform_data.a[0]"' });
    expect(fix?.snippets[0]?.code).toContain("state mv 'terraform_data.a[0]' ");
  });

  test.each([
    ["between instances", "[0]", "count_index"],
    ["if the old resource is removed", "", "no_resource_config"],
  ])("is a block %s", (_, key, reason) => {
    expect(moveOf(key, reason)?.snippets[0]?.language).toBe("hcl");
  });
});
