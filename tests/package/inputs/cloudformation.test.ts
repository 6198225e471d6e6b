// Predictions from two templates, and change sets.

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Plan, Resource, TemplateOptions } from "whyreplace";
import {
  checkRules,
  cloudFormationRules,
  compare,
  review,
  reviewTemplates,
  toMarkdown,
  toText,
} from "whyreplace";
import { schemas } from "#package/generated/cloudformation-schemas.js";
import { areTemplates, isTemplate } from "../../../js/tools/cloudformation/detect.js";
import { TEMPLATE_PAIRS, templatePair } from "../../support/cloudformation.js";
import { EXTERNAL_CORPUS, externalPath } from "../../support/corpus.js";

type Extra = Partial<TemplateOptions>;
type Json = Record<string, unknown>;

const predict = (old: Json | string, now: Json | string, options?: Extra) =>
  reviewTemplates(old, now, { schemas, ...options });
const recorded = (name: string, options?: Extra) =>
  predict(templatePair(name).old, templatePair(name).new, options);

/** `?` marks a possible action. */
const action = ({ happens }: Resource) => `${happens?.action}${happens?.certainty === "possible" ? "?" : ""}`;
const changes = (plan: Plan) => plan.resources.filter((each) => action(each) !== "no-op");
const shortId = ({ address }: Resource) => address.replace(/[0-9A-F]{8}$/, "");
const actions = (plan: Plan) =>
  Object.fromEntries(changes(plan).map((each) => [shortId(each), action(each)]));
const codes = (plan: Plan) => [
  ...new Set(plan.diagnostics.filter(({ severity }) => severity !== "note").map(({ code }) => code)),
];
const losses = (plan: Plan) => plan.resources.filter(({ impact }) => impact.dataLoss !== "no").map(shortId);
const pinOf = (resource?: Resource) => resource?.fixes.find(({ kind }) => kind === "pin");
const queue = (Properties: unknown, attributes?: Json) => ({
  Type: "AWS::SQS::Queue",
  Properties,
  ...attributes,
});
const single = (Type: string, Properties: Json, attributes?: Json) => ({
  Resources: { It: { Type, Properties, ...attributes } },
});

const FAILS = "deployment-fails";
const RISK = "deployment-risk";
const INCOMPLETE = "plan-incomplete";

