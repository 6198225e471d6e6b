// --emit moves. scripts/real-tools/terraform/situations.mjs checks the blocks with real Terraform.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readPlan } from "../support/corpus.js";
import { recorded } from "../support/plan-text.js";
import { type Planned, planOf } from "../support/plans.js";
import { runCliWith } from "../support/run-cli.js";

type Move = [from: string, to: string];

const BLOCK = /\nmoved \{\n {2}from = (.+)\n {2}to {3}= (.+)\n\}\n/g;

function emit(plan: string | Uint8Array, ...flags: string[]) {
  const { status, stdout, stderr } = runCliWith({ plan }, ["plan", "--emit", "moves", ...flags]);
  expect(stdout.replace(BLOCK, "")).toBe("");
  const moves = [...stdout.matchAll(BLOCK)].map(([, from, to]) => [from, to]);
  const reasons = stderr.match(/(?<=left out because ).*(?=:$)/gm) ?? [];
  return { status, moves, reasons, stderr };
}

const typeOf = (address: string) => ({
  type: JSON.stringify(address.replace(/\[".*?"\]|module\.\w+/g, "").match(/[a-z]\w+/)?.[0]),
});
const planned = (address: string, action: string, before: object | null, after: object | null): Planned => ({
  address,
  actions: [action],
  before: JSON.stringify(before),
  after: JSON.stringify(after),
  resource: typeOf(address),
});
const deleted = (address: string, values: object) => planned(address, "delete", values, null);
const created = (address: string, values: object) => planned(address, "create", null, values);
const unchanged = (address: string) => planned(address, "no-op", { size: "s" }, { size: "s" });

/** Matched by an equal value. */
const likely = (from: string, to: string, label = "orders-label") => [
  deleted(from, { id: "1", label }),
  created(to, { label }),
];
/** Matched by its cloud identifier. */
const certain = (from: string, to: string, name = "orders-name") => [
  deleted(from, { id: name, name }),
  created(to, { name }),
];

const RENAME = planOf(certain("demo_a.old", "demo_a.new"));
const TEXT = `Terraform will perform the following actions:

  # module.a.demo_a.x will be destroyed
  - resource "demo_a" "x" {
      - id   = "orders-name" -> null
      - name = "orders-name" -> null
    }

  # module.b.demo_a.x will be created
  + resource "demo_a" "x" {
      + id   = (known after apply)
      + name = "orders-name"
    }

Plan: 1 to add, 0 to change, 1 to destroy.
`;
const withFields = (plan: string, fields: object) => JSON.stringify({ ...JSON.parse(plan), ...fields });

describe("recorded AWS plans", () => {
  const MOVES: Record<string, Move[]> = {
    "d-bucket-renamed-in-code.json": [
      ["aws_s3_bucket.data", "aws_s3_bucket.uploads"],
      ["aws_s3_bucket_versioning.data", "aws_s3_bucket_versioning.uploads"],
    ],
    "d-count-to-for-each.json": [
      ["terraform_data.subnet[0]", 'terraform_data.subnet["a"]'],
      ["terraform_data.subnet[1]", 'terraform_data.subnet["b"]'],
    ],
    "d-module-renamed.json": [["module.storage", "module.assets"]],
    "d-moved-into-module.json": [["aws_security_group.web", "module.firewall.aws_security_group.web"]],
    "d-renamed-and-changed-without-moved.json": [
      ["aws_cloudwatch_log_group.old", "aws_cloudwatch_log_group.new"],
    ],
  };
  const REASONS: Record<string, string[]> = {
    "d-resource-type-changed.json": ["a type change needs `removed` and `import` blocks"],
    "d-subnet-removed-from-middle.json": ["shifted indexes need `for_each` first"],
  };
  const truth: { plan: string; fix: string | null }[] = JSON.parse(
    readFileSync(new URL("../corpus/terraform-aws/truth.json", import.meta.url), "utf8"),
  );

  test.each([...new Set(truth.map(({ plan }) => plan))])("%s", (name) => {
    const result = emit(readPlan(`terraform-aws/${name}`));
    expect(result).toMatchObject({ status: 0, moves: MOVES[name] ?? [], reasons: REASONS[name] ?? [] });
    const fixes = truth.filter(({ plan }) => plan === name).map(({ fix }) => fix ?? "");
    for (const [, from, to] of fixes.join("\n").matchAll(/^moved \{ from = (\S+), to = (\S+) \}/gm))
      expect(result.moves).toContainEqual([from, to]);
  });

  test("standard error names the attributes that still change", () => {
    const { stderr } = emit(readPlan("terraform-aws/d-renamed-and-changed-without-moved.json"));
    expect(stderr).toMatchSnapshot();
  });
});

