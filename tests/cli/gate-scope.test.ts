// --only, --except and the condition `stateful`, and how a report states the gate.

import { describe, expect, test } from "vitest";
import { type Planned, planOf, replaced, updated } from "../support/plans.js";
import { runCliWith } from "../support/run-cli.js";

const rebuilt = (address: string, previous?: string): Planned => ({
  ...replaced(address, "name", '"a"', '"b"'),
  resource: previous === undefined ? {} : { previous_address: JSON.stringify(previous) },
});
const run = (plan: string, args: string[], files: Record<string, string> = {}) =>
  runCliWith({ plan, ...files }, ["plan", ...args]);
const status = (resource: Planned, ...args: string[]) =>
  run(planOf([resource]), ["--fail-on", "destroy", ...args]).status;

const NESTED = 'module.app["eu.1"].module.db[0].t_db.main["x"]';

test.each([
  ["module.app", 1],
  ['module.app["eu.1"]', 1],
  ["module.app.*", 1],
  ["module.app.module.db.t_db.main", 1],
  ['module.app.module.db.t_db.main["x"]', 1],
  ['module.app["us"]', 0],
  ['module.app.module.db.t_db.main["y"]', 0],
  ["module.a", 0],
  ["t_db.main", 1],
  ["module.db", 1],
  ["module.db[0].t_db.main", 1],
  ["module.db.*", 1],
  ["module.db[1]", 0],
  ["db", 0],
  ["main", 0],
  ["module.app.t_db.main", 0],
])("--only %s exits with %d for a resource in two modules", (pattern, expected) => {
  expect(status(rebuilt(NESTED), "--only", pattern)).toBe(expected);
});

test("--only finds no module inside an instance key", () => {
  expect(status(rebuilt('module.app["x.module.db.y"].t_db.main'), "--only", "module.db")).toBe(0);
});

test.each([
  ["--except", "t_db.main*", 1],
  ["--except", "module.db*", 1],
  ["--only", "t_db.*", 1],
  ["--only", "t_d*.*", 1],
  ["--only", "t_.*", 0],
  ["--only", "main.*", 0],
  ["--except", "t_db.*", 1],
])("%s %s exits with %d for a t_db in a module", (option, pattern, expected) => {
  expect(status({ ...rebuilt(NESTED), resource: { type: '"t_db"' } }, option, pattern)).toBe(expected);
});

test.each([
  [["--only", "t_db.old"], 1],
  [["--only", "t_db.new"], 1],
  [["--except", "t_db.new"], 1],
  [["--except", "t_db.old"], 1],
  [["--except", "t_db.old", "--except", "t_db.new"], 0],
  [["--except", "t_db"], 0],
])("%j exits with %d for an object that moves and is replaced", (args, expected) => {
  expect(status(rebuilt("t_db.new", "t_db.old"), ...args)).toBe(expected);
});

describe("an --only that nearly names a failing resource", () => {
  const failing = { ...rebuilt(NESTED), resource: { type: '"t_db"' } };
  const exitOf = (plan: string, pattern: string, ...args: string[]) =>
    run(plan, ["--fail-on", "destroy", "--only", pattern, ...args]).status;

  test.each([
    ["module.ap", 2],
    ["module.dbs", 2],
    ["t_db.mian", 2],
    ["module.apo.*", 0],
    ["module.app.module.lb", 0],
    ["module.app.module.db.t_db.maim", 2],
    ["modula.app", 2],
    ['modules.app["eu.1"]', 2],
    ["module.app.module.db.t_db.mian", 2],
    ["t_dbs", 2],
    ["t_bd.*", 2],
    ["t_lb", 0],
    ["module.web", 0],
  ])("%s exits with %d", (pattern, expected) => expect(exitOf(planOf([failing]), pattern)).toBe(expected));

  test("takes a substituted letter in a longer name for a typo", () => {
    expect(exitOf(planOf([rebuilt("module.orders_db.t_db.main")]), "module.orders-db")).toBe(2);
  });

  test("names the correction, and the exemption that passes", () => {
    const { stderr } = run(planOf([failing]), ["--fail-on", "destroy", "--only", "module.ap"]);
    expect(stderr).toMatch(/Did you mean module\.app\?.* --except/);
    expect(exitOf(planOf([failing]), "module.ap", "--except", "module.app[*].*")).toBe(0);
  });

  test("passes if it names an unchanged resource", () => {
    const unchanged = { address: "module.api.t_db.main", actions: ["no-op"], before: "{}", after: "{}" };
    expect(exitOf(planOf([failing, unchanged]), "module.api")).toBe(0);
  });

  test("passes if the input may omit the resource that it names", () => {
    const text = [
      "Terraform will perform the following actions:",
      "  # module.app.t_db.main will be destroyed",
      '  - resource "t_db" "main" {}',
      "Plan: 0 to add, 0 to change, 1 to destroy.",
    ].join("\n");
    const targeted = planOf([failing]).replace("{", '{"complete": false, ');
    expect([text, targeted].map((plan) => exitOf(plan, "module.api"))).toEqual([0, 0]);
  });

  test("passes if that resource would not fail", () => {
    expect(exitOf(planOf([updated(NESTED, '{"a": 1}', '{"a": 2}')]), "module.ap")).toBe(0);
  });
});