describe("synthesized templates", () => {
  const IMPACTS: Record<string, string> = {
    WILL_CREATE: "create",
    WILL_UPDATE: "update",
    WILL_REPLACE: "replace",
    WILL_DESTROY: "delete",
    WILL_ORPHAN: "forget",
  };

  test.each(TEMPLATE_PAIRS.filter(({ hasCaveat }) => !hasCaveat))(
    "$name agrees with the CDK",
    ({ name, resources }) => {
      const plan = recorded(name);
      for (const { logicalId, impact, forcedBy } of resources) {
        const resource = plan.resources.find(({ address }) => address === logicalId);
        expect(resource && action(resource), logicalId).toBe(IMPACTS[impact]);
        expect(resource?.verdict.replaces).toEqual(expect.arrayContaining(forcedBy));
      }
      const unlisted = changes(plan).filter(
        ({ address }) => !resources.some(({ logicalId }) => logicalId === address),
      );
      expect(unlisted.filter(({ happens }) => happens?.action !== "update")).toEqual([]);
    },
  );

  const CAVEATS: Record<string, [actions: Record<string, string>, ...codes: string[]]> = {
    "rename-named-bucket": [{ Uploads: "forget", Files: "create" }, FAILS],
    "move-bucket-auto-delete-override": [
      {
        Uploads: "update",
        UploadsPolicy: "delete",
        UploadsAutoDeleteObjectsCustomResource: "delete",
        StorageUploadsPolicy: "create",
        StorageUploadsAutoDeleteObjectsCustomResource: "create",
      },
      FAILS,
      RISK,
    ],
    "rds-default-written": [{ Database: "replace?" }],
    "rds-port-changed": [{ Database: "update" }],
    "rds-version-16-1-to-16-10": [{ Database: "update" }],
    "rds-named-must-replace": [{ Database: "replace", DatabaseSecretAttachment: "update" }, FAILS],
    "dynamodb-sort-key": [
      { Orders: "replace", Handler: "update", HandlerServiceRoleDefaultPolicy: "update" },
    ],
    "dynamodb-named-must-replace": [{ Orders: "replace" }, FAILS],
    "dynamodb-table-v2": [{ Orders: "replace" }, FAILS],
    "s3-object-lock": [{ Uploads: "update" }],
    "cognito-case-sensitivity": [{ Users: "update" }, FAILS],
    "ec2-instance-type": [{ Host: "replace?" }],
    "ec2-latest-image": [{ Host: "replace?" }],
    "cascade-sub": [{ Handler: "replace", Logs: "replace" }],
    "cascade-join": [{ Handler: "replace", Logs: "replace" }],
    "list-order-immutable": [{ Cluster: "replace?" }],
    "join-to-sub": [{}],
    "region-to-literal": [{ Orders: "replace?" }],
    "remove-each-policy": [
      { Cache: "delete", Orders: "forget", Users: "forget", Disk: "delete", Database: "delete" },
    ],
    "condition-turns-false": [{ Orders: "delete" }],
    "parameter-default": [{ Orders: "replace?" }],
    "mapping-value": [{ Orders: "replace" }],
    "nested-stack": [{ DataNestedStackDataNestedStackResource: "update" }, INCOMPLETE],
    "custom-resource": [{ Schema: "replace?" }],
    "yaml-join-to-sub": [{}],
    "yaml-rds-if": [{ Database: "replace?" }],
    "yaml-user-data": [{ Host: "replace?" }],
    "yaml-rename-exported": [{ Jobs: "delete", JobQueue: "create" }, RISK],
  };

  test.each(TEMPLATE_PAIRS.filter(({ hasCaveat }) => hasCaveat))("$name corrects the CDK", ({ name }) => {
    const plan = recorded(name);
    expect([actions(plan), ...codes(plan)]).toEqual(CAVEATS[name]);
  });

  test.each<[string, Extra, Json]>([
    ["region-to-literal", { parameters: { "AWS::Region": "eu-west-1" } }, {}],
    ["region-to-literal", { parameters: { "AWS::Region": "us-east-1" } }, { Orders: "replace" }],
    ["parameter-default", { parameters: { Name: "orders" } }, { Orders: "replace?" }],
    ["parameter-default", { oldParameters: { Name: "orders" }, parameters: { Name: "orders" } }, {}],
    ["parameter-default", { oldParameters: { Name: "orders" } }, { Orders: "replace?" }],
    ["parameter-default", { oldParameters: { Name: "a" }, parameters: { Name: "b" } }, { Orders: "replace" }],
    ["yaml-rds-if", { parameters: { Stage: "prod" } }, { Database: "replace" }],
    ["yaml-rds-if", { parameters: { Stage: "dev" } }, {}],
  ])("%s with %j", (name, options, expected) => {
    expect(actions(recorded(name, options))).toEqual(expected);
  });

  test("advice for enabling encryption leads with the migration", () => {
    const database = recorded("rds-encrypt").resources.find((each) => action(each) === "replace");
    expect(database?.fixes[0]?.kind).toBe("migrate");
  });

  test("a cascade names its root, and resources have their construct path", () => {
    const target = recorded("cascade-vpc-cidr").resources.find(
      ({ type }) => type === "AWS::EFS::MountTarget",
    );
    expect(target?.causedBy).toEqual({ address: "Vpc8378EB38", property: "CidrBlock" });
    expect(target?.constructPath).toBe("Shop/Files/EfsMountTarget1");
  });
});

