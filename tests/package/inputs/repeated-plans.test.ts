// A plan that an apply prints again counts once. Identical plans that may belong to two stacks both count.

import { describe, expect, test } from "vitest";
import { gate, review, toMarkdown, toText } from "whyreplace";
import { runCliWith } from "../../support/run-cli.js";

const ADDRESS = "aws_ebs_volume.data";

const plan = ({ id = "vol-1", size = 10 } = {}) => `${ADDRESS}: Refreshing state... [id=${id}]

Terraform will perform the following actions:

  # ${ADDRESS} will be destroyed
  - resource "aws_ebs_volume" "data" {
      - size = ${size} -> null
    }

Plan: 0 to add, 0 to change, 1 to destroy.
`;
const STEPS = `${ADDRESS}: Destroying... [id=vol-1]
${ADDRESS}: Destruction complete after 1s

Apply complete! Resources: 0 added, 0 changed, 1 destroyed.
`;
const PLAN = plan();
const APPLY = PLAN + STEPS;
const OTHER = plan({ id: "vol-2" });
const INIT = "Initializing the backend...\n\nTerraform has been successfully initialized!\n";
const NO_CHANGES =
  "a_b.c: Refreshing state... [id=1]\n\nNo changes. Your infrastructure matches the configuration.\n";

const inUnit = (unit: string, text: string) => text.replace(/^(?=.)/gm, `STDOUT [${unit}] terraform: `);

/** The names of the stacks. A star marks those that the headline calls identical. */
const stacksOf = (...parts: string[]) =>
  review(parts.join("\n"))
    .stacks.map(({ name, hasTwin }) => name + (hasTwin ? "*" : ""))
    .join(" ");

describe("Terraform", () => {
  test.each<[string, string[], string]>([
    ["a plan and its apply", [INIT, PLAN, APPLY], "default"],
    ["an apply that waits for approval", [PLAN, PLAN, "Do you want to perform these actions?\n"], "default"],
    ["a saved plan that is applied", [PLAN, STEPS], "default"],
    [
      "no changes",
      [NO_CHANGES, NO_CHANGES, "Apply complete! Resources: 0 added, 0 changed, 0 destroyed."],
      "default",
    ],
    ["one directory", ["$ terraform -chdir=a plan", PLAN, "$ terraform -chdir=a apply", APPLY], "default"],
    ["two stacks, and then their applies", [PLAN, OTHER, APPLY, OTHER + STEPS], "plan-1 plan-2"],
    ["one unit", [inUnit("db", PLAN), inUnit("db", APPLY)], "db"],
    ["two plans", [PLAN, PLAN], "plan-1* plan-2*"],
    ["two applies", [APPLY, APPLY], "plan-1* plan-2*"],
    ["an apply, and then a plan", [APPLY, PLAN], "plan-1* plan-2*"],
    ["two plans and one apply", [PLAN, PLAN, APPLY], "plan-1* plan-2*"],
    ["another init", [INIT, PLAN, INIT, APPLY], "plan-1* plan-2*"],
    ["another directory", [PLAN, "+ cd ../prod", APPLY], "plan-1* plan-2*"],
    ["another -chdir", ["$ tofu -chdir=a plan", PLAN, "$ tofu -chdir=b apply", APPLY], "plan-1* plan-2*"],
    ["another workspace", [PLAN, 'Switched to workspace "prod".', APPLY], "plan-1* plan-2*"],
    ["other objects", [OTHER, APPLY], "plan-1 plan-2"],
    ["other values", [plan({ size: 20 }), APPLY], "plan-1 plan-2"],
    ["two units", [inUnit("a", PLAN), inUnit("b", APPLY)], "a b"],
    ["two plans without changes", [NO_CHANGES, NO_CHANGES], "plan-1 plan-2"],
  ])("%s", (_, parts, stacks) => expect(stacksOf(...parts)).toBe(stacks));

  test.each([
    "$ (cd NAME; terraform COMMAND)",
    "$ terraform COMMAND --var-file=NAME.tfvars",
    "$ terraform workspace select -or-create NAME",
    "$ AWS_PROFILE=NAME terraform COMMAND",
    "$ terragrunt COMMAND --working-dir NAME",
    "make[1]: Entering directory '/NAME'",
  ])("%s sets a stack apart", (line) => {
    const echo = (name: string, command: string) => line.replace("NAME", name).replace("COMMAND", command);
    const withApplyIn = (name: string) => stacksOf(echo("a", "plan"), PLAN, echo(name, "apply"), APPLY);
    expect([withApplyIn("a"), withApplyIn("b")]).toEqual(["default", "plan-1* plan-2*"]);
  });

  const approval = { address: ADDRESS, action: "delete", reason: "test", until: "2999-01-01" } as const;
  const resultOf = (text: string, ...stacks: (string | undefined)[]) =>
    gate(review(text), { failOn: ["destroy"], allow: stacks.map((stack) => ({ ...approval, stack })) })
      .result;
  const statusOf = (log: string, count: string) =>
    runCliWith({ log }, ["log", "--expect-stacks", count]).status;

  test("a plan and its apply need one approval, and are one stack", () => {
    expect([resultOf(PLAN + APPLY), resultOf(PLAN + APPLY, undefined)]).toEqual(["failed", "passed"]);
    expect([statusOf(PLAN + APPLY, "1"), statusOf(PLAN + APPLY, "2")]).toEqual([0, 2]);
  });

  test("two identical plans need two approvals, and are two stacks", () => {
    const results = [[undefined], ["plan-1"], ["plan-1", "plan-2"]].map((each) =>
      resultOf(PLAN + PLAN, ...each),
    );
    expect(results).toEqual(["failed", "failed", "passed"]);
    expect([statusOf(PLAN + PLAN, "1"), statusOf(PLAN + PLAN, "2")]).toEqual([2, 0]);
  });

  test("a failed apply still stops the gate", () => {
    const failed = `${PLAN}${ADDRESS}: Destroying... [id=vol-1]\n\nError: deleting the volume\n`;
    expect(stacksOf(PLAN, failed)).toBe("default");
    expect(resultOf(PLAN + failed, undefined)).toBe("undecided");
  });

  test.each([
    ["once", PLAN + APPLY],
    ["twice", PLAN + PLAN],
  ])("the wording for a plan that counts %s", (_, log) => {
    expect(toText(review(log))).toMatchSnapshot();
    expect(toMarkdown(review(log)).match(/^#+ .*/m)?.[0]).toMatchSnapshot();
  });
});

describe("Pulumi", () => {
  const run = (command: string, status: string, totals: string, project: string) =>
    `${command} (dev):\n -  aws:ebs:Volume data ${status}\n    pulumi:pulumi:Stack ${project}-dev  \nResources:\n    - 1 ${totals}\n`;
  const preview = (project = "shop") => run("Previewing update", "delete", "to delete", project);
  const KEPT = "Updating (dev):\n    pulumi:pulumi:Stack shop-dev  \nResources:\n    2 unchanged\n";
  const UP = preview() + run("Updating", "deleted (1s)", "deleted", "shop");

  test.each<[string, string[], string]>([
    ["preview and up", [preview(), UP], "dev"],
    ["an update that keeps the resource", [preview(), preview(), KEPT], "dev"],
    ["two previews", [preview(), preview()], "dev* dev-2*"],
    ["two projects", [preview("mail"), UP], "dev dev-2"],
  ])("%s", (_, parts, stacks) => expect(stacksOf(...parts)).toBe(stacks));
});
