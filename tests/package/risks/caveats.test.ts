// A caveat changes the wording of a data loss, but no gate result.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { gate, review, reviewTemplates, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { schemas } from "#package/generated/cloudformation-schemas.js";

const PROTECTED = `
  # aws_ebs_volume.pages will be destroyed
  - resource "aws_ebs_volume" "pages" {
      - id = "vol-2" -> null
    }

Plan: 0 to add, 0 to change, 1 to destroy.
╷
│ Error: Instance cannot be destroyed
│
│ Resource aws_ebs_volume.pages has lifecycle.prevent_destroy set, but the plan
│ calls for this resource to be destroyed.
╵
`;

const edited = (property: string) => `Stack Ferry
Resources
[~] AWS::EC2::Instance Gate Gate1A2B3C4D may be replaced
 └─ [~] ${property} (may cause replacement)
     ├─ [-] one
     └─ [+] two

✨  Number of stacks with differences: 1
`;

test.each([
  [
    "a stopped plan",
    "prevented",
    `Terraform planned the following actions, but then encountered a problem:\n${PROTECTED}`,
  ],
  ["a plan before a stopped one", undefined, `Terraform will perform the following actions:\n${PROTECTED}`],
  ["a resize", "conditional", edited("InstanceType")],
  ["another edit of an instance", "assumed", edited("Tenancy")],
])("%s has the caveat %s", (_, caveat, text) => {
  const plan = review(text, { facts });
  expect(plan.resources.map(({ atStake }) => atStake?.caveat)).toEqual([caveat]);
  expect(gate(plan, { failOn: ["data-loss"] }).result).not.toBe("passed");
  expect(plan.resources[0]?.impact.dataLoss).not.toBe("no");
});

test("a diff that is cut off after a global index may still change the table's key", () => {
  const whole = readFileSync("tests/cli/cases/risks/data-loss/unlikely-loss.txt", "utf8");
  const texts = [whole, whole.slice(0, whole.indexOf("\n\n"))];
  const stakes = texts.map((text) => review(text, { facts }).resources[0]?.atStake);
  expect(stakes.map((stake) => [stake?.ending, stake?.caveat])).toEqual([
    ["deleted", "in-place"],
    ["deleted", undefined],
  ]);
});

test.each([
  ["deleted", {}, {}],
  ["retained", { UpdateReplacePolicy: "Retain" }, {}],
  ["protected", {}, { DisableApiTermination: true }],
])("a resize states its condition once if the old instance would be %s", (_, attributes, settings) => {
  const template = (InstanceType: string) => {
    const Properties = { ImageId: "ami-1", InstanceType, ...settings };
    return JSON.stringify({ Resources: { Gate: { Type: "AWS::EC2::Instance", Properties, ...attributes } } });
  };
  const report = toText(reviewTemplates(template("t3.micro"), template("t3.large"), { schemas }));
  expect(report.match(/EBS-backed/g)).toHaveLength(1);
});

test("a saved report states the condition of a bucket's loss too", () => {
  const plan = review(readFileSync("tests/cli/cases/risks/data-loss/stack-bucket.txt", "utf8"));
  expect(toText(plan)).toContain("autoDeleteObjects");
  expect(toText(JSON.parse(JSON.stringify(plan)))).toBe(toText(plan));
});