describe("data loss", () => {
  test.each<[string, string[]]>([
    ["replace-policy-delete", ["Database"]],
    ["replace-policy-snapshot", []],
    ["replace-policy-flipped", ["Logs"]],
    ["dynamodb-sort-key", []],
    ["remove-each-policy", ["Cache"]],
    ["asset-hash-version", []],
    ["cascade-vpc-cidr", []],
    ["move-bucket-auto-delete", ["Uploads"]],
    ["move-bucket-auto-delete-override", ["UploadsAutoDeleteObjectsCustomResource"]],
    ["yaml-rds-if", ["Database"]],
    ["custom-resource", ["Schema"]],
  ])("%s", (name, expected) => {
    expect(losses(recorded(name))).toEqual(expected);
  });

  test.each<[string, Json, Json, Json, boolean]>([
    ["AWS::ECS::TaskDefinition", { Cpu: 256 }, { Cpu: 512 }, {}, false],
    ["AWS::RDS::DBInstance", { DBClusterIdentifier: "a" }, { DBClusterIdentifier: "b" }, {}, false],
    ["AWS::RDS::DBInstance", { DBName: "a" }, { DBName: "b" }, { DeletionPolicy: "Retain" }, true],
    [
      "AWS::DynamoDB::Table",
      { TableName: "a" },
      { TableName: "b" },
      { UpdateReplacePolicy: "Snapshot" },
      true,
    ],
    ["AWS::Logs::LogGroup", { RetentionInDays: 30 }, { RetentionInDays: 7 }, {}, true],
    ["Example::New::Thing", { Size: 1 }, { Size: 2 }, {}, true],
  ])("%s from %j to %j with %j", (type, old, now, attributes, isLost) => {
    expect(losses(predict(single(type, old, attributes), single(type, now, attributes)))).toEqual(
      isLost ? ["It"] : [],
    );
  });

  const outcome = (type: string, old: Json, now: Json, attributes?: Json) => {
    const template = (properties: Json) => ({
      Conditions: { Unknown: { "Fn::Equals": [{ Ref: "AWS::Region" }, "eu-west-1"] } },
      ...single(`AWS::${type}`, properties, attributes),
    });
    const plan = predict(template(old), template(now));
    return changes(plan).map((each) => `${action(each)} ${each.impact.dataLoss}`)[0];
  };
  const choice = (...values: unknown[]) => ({ "Fn::If": ["Unknown", ...values] });

  test.each(["Table", "GlobalTable"])("only an edited attribute definition replaces a %s", (type) => {
    const attribute = (AttributeName: string, AttributeType: unknown) => ({ AttributeName, AttributeType });
    const [id, date] = [attribute("id", "S"), attribute("date", "N")];
    const edit = (...AttributeDefinitions: unknown[]) =>
      outcome(`DynamoDB::${type}`, { AttributeDefinitions: [id] }, { AttributeDefinitions });
    expect(edit(date, attribute("id", "N"))).toBe("replace yes");
    expect(edit(choice(id, attribute("id", "N")))).toBe("replace? possible");
    expect(edit(date, id)).toBe("update no");
    expect(edit(id, choice(date, { Ref: "AWS::NoValue" }))).toBe("update? no");
  });

  const disk = (DeviceName: string, DeleteOnTermination?: unknown) => ({
    DeviceName,
    Ebs: { VolumeSize: 500, DeleteOnTermination },
  });
  test.each<[unknown, string]>([
    [[disk("/dev/sdf", true)], "yes"],
    [[disk("/dev/xvda", false), disk("/dev/sdf", false), disk("/dev/sdg")], "yes"],
    [[disk("/dev/sdf", choice(true, false))], "yes"],
    [choice([disk("/dev/sdf")], []), "yes"],
    [[disk("/dev/xvda", true), disk("/dev/sdf", "false")], "possible"],
    [[{ DeviceName: "/dev/sdb", VirtualName: "ephemeral0" }], "possible"],
    [[disk("/dev/sda1", false)], "no"],
  ])("replacing an instance with the disks %j", (BlockDeviceMappings, loss) => {
    expect(
      outcome("EC2::Instance", { ImageId: "a", BlockDeviceMappings }, { ImageId: "b", BlockDeviceMappings }),
    ).toBe(`replace ${loss}`);
  });

  const backups = { PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true } };
  test.each<[string, Json, Json, string]>([
    ["SQS::Queue", { MessageRetentionPeriod: 1209600 }, { MessageRetentionPeriod: 60 }, "update yes"],
    ["SQS::Queue", {}, { MessageRetentionPeriod: 1209600 }, "update no"],
    ["Kinesis::Stream", { RetentionPeriodHours: 168 }, {}, "update yes"],
    ["Kinesis::Stream", { RetentionPeriodHours: 24 }, {}, "update no"],
    [
      "Logs::LogGroup",
      { RetentionInDays: 30 },
      { RetentionInDays: "{{resolve:ssm:days:1}}" },
      "update? possible",
    ],
    [
      "SQS::Queue",
      { MessageRetentionPeriod: choice(60, 600) },
      { MessageRetentionPeriod: choice(60, 600), DelaySeconds: 1 },
      "update no",
    ],
    ["DynamoDB::Table", { TableName: "a", ...backups }, { TableName: "b" }, "replace no"],
    ["DynamoDB::GlobalTable", { TableName: "a", Replicas: [backups] }, { TableName: "b" }, "replace no"],
    ["RDS::DBInstance", { DBName: "a", SourceDBInstanceIdentifier: "main" }, { DBName: "b" }, "replace no"],
    ["RDS::DBInstance", { DBName: "a", SourceDBInstanceIdentifier: choice("main", "") }, {}, "replace yes"],
    [
      "RDS::DBInstance",
      { BackupRetentionPeriod: 7, MultiAZ: false, StorageType: "gp2", DBInstanceClass: "db.t4g.small" },
      { BackupRetentionPeriod: 14, MultiAZ: true, StorageType: "gp3", DBInstanceClass: "db.m7g.large" },
      "update no",
    ],
    ["RDS::DBInstance", { BackupRetentionPeriod: 7 }, { BackupRetentionPeriod: 0 }, "update yes"],
    ["RDS::DBInstance", { Engine: "mysql" }, { Engine: "mariadb" }, "replace? possible"],
  ])("%s from %j to %j is %s", (type, old, now, expected) => {
    expect(outcome(type, old, now)).toBe(expected);
  });

  test("a conditional replacement is also assessed as an update", () => {
    const [old, now] = [{ Engine: "mysql" }, { Engine: "mariadb", BackupRetentionPeriod: 0 }];
    expect(outcome("RDS::DBInstance", old, now, { UpdateReplacePolicy: "Retain" })).toBe("replace? possible");
  });

  test.each<[string, string, Json]>([
    ["AWS::RDS::DBInstance", "DBName", { DeletionProtection: true }],
    ["AWS::DynamoDB::GlobalTable", "TableName", { Replicas: [{ DeletionProtectionEnabled: true }] }],
  ])("deletion protection does not fail the update of %s", (type, name, protection) => {
    for (const now of [single(type, { [name]: "b" }), {}]) {
      const plan = predict(single(type, { [name]: "a", ...protection }), now);
      expect([plan.resources[0]?.atStake?.ending, losses(plan), codes(plan)]).toEqual(["copy", [], [RISK]]);
      expect(toText(plan)).not.toContain("will fail");
    }
  });
});

