// Resources with `destroy = false` or `enabled = false`.

import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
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