describe("the name that a report prints", () => {
  const resource = (path: string, TableName: string) => ({
    Type: "AWS::DynamoDB::Table",
    Properties: { TableName },
    Metadata: { "aws:cdk:path": `Shop/${path}/Resource` },
  });
  const template = (name: string) =>
    JSON.stringify({
      Resources: {
        StoreCarts1A2B3C4D: resource("Store/Carts", name),
        Jobs5E6F7A8B: resource("Jobs", "jobs"),
      },
    });
  const TEMPLATES = { old: template("a"), new: template("b") };
  const ofTemplates = (...args: string[]) =>
    runCliWith(TEMPLATES, ["old", "new", "--fail-on", "destroy", ...args]).status;

  test.each([
    ["Store/Carts", 1],
    ["Store", 1],
    ["Store/*", 1],
    ["Carts", 1],
    ["Shop/Store/Carts", 1],
    ["Shop/Store/Carts/Resource", 1],
    ["Shop/StoreCarts1A2B3C4D", 1],
    ["Store/Cart", 2],
    ["Jobs", 0],
    ["Other/Store", 0],
  ])("--only %s exits with %d for a construct", (pattern, expected) => {
    expect(ofTemplates("--only", pattern)).toBe(expected);
  });

  test.each([
    ["Orders", 1],
    ["Shop/Orders", 1],
    ["Shop/OrdersA9B65338", 1],
    ["Shop", 2],
    ["Shop/*", 2],
    ["Jobs", 0],
  ])("--only %s exits with %d in cdk diff", (pattern, expected) => {
    const line = "[-] AWS::DynamoDB::Table Orders OrdersA9B65338 destroy";
    const diff = `Stack Shop\nResources\n${line}\n\n✨  Number of stacks with differences: 1\n`;
    expect(run(diff, ["--fail-on", "destroy", "--only", pattern]).status).toBe(expected);
  });

  const type = "aws:dynamodb/table:Table";
  const urn = `urn:pulumi:dev::shop::shop:index:Store$${type}::open-carts`;
  const unchanged = (type: string, name: string) => {
    const state = { urn: `urn:pulumi:dev::shop::${type}::${name}`, type, custom: false };
    return { op: "same", urn: state.urn, oldState: state, newState: state };
  };
  const steps = [
    unchanged("shop:index:Store", "store"),
    unchanged("shop:index:Site", "site"),
    { op: "delete", urn, oldState: { urn, type, custom: true } },
  ];
  const ofPreview = (...args: string[]) =>
    run(JSON.stringify({ steps, changeSummary: { delete: 1, same: 2 } }), ["--fail-on", "destroy", ...args])
      .status;

  test.each([
    ["open-carts", 1],
    ["open-*", 1],
    ["aws:dynamodb:Table open-carts", 1],
    ["store", 1],
    ["site", 0],
    ["carts", 0],
    ["aws:s3:Bucket", 0],
  ])("--only %s exits with %d in Pulumi", (pattern, expected) => {
    expect(ofPreview("--only", pattern)).toBe(expected);
  });

  test("exempts nothing", () => {
    expect([ofTemplates("--except", "Store/Carts"), ofPreview("--except", "open-carts")]).toEqual([1, 1]);
  });
});

describe("--except", () => {
  test.each([
    ["t_task", 0],
    ["t_task.app[0]", 0],
    ["t_task.*", 0],
    ["t_task.app", 1],
    ["t_tas", 1],
  ])("%s exits with %d", (pattern, expected) => {
    expect(status(rebuilt("t_task.app[0]"), "--except", pattern)).toBe(expected);
  });

  test("does not exempt an object that had another type", () => {
    expect(status(rebuilt("t_task.app", "t_db.app"), "--except", "t_task")).toBe(1);
  });

  test("does not excuse unread input", () => {
    const cut = planOf([rebuilt("t_task.app"), rebuilt("t_task.other")]).slice(0, -40);
    expect(run(cut, ["--fail-on", "destroy", "--except", "*"]).status).toBe(2);
  });

  test("requires a gate and a plan", () => {
    expect(run(planOf([]), ["--except", "t"]).status).toBe(2);
    expect(runCliWith({ a: "{}" }, ["a", "a", "--fail-on", "any", "--except", "t"]).status).toBe(2);
  });
});