describe("renames", () => {
  test.each(TEMPLATE_PAIRS)("$name", ({ name, resources }) => {
    const renamed = resources.filter(({ renamedTo }) => renamedTo);
    const removed = recorded(name).resources.filter(
      (each) => /delete|forget/.test(action(each)) && pinOf(each),
    );
    expect(Object.fromEntries(removed.map(({ address, because }) => [address, because[0]?.of]))).toEqual(
      Object.fromEntries(renamed.map(({ logicalId, renamedTo }) => [logicalId, renamedTo])),
    );
    for (const resource of removed) {
      expect(pinOf(resource)?.when).toBe("recommended");
      for (const { logicalId } of renamed) expect(pinOf(resource)?.snippets[0]?.code).toContain(logicalId);
    }
  });

  test("a resource that is replaced through renamed companions gets their fix", () => {
    const database = recorded("move-database-override-one").resources.find(
      (each) => action(each) === "replace",
    );
    expect(database?.fixes[0]).toMatchSnapshot();
  });

  test("a rename does not clear an edit", () => {
    const plan = predict(
      { Resources: { A: queue({ QueueName: "jobs", DelaySeconds: 1 }) } },
      { Resources: { B: queue({ QueueName: "jobs", DelaySeconds: 2 }) } },
    );
    expect(plan.resources.map(({ because, reallyChanges }) => [because[0]?.event, reallyChanges])).toEqual([
      ["renamed", "yes"],
      ["renamed", "yes"],
    ]);
  });

  test("resources with different names are not paired", () => {
    const plan = predict(
      { Resources: { A: queue({ QueueName: "a" }) } },
      { Resources: { B: queue({ QueueName: "b" }) } },
    );
    expect(plan.resources.filter(pinOf)).toEqual([]);
  });
});

