// Provider facts on the command line.

import { expect, test } from "vitest";
import { runCli } from "../support/run-cli.js";

const TYPE = ["--type", "aws_db_instance"];
const RENAMED = [{ db_name: "a" }, { db_name: "b" }];
const RESIZED = [{ instance_class: "a" }, { instance_class: "b" }];
const COMPUTED = [{ arn: "a" }, {}];
const RULES = ["--rules", { "*": { engine: "immutable" } }];
const INSTANCE = [{ InstanceType: "a" }, { InstanceType: "b" }, "--type", "AWS::EC2::Instance"];
const QUEUE = [{ DelaySeconds: 1 }, { DelaySeconds: 2 }, "--type", "AWS::SQS::Queue"];

test.each<[string, (string | object)[], string, string, number]>([
  ["a forcing attribute", [...RENAMED, ...TYPE], "replace", "replace", 1],
  ["a forcing attribute beside rules", [...RENAMED, ...TYPE, ...RULES], "replace", "replace", 1],
  ["--no-facts", [...RENAMED, ...TYPE, "--no-facts"], "replace", "update", 2],
  ["a likely update", [...RESIZED, ...TYPE], "replace", "update", 0],
  ["an update under rules", [...RESIZED, ...TYPE, ...RULES], "replace", "update", 0],
  ["a key that only the facts call computed", [...COMPUTED, ...TYPE], "replace", "no-op", 0],
  ["a key that only the facts call computed", [...COMPUTED, ...TYPE], "any", "no-op", 0],
  ["equal documents", [{ db_name: "a" }, { db_name: "a" }, ...TYPE], "replace", "no-op", 0],
  ["a conditional property", INSTANCE, "replace", "update", 2],
  ["a conditional property with --aws-rules", [...INSTANCE, "--aws-rules"], "replace", "replace", 1],
  ["another property with --aws-rules", [...QUEUE, "--aws-rules"], "replace", "update", 0],
  [
    "--aws-rules beside another type's rules",
    [...QUEUE, "--aws-rules", "--rules", { x: { a: "trim" } }],
    "replace",
    "update",
    0,
  ],
])("%s: %j with --fail-on %s", (_, args, failOn, action, status) => {
  const result = runCli(...args, "--json", "--fail-on", failOn);
  expect([JSON.parse(result.stdout).verdict.action, result.status]).toEqual([action, status]);
});

test("--aws-rules adds no notes about properties that the documents lack", () => {
  expect(JSON.parse(runCli(...INSTANCE, "--aws-rules", "--json").stdout).diagnostics).toEqual([]);
});

test("inline rules are recognized as a mistake", () => {
  expect(runCli(...RENAMED, "--rules", '{"*": {}}').stderr).toMatchSnapshot();
});
