// The gate fails closed on input that is valid but cannot answer its question.

import { expect, test } from "vitest";
import { planText } from "../support/plan-text.js";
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
  [
    "an ARM template without API versions",
    { contentVersion: "1", resources: [{ type: "Microsoft.Sql/servers" }] },
    2,
  ],
  ["a Pulumi YAML program", { runtime: "yaml", resources: { db: { type: "aws:rds:Instance" } } }, 2],
  ["a Kubernetes list", { items: [{ kind: "PersistentVolumeClaim", apiVersion: "v1" }] }, 2],
  ["one container", { resources: { limits: { cpu: 1 } } }, 0],
])("%s against an empty document", (_, old, exit) => {
  expect(runCli(old, {}, "--fail-on", "delete").status).toBe(exit);
});

const gate = (text: string, failOn: string) => runCli(Buffer.from(text), "--fail-on", failOn).status;

test.each([
  ["ERROR: script returned exit code 137", 2],
  ["Finished: FAILURE", 2],
  ["ERROR: script returned exit code 2\nFinished: FAILURE", 0],
  ['ERROR: build step 1 "terraform" failed: step exited with non-zero status: 1', 2],
  ['ERROR: build step 2 "terraform" failed: step exited with non-zero status: 2', 2],
  ["ERROR: context deadline exceeded", 2],
  ["aws_db_instance.main: Still destroying... [id=db, 10s elapsed]", 2],
  ["aws_db_instance.main: Destruction complete after 3m", 2],
  ["Destroy complete! Resources: 1 destroyed.", 2],
  ["Apply complete! Resources: 0 added, 1 changed, 1 destroyed.", 2],
  [
    `demo_thing.main: Modifying... [id=a]
demo_thing.main: Still modifying... [id=a, 10s elapsed]
demo_thing.main: Still modifying... [id=a, 20s elapsed]
demo_thing.main: Modifications complete after 21s [id=a]

Apply complete! Resources: 0 added, 1 changed, 0 destroyed.`,
    0,
  ],
])("an update followed by %j", (log, exit) => {
  const change = { actions: ["update"], before: { size: 1 }, after: { size: 2 } };
  const plans = [
    planText("update", ["~ size = 1 -> 2"]),
    JSON.stringify(terraformPlan({ "demo_thing.main": change })),
  ];
  expect(plans.map((plan) => gate(`${plan}\n${log}\n`, "delete"))).toEqual([exit, exit]);
});

test.each([
  [0, 0],
  [1, 2],
])("a message stream without changes that destroys %d", (count, exit) => {
  const summaries = [
    "Plan: 0 to add, 0 to change, 0 to destroy.",
    `Apply complete! Resources: 0 added, 0 changed, ${count} destroyed.`,
  ].map((message) => ({ "@message": message, type: "change_summary" }));
  const lines = [{ type: "version" }, ...summaries].map((message) =>
    JSON.stringify({ "@level": "info", ...message }),
  );
  expect(gate(lines.join("\n"), "delete")).toBe(exit);
});

test("a duplicate key cannot hide a deletion", () => {
  const plan = JSON.stringify(terraformPlan({ "aws_db_instance.main": deleted }));
  expect(gate(plan.replace(/\}$/, ',"resource_changes":[]}'), "any")).toBe(2);
  expect(gate(plan.replace('["delete"]', '["delete"],"actions":["no-op"]'), "any")).toBe(2);
});

test.each([
  ["", 1],
  ["[diff: ~retentionInD", 1],
  ["[diff: ~kmsKeyId,...]", 1],
  ["[diff: ~tags]", 0],
])("a Pulumi update row with the info %j", (info, exit) => {
  const preview = `Previewing update (dev):
     Type                        Name     Plan    Info
     pulumi:pulumi:Stack         app-dev
 ~   └─ aws:cloudwatch:LogGroup  logs     update  ${info}

Resources:
    ~ 1 to update
    1 unchanged
`;
  const { status, stdout } = runCli(Buffer.from(preview), "--fail-on", "data-loss");
  expect(status).toBe(exit);
  expect(stdout).not.toMatch(/retentionInD(?!…)/);
});

test.each([
  [{ netwrok: "immutable" }, "replace", 2],
  [{ netwrok: "immutable" }, "delete", 0],
  [{ netwrok: "immutable", network: "mutable" }, "replace", 0],
])("a changed network under the rules %j and --fail-on %s", (rules, failOn, exit) => {
  const [old, now] = [{ network: "a" }, { network: "b" }];
  const flags = ["--rules", { "*": rules }, "--fail-on", failOn];
  expect(runCli(old, now, ...flags).status).toBe(exit);
  expect(runCli([{ address: "a", old, new: now }], ...flags).status).toBe(exit);
});