describe("evaluation", () => {
  const stage = { Ref: "Stage" };
  const scope = {
    Parameters: { Stage: { Type: "String", Default: "dev" } },
    Conditions: {
      Prod: { "Fn::Equals": [stage, "prod"] },
      Never: { "Fn::And": [{ Condition: "Prod" }, { "Fn::Equals": [1, 2] }] },
    },
  };
  const named = (QueueName: unknown, sections?: Json) => ({
    ...scope,
    ...sections,
    Resources: { It: queue({ QueueName }) },
  });

  test.each<[unknown, unknown, string?]>([
    [stage, stage],
    ["dev", stage, "replace?"],
    [stage, { "Fn::Join": ["-", [stage, "v2"]] }, "replace"],
    [stage, { "Fn::Sub": [`\${Name}`, { Name: stage }] }],
    [`\${Stage}`, { "Fn::Sub": `\${!Stage}` }],
    [`\${Stage}`, { "Fn::Sub": `\${Stage}` }, "replace?"],
    ["b", { "Fn::Select": [1, { "Fn::Split": [",", "a,b"] }] }],
    ["b", { "Fn::If": ["Never", "a", "b"] }],
    ["b", { "Fn::If": ["Prod", "a", "b"] }, "replace?"],
    [undefined, { Ref: "AWS::NoValue" }],
    [{ "Fn::ImportValue": "a" }, { "Fn::ImportValue": "a" }],
    [{ "Fn::ImportValue": "a" }, { "Fn::ImportValue": "b" }, "replace?"],
    ["{{resolve:ssm:name}}", "{{resolve:ssm:name}}"],
    ["{{resolve:ssm:name:3}}", "{{resolve:ssm:name:3}}"],
  ])("%j to %j", (...[old, now, expected]) => {
    expect(actions(predict(named(old), named(now)))).toEqual({ It: expected });
  });

  test("a mapping with an unknown key matters only where it can be selected", () => {
    const mapped = (Names: Json) =>
      named({ "Fn::FindInMap": ["Names", stage, "queue"] }, { Mappings: { Names } });
    const old = mapped({ prod: { queue: "a", other: 1 } });
    expect(actions(predict(old, mapped({ prod: { queue: "a", other: 2 }, test: { queue: "t" } })))).toEqual(
      {},
    );
    expect(actions(predict(old, mapped({ prod: { queue: "b" } })))).toEqual({ It: "replace?" });
  });

  test("a new condition may delete a resource", () => {
    const [always, inProd] = [
      { ...scope, Resources: { It: queue({}) } },
      { ...scope, Resources: { It: queue({}, { Condition: "Prod" }) } },
    ];
    expect([actions(predict(always, inProd)), losses(predict(always, inProd))]).toEqual([
      { It: "delete?" },
      ["It"],
    ]);
    expect(actions(predict(always, inProd, { parameters: { Stage: "prod" } }))).toEqual({});
    expect(actions(predict(inProd, always))).toEqual({ It: "create?" });
    expect(actions(predict(inProd, inProd))).toEqual({});
  });

  test("a supplied value is not taken for the deployed one if the default changes", () => {
    const template = (Default: string) => ({
      ...scope,
      Parameters: { Stage: { Type: "String", Default } },
      Resources: { It: queue({}, { Condition: "Prod" }) },
    });
    const plan = predict(template("prod"), template("dev"), { parameters: { Stage: "dev" } });
    expect([actions(plan), losses(plan)]).toEqual([{ It: "delete?" }, ["It"]]);
  });

  test("changes flow into a nested stack and out of it", () => {
    const child = JSON.stringify(
      named(stage, { Outputs: { Url: { Value: { Ref: "It" } }, Fixed: { Value: "a" } } }),
    );
    const parent = (QueueName: string) => ({
      Resources: {
        Root: queue({ QueueName }),
        Child: {
          Type: "AWS::CloudFormation::Stack",
          Properties: { TemplateURL: "child", Parameters: { Stage: { Ref: "Root" } } },
        },
        User: queue({ QueueName: { "Fn::GetAtt": ["Child", "Outputs.Url"] } }),
        Other: queue({ QueueName: { "Fn::GetAtt": "Child.Outputs.Fixed" } }),
      },
    });
    const options = { nestedTemplates: { child }, oldNestedTemplates: { child } };
    const plan = predict(parent("a"), parent("b"), options);
    expect([actions(plan), codes(plan)]).toEqual([
      { Root: "replace", Child: "update", It: "replace", User: "replace" },
      [],
    ]);
    expect(losses(predict(parent("a"), {}, options)).sort()).toEqual(["It", "Other", "Root", "User"]);
  });

  const doubling = Array.from({ length: 40 }, (_, n) => [
    `C${n}`,
    { "Fn::Or": Array(2).fill({ Condition: `C${n + 1}` }) },
  ]);
  test.each<[string, Json]>([
    ["a transform", named("a", { Transform: "Macro" })],
    ["an included snippet", named({ "Fn::Transform": { Name: "AWS::Include" } })],
    ["a loop", { Resources: { "Fn::ForEach::Queues": ["Name", ["a"], {}] } }],
    ["a circular reference", named({ Ref: "It" })],
    ["a circular condition", named({ "Fn::If": ["A", 1, 2] }, { Conditions: { A: { Condition: "A" } } })],
    [
      "exponential conditions",
      named({ "Fn::If": ["C0", 1, 2] }, { Conditions: Object.fromEntries(doubling) }),
    ],
  ])("%s makes the input incomplete", (_, template) => {
    expect(predict({}, template).stacks[0]?.complete).toBe(false);
  });

  test("the note on a changed type has commands that the CDK accepts", () => {
    const failure = recorded("dynamodb-table-v2").diagnostics.find(({ code }) => code === FAILS);
    expect(failure?.notes[0]).toContain("`cdk orphan --unstable=orphan`");
  });

  test.each(["Function", "StateMachine"])("the DeploymentPreference of a SAM %s makes no cycle", (name) => {
    const template = single(`AWS::Serverless::${name}`, {
      DeploymentPreference: { Alarms: [{ Ref: "It" }] },
    });
    const hasCycle = (now: Json) =>
      predict({}, now).diagnostics.some(({ message }) => /circular/.test(message));

    expect(hasCycle({ Transform: "AWS::Serverless-2016-10-31", ...template })).toBe(false);
    expect(hasCycle(template)).toBe(true);
  });

  test("NoEcho values never appear", () => {
    const secret = (Default: string, value: unknown) => ({
      Parameters: { Key: { Type: "String", NoEcho: "true", Default } },
      Resources: { It: queue({ QueueName: value, Tags: [{ Key: "copy", Value: `key=${Default}` }] }) },
      Outputs: { Key: { Value: value } },
    });
    const now = secret("CANARY-new-default", { Ref: "Key" });
    for (const value of ["CANARY-literal", { Ref: "Key" }]) {
      const plan = predict(secret("CANARY-old-default", value), now, {
        oldParameters: { Key: "CANARY" },
        parameters: { Key: "q7z" },
      });
      expect(plan.resources[0]?.happens?.action).toBe("replace");
      expect(JSON.stringify(plan) + toText(plan) + toMarkdown(plan)).not.toMatch(/CANARY|q7z/);
    }
    expect(JSON.stringify(compare(secret("CANARY-old-default", 1), now))).not.toContain("CANARY");
  });
});

