// The rules that keep a value.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { review } from "whyreplace";
import { planOf, REPLACE } from "../support/plans.js";
import { testRules } from "../support/rule-cases.js";
import { aws, plan, printed, properties, synthesized, text } from "../support/rule-inputs.js";
import { constant, drifted, type Scenario } from "../support/scenario.js";

/** An attribute that the configuration sets to its new value. */
const edit = (name: string, old: unknown, now: unknown, more: Partial<Scenario> = {}) =>
  plan({ before: { [name]: old }, after: { [name]: now }, expressions: { [name]: constant(now) }, ...more });

const unknown = (name: string, references: string[]) =>
  plan({
    before: { [name]: "a" },
    after: {},
    forces: [name],
    change: { after_unknown: { [name]: true } },
    expressions: { [name]: { references } },
  });

const ZONES = ["eu-west-1a", "eu-west-1b", "eu-west-1c"];
const CLUSTER = { type: "aws_rds_cluster", forces: ["availability_zones"] };
const database = (size: number) => ({ settings: [{ disk_autoresize: true, disk_size: size }] });
const keys = (type: unknown) => ({ AttributeDefinitions: [{ AttributeName: "id", AttributeType: type }] });
const HASHES = [
  "3q2+7wAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
  "yv66vgAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
];

testRules({
  "values::not_shown": {
    situation: "Reformatted",
    ...printed("json-whitespace--tf1.15.5"),
    nearMiss: text("update", [
      "~ body = jsonencode(",
      "    ~ {",
      "        ~ size = 1 -> 2",
      "      }",
      "  )",
    ]),
  },
  "values::replace_switch": {
    situation: "ReplaceSwitch",
    ...aws("a-user-data-replaces"),
    nearMiss: plan({
      type: "aws_instance",
      before: { ami: "ami-1", user_data: "a", user_data_replace_on_change: false },
      after: { ami: "ami-2", user_data: "b", user_data_replace_on_change: false },
      forces: ["ami"],
    }),
  },
  "values::public_parameter": {
    situation: "PublicParameter",
    ...synthesized("ec2-latest-image"),
    nearMiss: synthesized("ec2-image").right,
  },
  "values::yaml_boolean": {
    situation: "YamlBoolean",
    source: "https://github.com/aws/aws-cdk/issues/7853",
    right: properties("AWS::DynamoDB::Table", keys(false), keys("N")),
    nearMiss: properties("AWS::DynamoDB::Table", keys("S"), keys("N")),
  },
  "values::lost_characters": {
    situation: "LostCharacters",
    source: "https://github.com/aws/aws-cdk/issues/3860",
    right: properties("AWS::SNS::Topic", { DisplayName: "Caf? orders" }, { DisplayName: "Café orders" }),
    nearMiss: properties("AWS::SNS::Topic", { DisplayName: "Cafe orders" }, { DisplayName: "Café orders" }),
  },
  "values::template_edited": {
    situation: "Edited",
    ...synthesized("ec2-image"),
    nearMiss: synthesized("ec2-latest-image").right,
  },
  "values::windows_line_endings": {
    situation: "WindowsLineEndings",
    source: "https://github.com/deploymenttheory/terraform-provider-jamfpro/issues/398",
    right: edit("script_contents", "#!/bin/sh\r\ndate\r\n", "#!/bin/sh\ndate\n"),
    nearMiss: edit("script_contents", "@echo off\r\ndate\r\n", "@echo off\ndate\n"),
  },
  "values::type_mismatch": {
    situation: "TypeMismatch",
    source: "Terraform 1.11.4",
    right: () =>
      review(
        readFileSync(join(import.meta.dirname, "../cli/cases/advice/type-fixes/fix-drops-references.json")),
      ),
    nearMiss: () =>
      review(readFileSync(join(import.meta.dirname, "../cli/cases/advice/type-fixes/lossy.json"))),
  },
  "values::notation": {
    situation: "Notation",
    ...aws("c-base64-last-newline"),
    nearMiss: edit("port", "5432", 5433, { forces: ["port"] }),
  },
  "values::service_added": {
    situation: "ServiceAdded",
    source: "https://github.com/hashicorp/terraform/issues/16724",
    right: edit("availability_zones", ZONES, ZONES.slice(0, 2), CLUSTER),
    nearMiss: edit("availability_zones", ZONES, ["eu-west-1a", "eu-west-1b", "eu-west-1d"], CLUSTER),
  },
  "values::managed": {
    situation: "Managed",
    source: "https://github.com/forseti-security/terraform-google-forseti/issues/363",
    right: plan({ type: "google_sql_database_instance", ...drifted(database(25), database(31)) }),
    nearMiss: edit("settings", [{ tier: "a" }], [{ tier: "b" }], { type: "google_sql_database_instance" }),
  },
  "values::drift": {
    situation: "Drift",
    ...printed("aws-drift-changed--tf1.15.5"),
    nearMiss: plan({
      stored: { size: 1, note: "a" },
      before: { size: 1, note: "b" },
      after: { size: 2, note: "b" },
    }),
  },
  "values::added_outside": {
    situation: "AddedOutside",
    ...aws("b-drift-tag"),
    nearMiss: edit("tags", { team: "a", owner: "b" }, { team: "a" }),
  },
  "values::changed_default": {
    situation: "ChangedDefault",
    source: "https://github.com/DataDog/terraform-provider-datadog/issues/369",
    right: edit("no_data_timeframe", 0, 10, {
      type: "datadog_monitor",
      expressions: { name: constant("a") },
    }),
    nearMiss: edit("no_data_timeframe", 0, 10, { type: "datadog_monitor" }),
  },
  "values::added": {
    situation: "Added",
    ...printed("import--tf1.15.5"),
    nearMiss: edit("note", "a", "b"),
  },
  "values::unset": {
    situation: "Unset",
    ...printed("marker-positions--tf1.15.5"),
    nearMiss: edit("zones", ["a", "b"], ["c"]),
  },
  "values::each_run": {
    situation: "EachRun",
    ...aws("c-timestamp-trigger"),
    nearMiss: unknown("triggers", ["acme_build.main.id", "acme_build.main"]),
  },
  "values::generated_name": {
    situation: "GeneratedName",
    source: "https://github.com/hashicorp/terraform-provider-google/issues/6229",
    right: edit("name", "web-20200428101500", "web-20200428113000", { forces: ["name"] }),
    nearMiss: edit("name", "web-blue", "web-green", { forces: ["name"] }),
  },
  "values::unknown": {
    situation: "Unknown",
    ...printed("data-read--tf1.15.5"),
    nearMiss: aws("e-unknown-from-new-resource").right,
  },
  "values::collection_type": {
    situation: "CollectionType",
    ...aws("c-list-against-set"),
    nearMiss: edit("triggers_replace", ["a"], ["b"], {
      type: "terraform_data",
      forces: ["triggers_replace"],
    }),
  },
  "values::lookup": {
    situation: "Lookup",
    ...aws("a-most-recent-image"),
    nearMiss: edit("ami", "ami-1", "ami-2", {
      expressions: { ami: { references: ["module.data.id", "module.data"] } },
    }),
  },
  "values::content_hash": {
    situation: "ContentHash",
    source: "https://github.com/hashicorp/terraform-provider-archive/issues/34",
    right: edit("source_code_hash", HASHES[0], HASHES[1], { type: "aws_lambda_function" }),
    nearMiss: edit("hash_key", "order", "buyer", { type: "aws_dynamodb_table", forces: ["hash_key"] }),
  },
  "values::hashed_trigger": {
    situation: "HashedTrigger",
    source: "a plan of Terraform 1.11.4 with `filemd5` in a trigger",
    right: () => review(readFileSync(join(import.meta.dirname, "../cli/cases/advice/undo/hashed-file.txt"))),
    nearMiss: edit("triggers", { sql: "v1" }, { sql: "v2" }, { type: "null_resource", forces: ["triggers"] }),
  },
  "values::edited": {
    situation: "Edited",
    ...aws("a-bucket-renamed"),
    nearMiss: plan(drifted({ size: 1 }, { size: 2 })),
  },
});

