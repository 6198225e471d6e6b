// What a report says about edited policy statements, and about who holds them.

import { describe, expect, test } from "vitest";
import { reviewTemplates, toMarkdown } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

const allow = (Action: unknown, Resource: unknown, more: object = {}) => ({
  Effect: "Allow",
  Action,
  Resource,
  ...more,
});

const policy = (Statement: object[], more: object = {}) => ({
  Type: "AWS::IAM::ManagedPolicy",
  Properties: { Roles: [{ Ref: "Worker" }], PolicyDocument: { Statement }, ...more },
});

function reviewed(old: object, now: object) {
  const template = (resources: object) => ({
    Resources: { Worker: { Type: "AWS::IAM::Role" }, ...resources },
  });
  const plan = reviewTemplates(template(old), template(now), { schemas });
  const grants = plan.resources.find(({ address }) => address === "Grants");
  if (grants === undefined) throw new Error("the policy does not change");
  return { grants, comment: toMarkdown(plan) };
}

const edited = (old: object[], now: object[]) => reviewed({ Grants: policy(old) }, { Grants: policy(now) });

describe("statements that are split or merged", () => {
  const trust = (Service: unknown) => ({ Effect: "Allow", Action: "sts:AssumeRole", Principal: { Service } });
  const deny = (Action: unknown) => allow(Action, "a", { Effect: "Deny" });

  test.each<[name: string, merged: object[], split: object[]]>([
    [
      "actions",
      [allow(["s3:*", "kms:Sign"], "a")],
      [allow("s3:*", "a", { Sid: "One" }), allow("kms:Sign", "a")],
    ],
    ["resources", [allow("s3:Get", ["a", "b"])], [allow("s3:Get", "b"), allow("s3:Get", ["a"])]],
    ["principals", [trust(["a", "b"])], [trust("a"), trust("b")]],
    ["denials", [deny(["s3:Get", "s3:Put"])], [deny("s3:Get"), deny("s3:Put")]],
  ])("by %s change no access", (_, merged, split) => {
    for (const { grants, comment } of [edited(merged, split), edited(split, merged)]) {
      expect(grants.securityChanges).toEqual([]);
      expect(grants.statementChanges.map(({ isRegrouped = false }) => isRegrouped)).toEqual([
        false,
        false,
        false,
        true,
      ]);
      expect(comment).not.toContain("Access changes");
    }
  });

  test.each<[name: string, merged: object[], split: object[]]>([
    [
      "a new combination",
      [allow(["s3:Get", "s3:Put"], ["a", "b"])],
      [allow("s3:Get", "a"), allow("s3:Put", "b")],
    ],
    [
      "a condition",
      [allow("s3:Get", ["a", "b"])],
      [allow("s3:Get", "a"), allow("s3:Get", "b", { Condition: { Bool: { c: "true" } } })],
    ],
    [
      "another kind of principal",
      [trust(["a", "b"])],
      [trust("a"), { ...trust("b"), Principal: { AWS: "b" } }],
    ],
    [
      "exceptions",
      [allow("s3:Get", undefined, { NotResource: ["a", "b"] })],
      ["a", "b"].map((NotResource) => allow("s3:Get", undefined, { NotResource })),
    ],
  ])("with %s do", (_, merged, split) => {
    expect(edited(merged, split).comment).toContain("Access changes for");
  });

  test("are not equivalent if they refer to a replaced resource", () => {
    const arn = { "Fn::GetAtt": ["Files", "Arn"] };
    const side = (BucketName: string, statements: object[]) => ({
      Files: { Type: "AWS::S3::Bucket", Properties: { BucketName } },
      Grants: policy(statements),
    });
    const { grants } = reviewed(
      side("a", [allow(["s3:Get", "s3:Put"], arn)]),
      side("b", [allow("s3:Get", arn), allow("s3:Put", arn)]),
    );
    expect(grants.statementChanges.filter(({ isRegrouped }) => isRegrouped)).toEqual([]);
  });
});

test.each<[name: string, old: object, now: object, sentences: string[]]>([
  [
    "its actions",
    allow(["A", "B"], ["p", "q"]),
    allow(["A", "C"], ["p", "q"]),
    ['- "B" ["p","q"]', '+ "C" ["p","q"]'],
  ],
  ["its resources", allow(["A", "B"], ["p", "q"]), allow(["A", "B"], "p"), ['- ["A","B"] "q"']],
  ["both, to less", allow(["A", "B"], ["p", "q"]), allow("A", "p"), ['- ["A","B"] ["p","q"]', '+ "A" "p"']],
  [
    "both, in each direction",
    allow(["A", "B"], "p"),
    allow("A", ["p", "q"]),
    ['- ["A","B"] "p"', '+ "A" ["p","q"]'],
  ],
])("a statement that changes %s", (_, old, now, sentences) => {
  const other = allow("Z", "z");
  const changes = edited([old, other], [now, other]).grants.statementChanges.map(({ isAdded, members }) => {
    const lists = members.filter(({ path }) => path !== "Effect").map(({ text }) => text);
    return [isAdded ? "+" : "-", ...lists].join(" ");
  });
  expect(changes).toEqual(sentences);
});

test.each<[effect: string, old: object, now: object, mayWeaken: boolean]>([
  ["Allow", { NotResource: ["a", "b"] }, { NotResource: ["a"] }, true],
  ["Allow", { NotResource: ["a"] }, { NotResource: ["a", "b"] }, false],
  ["Allow", { NotResource: "a" }, { NotResource: "*" }, false],
  ["Allow", { NotResource: "*" }, { NotResource: "a" }, true],
  ["Allow", { Resource: "a" }, { NotResource: "a" }, true],
  ["Allow", { Resource: "*" }, { NotResource: "a" }, false],
  ["Allow", { NotResource: "a" }, { Resource: "*" }, true],
  ["Deny", { NotResource: ["a"] }, { NotResource: ["a", "b"] }, true],
  ["Deny", { NotResource: ["a", "b"] }, { NotResource: ["a"] }, false],
  ["Deny", { NotResource: "a" }, { NotResource: "*" }, true],
])("%s from %j to %j", (Effect, old, now, mayWeaken) => {
  const { grants } = edited([{ Effect, Action: "s3:Get", ...old }], [{ Effect, Action: "s3:Get", ...now }]);
  expect(grants.securityChanges.some((change) => change.mayWeaken)).toBe(mayWeaken);
});

test("the holders of a named policy are known only before it exists, and unless its stack uses the name", () => {
  const named = (action: string) => ({
    Grants: policy([allow(action, "a")], { ManagedPolicyName: "payroll" }),
  });
  const Partner = {
    Type: "AWS::IAM::Role",
    Properties: { ManagedPolicyArns: ["arn:aws:iam::1:policy/payroll"] },
  };
  const holders = (old: object, now: object) =>
    reviewed(old, now).grants.accessHolders.map(({ name }) => name);

  expect(holders(named("s3:Get"), named("s3:Put"))).toEqual([]);
  expect(holders({}, named("s3:Get"))).toEqual(["Worker"]);
  expect(holders({}, { ...named("s3:Get"), Partner })).toEqual([]);
});