describe("input", () => {
  test("get-template output is unwrapped", () => {
    const [json, yaml] = [templatePair("rds-encrypt").old, templatePair("yaml-rds-if").old];
    for (const [TemplateBody, text] of [
      [JSON.parse(json), json],
      [yaml, yaml],
    ]) {
      const response = JSON.stringify({ TemplateBody, StagesAvailable: ["Original"] });
      expect(areTemplates(response, text)).toBe(true);
      const plan = predict(response, text);
      expect([plan.format, actions(plan)]).toEqual(["cloudformation-templates", {}]);
    }
  });

  test("a resource that embeds a template is not one", () => {
    expect(isTemplate(JSON.stringify({ name: "a", body: single("AWS::SQS::Queue", {}) }))).toBe(false);
    expect(isTemplate("name: a\nbody: |\n  Resources:\n    A:\n      Type: AWS::SQS::Queue\n")).toBe(false);
  });

  test.each([
    "",
    '{"Resources": {',
    '{"name": 1}',
    '{"Resources": []}',
    '{"Resources": {"A": {}}}',
    '{"Resources": {}, "Resources": {}}',
  ])("%j is refused", (text) => {
    expect(predict({}, text)).toMatchObject({
      format: "refused",
      diagnostics: [{ document: "new", severity: "error" }],
    });
  });

  test("options are validated", () => {
    expect(() => reviewTemplates({}, {}, {} as never)).toThrow(TypeError);
    expect(() => predict({}, {}, { parameters: { Port: 1 as never } })).toThrow(TypeError);
  });

  test("unreadable cdk diff output gets directions", () => {
    const { format, diagnostics } = review(
      "Stack Shop Resources [-] AWS::SQS::Queue Jobs JobsDF1CC2D4 destroy",
    );
    expect([format, diagnostics.at(-1)]).toMatchSnapshot();
  });

  test("the table supplies rules for a plain pair", () => {
    const type = "AWS::RDS::DBInstance";
    const options = { type, rules: cloudFormationRules(schemas, [type]) };
    expect(compare({ DBName: "a", Port: 1 }, { DBName: "b", Port: 2 }, options).verdict.replaces).toEqual([
      "DBName",
    ]);
    expect(checkRules(cloudFormationRules(schemas))).toEqual([]);
  });

  test.each(["Api", "HttpApi", "Application"])("no rules let a SAM %s pass a gate", (name) => {
    expect(cloudFormationRules(schemas, [`AWS::Serverless::${name}`])).toEqual({});
  });
});