test.each<[name: string, changes: Planned[], moves: Move[]]>([
  ["no renames", [unchanged("demo_a.x")], []],
  [
    "a whole resource, once",
    [...likely("demo_a.x[0]", "demo_a.y[0]"), ...likely("demo_a.x[1]", "demo_a.y[1]", "other-label")],
    [["demo_a.x", "demo_a.y"]],
  ],
  [
    "an instance, if the target resource exists",
    [...likely("demo_a.x[0]", "demo_a.y[0]"), unchanged("demo_a.y[1]")],
    [["demo_a.x[0]", "demo_a.y[0]"]],
  ],
  [
    "resources, if two modules merge",
    [
      ...likely("module.a.demo_a.x", "module.c.demo_a.x"),
      ...likely("module.b.demo_b.x", "module.c.demo_b.x"),
    ],
    [
      ["module.a.demo_a.x", "module.c.demo_a.x"],
      ["module.b.demo_b.x", "module.c.demo_b.x"],
    ],
  ],
  [
    "similar modules that a cloud identifier tells apart",
    ["a", "b"].flatMap((name) => [
      ...certain(`module.${name}.demo_a.x`, `module.${name}2.demo_a.x`, `bucket-${name}`),
      ...likely(`module.${name}.demo_b.x`, `module.${name}2.demo_b.x`),
    ]),
    [
      ["module.a", "module.a2"],
      ["module.b", "module.b2"],
    ],
  ],
  [
    "a stateful resource with the same identifier",
    certain("aws_ebs_volume.x", "aws_ebs_volume.y"),
    [["aws_ebs_volume.x", "aws_ebs_volume.y"]],
  ],
  [
    "the implied move that a block would disable",
    [
      { ...unchanged("demo_a.x"), resource: { previous_address: '"demo_a.x[0]"' } },
      ...likely("demo_a.x[1]", "demo_a.y"),
    ],
    [
      ["demo_a.x[0]", "demo_a.x"],
      ["demo_a.x[1]", "demo_a.y"],
    ],
  ],
])("prints %s", (_, changes, moves) => {
  for (const ordered of [changes, [...changes].reverse()])
    expect(emit(planOf(ordered))).toMatchObject({ status: 0, moves, reasons: [] });
});

