// A prediction has a cause: an edit, a supplied value, or a value that AWS updates.

import { describe, expect, test } from "vitest";
import type { Plan, TemplateOptions } from "whyreplace";
import { compare, reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "#package/generated/cloudformation-schemas.js";
import { planView } from "#package/view/report.js";
import { isTemplate } from "../../../js/tools/cloudformation/detect.js";
import { TEMPLATE_PAIRS } from "../../support/cloudformation.js";

type Extra = Partial<TemplateOptions>;
type Json = Record<string, unknown>;

const predict = (old: Json | string, now: Json | string, options?: Extra) =>
  reviewTemplates(old, now, { schemas, ...options });
/** `?` marks a possible action. */
const actions = ({ resources }: Plan) =>
  resources
    .map(({ happens }) => `${happens?.action}${happens?.certainty === "possible" ? "?" : ""}`)
    .filter((action) => action !== "no-op")
    .join(" ");
const notes = ({ diagnostics }: Plan) =>
  diagnostics.map(({ code, message, notes }) => [code, message, ...notes].join(" | "));
const rows = (plan: Plan) =>
  planView(plan, {}).sections.flatMap(({ destructive, updates }) =>
    [...destructive.items, ...updates.items].flatMap(({ action, attributes }) =>
      action === "delete" ? [] : attributes,
    ),
  );

const resource = (Type: string, Properties: Json, attributes?: Json) => ({ Type, Properties, ...attributes });
const queue = (QueueName: unknown, sections?: Json) => ({
  ...sections,
  Resources: { It: resource("AWS::SQS::Queue", { QueueName }) },
});
const SSM = "AWS::SSM::Parameter::Value<String>";
const LATEST = "/aws/service/images/latest";
const parameter = (Type: string, Default?: string, value: unknown = { Ref: "Key" }, fields?: Json) =>
  queue(value, { Parameters: { Key: { Type, Default, ...fields } } });

describe("a template compared with itself", () => {
  test("every corpus template is unchanged, unless it uses a value that AWS updates", () => {
    const templates = new Set(TEMPLATE_PAIRS.flatMap((pair) => [pair.old, pair.new]));
    expect(templates.size).toBeGreaterThan(50);
    for (const template of templates) {
      const plan = predict(template, template);
      const isUpdatedByAws = template.includes("/aws/service/");
      expect([actions(plan), plan.outputs], template).toEqual([isUpdatedByAws ? "replace?" : "", []]);
      plan.dispose();
    }
  });

  const sub = (text: string) => ({ "Fn::Sub": text.replaceAll("<", "${").replaceAll(">", "}") });
  test.each<[Json, string]>([
    [parameter(SSM, "/app/name"), ""],
    [parameter(SSM), ""],
    [parameter("String", "/app/name", sub("{{resolve:ssm:<Key>}}")), ""],
    [parameter("String", LATEST), ""],
    [queue(`{{resolve:ssm:${LATEST}:3}}`), ""],
    [queue({ "Fn::GetStackOutput": { StackName: "Net", OutputName: "Name" } }), ""],
    [queue({ "Fn::FindInMap": ["Names", "missing", "key"] }), ""],
    [queue({ "Fn::If": ["Undefined", "a", "b"] }), ""],
    [parameter(SSM, LATEST), "replace?"],
    [parameter(SSM, LATEST, undefined, { NoEcho: true }), "replace?"],
    [parameter(SSM, undefined, undefined, { AllowedValues: [LATEST] }), "replace?"],
    [parameter(SSM, `arn:aws:ssm:eu-west-1::parameter${LATEST}`), "replace?"],
    [parameter("String", `{{resolve:ssm:${LATEST}}}`), "replace?"],
    [parameter("String", LATEST, sub("{{resolve:ssm:<Key>}}")), "replace?"],
    [parameter("String", "arm64", sub(`{{resolve:ssm:${LATEST}-<Key>}}`)), "replace?"],
    [queue(`{{resolve:ssm:/app/name}}-{{resolve:ssm:${LATEST}}}`), "replace?"],
  ])("%j", (template, expected) => {
    expect(actions(predict(template, template))).toBe(expected);
  });
});

describe("Systems Manager", () => {
  const named = parameter(SSM, "/a");
  test.each<[Json, Json, Extra, string]>([
    [named, parameter(SSM, "/b"), {}, "replace?"],
    [named, parameter(SSM, "/b"), { parameters: { Key: "/b" } }, "replace?"],
    [named, parameter(SSM, "/b"), { oldParameters: { Key: "/c" }, parameters: { Key: "/c" } }, ""],
    [named, parameter("String", "/a"), {}, "replace?"],
    [named, named, { oldParameters: { Key: "/a" }, parameters: { Key: "/b" } }, "replace?"],
    [named, named, { oldParameters: { Key: "/b" } }, "replace?"],
    [named, named, { oldParameters: { Key: "x" }, parameters: { Key: "y" } }, "replace"],
    [named, named, { parameters: { Key: LATEST } }, "replace?"],
    [parameter(SSM, LATEST), parameter(SSM, LATEST), { parameters: { Key: "ami-1" } }, ""],
    [queue("{{resolve:ssm:/a}}"), queue("{{resolve:ssm:/b}}"), {}, "replace?"],
    [queue("{{resolve:ssm:/a:1}}"), queue("{{resolve:ssm:/a:2}}"), {}, "replace?"],
  ])("%j to %j with %j", (old, now, options, expected) => {
    expect(actions(predict(old, now, options))).toBe(expected);
  });

  test.each<[unknown, string]>([
    ["/app/name", ""],
    [LATEST, "replace?"],
    [{ Ref: "Path" }, "replace?"],
  ])("a parent passes %j to a nested stack", (Key, expected) => {
    const parent = {
      Parameters: { Path: { Type: "String", Default: LATEST } },
      Resources: {
        Child: resource("AWS::CloudFormation::Stack", { TemplateURL: "child", Parameters: { Key } }),
      },
    };
    const nested = { child: JSON.stringify(named) };
    expect(actions(predict(parent, parent, { nestedTemplates: nested, oldNestedTemplates: nested }))).toBe(
      expected,
    );
  });

  test("the assumption is stated once, with everything that a change would replace", () => {
    const Resources = {
      ...named.Resources,
      Follower: resource("AWS::SQS::Queue", { QueueName: { Ref: "It" } }),
      Updated: resource("AWS::SQS::Queue", { DelaySeconds: "{{resolve:ssm:/delay}}" }),
    };
    expect(notes(predict({ ...named, Resources }, { ...named, Resources }))).toMatchSnapshot();
  });

  test("a value that AWS updates is named as the cause", () => {
    expect(toText(predict(parameter(SSM, LATEST), parameter(SSM, LATEST)))).toMatchSnapshot();
  });

  test("the name in a NoEcho parameter is not shown", () => {
    const hidden = parameter(SSM, "/CANARY", undefined, { NoEcho: true });
    expect(JSON.stringify(predict(hidden, hidden))).not.toContain("CANARY");
  });
});

describe("get-template", () => {
  test.each([
    ["Acc?s ?", "Accès 😀", ""],
    ["Acc?s", "Acces", "replace"],
    ["Acc?s", "Accès!", "replace"],
    ["Acc??s", "Accès", "replace"],
    ["Accès", "Acc?s", "replace"],
    ["Accés", "Accès", "replace"],
  ])("%s to %s", (old, now, expected) => {
    const plan = predict({ TemplateBody: queue(old) }, queue(now));
    expect([actions(plan), notes(plan).length]).toEqual([expected, expected === "" ? 1 : 0]);
  });

  test("without evidence of get-template, the change is not cleared", () => {
    expect(actions(predict(queue("Acc?s"), queue("Accès")))).toBe("replace?");
    expect(actions(predict({ TemplateBody: queue("Acc?s", { Description: "é" }) }, queue("Accès")))).toBe(
      "replace",
    );
  });
});

describe("conditions", () => {
  const is = (value: string, Ref = "Stage") => ({ "Fn::Equals": [{ Ref }, value] });
  const not = (operand: unknown) => ({ "Fn::Not": [operand] });
  const or = (...operands: unknown[]) => ({ "Fn::Or": operands });
  const and = (...operands: unknown[]) => ({ "Fn::And": operands });
  const guarded = (Enabled: unknown, properties: Json = {}, Default = "dev") => ({
    Parameters: {
      Stage: { Type: "String", Default, AllowedValues: ["dev", "test", "prod"] },
      Flag: { Type: "String" },
    },
    Conditions: { Enabled },
    Resources: {
      It: resource("AWS::SQS::Queue", properties, { Condition: "Enabled" }),
      User: resource("AWS::SNS::Topic", { TopicName: { Ref: "It" } }, { Condition: "Enabled" }),
    },
  });
  const [prod, flag] = [is("prod"), is("on", "Flag")];

  test.each([
    [prod, or(prod, flag), "create? create?"],
    [and(prod, flag), prod, "create? create?"],
    [flag, not(is("off", "Flag")), "create? create?"],
    [or(prod, flag), or(flag, prod), ""],
    [not(is("dev")), or(is("test"), prod), ""],
    [or(prod, flag), prod, "delete? delete?"],
    [prod, and(prod, flag), "delete? delete?"],
    [not(is("off", "Flag")), flag, "delete? delete?"],
    [prod, flag, "delete? delete?"],
  ])("%j to %j", (old, now, expected) => {
    expect(actions(predict(guarded(old), guarded(now)))).toBe(expected);
  });

  test("a wider condition can still turn false if its parameter changes", () => {
    expect(actions(predict(guarded(prod, {}, "prod"), guarded(or(prod, flag))))).toBe("delete? delete?");
  });

  test.each([
    [or(prod, flag), "update? create?"],
    [and(prod, flag), "delete? delete? update?"],
  ])("%j does not hide a property change", (condition, expected) => {
    const plan = predict(guarded(prod, { DelaySeconds: 1 }), guarded(condition, { DelaySeconds: 2 }));
    expect([actions(plan), rows(plan).map(({ path }) => path)]).toEqual([expected, ["DelaySeconds"]]);
    expect(notes(plan)[0]).toMatchSnapshot();
  });

  test("a nested stack that may be removed still shows its changes", () => {
    const parent = (Enabled: unknown) => ({
      ...guarded(Enabled),
      Resources: {
        Child: resource("AWS::CloudFormation::Stack", { TemplateURL: "child" }, { Condition: "Enabled" }),
      },
    });
    const plan = predict(parent(prod), parent(flag), {
      oldNestedTemplates: { child: JSON.stringify(queue("a")) },
      nestedTemplates: { child: JSON.stringify(queue("b")) },
    });
    expect(actions(plan)).toBe("delete? replace? delete?");
  });
});

describe("functions in reports", () => {
  const scope = (image: string) => ({
    Parameters: { Key: { Type: "String", NoEcho: true, Default: "k3y1" } },
    Conditions: { HasKey: { "Fn::Equals": [{ Ref: "Key" }, "CANARY"] } },
    Mappings: { Images: { "eu-west-1": { Id: image } }, Unused: { a: { b: image } } },
  });
  const choice = (value: unknown) => ({ "Fn::If": ["HasKey", value, { Ref: "AWS::NoValue" }] });
  const edit = (old: unknown, now: unknown) =>
    predict(queue(old, scope("ami-1")), queue(now, scope("ami-2")));
  const image = { "Fn::FindInMap": ["Images", { Ref: "AWS::Region" }, "Id"] };

  test.each([
    [5, choice(5)],
    [["a"], choice(["a"])],
    [{ a: 1 }, choice({ a: 1 })],
    [choice({ a: [1] }), choice({ a: [2] })],
    [{ "Fn::Base64": "a" }, { "Fn::Base64": "b" }],
    [{ "Fn::Join": ["-", [choice("a"), "b"]] }, { "Fn::Join": ["-", [choice("c"), "b"]] }],
  ])("%j to %j is one visible change to the property", (old, now) => {
    const plan = edit(old, now);
    expect(rows(plan)).toMatchObject([{ path: "QueueName", label: "Changed", new: { placeholder: false } }]);
    expect(JSON.stringify(plan.resources)).not.toMatch(/Fn::|CANARY/);
  });

  test("a lookup is a call, and each edited mapping has a row", () => {
    expect(toText(edit(image, image))).toMatchSnapshot();
  });

  test.each([
    [choice({ Password: "CANARY-1" }), choice({ Password: "CANARY-2" })],
    [choice([{ Name: "API_TOKEN", Value: "CANARY-1" }]), choice([{ Name: "API_TOKEN", Value: "CANARY-2" }])],
    [choice('{"password": "CANARY-1"}'), choice('{"password": "CANARY-2"}')],
    [choice("postgres://app:CANARY-1@db"), choice("postgres://app:CANARY-2@db")],
    [choice("CANARY-1"), choice({ Ref: "Key" })],
    [choice("a"), choice("k3y1")],
    [choice({ a: "a" }), choice({ a: "k3y1" })],
  ])("%j to %j stays redacted", (old, now) => {
    const plan = edit(old, now);
    expect(JSON.stringify(plan) + toText(plan) + toMarkdown(plan)).not.toMatch(/CANARY|k3y1/);
  });

  test("a conditional property of a definite replacement only may force it", () => {
    const database = (name: string) => ({
      Resources: { It: resource("AWS::RDS::DBInstance", { DBName: name, Engine: name }) },
    });
    const plan = predict(database("mysql"), database("mariadb"));
    expect([actions(plan), rows(plan).map(({ path, isPossible }) => [path, isPossible])]).toEqual([
      "replace",
      [
        ["DBName", undefined],
        ["Engine", true],
      ],
    ]);
  });
});

describe("the CDK's custom resources", () => {
  const [first, second] = ["a", "b"].map((digit) => `repo:${digit.repeat(64)}`);
  test.each([
    ["CDKBucketDeployment", "SourceObjectKeys", "1.zip", "2.zip", "update"],
    ["CDKBucketDeployment", "DestinationBucketName", "a", "b", "replace?"],
    ["CDKBucketDeployment", "DestinationBucketKeyPrefix", "a", "b", "replace?"],
    ["CDKBucketDeployment", "Prune", false, true, "replace?"],
    ["Trigger", "HandlerArn", "a:1", "a:2", "update"],
    ["AWSCDK-EKS-KubernetesResource", "Manifest", `[${first}]`, `[${second}]`, "update"],
    ["AWSCDK-EKS-KubernetesResource", "Manifest", `[${first}, volume]`, `[${second}]`, "replace?"],
    ["Mine", "SourceObjectKeys", "1.zip", "2.zip", "replace?"],
  ])("%s: %s from %j to %j", (type, name, old, now, expected) => {
    const template = (value: unknown) => ({
      Resources: { It: resource(`Custom::${type}`, { [name]: value }) },
    });
    const plan = predict(template(old), template(now));
    expect([actions(plan), plan.resources[0]?.impact.dataLoss]).toEqual([
      expected,
      expected === "update" ? "no" : "possible",
    ]);
  });

  test.each([
    ["SourceObjectVersionIds", "update replace?"],
    ["DestinationBucketArn", "update"],
  ])("an update and the attribute %s", (attribute, expected) => {
    const template = (key: string) => ({
      Resources: {
        Step: resource("Custom::CDKBucketDeployment", { SourceObjectKeys: [key] }),
        ...queue({ "Fn::GetAtt": ["Step", attribute] }).Resources,
      },
    });
    expect(actions(predict(template("1.zip"), template("2.zip")))).toBe(expected);
  });
});

describe("YAML", () => {
  test.each(["", "---\n", "# Queues\n\n"])("an indented template after %j", (start) => {
    expect(isTemplate(`${start}  Resources:\n    It:\n      Type: AWS::SQS::Queue\n`)).toBe(true);
  });

  test.each<[string, unknown]>([
    ["a:\n  b: 'one,\n  it''s two'\n  c: 1", { a: { b: "one, it's two", c: 1 } }],
    ['a:\n  - b: "one \\"\ntwo\n\nthree"\n    c: 1', { a: [{ b: 'one " two\nthree', c: 1 }] }],
    [
      "a:\n  b: !Join ['', [ # it's ]\n  it's, ']',\n x\n]]\n  c: 1",
      { a: { b: { "Fn::Join": ["", ["it's", "]", "x"]] }, c: 1 } },
    ],
    ["a:\n  b: |\n    x: 'open\n    y\n  c: [\n  1]", { a: { b: "x: 'open\ny\n", c: [1] } }],
    ["a:\n  b: plain\n    'open\n  c: {\n  d: 1}", { a: { b: "plain 'open", c: { d: 1 } } }],
  ])("continuation lines need no indentation: %j", (text, expected) => {
    expect(compare(text, JSON.stringify(expected)).verdict.action).toBe("no-op");
  });

  test("positions refer to the original text", () => {
    const text = "a:\n  b: 'one\ntwo'\n  c: ";
    expect(compare(`${text}1`, `${text}2`).findings[0]?.new?.range?.start).toMatchObject({
      line: 4,
      column: 6,
    });
    expect(compare(`${text}*x`, "{}").diagnostics[0]?.range?.start).toMatchObject({ line: 4, column: 6 });
  });
});