describe("change sets", () => {
  const changeSet = (change: Json, fields?: Json) => ({
    ChangeSetId: "root",
    StackName: "Shop",
    Status: "CREATE_COMPLETE",
    Changes: [
      {
        Type: "Resource",
        ResourceChange: { LogicalResourceId: "It", ResourceType: "AWS::RDS::DBInstance", ...change },
      },
    ],
    ...fields,
  });
  const replaced = {
    Action: "Modify",
    Replacement: "True",
    Details: [{ Target: { Attribute: "Properties", Name: "DBName", RequiresRecreation: "Always" } }],
  };
  const context = (DBName: string, UpdateReplacePolicy?: string) =>
    JSON.stringify({ Properties: { DBName }, UpdateReplacePolicy });
  const nested = {
    Action: "Modify",
    Replacement: "False",
    ResourceType: "AWS::CloudFormation::Stack",
    ChangeSetId: "child",
  };

  test.each<[Json, string | undefined, string | undefined]>([
    [{ Action: "Add", Replacement: "True" }, "create", undefined],
    [{ Action: "Import" }, "import", undefined],
    [{ Action: "Dynamic" }, "replace?", "deleted"],
    [{ Action: "Remove" }, "delete", "deleted"],
    [{ Action: "Remove", PolicyAction: "Retain" }, "forget", "kept"],
    [{ Action: "Remove", PolicyAction: "Snapshot" }, "delete", "copy"],
    [{ Action: "Modify", Replacement: "False" }, "update", undefined],
    [{ Action: "SyncWithActual" }, undefined, undefined],
    [{ ...replaced, Action: "SyncWithActual" }, "replace", "deleted"],
    [{ ...replaced, Replacement: "Conditional" }, "replace?", "deleted"],
    [{ ...replaced, PolicyAction: "ReplaceAndRetain" }, "replace", "kept"],
    [
      {
        ...replaced,
        PolicyAction: "ReplaceAndRetain",
        BeforeContext: context("a", "Retain"),
        AfterContext: context("b"),
      },
      "replace",
      "deleted",
    ],
  ])("%j", (change, expected, ending) => {
    const plan = review(changeSet(change));
    expect([
      actions(plan),
      plan.resources[0]?.atStake?.ending,
      codes(plan).filter((code) => code !== RISK),
    ]).toEqual([{ It: expected }, ending, []]);
  });

  test.each<Json>([
    {},
    { PreviousDeploymentContext: context("b"), BeforeContext: context("a"), AfterContext: context("b") },
  ])("a drift-aware change set reports the drift that it reverts: %j", (contexts) => {
    const values = { BeforeValue: "a", AfterValue: "b", Drift: { PreviousValue: "b", ActualValue: "a" } };
    const Target = { Attribute: "Properties", Name: "DBName", Path: "/Properties/DBName", ...values };
    const plan = review(
      changeSet({ Action: "Modify", Replacement: "False", Details: [{ Target }], ...contexts }),
    );
    expect(plan.drift).toMatchObject([
      { findings: [{ path: "DBName", old: { text: '"b"' }, new: { text: '"a"' } }] },
    ]);
    expect(plan.resources).toMatchObject([{ because: [{ path: "DBName", by: "remote" }] }]);
  });

  test("a drift-aware change set reports a resource that was deleted outside the stack", () => {
    const plan = review(changeSet({ Action: "Add", ResourceDriftStatus: "DELETED" }));
    expect([actions(plan), plan.drift.map(({ happens }) => happens?.action)]).toEqual([
      { It: "create" },
      ["delete"],
    ]);
  });

  test.each<Json>([
    {},
    { BeforeContext: context("****"), AfterContext: context("****") },
    { BeforeContext: "{", AfterContext: "{" },
  ])("hidden values are never cleared: %j", (values) => {
    expect(review(changeSet({ ...replaced, ...values })).resources).toMatchObject([
      { because: [{ path: "DBName" }], reallyChanges: "unknown", verdict: { action: "replace" } },
    ]);
  });

  test.each([
    changeSet(replaced, { NextToken: "more" }),
    changeSet(replaced, { Status: "CREATE_IN_PROGRESS" }),
    changeSet({}, { Changes: [], Status: "FAILED", StatusReason: "Invalid value CANARY" }),
    changeSet({ Action: "Teleport" }),
    changeSet(nested),
    ...changeSet(replaced).Changes,
  ])("incomplete input is an error: %#", (input) => {
    const plan = review(input);
    expect(plan.diagnostics.map(({ severity }) => severity)).toContain("error");
    expect(JSON.stringify(plan)).not.toContain("CANARY");
  });

  test.each([
    ["SourceObjectKeys", []],
    ["DestinationBucketName", ["It"]],
  ])("a BucketDeployment whose %s changes", (Name, expected) => {
    const Details = [{ Target: { Attribute: "Properties", Name, RequiresRecreation: "Conditionally" } }];
    const ResourceType = "Custom::CDKBucketDeployment";
    const plan = review(changeSet({ Action: "Modify", Replacement: "Conditional", ResourceType, Details }));
    expect([actions(plan), losses(plan)]).toEqual([{ It: "replace?" }, expected]);
  });

  test("a cascade names its root", () => {
    expect(review(readFileSync("tests/corpus/cloudformation/change-set.json")).resources).toMatchObject([
      { constructPath: "Shop/Jobs/Resource", because: [{ path: "QueueName" }] },
      { causedBy: { address: "Jobs" }, because: [{ path: "EventSourceArn", of: "Jobs" }] },
    ]);
  });

  test("a nested change set completes its parent", () => {
    const plan = review([
      changeSet(nested),
      changeSet(replaced, { ChangeSetId: "child", StackName: "Data" }),
    ]);
    expect(plan.stacks).toMatchObject([
      { name: "Shop", complete: true },
      { name: "Data", complete: true },
    ]);
  });

  if (EXTERNAL_CORPUS !== undefined) {
    test("third-party recordings agree with their own fields", () => {
      const folder = externalPath("cloudformation-change-sets");
      for (const file of readdirSync(folder).filter((name) => name.endsWith(".json"))) {
        const text = readFileSync(`${folder}/${file}`, "utf8");
        const stated: { ResourceChange: Record<string, string> }[] = JSON.parse(text).Changes;
        const expected = stated.map(
          ({ ResourceChange: { LogicalResourceId, Action, Replacement, PolicyAction } }) => {
            const modified = Replacement === "True" ? "replace" : "update";
            const happens = Action === "Add" ? "create" : Action === "Remove" ? "delete" : modified;
            return [LogicalResourceId, happens, PolicyAction?.endsWith("Delete") ?? happens === "replace"];
          },
        );
        const plan = review(text);
        expect(
          plan.resources.map((each) => [each.address, action(each), each.impact.destruction === "now"]),
          file,
        ).toEqual(expected);
        expect(codes(plan), file).toEqual(file === "failed-transform.json" ? [INCOMPLETE] : []);
      }
    });
  }
});
