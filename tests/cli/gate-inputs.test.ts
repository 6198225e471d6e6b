// The gate fails closed on input that is valid but cannot answer its question.

import { expect, test } from "vitest";
import { runCli, terraformPlan } from "../support/run-cli.js";

const deleted = { actions: ["delete"], before: { id: "db-1", skip_final_snapshot: true }, after: null };
const kept = (id: string) => ({ actions: ["no-op"], before: { id }, after: { id } });

test.each([
  ["the same stack, fixed", { "aws_db_instance.main": kept("db-1"), "aws_vpc.main": kept("vpc-1") }, 0],
  ["another stack", { "aws_sqs_queue.main": kept("queue") }, 2],
  ["another environment", { "aws_db_instance.main": kept("db-2") }, 2],
  ["a stack that shares one resource", { "aws_vpc.main": kept("vpc-1") }, 2],
])("a deletion followed by a plan of %s", (_, second, exit) => {
  const first = terraformPlan({ "aws_db_instance.main": deleted, "aws_vpc.main": kept("vpc-1") });
  expect(runCli(first, terraformPlan(second), "--fail-on", "data-loss").status).toBe(exit);
});

test.each([
  ["longer", { after: { retention_in_days: 400 } }, {}, 0],
  ["sensitive", { after_sensitive: { retention_in_days: true } }, {}, 1],
  ["unknown", { after: {}, after_unknown: { retention_in_days: true } }, {}, 1],
  ["secret by rule", {}, { retention_in_days: "secret" }, 1],
  ["ignored by rule", {}, { retention_in_days: "ignore" }, 1],
])("a log retention that is %s", (_, overrides, rules, exit) => {
  const change = {
    actions: ["update"],
    before: { retention_in_days: 365 },
    after: { retention_in_days: 1 },
    ...overrides,
  };
  expect(
    runCli(
      terraformPlan({ "aws_cloudwatch_log_group.main": change }),
      "--rules",
      { "*": rules },
      "--fail-on",
      "data-loss",
    ).status,
  ).toBe(exit);
});

test.each([
  ["a CloudFormation template", { Resources: { Db: { Type: "AWS::RDS::DBInstance" } } }, 1],
  ["a Terraform state", { lineage: "a", resources: [{ type: "aws_db_instance", instances: [] }] }, 2],
  ["a Resources section", { Db: { Type: "AWS::RDS::DBInstance" } }, 2],
  ["a wrapped state", { state: { lineage: "a", resources: [] } }, 2],
  ["an ARM template", { resources: [{ type: "Microsoft.Sql/servers", apiVersion: "1" }] }, 2],
  ["a Kubernetes list", { items: [{ kind: "PersistentVolumeClaim", apiVersion: "v1" }] }, 2],
  ["one container", { resources: { limits: { cpu: 1 } } }, 0],
])("%s against an empty document", (_, old, exit) => {
  expect(runCli(old, {}, "--fail-on", "delete").status).toBe(exit);
});
