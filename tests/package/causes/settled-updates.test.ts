// Changes whose outcome two templates settle, although a schema or a parameter leaves it open.

import { describe, expect, test } from "vitest";
import { reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

const template = (Resources: object) => ({
  Parameters: { Stage: { Type: "String" }, Name: { Type: "String" } },
  Conditions: { IsProd: { "Fn::Equals": [{ Ref: "Stage" }, "prod"] } },
  Resources,
});
const predict = (old: object, now: object) => reviewTemplates(template(old), template(now), { schemas });

function outcome(old: object, now: object) {
  const happens = predict({ It: old }, { It: now }).resources[0]?.happens;
  return `${happens?.certainty} ${happens?.action}`;
}

describe("an SDK call of the CDK", () => {
  const call = (physicalResourceId: object, Value: string) =>
    JSON.stringify({ service: "SSM", action: "putParameter", parameters: { Value }, physicalResourceId });
  const joined = (text: string) => {
    const [before, after] = text.split("STAGE");
    return { "Fn::Join": ["", [before, { Ref: "Stage" }, after]] };
  };
  const resource = (Create: unknown, Update: unknown, Type = "Custom::Flag") => ({
    Type,
    Properties: { ServiceToken: "arn:provider", Create, Update },
  });
  const FLAG = { id: "flag" };

  test.each<[name: string, side: (value: string) => object, expected: string]>([
    ["one ID", (value) => resource(call(FLAG, value), call(FLAG, value)), "definite update"],
    [
      "a parameter elsewhere",
      (value) => resource(call(FLAG, ""), joined(call(FLAG, `${value}STAGE`))),
      "definite update",
    ],
    [
      "calls as objects",
      (value) => resource(JSON.parse(call(FLAG, "")), JSON.parse(call(FLAG, value))),
      "definite update",
    ],
    ["a new ID", (value) => resource(call({ id: value }, ""), call({ id: value }, "")), "possible replace"],
    ["two IDs", (value) => resource(call({ id: "first" }, ""), call(FLAG, value)), "possible replace"],
    ["no Update", (value) => resource(call(FLAG, value), undefined), "possible replace"],
    [
      "a responsePath",
      (value) => resource(call({ ...FLAG, responsePath: "Id" }, ""), call(FLAG, value)),
      "possible replace",
    ],
    [
      "a computed ID",
      (value) => resource(joined(call({ id: "STAGE" }, "")), joined(call({ id: "STAGE" }, value))),
      "possible replace",
    ],
    [
      "a type that is not custom",
      (value) => resource(call(FLAG, ""), call(FLAG, value), "Acme::Flags::Flag"),
      "possible replace",
    ],
  ])("with %s", (_, side, expected) => {
    expect(outcome(side("off"), side("on"))).toBe(expected);
  });

  test("can still return other attributes", () => {
    const side = (value: string) => ({
      Call: resource(call(FLAG, value), call(FLAG, value)),
      Files: { Type: "AWS::S3::Bucket", Properties: { BucketName: { "Fn::GetAtt": ["Call", "Name"] } } },
    });
    const bucket = predict(side("off"), side("on")).resources.find(({ address }) => address === "Files");
    expect(bucket?.happens).toMatchObject({ action: "replace", certainty: "possible" });
  });
});

describe("a scaling group", () => {
  const group = (subnet: string, UpdatePolicy?: object, AutoScalingGroupName = "workers") => ({
    Type: "AWS::AutoScaling::AutoScalingGroup",
    Properties: { VPCZoneIdentifier: [subnet], AutoScalingGroupName },
    UpdatePolicy,
  });
  const replacing = (WillReplace: unknown) => ({ AutoScalingReplacingUpdate: { WillReplace } });

  test.each<[policy: object | undefined, expected: string]>([
    [undefined, "definite update"],
    [{ AutoScalingRollingUpdate: {} }, "definite update"],
    [replacing(false), "definite update"],
    [replacing(true), "possible replace"],
    [replacing("true"), "possible replace"],
    [replacing({ Ref: "Stage" }), "possible replace"],
    [{ "Fn::If": ["IsProd", replacing(true), {}] }, "possible replace"],
  ])("with the policy %j", (policy, expected) => {
    expect(outcome(group("a", policy), group("b", policy))).toBe(expected);
    expect(outcome(group("a"), group("b", policy))).toBe(expected);
  });

  test("with a new name", () => {
    expect(outcome(group("a"), group("b", undefined, "other"))).toBe("definite replace");
  });
});

describe("the security groups of an instance", () => {
  const instance = (Properties: object) => ({ Type: "AWS::EC2::Instance", Properties });
  const inSubnet = (SubnetId: unknown) => (id: string) => ({ SubnetId, SecurityGroupIds: [id] });

  test.each<[name: string, properties: (id: string) => object, expected: string]>([
    ["in one subnet", inSubnet("subnet-1"), "definite update"],
    ["in a parameter's subnet", inSubnet({ Ref: "Name" }), "definite update"],
    ["without a subnet", inSubnet(undefined), "possible replace"],
    [
      "in an optional subnet",
      inSubnet({ "Fn::If": ["IsProd", "subnet-1", { Ref: "AWS::NoValue" }] }),
      "possible replace",
    ],
    ["in another subnet", (id) => inSubnet(`subnet-${id}`)(id), "definite replace"],
    ["beside new user data", (id) => ({ ...inSubnet("subnet-1")(id), UserData: id }), "possible replace"],
    ["by name", (id) => ({ SubnetId: "subnet-1", SecurityGroups: [id] }), "definite replace"],
    [
      "in an interface",
      (id) => ({ NetworkInterfaces: [{ SubnetId: "subnet-1", GroupSet: [id] }] }),
      "definite replace",
    ],
  ])("%s", (_, properties, expected) => {
    expect(outcome(instance(properties("a")), instance(properties("b")))).toBe(expected);
  });
});

describe("parameters", () => {
  const lambda = (Variables: object, FunctionName?: unknown) => ({
    Type: "AWS::Lambda::Function",
    Properties: { FunctionName, Environment: { Variables: { STAGE: { Ref: "Stage" }, ...Variables } } },
  });
  const openNotes = (old: object, now: object) =>
    predict({ It: old }, { It: now }).diagnostics.flatMap(({ code, message }) =>
      code === "prediction-limit" ? message : [],
    );

  test.each<[value: unknown, certainty: string]>([
    [{ Ref: "Name" }, "definite"],
    [{ "Fn::If": ["IsProd", "a", "b"] }, "definite"],
    ["", "definite"],
    [{ "Fn::If": ["IsProd", "a", { Ref: "AWS::NoValue" }] }, "possible"],
  ])("adding or removing the value %j is a %s update, without a note", (value, certainty) => {
    const [without, added] = [lambda({}), lambda({ NEW: value })];

    expect([outcome(without, added), outcome(added, without)]).toEqual(Array(2).fill(`${certainty} update`));
    expect(openNotes(without, added)).toEqual([]);
  });

  test("a possible replacement names only the parameter that decides it", () => {
    expect(openNotes(lambda({}, { Ref: "Name" }), lambda({ NEW: "a" }, "api"))).toEqual([
      "the outcome may depend on the value of `Name`",
    ]);
  });

  test("a possible deletion names that of its condition", () => {
    expect(openNotes(lambda({}), { ...lambda({ NEW: { Ref: "Name" } }), Condition: "IsProd" })).toEqual([
      "the outcome may depend on the value of `Stage`",
    ]);
  });
});