test.each([
  [String.raw`"a\"b\\c\n"`, String.raw`"a\"b\\c\n"`],
  ['"$$\u007ba} %%{b}"', '"$$\u007ba} %%{b}"'],
  ['"$\u007ba} %{b}"', '"$$\u007ba} %%{b}"'],
  ['"##[error]x"', String.raw`"##\u005berror]x"`],
  ['"\u202e\u2028"', String.raw`"\u202e\u2028"`],
  [String.raw`"\U000e0041"`, String.raw`"\U000e0041"`],
  ['"*.example.test"', '"*.example.test"'],
])("the key %j is written as %s", (key, written) => {
  const { moves, stderr } = emit(planOf(likely("demo_a.x[0]", `demo_a.x[${key}]`)));
  expect(moves).toEqual([["demo_a.x[0]", `demo_a.x[${written}]`]]);
  expect(stderr).not.toMatch(/##\[|\u202e/);
});

test("text hides unchanged resources, so it never moves a whole module", () => {
  expect(emit(TEXT).moves).toEqual([["module.a.demo_a.x", "module.b.demo_a.x"]]);
});

describe("leaves out", () => {
  const SECRET = "hunter2-canary";
  const withFirst = ([first, ...others]: Planned[], resource: Record<string, string>): Planned[] =>
    first ? [{ ...first, resource: { ...first.resource, ...resource } }, ...others] : [];
  const remote = {
    root_module: {
      module_calls: { m: { source: "acme/m/aws", module: { resources: [{ address: "demo_a.x" }] } } },
    },
  };
  const IN_REMOTE = planOf(certain("module.m.demo_a.x[0]", 'module.m.demo_a.x["a"]'), {
    configuration: JSON.stringify(remote),
  });

  test.each<[name: string, plan: string, reason: RegExp]>([
    ["a tie", planOf([...likely("demo_a.a", "demo_a.c"), ...likely("demo_a.b", "demo_a.d")]), /ambiguous/],
    [
      "a tie between modules",
      planOf([
        ...likely("module.a.demo_a.x", "module.c.demo_a.x"),
        ...likely("module.b.demo_a.x", "module.d.demo_a.x"),
      ]),
      /ambiguous/,
    ],
    [
      "a stateful resource with only equal values",
      planOf(likely("aws_ebs_volume.x", "aws_ebs_volume.y")),
      /hold data/,
    ],
    [
      "a sensitive key",
      planOf([
        ...certain("demo_a.x[0]", `demo_a.x["${SECRET}"]`),
        { ...created("demo_b.x", { password: SECRET }), change: { after_sensitive: '{"password": true}' } },
      ]),
      /redacted/,
    ],
    ["values that CI masked", TEXT.replaceAll("orders-name", "orders-***"), /values are masked/],
    ["a key that CI masked", planOf(certain("demo_a.x[0]", 'demo_a.x["***"]')), /redacted/],
    ["code in an address", planOf(certain("demo_a.x", "demo_a.y\n}\nlocals {")), /malformed/],
    ["an invalid escape", planOf(certain("demo_a.x[0]", String.raw`demo_a.x["\q"]`)), /malformed/],
    [
      "the target of another block",
      planOf(withFirst(certain("demo_a.typo", "demo_a.y"), { previous_address: '"demo_a.x"' })),
      /already moved/,
    ],
    [
      "a target that is in state",
      planOf(certain("demo_a.x", "demo_a.y"), { drift: [deleted("demo_a.y", { id: "2" })] }),
      /already in state/,
    ],
    [
      "a source that is still declared",
      planOf(
        withFirst(certain("demo_a.x", "demo_a.y"), { action_reason: '"delete_because_wrong_repetition"' }),
      ),
      /still in the configuration/,
    ],
    ["a rename in Terraform 1.0", withFields(RENAME, { terraform_version: "1.0.11" }), /1\.1 or later/],
    [
      "a remote module in Terraform 1.2",
      withFields(IN_REMOTE, { terraform_version: "1.2.9" }),
      /remote module/,
    ],
  ])("%s", (_, plan, reason) => {
    const result = emit(plan);
    expect(result).toMatchObject({ status: 0, moves: [], reasons: [expect.stringMatching(reason)] });
    expect(result.stderr).not.toContain(SECRET);
  });

  test("a module that is only half equal, and says which half differs", () => {
    const plan = planOf([
      ...likely("module.a.demo_a.x", "module.b.demo_a.x"),
      deleted("module.a.demo_b.x", { label: "first" }),
      created("module.b.demo_b.x", { label: "second" }),
    ]);
    const reasons = [/^other resources/, /^some values/].map((reason) => expect.stringMatching(reason));
    expect(emit(plan)).toMatchObject({ status: 0, moves: [], reasons });
  });

  test("only the doubtful part of a plan, and lists all of it with --verbose", () => {
    const volumes = Array.from({ length: 25 }, (_, index) =>
      likely(`aws_ebs_volume.x[${index}]`, `aws_ebs_volume.y[${index}]`, `label-${index}`),
    );
    const plan = planOf([...certain("demo_a.x", "demo_a.y"), ...volumes.flat()]);
    expect(emit(plan).moves).toEqual([["demo_a.x", "demo_a.y"]]);
    expect([emit(plan), emit(plan, "-v")].map(({ stderr }) => stderr.match(/ -> /g)?.length)).toEqual([
      20, 25,
    ]);
  });
});

describe("exits with 2 and prints no blocks for", () => {
  test.each<[name: string, input: string, message: RegExp]>([
    ["empty input", "", /complete, valid input/],
    ["prose", "hello", /complete, valid input/],
    ["truncated JSON", RENAME.slice(0, -20), /complete, valid input/],
    ["truncated text", TEXT.slice(0, TEXT.indexOf("Plan:")), /complete, valid input/],
    ["a failed plan", withFields(RENAME, { errored: true }), /complete, valid input/],
    ["an unknown version", withFields(RENAME, { format_version: "9.0" }), /complete, valid input/],
    ["a partial plan", withFields(RENAME, { complete: false }), /-target/],
    ["targeted text", recorded("warning-target--tf1.15.5"), /-target/],
    ["two plans in one log", `${RENAME}\n${planOf(certain("demo_b.x", "demo_b.y"))}`, /one stack/],
    ["a message stream", recorded("stream/moved--tf1.15.5"), /unapplied Terraform/],
    ["a Pulumi preview", '{"steps": [], "changeSummary": {"same": 1}}', /unapplied Terraform/],
  ])("%s", (_, input, message) => {
    expect(emit(input)).toMatchObject({ status: 2, moves: [], stderr: expect.stringMatching(message) });
  });

  test.each<[flags: string, message: RegExp]>([
    ["--json", /cannot be used with --json/],
    ["--markdown", /cannot be used with --markdown/],
    ["--fail-on=delete", /cannot be used with --fail-on/],
    ["--emit=imports", /must be one of: moves/],
    ["--expect-stacks=2", /expected 2 stacks/i],
    ["plan", /one plan, not OLD and NEW/],
  ])("%s", (flag, message) => {
    expect(emit(RENAME, flag)).toMatchObject({
      status: 2,
      moves: [],
      stderr: expect.stringMatching(message),
    });
  });

  test("a directory with several plans, but not with one", () => {
    const run = (files: Record<string, string>) => runCliWith(files, ["plans", "--emit", "moves"]);
    expect(run({ "plans/a.json": RENAME, "plans/b.json": RENAME })).toMatchObject({ status: 2, stdout: "" });
    expect(run({ "plans/a.json": RENAME })).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(BLOCK),
    });
  });
});
