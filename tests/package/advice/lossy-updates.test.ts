// An update that loses data leads with an undo of only the attributes that lose it. Other advice follows.

import { expect, test } from "vitest";
import { type Plan, review, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { planText } from "../../support/plan-text.js";
import { properties, text } from "../../support/rule-inputs.js";
import { reviewScenario, type Values } from "../../support/scenario.js";

const LOSS = "~ backup_retention_period = 14 -> 0";
const DOWNGRADE = '~ engine_version = "15.7" -> "15.4"';
const UNDO = "Set `backup_retention_period = 14`.";

const database = (...lines: string[]): Plan => text("update", lines, "aws_db_instance")();

const primaryFixes = ({ resources }: Plan) =>
  resources[0]?.fixes
    .filter(({ primary }) => primary)
    .map(({ kind, when, summary }) => ({ kind, when, summary }));

const undo = (summary: string) => ({ kind: "keep", when: "if-unintended", summary });

test("the advice on another attribute follows the undo", () => {
  const plan = database(LOSS, DOWNGRADE);

  expect(primaryFixes(plan)).toMatchObject([undo(UNDO), { kind: "ignore", when: "if-unintended" }]);
  expect(toText(plan)).toMatchSnapshot();
  expect(toMarkdown(plan)).toMatchSnapshot();
});

test.each([
  ["a safeguard that is turned on", "~ deletion_protection = false -> true"],
  ["a larger instance", '~ instance_class = "db.t3.small" -> "db.t3.large"'],
  ["the provider's default tags", '~ tags_all = {\n          + "Team" = "data"\n        }'],
  ["an added value", '+ maintenance_window = "mon:00:00-mon:03:00"'],
])("the undo keeps %s", (_, line) => {
  expect(primaryFixes(database(LOSS, line))).toEqual([undo(UNDO)]);
});

test("a longer retention loses nothing, and gets no undo", () => {
  const plan = database("~ backup_retention_period = 7 -> 14", DOWNGRADE);
  expect(primaryFixes(plan)).toMatchObject([{ kind: "ignore" }]);
});

test("a setting in a block gets its undo beside an autoscaled capacity", () => {
  const lines = ["~ read_capacity = 40 -> 5", "~ ttl {", "    ~ enabled = false -> true", "  }"];
  const plan = text("update", lines, "aws_dynamodb_table")();
  expect(primaryFixes(plan)).toMatchObject([undo("Set `enabled = false` in `ttl`."), { kind: "ignore" }]);
});

test("the undo covers every attribute that loses data", () => {
  const lines = [
    '~ description = "a" -> "b"',
    "~ log_retention_hours = 168 -> 24",
    "- log_retention_ms = 904800000 -> null",
  ];
  const plan = text("update", lines, "digitalocean_database_kafka_config")();
  expect(toText(plan)).toMatchSnapshot();
});

test("a spurious change beside the loss is no recommended fix", () => {
  const plan = database(LOSS, '~ maintenance_window = "mon:00:00-mon:03:00" -> "Mon:00:00-Mon:03:00"');
  expect(primaryFixes(plan)).toMatchObject([undo(UNDO), { kind: "keep", when: "if-unintended" }]);
});

test.each<[string, Values]>([
  ["the loss", { retention_period: 24 }],
  ["another attribute", { shard_count: 2 }],
])("drift of %s keeps its reading", (name, stored) => {
  const before = { retention_period: 168, shard_count: 4 };
  const after = { retention_period: 24, shard_count: 2 };
  const plan = reviewScenario({
    type: "aws_kinesis_stream",
    stored: { ...before, ...stored },
    before,
    after,
  });

  const fixes = plan.resources[0]?.fixes.filter(({ primary }) => primary);
  expect(fixes?.map(({ recurring }) => recurring)).toEqual(name === "the loss" ? [true] : [false, true]);
  expect(fixes?.map((fix) => fix.text)).toMatchSnapshot();
});

test("a template's undo names the setting as the template does", () => {
  const old = { MessageRetentionPeriod: 1209600, VisibilityTimeout: 30 };
  const plan = properties("AWS::SQS::Queue", old, { MessageRetentionPeriod: 60, VisibilityTimeout: 90 })();
  expect(primaryFixes(plan)).toEqual([undo("Set `MessageRetentionPeriod = 1209600`.")]);
});

test("a replacement keeps the undo of its forcing attribute", () => {
  const lines = [LOSS, '~ db_name = "shop" -> "store" # forces replacement'];
  const plan = review(planText("replace", lines, "aws_db_instance"), { facts });
  expect(primaryFixes(plan)?.[0]).toEqual(undo('Set `db_name = "shop"`.'));
});

test.each([
  ["an edit", '~ instance_class = "db.t3.small" -> "db.t3.large"'],
  ["a value that is often managed", DOWNGRADE],
])("a loss from an unknown value has the first advice, beside %s", (_, line) => {
  const unknown = "~ backup_retention_period = 14 -> (known after apply)";
  expect(primaryFixes(database(unknown, line))?.[0]).toEqual(primaryFixes(database(unknown))?.[0]);
});

test("a loss without advice leaves that on another attribute to the verbose report", () => {
  const plan = database("~ backup_retention_period = (sensitive value)", DOWNGRADE);

  expect(plan.resources[0]?.impact.dataLoss).not.toBe("no");
  expect(primaryFixes(plan)?.map(({ kind }) => kind)).not.toContain("ignore");
});

test("a review undoes a possible loss before it advises on another attribute", () => {
  const lines = ["~ backup_retention_days = 35 -> 7", '- zone = "1" -> null'];
  const plan = text("update", lines, "azurerm_postgresql_flexible_server")();

  expect(plan.resources[0]?.impact.dataLoss).toBe("possible");
  expect(toMarkdown(plan)).toMatchSnapshot();
});
