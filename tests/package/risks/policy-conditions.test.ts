// A wildcard in a policy's condition or principal is a grant only if it opens something that was closed.

import { describe, expect, test } from "vitest";
import { review, reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { planOf, updated } from "../../support/plans.js";

const statement = (members: object) => ({
  Effect: "Allow",
  Action: "ec2:StopInstances",
  Resource: "arn:x",
  ...members,
});
const tagged = (operator: string, value: unknown) =>
  statement({ Condition: { [operator]: { "aws:ResourceTag/Team": value } } });
const anyOf = (pattern: string) => tagged("ForAnyValue:StringLike", pattern);
const from = (range: string | string[]) => statement({ Condition: { IpAddress: { "aws:SourceIp": range } } });

function inTerraform(old: object[], now: object[]) {
  const side = (Statement: object[]) => JSON.stringify({ policy: JSON.stringify({ Statement }) });
  return review(planOf([updated("aws_iam_policy.main", side(old), side(now))]));
}

function inTemplates(old: object[], now: object[]) {
  const side = (Statement: object[]) => ({
    Resources: { Main: { Type: "AWS::IAM::ManagedPolicy", Properties: { PolicyDocument: { Statement } } } },
  });
  return reviewTemplates(side(old), side(now), { schemas });
}

describe.each([inTerraform, inTemplates])("%o", (plan) => {
  test.each<[string, object[], object[], string[]]>([
    ["an added condition", [statement({})], [tagged("StringLike", "*")], []],
    [
      "an added statement",
      [tagged("StringLike", "a")],
      [tagged("StringLike", "a"), tagged("StringLike", "*")],
      ["*"],
    ],
    ["a value that becomes a wildcard", [tagged("StringLike", "a")], [tagged("StringLike", "*")], ["*"]],
    ["a wildcard under another operator", [tagged("StringEquals", "a")], [tagged("StringLike", "*")], ["*"]],
    [
      "a wildcard beside other values",
      [tagged("StringLike", ["a"])],
      [tagged("StringLike", ["a", "*"])],
      ["*"],
    ],
    ["a range that opens", [from("10.0.0.0/8")], [from("0.0.0.0/0")], ["0.0.0.0/0"]],
    ["an open range of another family", [from("10.0.0.0/8")], [from(["10.0.0.0/8", "::/0"])], ["::/0"]],
    ["one more range", [from("10.0.0.0/16")], [from(["10.0.0.0/16", "10.9.0.0/16"])], []],
    ["a wider pattern for any value", [anyOf("web-1")], [anyOf("web-*")], ["web-*"]],
    ["a narrower pattern for any value", [anyOf("web-*")], [anyOf("web-1")], []],
  ])("%s", (_, old, now, grants) => {
    const changes = plan(old, now).resources.flatMap(({ securityChanges }) => securityChanges);

    expect(changes.flatMap((change) => change.grants)).toEqual(grants);
    expect(changes.some(({ mayWeaken }) => mayWeaken)).toBe(grants.length > 0);
  });

  const open = (members: object = {}) => statement({ Principal: "*", ...members });
  const inNetwork = open({ Condition: { StringEquals: { "aws:SourceVpc": "vpc-1" } } });

  test.each<[string, object[], object[], string[]]>([
    ["loses its resource", [open()], [open({ Resource: undefined })], []],
    ["gains an action", [open()], [open({ Action: ["ec2:StopInstances", "ec2:StartInstances"] })], []],
    ["gains a broad action", [open()], [open({ Action: "ec2:*" })], ["ec2:*"]],
    ["gains every resource", [open()], [open({ Resource: "*" })], ["*"]],
    ["loses its condition", [inNetwork], [open()], []],
    ["was a Deny", [open({ Effect: "Deny" })], [open()], []],
    ["was for one account", [open({ Principal: { AWS: "111122223333" } })], [open()], ["*"]],
    ["is added beside another", [open()], [open(), open({ Resource: "arn:y" })], ["*"]],
  ])("a statement for everyone that %s warns, and names only an added value", (_, old, now, grants) => {
    const changes = plan(old, now).resources.flatMap(({ securityChanges }) => securityChanges);

    expect(changes.flatMap((change) => change.grants)).toEqual(grants);
    expect(changes.some(({ mayWeaken }) => mayWeaken)).toBe(true);
  });

  test("a negated flag warns, and is no grant", () => {
    const [resource] = plan([tagged("Bool", "true")], [tagged("Bool", "false")]).resources;
    expect(resource?.securityChanges).toMatchObject([{ mayWeaken: true, grants: [] }]);
  });
});

test.each([
  ["aws_dynamodb_resource_policy", "policy", true],
  ["aws_ssoadmin_permission_set_inline_policy", "inline_policy", true],
  ["awscc_iam_role", "assume_role_policy_document", true],
  ["local_file", "content", false],
])("a wider policy in %s.%s warns: %s", (type, attribute, warns) => {
  const side = (Action: string) =>
    JSON.stringify({ [attribute]: JSON.stringify({ Statement: [statement({ Action })] }) });
  const [resource] = review(planOf([updated(`${type}.main`, side("s3:GetObject"), side("*"))])).resources;

  expect(resource?.securityChanges.some(({ mayWeaken }) => mayWeaken)).toBe(warns);
});

test("a principal that becomes `*` is named, although another statement for everyone is removed", () => {
  const old = [
    statement({ Principal: { AWS: "111122223333" } }),
    statement({ Principal: "*", Action: "ec2:DescribeInstances" }),
  ];
  const [resource] = inTerraform(old, [statement({ Principal: "*" })]).resources;

  expect(resource?.securityChanges).toMatchObject([{ mayWeaken: true, grants: ["*"] }]);
});