test("a forcing write-only attribute is neither called unknown nor ignored", () => {
  const values = '{"data_wo": null}';
  const change = { replace_paths: '[["data_wo"]]' };
  const input = planOf([{ address: "acme_db.a", actions: REPLACE, before: values, after: values, change }]);
  const [resource] = review(input).resources;
  expect(resource?.findings).toMatchObject([{ cause: "write-only" }]);
  expect(resource?.fixes.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "Protect the resource from destruction.",
    ]
  `);
});

test.each([
  ["arn:aws:sqs:::failed", "yes"],
  ["arn:aws:sqs:::other", "unknown"],
])("removing a reference while %s is deleted really changes: %s", (arn, expected) => {
  const before = '{"dead_letter_config": [{"target_arn": "arn:aws:sqs:::failed"}]}';
  const input = planOf([
    { address: "aws_lambda_function.a", actions: ["update"], before, after: '{"dead_letter_config": []}' },
    { address: "aws_sqs_queue.b", actions: ["delete"], before: JSON.stringify({ arn }), after: "null" },
  ]);
  expect(review(input).resources[0]?.reallyChanges).toBe(expected);
});

test("the undo for an element of an untyped attribute also covers the type of the collection", () => {
  const change = {
    address: "terraform_data.main",
    actions: REPLACE,
    before: '{"triggers_replace": ["a", "b"]}',
    after: '{"triggers_replace": ["a", "c"]}',
    change: { replace_paths: '[["triggers_replace"]]' },
  };
  const fix = review(planOf([change])).resources[0]?.fixes[0];

  expect(fix).toMatchObject({ kind: "keep", snippets: [] });
  expect([fix?.text, fix?.cost]).toMatchSnapshot();
});