describe("stateful", () => {
  const database = (actions: string[], settings: object): Planned => ({
    address: "aws_db_instance.main",
    actions,
    before: JSON.stringify({ engine: "mysql", deletion_protection: false, ...settings }),
    ...(actions.includes("delete") && actions.length === 1 ? {} : { after: '{"engine": "postgres"}' }),
  });
  const SNAPSHOT = { skip_final_snapshot: false, final_snapshot_identifier: "last" };
  const cdk = (line: string) =>
    `Stack Shop\nResources\n${line}\n\n✨  Number of stacks with differences: 1\n`;

  test.each<[string, string, dataLoss: number, stateful: number]>([
    ["a replacement with a snapshot", planOf([database(["delete", "create"], SNAPSHOT)]), 0, 1],
    ["a protected deletion", planOf([database(["delete"], { deletion_protection: true })]), 0, 1],
    ["a deletion without a snapshot", planOf([database(["delete"], { skip_final_snapshot: true })]), 1, 1],
    ["an update", planOf([database(["update"], SNAPSHOT)]), 0, 0],
    ["a removed block", planOf([database(["forget"], SNAPSHOT)]), 0, 0],
    ["an unknown type", planOf([rebuilt("acme_thing.a")]), 1, 1],
    ["a stateless type", planOf([rebuilt("aws_iam_role.a")]), 0, 0],
    ["a retained table", cdk("[-] AWS::DynamoDB::Table Orders OrdersA9B65338 orphan"), 0, 1],
    ["a retained role", cdk("[-] AWS::IAM::Role Worker WorkerA9B65338 orphan"), 0, 0],
    ["a list of pairs", '[{"old": {"a": 1}, "new": {"a": 2}}]', 2, 2],
  ])("%s", (_, plan, ...expected) => {
    expect(["data-loss", "stateful"].map((name) => run(plan, ["--fail-on", name]).status)).toEqual(expected);
  });
});

test("a Terraform action fails only --fail-on any, whatever the scope", () => {
  const plan = JSON.stringify({
    ...JSON.parse(planOf([])),
    action_invocations: [{ address: "action.local_command.notify" }],
  });
  const gates = [["any"], ["any", "--except", "*"], ["any", "--only", "t_db"], ["stateful"]];
  expect(gates.map((args) => run(plan, ["--fail-on", ...args]).status)).toEqual([1, 1, 1, 0]);
});

test.each(["12345678", "00123456", "1234e567", "12345e67"])(
  "the deposed key %s is read as written",
  (key) => {
    const entry = (written: string) =>
      `- address: t.db\n  action: delete\n  deposed: ${written}\n  reason: ok\n  until: 2099-01-01\n`;
    const live: Planned = { address: "t.db", actions: ["delete"], before: "{}" };
    const deposed = { ...live, resource: { deposed: JSON.stringify(key) } };
    const statusOf = (...all: Planned[]) =>
      run(planOf(all), ["--fail-on", "destroy", "--allow", "a.yaml"], { "a.yaml": entry(key) }).status;
    expect([statusOf(deposed), statusOf(deposed, live)]).toEqual([0, 1]);
  },
);

describe("the report", () => {
  const entry = { address: "t_db.main", action: "replace", reason: "Upgrade", until: "2099-01-01" };
  const allow = JSON.stringify([
    { ...entry, until: "2020-01-31" },
    { ...entry, stack: "prod/db" },
    { ...entry, address: "t_db.<b>gone</b>" },
  ]);
  const plan = planOf([
    rebuilt("t_db.main"),
    rebuilt("t_task.app"),
    updated("t_db.other", '{"a": 1}', '{"a": 2}'),
  ]);
  const args = [
    "--fail-on",
    "destroy",
    "--only",
    "t_*",
    "--only",
    "module.db",
    "--except",
    "t_task",
    "--allow",
    "allow",
  ];

  test.each([[[]], [["--markdown"]]])(
    "%j states the gate, its exemptions and what has no effect",
    (format) => {
      expect(run(plan, [...args, ...format], { allow })).toMatchSnapshot();
    },
  );

  test("redacts a secret in a pattern", () => {
    const secret = "correct-horse-battery";
    const marked = {
      ...updated("t.key", `{"password": "${secret}"}`, '{"password": "other-value-1"}'),
      change: { before_sensitive: '{"password": true}' },
    };
    const { stdout, stderr } = run(planOf([marked]), ["--fail-on", "any", "--only", `t.user["${secret}"]`]);
    expect(stdout).toContain("--only");
    expect(stdout + stderr).not.toContain(secret);
  });
});
