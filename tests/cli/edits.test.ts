// Changed keys, naming modules and insertions, and the moves that must not be recommended.

import { describe, expect, test } from "vitest";
import { review, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { readPlan } from "../support/corpus.js";
import { runCli } from "../support/run-cli.js";

const planOf = (name: string) => JSON.parse(String(readPlan(`moves/${name}.json`)));

test.each([
  ["key-in-names", { kind: "key", old: '"scan"', new: '"antivirus"' }],
  ["removed-module", { kind: "module-removal", old: 'module.worker["scanner"]' }],
  ["label-module", { kind: "value", sources: [{ block: "module.label", name: "app" }] }],
  ["dependent-by-name", { kind: "value", sources: [{ name: "var.app" }] }],
  ["one-list-two-blocks", { kind: "removal", sources: [{ name: "local.members" }] }],
  [
    "inserted",
    {
      kind: "insertion",
      inserted: [
        {
          resource: 0,
          securityChanges: expect.arrayContaining([expect.objectContaining({ grants: ["0.0.0.0/0"] })]),
        },
      ],
      shifted: [
        { from: 0, to: 1 },
        { from: 1, to: 2 },
      ],
    },
  ],
  ["azure-successor", { kind: "rename" }],
  ["auto-name", { kind: "rename" }],
])("%s has one cause", (name, cause) => {
  const report = review(planOf(name), { facts });
  expect(report.causes).toMatchObject([cause]);
  expect(toText(report)).toMatchSnapshot();
});

test("--emit moves withholds a dependent with its parent, and names both", () => {
  const { stdout } = runCli(planOf("emit-orphans"), "--emit", "moves");
  expect(stdout).not.toContain("moved {");
  expect(stdout).toMatchSnapshot();
});

test("a database on another server has no successor", () => {
  const plan = planOf("azure-successor");
  plan.resource_changes[1].change.after.server_id += "-2";
  expect(review(plan, { facts }).resources.some(({ avoidedByMoves }) => avoidedByMoves)).toBe(false);
});

test("a sensitive value of an inserted element stays masked", () => {
  const plan = planOf("inserted");
  Object.assign(plan.resource_changes[0].change, { after_sensitive: { description: true } });
  const report = review(plan, { facts });
  expect(report.causes[0]?.inserted).toHaveLength(1);
  expect(JSON.stringify(report) + toText(report)).not.toContain("desktop");
});

describe("a deletion and a creation", () => {
  const moved = (from: string, to: string, before: object, after = before) => [
    {
      address: from,
      change: { actions: ["delete"], before: { id: `id of ${from}`, ...before }, after: null },
    },
    { address: to, change: { actions: ["create"], before: null, after, after_unknown: { id: true } } },
  ];
  const reviewed = (...changes: object[][]) =>
    review({ format_version: "1.2", resource_changes: changes.flat() }, { facts });

  test.each([
    ['aws_iam_access_key.ci["2025"]', 'aws_iam_access_key.ci["2026"]', false],
    ["aws_iam_access_key.v1", "aws_iam_access_key.v2", false],
    ['module.ci["a"].aws_iam_access_key.this', 'module.ci["b"].aws_iam_access_key.this', false],
    ["module.ci.aws_iam_access_key.this", "module.deploy.aws_iam_access_key.this", true],
    ["aws_iam_access_key.ci[0]", 'aws_iam_access_key.ci["main"]', true],
  ])("of %s and %s is a recommended move: %s", (from, to, isMoved) => {
    expect(reviewed(moved(from, to, { user: "deploy-bot" })).resources[0]?.avoidedByMoves).toBe(isMoved);
  });

  test.each([
    ["a", "b", true],
    ["2025", "2026", false],
  ])("of the module instances %j and %j moves a credential with its user: %s", (from, to, isMoved) => {
    const both = (name: string, values: object) =>
      moved(`module.ci["${from}"].${name}`, `module.ci["${to}"].${name}`, values);
    const { resources } = reviewed(
      both("aws_iam_user.this", { name: "deploy-bot" }),
      both("aws_iam_access_key.this", { user: "deploy-bot" }),
    );
    expect(resources.map(({ avoidedByMoves }) => avoidedByMoves)).toEqual([isMoved, false, isMoved, false]);
    expect(resources[0]?.fixes[0]?.snippets[0]?.code).toContain(`module.ci["${to}"]`);
  });

  const policy = (first: string, second: string) =>
    JSON.stringify({
      Statement: [
        { Effect: first, Action: "sqs:SendMessage" },
        { Effect: second, Action: "sqs:PurgeQueue" },
      ],
    });

  test.each([
    ["a removed tag", { tags: { Owner: "web" } }, { tags: null }, '{"Owner": "web"} -> null'],
    ["swapped effects", { policy: policy("Allow", "Deny") }, { policy: policy("Deny", "Allow") }, "Effect"],
  ])("with %s leaves a real change", (_, before, after, shown) => {
    const report = reviewed(
      moved(
        "aws_sqs_queue.a",
        "aws_sqs_queue.b",
        { name: "orders", ...before },
        { name: "orders", ...after },
      ),
    );
    expect(report.resources[0]).toMatchObject({ avoidedByMoves: true, reallyChanges: "yes" });
    expect(toText(report)).toContain(shown);
  });
});
