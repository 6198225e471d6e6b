// Changes whose values the input does not have are still shown.

import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { changesOf } from "#package/render/markdown/omissions.js";
import { planView } from "#package/view/report.js";
import { planOf } from "../../support/plans.js";

/** The paths of the changed lines that a report prints, by resource. */
function printedPaths(input: string) {
  const changes = planView(review(input)).sections.flatMap(changesOf);
  const resources = changes.flatMap(({ name, attributes, members }) => {
    if (members.items.length === 0) return { name, attributes };
    return members.items.map((member) => ({
      name: member.name,
      attributes: [...attributes, ...member.attributes],
    }));
  });
  return Object.fromEntries(
    resources.map(({ name, attributes }) => [name, attributes.map(({ path }) => path).sort()]),
  );
}

function modified(id: string, Replacement: string, targets: object[], ResourceType = "AWS::SQS::Queue") {
  const Details = targets.map((target) => ({
    Target: { Attribute: "Properties", RequiresRecreation: "Never", ...target },
  }));
  return { ResourceChange: { Action: "Modify", LogicalResourceId: id, ResourceType, Replacement, Details } };
}

const changeSet = (...Changes: object[]) =>
  JSON.stringify({ ChangeSetName: "next", StackName: "app", Status: "CREATE_COMPLETE", Changes });

test("a replacement in a change set without values lists the properties that do not force it", () => {
  const renamed = { Name: "QueueName", RequiresRecreation: "Always", BeforeValue: "a", AfterValue: "b" };
  const input = changeSet(
    modified("Jobs", "True", [renamed, { Name: "DelaySeconds" }]),
    modified("Mail", "True", [renamed, { Name: "RedrivePolicy" }]),
  );

  expect(printedPaths(input)).toEqual({
    Jobs: ["DelaySeconds", "QueueName"],
    Mail: ["QueueName", "RedrivePolicy"],
  });
});

test("an update lists every property, although its cause names only three", () => {
  const names = ["A", "B", "C", "D", "E", "F"];
  expect(
    printedPaths(
      changeSet(
        modified(
          "Jobs",
          "False",
          names.map((Name) => ({ Name })),
        ),
      ),
    ),
  ).toEqual({ Jobs: names });
});

test.each([
  ["DeletionProtection", true, false, true],
  ["DeleteAutomatedBackups", true, false, false],
  ["Tags", { "backup-enabled": "true" }, { "backup-enabled": "false" }, false],
])("%s from %j to %j weakens security: %s", (Name, BeforeValue, AfterValue, weakens) => {
  const report = review(
    changeSet(modified("Main", "False", [{ Name, BeforeValue, AfterValue }], "AWS::RDS::DBInstance")),
  );
  expect(report.resources[0]?.securityChanges.some(({ mayWeaken }) => mayWeaken)).toBe(weakens);
});

describe("a deferred policy document", () => {
  const ALLOW = { Effect: "Allow", Action: ["s3:GetObject", "s3:ListBucket"], Resource: "arn:aws:s3:::a" };
  const DENY = { Effect: "Deny", Action: "s3:DeleteObject", Resource: "*" };
  const allow = { actions: ["s3:ListBucket", "s3:GetObject"], resources: ["arn:aws:s3:::a"] };
  const deny = { effect: "Deny", actions: ["s3:DeleteObject"], resources: ["*"] };
  const condition = { test: "Bool", variable: "aws:SecureTransport", values: ["true"] };
  const conditional = { ...ALLOW, Condition: { Bool: { "aws:SecureTransport": true } } };

  test.each([
    ["the old statements", [ALLOW, DENY], [deny, allow], false],
    ["the old condition", [conditional], [{ ...allow, condition: [condition] }], false],
    ["another action", [ALLOW], [{ ...allow, actions: [...allow.actions, "iam:PassRole"] }], true],
    ["one action less", [ALLOW], [{ ...allow, actions: ["s3:GetObject"] }], true],
    ["a principal", [ALLOW], [{ ...allow, principals: [{ type: "*", identifiers: ["*"] }] }], true],
    ["no condition any more", [conditional], [allow], true],
    ["no Deny statement any more", [ALLOW, DENY], [allow], true],
    ["no old policy", [], [allow], true],
  ])("with %s", (_, Statement, statement, isShown) => {
    const address = "aws_iam_policy_document.main";
    const plan = planOf([
      { address, actions: ["read"], after: JSON.stringify({ statement }) },
      {
        address: "aws_iam_policy.main",
        actions: ["update"],
        before: JSON.stringify({ policy: JSON.stringify({ Statement }) }),
        after: "{}",
        change: { after_unknown: '{"policy": true}' },
      },
    ]);
    expect(address in printedPaths(plan)).toBe(isShown);
    expect(planView(review(plan)).sections[0]?.omittedDocuments).toBe(isShown ? 0 : 1);
  });
});

test("a created resource shows its unknown policy, but not the values that the provider computes", () => {
  const resource = { address: "aws_iam_policy.main", mode: "managed", type: "aws_iam_policy", name: "main" };
  const expressions = { policy: { references: ["aws_iam_user.main.arn", "aws_iam_user.main"] } };
  const created = (address: string, unknown: string) => ({
    address,
    actions: ["create"],
    after: "{}",
    change: { after_unknown: unknown },
  });
  const plan = planOf(
    [
      created(resource.address, '{"arn": true, "policy": true}'),
      created("aws_iam_user.main", '{"arn": true}'),
    ],
    {
      configuration: JSON.stringify({ root_module: { resources: [{ ...resource, expressions }] } }),
    },
  );

  expect(printedPaths(plan)).toEqual({ "aws_iam_policy.main": ["policy"], "aws_iam_user.main": [] });
});
