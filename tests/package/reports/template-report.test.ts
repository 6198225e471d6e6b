// Reports on hand-written templates.

import { describe, expect, test } from "vitest";
import { review, reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { typesOnly, withoutRanges } from "../../../www/src/share/redaction.js";

const SAM = "AWS::Serverless-2016-10-31";

const queue = (Properties: object = {}, attributes: object = {}) => ({
  Type: "AWS::SQS::Queue",
  Properties,
  ...attributes,
});
const predict = (old: object, now: object) =>
  reviewTemplates(
    { Resources: { Jobs: queue() }, ...old },
    { Resources: { Jobs: queue() }, ...now },
    { schemas },
  );
const edit = <Value>(template: (value: Value) => object, old: Value, now: Value) =>
  predict(template(old), template(now));

type Prediction = ReturnType<typeof predict>;
const declared = ({ declarations = [] }: Prediction) => declarations.map(({ address }) => address);
const actions = ({ resources }: Prediction) => resources.map(({ happens }) => happens?.action);

describe("unread parts", () => {
  const Network = { Type: "AWS::CloudFormation::Stack", Properties: { TemplateURL: "network.yaml" } };

  test("are named in one sentence, and stay errors", () => {
    const template = {
      Transform: [SAM, "Count"],
      Resources: { Network, Store: { Type: "Kiln::S3::Bucket::MODULE" } },
    };
    const plan = predict(template, template);
    expect(plan.diagnostics.map(({ severity }) => severity)).toEqual(["error", "error"]);
    expect(toText(plan)).toMatchSnapshot();
  });

  test("hide no other error", () => {
    const template = { Resources: { Network, Jobs: queue({ QueueName: { Ref: "Jobs" } }) } };
    expect(toText(predict(template, template))).toMatchSnapshot();
  });
});

describe("declarations", () => {
  const sized = (Default: number | string) => ({ Parameters: { Size: { Type: "Number", Default } } });

  test("leave a changed lookup its row in a list that grows", () => {
    const lookup = { "Fn::FindInMap": ["Groups", { Ref: "AWS::Region" }, "Id"] };
    const host = (Id: string, SecurityGroupIds: unknown[]) => ({
      Mappings: { Groups: { "us-east-1": { Id }, "eu-west-1": { Id: "sg-0" } } },
      Resources: { Host: { Type: "AWS::EC2::Instance", Properties: { SecurityGroupIds } } },
    });
    const plan = predict(host("sg-1", [lookup, "sg-3"]), host("sg-2", [lookup, "sg-3", "sg-4"]));
    expect(JSON.stringify(plan.resources[0]?.rows)).toContain("SecurityGroupIds[0]");
  });

  test("show a version that gains a trailing zero", () => {
    const versioned = (version: string) =>
      `Mappings: {Engines: {eu: {Version: ${version}}}}\nResources: {Jobs: {Type: "AWS::SQS::Queue"}}`;
    const { declarations } = reviewTemplates(versioned("1.1"), versioned("1.10"), { schemas });
    expect(declarations?.[0]?.rows).toMatchObject([{ old: { text: '"1.1"' }, new: { text: '"1.10"' } }]);
  });

  test("show an empty default, although a transform may use it", () => {
    const extended = (Parameters: object) => ({ Transform: "AWS::LanguageExtensions", Parameters });
    const { declarations } = edit(extended, {}, { Regions: { Type: "String", Default: "" } });
    expect(JSON.parse(declarations?.[0]?.rows?.[0]?.new?.text ?? "{}")).toEqual({
      Type: "String",
      Default: "",
    });
  });

  test("include the condition of an output", () => {
    const output = (settings: object) => ({
      Conditions: { IsHome: { "Fn::Equals": [{ Ref: "AWS::Region" }, "eu-west-1"] } },
      Outputs: { Url: { Value: "a", ...settings } },
    });
    expect(declared(edit(output, {}, { Condition: "IsHome" }))).toEqual(["Outputs.Url.Condition"]);
  });

  test.each([
    ["[{id: a, v: 3.10}]", "[{id: b, v: 5}, {id: a, v: 3.1}]", '"3.10"', '"3.1"'],
    ["[1e3, a]", "[1000, b]", '"1e3"', '"1000"'],
    ["[{weight: 1.0, size: 1}]", "[{weight: 1.0, size: 2}]", "1", "2"],
  ])("show the edited number of %s and %s", (old, now, before, after) => {
    const listing = (list: string) =>
      `Mappings: {Engines: {eu: {All: ${list}}}}\nResources: {Jobs: {Type: "AWS::SQS::Queue"}}`;
    const rows = reviewTemplates(listing(old), listing(now), { schemas }).declarations?.[0]?.rows;
    expect(rows?.map((row) => [row.old?.text, row.new?.text])).toContainEqual([before, after]);
  });

  test("of every section are rows", () => {
    const hasLegacy = { "Fn::Not": [{ "Fn::Equals": [{ Ref: "Legacy" }, "none"] }] };
    const plan = predict(
      {
        Parameters: {
          Legacy: { Type: "String", Default: "none" },
          Stage: { Type: "String", Default: "a", AllowedValues: ["a", "b"], Description: "Stage" },
        },
        Conditions: { HasLegacy: hasLegacy, IsNew: { "Fn::Not": [{ Condition: "HasLegacy" }] } },
        Outputs: { Url: { Value: "a", Export: { Name: "url" } } },
      },
      {
        Transform: SAM,
        Parameters: {
          CostCenter: { Type: "String" },
          Stage: { Type: "String", AllowedValues: ["a", "c", "b"], Description: "stage", NoEcho: false },
        },
        Mappings: { Sites: { eu: { Size: "small", Token: "plum-orchard" } } },
        Rules: { Billed: { Assertions: [{ Assert: { "Fn::Contains": [["web"], { Ref: "CostCenter" }] } }] } },
        Outputs: {
          Url: { Value: "a", Export: { Name: "link" } },
          Arn: { Value: "b", Export: { Name: "arn" } },
        },
      },
    );
    expect(toText(plan)).toMatchSnapshot();
    expect(toMarkdown(plan)).toMatchSnapshot();
  });

  test("are absent if a value is only respelled", () => {
    expect(edit(sized, 45, "45").declarations).toBeUndefined();
  });

  test("survive saving and a masked link, and lose their values in a types-only link", () => {
    const plan = edit(sized, 4517, 7291);
    const saved = JSON.parse(JSON.stringify(plan));
    expect(toText(saved)).toBe(toText(plan));
    expect(toText(withoutRanges(saved))).toBe(toText(plan));

    const bare = typesOnly(saved);
    expect(bare).toMatchObject({ declarations: [{ address: "Parameters.Size" }] });
    expect(JSON.stringify(bare)).not.toMatch(/4517|7291/);
  });

  test("are notes in a report that was saved without them", () => {
    const { declarations: _, ...older } = JSON.parse(JSON.stringify(edit(sized, 45, 720)));
    expect(toText(older)).toMatchSnapshot();
  });

  test("of the CDK are only counted", () => {
    const Parameters = { [`AssetParameters${"a1".repeat(32)}S3Bucket0EEA1C2E`]: { Type: "String" } };
    expect(toText(predict({}, { Parameters }))).toMatchSnapshot();
  });

  test("include the transform and the rules in cdk diff", () => {
    const plan = review(
      `Stack Shop\nTemplate\n[+] Transform Transform: ${SAM}\n\nOther Changes\n[+] Unknown Rules: {"Billed":{"Assertions":[]}}\n\n✨  Number of stacks with differences: 1`,
    );
    expect(declared(plan)).toEqual(["Transform", "Rules.Billed"]);
  });
});

test("a resource's condition is named", () => {
  const template = (Resources: object) => ({
    Parameters: { Stage: { Type: "String" } },
    Conditions: {
      IsLive: { "Fn::Equals": [{ Ref: "Stage" }, "live"] },
      IsTest: { "Fn::Equals": [{ Ref: "Stage" }, "test"] },
    },
    Resources,
  });
  const topic = (DisplayName: string, Condition?: string) => ({
    Type: "AWS::SNS::Topic",
    Condition,
    Properties: { DisplayName },
  });
  const plan = edit<object>(
    template,
    {
      Edited: topic("a", "IsLive"),
      Alike: topic("a", "IsTest"),
      Freed: topic("c", "IsLive"),
      Switched: topic("d", "IsLive"),
      Removed: queue({}, { Condition: "IsTest" }),
    },
    {
      Edited: topic("b", "IsLive"),
      Alike: topic("b", "IsTest"),
      Freed: topic("c"),
      Switched: topic("d", "IsTest"),
      Added: topic("e", "IsLive"),
    },
  );
  expect(toText(plan)).toMatchSnapshot();
  expect(toMarkdown(plan)).toMatchSnapshot();
});

test("a dependent's condition is named", () => {
  const template = (TopicName: string) => ({
    Resources: {
      Alerts: { Type: "AWS::SNS::Topic", Properties: { TopicName } },
      Pager: {
        Type: "AWS::SNS::Subscription",
        Condition: "IsLive",
        Properties: { TopicArn: { Ref: "Alerts" } },
      },
    },
  });
  const plan = edit(template, "a", "b");
  expect(toText(plan)).toMatchSnapshot();
  expect(toMarkdown(plan)).toMatchSnapshot();
});

describe("a lookup", () => {
  const lookup = { "Fn::FindInMap": ["Sites", { Ref: "AWS::Region" }, "Value"] };
  const sites = (Value: string) => ({ Mappings: { Sites: { eu: { Value }, us: { Value: "10.2.0.0/16" } } } });
  const door = (range: string) => ({
    ...sites(range),
    Resources: {
      Jobs: queue(),
      Door: {
        Type: "AWS::EC2::SecurityGroupIngress",
        Properties: { IpProtocol: "tcp", FromPort: 22, ToPort: 22, CidrIp: lookup },
      },
    },
  });

  test.each([
    ["edited", door("10.1.0.0/16")],
    ["added", {}],
  ])("in an %s mapping is checked with its candidates", (_, old) => {
    const plan = predict(old, door("0.0.0.0/0"));
    expect(plan.resources[1]?.securityChanges[0]).toMatchObject({ mayWeaken: true });
    expect(toText(plan)).toMatchSnapshot();
  });

  test("is a call inside a string, a list and an output", () => {
    const template = ([range, program]: string[]) => ({
      ...sites(range ?? ""),
      Resources: {
        Box: {
          Type: "AWS::EC2::Instance",
          Properties: {
            Tags: [{ Key: "net", Value: { "Fn::Join": ["-", ["net", lookup]] } }],
            UserData: { "Fn::Base64": { "Fn::Join": ["", [`install ${program}\nroute `, lookup, "\n"]] } },
          },
        },
      },
      Outputs: { Range: { Value: lookup } },
    });
    expect(toText(edit(template, ["10.1.0.0/16", "nginx"], ["10.3.0.0/16", "haproxy"]))).toMatchSnapshot();
  });
});

describe("SAM", () => {
  const lambda = (globals: object, Properties: object, attributes: object = {}) => ({
    Transform: SAM,
    Globals: { Function: globals },
    Resources: { Resize: { Type: "AWS::Serverless::Function", Properties, ...attributes } },
  });

  test.each([
    [{ Timeout: 3 }, { Timeout: 9 }, { Timeout: 9 }],
    [{ Layers: ["a"] }, { Layers: ["b"] }, { Layers: ["a", "b"] }],
    [{ Architectures: ["arm64"] }, { Architectures: ["x86_64"] }, { Architectures: ["x86_64"] }],
    [{ Tags: { a: "1", b: "2" } }, { Tags: { b: "3" } }, { Tags: { a: "1", b: "3" } }],
    [{ Tags: { a: "1" } }, { Tags: { Ref: "AWS::NoValue" } }, {}],
  ])("merges %j under %j", (globals, own, merged) => {
    expect(actions(predict(lambda(globals, own), lambda({}, merged)))).toEqual(["no-op"]);
  });

  test("lists an edit of Globals only if no resource shows it", () => {
    const template = (size: number) =>
      lambda({ Timeout: size, MemorySize: size }, {}, { IgnoreGlobals: ["Timeout"] });
    const plan = edit(template, 128, 256);
    expect(plan.resources[0]?.rows?.map(({ path }) => path)).toEqual(["MemorySize"]);
    expect(declared(plan)).toEqual(["Globals.Function.Timeout"]);
  });

  test("is incomplete with an API, even if the transform is not declared", () => {
    const template = (Name: string) => ({
      Resources: { Door: { Type: "AWS::Serverless::Api", Properties: { Name } } },
    });
    expect(edit(template, "a", "b").stacks[0]?.complete).toBe(false);
  });

  test.each(["Api", "HttpApi"])("keeps the ID of an %s whose stage is replaced", (type) => {
    const template = (StageName: string) => ({
      Transform: SAM,
      Resources: {
        ById: queue({ QueueName: { Ref: "Door" } }),
        ByStage: queue({ QueueName: { Ref: "Door.Stage" } }),
        Door: {
          Type: `AWS::Serverless::${type}`,
          Properties: { StageName, DefinitionBody: [{ Ref: "ById" }, { Ref: "ByStage" }] },
        },
      },
    });
    const plan = edit(template, "live", "prod");
    expect(actions(plan)).toEqual(["no-op", "replace", "replace"]);
    expect(plan.diagnostics.filter(({ severity }) => severity === "error")).toHaveLength(1);
  });
});

describe("a text that names a NoEcho parameter", () => {
  const script = (text: string) => ({ "Fn::Sub": `${text}\njoin \${Phrase}\n` });

  test.each<[name: string, value: (word: string) => object, isShown: boolean]>([
    ["another line", script, true],
    ["another line in a branch", (word) => ({ "Fn::If": ["IsLive", script(word), "none"] }), true],
    ["the same line", (word) => ({ "Fn::Sub": `start\n${word} \${Phrase}` }), false],
    ["a text with the default", (word) => script(`${word} x9`), false],
    [
      "the parameter's fallback",
      (word) => ({ "Fn::If": ["IsLive", { Ref: "Phrase" }, `start\n${word}`] }),
      false,
    ],
  ])("with an edit of %s", (_, value, isShown) => {
    const template = (word: string) => ({
      Parameters: { Phrase: { Type: "String", NoEcho: true, Default: "x9" } },
      Resources: { Jobs: queue({}, { Metadata: { Setup: value(word) } }) },
    });
    expect(JSON.stringify(edit(template, "nginx", "haproxy")).includes("haproxy")).toBe(isShown);
  });
});
