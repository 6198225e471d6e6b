// The CLI's outputs, options and gates.

import { execFileSync, spawn, spawnSync } from "node:child_process";
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import type { PlainReport } from "whyreplace";
import { HOSTILE } from "../support/harmless.js";
import { packed } from "../support/packed.js";
import { planOf, replaced, updated } from "../support/plans.js";
import { type CliOptions, runCliIn } from "../support/run-cli.js";

const archive = packed();
const { folder } = archive;
const home = join(folder, "node_modules", "whyreplace");
const { bin } = JSON.parse(readFileSync(join(home, "package.json"), "utf8")) as {
  bin: { whyreplace: string };
};
const program = join(home, bin.whyreplace);

beforeAll(() => {
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
});

const PLAN = planOf(
  [
    { address: "db.same", actions: ["no-op"], before: '{"a": 1}', after: '{"a": 1}' },
    updated("db.changed", '{"a": 1}', '{"a": 2}'),
    replaced("db.main", "size", '"5"', "5"),
    { address: "db.made", actions: ["create"], after: '{"a": 1}' },
  ],
  {
    drift: [updated("db.main", '{"tags": {}}', '{"tags": {"a": 1}}')],
    outputs: [{ address: "url", actions: ["update"], before: '"x"', after: '"y"' }],
  },
);

/** A Pulumi stack with one bucket. */
const stackOf = (acl: string) =>
  JSON.stringify({
    version: 3,
    deployment: {
      resources: [{ urn: "urn:pulumi:dev::shop::b:Bucket::logs", type: "b:Bucket", inputs: { acl } }],
    },
  });

const FILES = {
  "stack-old.json": stackOf("private"),
  "stack-new.json": stackOf("public"),
  "plan.json": PLAN,
  "later.json": planOf([
    updated("db.same", '{"a": 1}', '{"a": 2}'),
    replaced("db.changed", "a", "1", "2"),
    { address: "db.main", actions: ["no-op"], before: "{}", after: "{}" },
  ]),
  "failed.json": '{"format_version": "1.2", "errored": true, "resource_changes": []}',
  "calm.json": planOf([{ address: "db.same", actions: ["no-op"], before: "{}", after: "{}" }]),
  "gone.json": planOf([{ address: "db.gone", actions: ["delete"], before: "{}" }]),
  "table.json": planOf([replaced("aws_dynamodb_table.main", "size", '"5"', "5")]),
  "bucket.json": planOf([
    { address: "aws_s3_bucket.a", actions: ["delete"], before: '{"force_destroy": false}' },
  ]),
  "unknown.json": planOf([
    {
      ...replaced("db.open", "size", '"5"', "null"),
      change: { replace_paths: '[["size"]]', after_unknown: '{"size": true}' },
    },
  ]),
  "old.json": '{"a": "1", "b": 9007199254740993}',
  "new.json": '{"a": 1, "b": 9007199254740993}',
  "null.json": '{"a": null}',
  "answer.json": '{"changes": "DIFF_NONE"}',
  "remote.json": '{"a": "2", "b": 9007199254740993}',
  "broken.json": '{"password": "hunter2", "a": [',
  "state.json": '{"version": 4, "lineage": "x", "resources": [], "outputs": {"p": "hunter2"}}',
  "any-integer.json": '{"*": {"size": "integer"}}',
  "integer.json": '{"db": {"size": "integer"}}',
  "immutable.json": '{"*": {"a": "immutable"}}',
  "typed.json": '{"database": {"a": "immutable"}}',
  "mutable.json": '{"*": {"a": ["mutable", "integer"], "__proto__": "trim"}}',
  "types.json": '{"x": {"a": "immutable"}, "y": {"b": "trim"}}',
  "typo.json": '{"*": {"a": "imutable"}}',
  "rules.txt": "hunter2: [",
  "resources.yml":
    "resources:\n  jobs:\n    odd: 1\n    recreate_on_changes:\n      - field: a\n        reason: immutable\n",
};

function run(args: readonly string[], options: CliOptions = {}, cwd = folder) {
  const { stdout, stderr, status } = runCliIn(cwd, args, options);
  return { out: stdout, error: stderr, code: status };
}

/** Runs the packed CLI in a new process. */
const runProgram = (args: readonly string[], input = ""): string =>
  execFileSync(process.execPath, [program, ...args], { cwd: folder, input, encoding: "utf8", env: {} });

/** The text with each of its lines whole again. */
function unwrapped(out: string): string {
  const indent = (line: string) => line.length - line.trimStart().length;
  let last = "";
  const parts = out.split("\n").map((line) => {
    const goesOn = indent(line) === indent(last) + 2 && /^\s*[^±~!→\s-]/.test(line);
    if (!goesOn) last = line;
    return goesOn ? ` ${line.trimStart()}` : `\n${line}`;
  });
  return parts.join("").slice(1);
}

test("the bin entry is an executable script", () => {
  expect(readFileSync(program, "utf8").split("\n")[0]).toBe("#!/usr/bin/env node");
  expect(statSync(program).isFile()).toBe(true);
});

describe("as text", () => {
  test("a plan", () => {
    const { out, error, code } = run(["plan.json"]);
    expect([error, code]).toEqual(["", 0]);
    expect(out).toMatchSnapshot();
  });

  test("lines fit in 80 columns unless one word is longer", () => {
    const { out } = run(["plan.json"]);
    expect(Math.max(...out.split("\n").map(({ length }) => length))).toBeLessThanOrEqual(80);
  });

  test("a long plan is truncated, and the rest is counted", () => {
    const many = Array.from({ length: 300 }, (_, at) => replaced(`db.a${at}`, `p${at}`, `"${at}"`, `${at}`));
    const { out } = run(["-"], { input: planOf(many) });
    expect(out.match(/^-\/\+ /gm)).toHaveLength(100);
    expect(out).toMatch(/^Plan: 300 to replace.*Not shown: 200 .*--verbose/s);
  });

  test("rules do not change planned actions", () => {
    const [first] = run(["plan.json"]).out.split("\n\n");
    expect(run(["plan.json", "--rules", "integer.json"]).out.split("\n\n")[0]).toBe(first);
  });

  test("two documents", () => {
    const { out, error, code } = run(["old.json", "new.json", "--rules", "immutable.json"]);
    expect([error, code]).toEqual(["", 0]);
    expect(out).toMatchSnapshot();
  });

  test.each<[options: string[], expected: string]>([
    [["--rules", "types.json"], "As written: UPDATE OR REPLACE"],
    [["--rules", "types.json", "--type", "x"], "As written: REPLACE"],
    [["--remote", "remote.json"], 'Remote: "2"'],
    [["--ignore-changes", "a"], "As written: NO CHANGE"],
    [["--provider-diff", "answer.json"], "warning: answer.json: Diff "],
    [["--update-outputs", "remote.json"], "warning: remote.json: Update returned"],
  ])("two documents with %j", (options, expected) => {
    expect(unwrapped(run(["old.json", "new.json", ...options]).out)).toContain(expected);
  });

  test("state-only keys are not in the configuration", () => {
    const { out } = run(["old.json", "null.json", "--old-is", "state"]);
    expect(unwrapped(out)).toContain("1 not in the configuration");
  });

  test("the Pulumi dialect treats null as missing", () => {
    const verdict = (...options: string[]) => run(["-", "null.json", ...options], { input: "{}" }).out;
    expect(verdict()).toContain("Verdict: UPDATE OR REPLACE");
    expect(verdict("--dialect", "json")).toContain("Verdict: UPDATE OR REPLACE");
    expect(verdict("--dialect", "pulumi")).toContain("As written: NO CHANGE");
  });

  test("diagnostics come last, errors first, with the names of files", () => {
    const plan = planOf([updated("db.a", "{}", "{}"), { address: "db.b", actions: ["dance"], after: "1" }]);
    const { out } = run(["-", "--rules", "immutable.json", "--rules", "integer.json"], { input: plan });
    const said = out.split("\n").filter((line) => /^(?:error|warning|note): /.test(line));
    expect(said.map((line) => line.split(" `")[0])).toEqual([
      expect.stringMatching(/^error: standard input, line 1, column \d+:$/),
      "note: standard input: the plan updates",
    ]);
  });
});

describe("input sources", () => {
  test.each<[name: string, args: string[], input: string]>([
    ["a file", ["plan.json"], ""],
    ["-", ["-"], PLAN],
    ["what is piped in, without any name", [], PLAN],
    ["what a build log has around it", ["-"], `Running...\n${PLAN}\nDone.\n`],
  ])("a plan from %s", (_, args, input) => {
    expect(run([...args, "--json"], { input }).out).toContain('"format": "terraform-plan"');
  });

  test.each<[args: string[], file: keyof typeof FILES]>([
    [["-", "new.json"], "old.json"],
    [["old.json", "-"], "new.json"],
  ])("one of two documents from standard input: %j", (args, file) => {
    expect(run(args, { input: FILES[file] }).out).toBe(run(["old.json", "new.json"]).out);
  });
});

describe("two exports of a stack", () => {
  test("are a plan", () => {
    const { out, code } = run(["stack-old.json", "stack-new.json", "--json"]);
    expect([JSON.parse(out), code]).toMatchObject([
      { format: "pulumi-export", resources: [{ findings: [{ path: "acl" }] }] },
      0,
    ]);
  });

  test("are reported in the past tense", () => {
    const { out } = run(["stack-old.json", "stack-new.json"]);
    expect(out).toMatch(/^Changes: 1 updated\..*~ acl = /s);
    expect(out).not.toMatch(/will|→ [A-Z]/);
  });

  test("reject single-resource options", () => {
    const { error, code } = run(["stack-old.json", "stack-new.json", "--type", "b:Bucket"]);
    expect(error).toMatch(/--type .* two states/);
    expect(code).toBe(2);
  });
});

describe("two plans", () => {
  const plans = ["plan.json", "later.json"];

  test("report the outcome of each destructive change, and new ones", () => {
    const { out, error, code } = run(plans);
    expect([error, code]).toEqual(["", 0]);
    expect(out).toMatchSnapshot();
  });

  test("match the API's JSON and Markdown", async () => {
    const { comparePlans, init, plansToMarkdown, review } = await archive.load();
    await init();
    const expected = comparePlans(review(PLAN), review(FILES["later.json"]));
    expect(run([...plans, "--json"]).out).toBe(`${JSON.stringify(expected, null, 2)}\n`);
    expect(run([...plans, "--markdown"]).out).toBe(plansToMarkdown(expected));
  });

  test.each<[args: string[], code: number, said: string]>([
    [["plan.json", "calm.json", "--fail-on", "any"], 2, "does not account for: replace db.main"],
    [[...plans, "--fail-on", "replace"], 1, "error: --fail-on replace matched: replace db.changed.\n"],
    [[...plans, "--fail-on", "replace", "--only", "db.main"], 0, ""],
    [["failed.json", "calm.json", "--fail-on", "any"], 2, "not two complete plans"],
    [["calm.json", "failed.json", "--fail-on", "any"], 2, "error: failed.json, line 1, column "],
  ])("%j exits with %d", (args, code, said) => {
    const result = run(args);
    expect(result.error).toContain(said);
    expect(result.code).toBe(code);
    expect(result.out).not.toBe("");
  });

  test("reject single-resource options", () => {
    const { error, code } = run([...plans, "--type", "db"]);
    expect(error).toMatch(/--type .* two plans/);
    expect(code).toBe(2);
  });

  test.each(["state.json", "old.json", "broken.json"])("are rejected if one is %s", (file) => {
    for (const args of [
      ["plan.json", file],
      [file, "plan.json"],
    ]) {
      const { out, error, code } = run(args);
      expect([out, code]).toEqual(["", 2]);
      expect(error).toMatch(new RegExp(`^whyreplace: error: ${file}`));
    }
  });

  test("are not detected in resources with a log-like property", () => {
    const side = (size: number) => JSON.stringify({ call: { method: "GET", request: { size } } });
    writeFileSync(join(folder, "call.json"), side(1));
    expect(run(["call.json", "-"], { input: side(2) }).out).toContain("Verdict: UPDATE OR REPLACE");
  });
});

describe("--json", () => {
  test("is the whole report, findings included, and the same every time", () => {
    const [first, second] = [run(["plan.json", "--json"]), runProgram(["--json"], PLAN)];
    expect(first.out).toBe(second);
    const report = JSON.parse(first.out) as PlainReport;
    expect(report).toMatchObject({
      schema: 2,
      format: "terraform-plan",
      summary: { resources: 4 },
      resources: [
        {},
        {},
        { address: "db.main", findings: [{ path: "size", suggestion: { rule: ["integer"] } }] },
        {},
      ],
      drift: [{ address: "db.main" }],
      outputs: [{ address: "url" }],
      diagnostics: [],
    });
  });

  test.each(["plan.json", "calm.json", "state.json"] as const)("%s matches JSON.stringify", async (file) => {
    const { init, review } = await archive.load();
    await init();
    expect(run([file, "--json"]).out).toBe(`${JSON.stringify(review(FILES[file]), null, 2)}\n`);
  });

  test("numbers keep their spelling", () => {
    const { out } = run(["old.json", "-", "--json"], { input: '{"a": "1", "b": 9007199254740992}' });
    expect(out).toContain('"text": "9007199254740993"');
  });
});

test("--markdown matches toMarkdown, apart from the hint that names a flag", async () => {
  const { init, review, toMarkdown } = await archive.load();
  await init();
  const hint = " Run whyreplace with `--verbose` for details.";
  expect(run(["plan.json", "--markdown"]).out.replace(hint, "")).toBe(toMarkdown(review(PLAN)));
});

describe("--rules", () => {
  const verdict = (...files: string[]) => {
    const rules = files.flatMap((file) => ["--rules", file]);
    const { out, error, code } = run([
      "old.json",
      "new.json",
      "--type",
      "jobs",
      "--json",
      "--rules-applied",
      ...rules,
    ]);
    return [out && JSON.parse(out).verdict.action, error, code];
  };
  const replace = "replace";
  const yaml = "whyreplace: warning: rule files: ignoring unknown key `odd` in `jobs`.\n";

  test.each<[files: string[], said: [string, string, number]]>([
    [["immutable.json"], [replace, "", 0]],
    [["mutable.json"], ["no-op", "", 0]],
    [
      ["immutable.json", "typo.json"],
      ["", "", 2],
    ],
    [["resources.yml"], [replace, yaml, 0]],
    // Equal values are not a change, whatever the cost rule is.
    [
      ["immutable.json", "mutable.json"],
      ["no-op", "", 0],
    ],
    [
      ["resources.yml", "immutable.json"],
      [replace, yaml, 0],
    ],
  ])("%j", (files, [first, error, code]) => {
    const found = verdict(...files);
    expect([found[0], found[2]]).toEqual([first, code]);
    if (code === 0) expect(found[1]).toBe(error);
  });

  test("the earlier file's cost rule wins, without an error", () => {
    const input = FILES["new.json"].replace('"a": 1', '"a": 2');
    const files = (...names: string[]) => names.flatMap((name) => ["--rules", name]);
    const first = (...names: string[]) => run(["old.json", "-", ...files(...names)], { input }).out;
    expect(first("immutable.json", "mutable.json")).toContain("As written: REPLACE");
    expect(first("mutable.json", "immutable.json")).toContain("As written: UPDATE IN PLACE");
    for (const out of [first("immutable.json", "mutable.json"), first("mutable.json", "immutable.json")]) {
      expect(out).not.toContain("error:");
    }
  });

  test("a __proto__ key survives merging", () => {
    const side = (text: string) => `{"__proto__": "${text}"}`;
    writeFileSync(join(folder, "proto.json"), side("x "));
    const args = ["proto.json", "-", "--rules", "mutable.json", "--rules", "integer.json", "--type", "db"];
    expect(run(args, { input: side("x") }).out).toContain("After normalizing: NO CHANGE");
  });
});

test("a DIFF log has no planned actions and is reported like two documents", () => {
  const input = "DIFF size: old='3' (str) new=3 (int)\nDIFF name: old='a' (str) new='b' (str)\n";
  expect(run(["-"], { input }).out).toMatchSnapshot();
  expect(run(["-", "--markdown"], { input }).out).toContain("**UPDATE OR REPLACE**\n");
  expect(run(["-", "--rules", "immutable.json"], { input }).out).toContain("UPDATE IN PLACE");
  expect(run(["-", "--fail-on", "replace"], { input })).toMatchObject({
    code: 2,
    error: expect.stringContaining("requires a plan"),
  });
});

describe("--fail-on", () => {
  test.each<[args: string[], code: number, said: string]>([
    [["plan.json"], 0, ""],
    [["plan.json", "--fail-on", "replace"], 1, "replace db.main"],
    // Rules do not change planned actions.
    [["plan.json", "--fail-on", "replace", "--rules", "integer.json"], 1, "replace db.main"],
    [["plan.json", "--fail-on", "update", "--fail-on", "replace"], 1, "replace db.main, update db.changed"],
    [["plan.json", "--fail-on", "delete"], 0, ""],
    [["plan.json", "--fail-on", "any"], 1, "replace db.main, update db.changed, create db.made"],
    [["gone.json", "--fail-on", "delete"], 1, "delete db.gone"],
    [["gone.json", "--fail-on", "replace"], 0, ""],
    [["calm.json", "--fail-on", "any"], 0, ""],
    [
      ["table.json", "--fail-on", "data-loss", "--rules", "any-integer.json"],
      1,
      "replace aws_dynamodb_table.main",
    ],
    [["bucket.json", "--fail-on", "data-loss"], 0, ""],
    [["unknown.json", "--fail-on", "replace"], 1, "replace db.open"],
    [["unknown.json", "--fail-on", "replace", "--json"], 1, "replace db.open"],
    [["old.json", "new.json", "--fail-on", "replace", "--rules", "immutable.json"], 1, "replace"],
    [["old.json", "new.json", "--fail-on", "any", "--rules", "mutable.json", "--rules-applied"], 0, ""],
  ])("%j exits with %d", (args, code, said) => {
    const result = run(args);
    const gates = args.filter((_, index) => args[index - 1] === "--fail-on").join(", ");
    expect(result.error).toBe(said === "" ? "" : `whyreplace: error: --fail-on ${gates} matched: ${said}.\n`);
    expect(result.code).toBe(code);
    expect(result.out).not.toBe("");
  });

  test("unused rules cannot pass the gate", () => {
    const options = ["--fail-on", "replace", "--rules", "typed.json", "--type", "databse"];
    const { error, code } = run(["old.json", "new.json", ...options]);
    const list = '[{"address": "orders", "type": "databse", "old": {"a": 1}, "new": {"a": 2}}]';
    const ofList = run(["-", "--fail-on", "replace", "--rules", "typed.json"], { input: list });
    for (const said of [error, ofList.error]) {
      expect(said).toMatch(/^whyreplace: error: --fail-on cannot decide/);
      expect(said).toContain("no rules for the type `databse`");
    }
    expect([code, ofList.code]).toEqual([2, 2]);
  });

  test("an unknown type may be stateful", () => {
    const { error, code } = run(["plan.json", "--fail-on", "data-loss"]);
    expect(error).toBe(
      "whyreplace: error: --fail-on data-loss matched: replace db.main.\n" +
        "whyreplace: note: data loss cannot be ruled out for `db`. Approve safe changes with --allow.\n",
    );
    expect(code).toBe(1);
  });

  test("two documents need rules for --fail-on replace", () => {
    const { error, code } = run(["old.json", "new.json", "--fail-on", "replace"]);
    expect(error).toMatch(/requires --rules/);
    expect(code).toBe(2);
    expect(run(["old.json", "new.json", "--fail-on", "any"]).code).toBe(1);
  });

  test("rules without a cost for any key of the documents leave the gate undecided", () => {
    const gate = (keyword: string, path = "other") => {
      writeFileSync(join(folder, "costs.json"), JSON.stringify({ "*": { [path]: keyword } }));
      const { code, error } = run(["old.json", "new.json", "--fail-on", "replace", "--rules", "costs.json"]);
      return { code, warns: error.includes("assumes an update") };
    };
    expect(gate("integer")).toEqual({ code: 2, warns: false });
    expect(gate("immutable")).toEqual({ code: 2, warns: false });
    expect(gate("mutable", "a")).toEqual({ code: 0, warns: false });
  });

  test("an unknown plan version fails the gate", () => {
    const input = planOf([]).replace('"1.2"', '"2.0"');
    expect(run(["-"], { input }).code).toBe(0);
    expect(run(["-", "--fail-on", "replace"], { input }).code).toBe(2);
  });

  test.each([
    "kubernetes:acid.zalan.do/v1:postgresql",
    "kubernetes:helm.sh/v3:Release",
    "aws:cloudformation/stack:Stack",
  ])("%s may be stateful", (type) => {
    const urn = `urn:pulumi:dev::p::${type}::main`;
    const input = JSON.stringify({ steps: [{ op: "delete", urn, oldState: { urn, type } }] });
    expect(run(["-", "--fail-on", "data-loss"], { input }).code).toBe(1);
    const own = input.replaceAll(type, "kubernetes:apps/v1:Deployment");
    expect(run(["-", "--fail-on", "data-loss"], { input: own }).code).toBe(0);
  });

  test("a provider configuration is stateless", () => {
    const urn = "urn:pulumi:dev::p::pulumi:providers:aws::main";
    const input = JSON.stringify({
      steps: [{ op: "delete", urn, oldState: { urn, type: "pulumi:providers:aws" } }],
    });
    expect(run(["-", "--fail-on", "data-loss"], { input })).toMatchObject({ code: 0, error: "" });
  });

  test("only the first of many resources are listed", () => {
    const many = Array.from({ length: 12 }, (_, at) =>
      updated(`db.${"abcdefghijkl"[at]}`, '{"a": 1}', '{"a": 2}'),
    );
    const { error } = run(["-", "--fail-on", "any"], {
      input: planOf([...many, replaced("z.z", "a", "1", "2")]),
    });
    expect(error).toMatch(/matched: replace z\.z, update db\.a, .*, update db\.i, 3 more\.\n$/);
  });

  test("a plan with no readable entry is refused, with or without a gate", () => {
    const input = '{"format_version": "1.2", "resource_changes": [{"type": "db"}]}';
    for (const gate of [[], ["--fail-on", "delete"]])
      expect(run(["-", ...gate], { input })).toMatchObject({ code: 2, out: "" });
  });

  test.each<[what: string, plan: string]>([
    [
      "an entry without an address",
      '{"format_version": "1.2", "resource_changes": [{"type": "db"}, {"address": "db.a", "change": {"actions": ["create"], "after": {}}}]}',
    ],
    ["an action that is not known", planOf([{ address: "db.b", actions: ["dance"], after: "1" }])],
    ["values that are cut off", `${planOf([updated("db.a", "{}", '{"a": 1}')]).slice(0, -40)}`],
    ["a run that failed", FILES["failed.json"]],
  ])("%s fails the gate", (_, input) => {
    expect(run(["-"], { input }).code).toBe(0);
    const { error, code } = run(["-", "--fail-on", "delete"], { input });
    expect(error).toMatch(
      /^whyreplace: error: --fail-on cannot decide, .*:\nwhyreplace: error: standard input/,
    );
    expect(code).toBe(2);
  });

  test.each<[patterns: string[], code: number]>([
    [["db"], 1],
    [["d*"], 1],
    [["db.main"], 1],
    [["*.main"], 1],
    [["other", "db.m*n"], 1],
    [["db.changed"], 0],
    [["d"], 2],
    [["db.m..n"], 0],
  ])("--only %j exits with %d", (patterns, code) => {
    const only = patterns.flatMap((pattern) => ["--only", pattern]);
    expect(run(["plan.json", "--fail-on", "replace", ...only]).code).toBe(code);
  });

  test("--only warns about an unmatched pattern", () => {
    const { error } = run(["plan.json", "--fail-on", "delete", "--only", "db", "--only", "bd.*"]);
    expect(error).toBe("whyreplace: warning: --only bd.* matches no resource.\n");
  });
});

describe("--allow", () => {
  const until = "9999-12-31";
  const exception = { address: "db.main", action: "replace", reason: "moves to new disks", until };
  const allowing = (...exceptions: unknown[]) => {
    writeFileSync(join(folder, "allow.json"), JSON.stringify(exceptions));
    const { error, code } = run(["plan.json", "--fail-on", "replace", "--allow", "allow.json"]);
    return [code, error.replaceAll("whyreplace: ", "")];
  };
  const failed = "error: --fail-on replace matched: replace db.main.\n";

  test("approves a change until its expiration date", () => {
    expect(allowing(exception)).toEqual([0, ""]);
    const over = "warning: allow.json: replace db.main: the exception expired on 2026-01-31.\n";
    expect(allowing({ ...exception, until: "2026-01-31" })).toEqual([1, over + failed]);
  });

  test("names a wrong stack instead of calling the exception unused", () => {
    const warning =
      "warning: allow.json: replace db.main in stack prod: the change is planned, but not in that stack. It is in default.\n";
    expect(allowing({ ...exception, stack: "prod" })).toEqual([1, warning + failed]);
  });

  test("the documented allow file approves the documented gate", () => {
    const page = readFileSync(join(home, "docs", "gates.md"), "utf8");
    const [, command = "", allowed = ""] =
      /^whyreplace (.+ --allow .+)\n[\s\S]*?```json\n(.+)/m.exec(page) ?? [];
    const [entry] = JSON.parse(allowed);
    writeFileSync(join(folder, "approved.json"), JSON.stringify([{ ...entry, until }]));
    const args = command.replace("plan.json", "-").replaceAll("'", "").split(" ");
    const { error, code } = run(args, { input: planOf([replaced(entry.address, "port", "1", "2")]) });
    expect([error, code]).toEqual(["", 0]);
  });

  test.each([{ address: "db.other" }, { action: "delete" }])("approves no other change: %j", (other) => {
    const { action, address } = { ...exception, ...other };
    const unused = `warning: allow.json: ${action} ${address}: the exception matches no change and can be removed.\n`;
    expect(allowing({ ...exception, ...other })).toEqual([1, unused + failed]);
  });

  test.each<[entry: unknown, said: string]>([
    [{ ...exception, reason: undefined }, '"reason" of exception 2 must be a non-empty string'],
    [{ ...exception, reason: " " }, '"reason" of exception 2 must be a non-empty string'],
    [{ ...exception, until: undefined }, '"until" of exception 2 must be a date'],
    [{ ...exception, until: "2027-02-30" }, '"until" of exception 2 must be a date'],
    [{ ...exception, until: "soon" }, '"until" of exception 2 must be a date'],
    [{ ...exception, action: "destroy" }, '"action" of exception 2 must be one of'],
    [{ ...exception, address: 3 }, '"address" of exception 2 must be the address'],
    [null, '"address" of exception 2 must be the address'],
  ])("%j is refused", (entry, said) => {
    const [code, error] = allowing(exception, entry);
    expect(error?.toString().replace(/, line 1, column \d+/, "")).toContain(`allow.json: ${said}`);
    expect(code).toBe(2);
  });
});

describe("errors exit with code 2 and contain no value", () => {
  test.for([
    [["state.json"]],
    [["broken.json"]],
    [["broken.json", "new.json"]],
    [["old.json", "broken.json"]],
    [["absent.json"]],
    [["plan.json", "--rules", "absent.json"]],
    [["plan.json", "--rules", "typo.json"]],
    [["plan.json", "--rules", "rules.txt"]],
    [["plan.json", "--type", "x"]],
    [["plan.json", "--remote", "old.json"]],
    [["plan.json", "--json", "--markdown"]],
    [["plan.json", "--fail-on", "hunter2"]],
    [["plan.json", "--only", "db"]],
    [["plan.json", "--fail-on", "any", "--only", ""]],
    [["plan.json", "--fail-on", "any", "--only", "db,net"]],
    [["plan.json", "--fail-on", "any", "--allow", "absent.json"]],
    [["plan.json", "--fail-on", "any", "--allow", "rules.txt"]],
    [["old.json", "new.json", "--fail-on", "any", "--only", "db"]],
    [["old.json", "new.json", "--old-is", "hunter2"]],
    [["old.json", "new.json", "--type", ""]],
    [["plan.json", "--rules"]],
    [["--what"]],
    [["-", "-"]],
    [[]],
    [["--stacks"]],
    [["plan.json", "--title", "x"]],
  ])("%j", ([args = []]) => {
    const { out, error, code } = run(args);
    expect(error).toMatchSnapshot();
    expect(error).not.toMatch(/hunter|\n {4}at /);
    expect([out, code]).toEqual(["", 2]);
  });

  test("JSON and Markdown report the error", () => {
    const [json, markdown] = [run(["state.json", "--json"]), run(["state.json", "--markdown"])];
    expect((JSON.parse(json.out) as PlainReport).format).toBe("refused");
    expect(markdown.out).toMatch(/^## The input could not be read$/m);
    expect([json.code, markdown.code]).toEqual([2, 2]);
    expect(json.out + markdown.out).not.toMatch(/hunter/);
  });
});

describe("secrets", () => {
  const secret = '{"of": {"key": "hunter2"}, "password": "hunter2", "list": ["hunter2"]}';
  const plan = planOf(
    [
      {
        address: "db.a",
        actions: ["update"],
        before: secret,
        after: secret.replaceAll("hunter2", "hunter3"),
        change: {
          before_sensitive: '{"of": true, "list": [true]}',
          after_sensitive: '{"of": true, "list": [true]}',
        },
      },
    ],
    {
      outputs: [
        {
          address: "key",
          actions: ["update"],
          before: '"hunter2"',
          after: '"hunter3"',
          change: { before_sensitive: "true", after_sensitive: "true" },
        },
      ],
    },
  );
  test.each([[[]], [["--json"]], [["--markdown"]], [["--fail-on", "any"]]])(
    "are not printed with %j",
    (options) => {
      const { out, error } = run(["-", ...options], { input: plan });
      expect(out).toContain("password");
      expect(out + error).not.toMatch(/hunter/);
    },
  );
});

describe("on a terminal", () => {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what is looked for.
  const SGR = /\u001b\[[\d;]*m/g;

  test.each<[name: string, run: CliOptions, isColoured: boolean]>([
    ["a terminal", { isTTY: true }, true],
    ["a terminal, and NO_COLOR", { isTTY: true, env: { NO_COLOR: "1" } }, false],
    ["a terminal, and NO_COLOR that is empty", { isTTY: true, env: { NO_COLOR: "" } }, true],
    ["no terminal", {}, false],
  ])("%s", (_, options, isColoured) => {
    const { out } = run(["plan.json"], options);
    expect(SGR.test(out)).toBe(isColoured);
    expect(out.replace(SGR, "")).toBe(run(["plan.json"]).out);
  });

  test.each(["--json", "--markdown", "--help"])("%s has no colors", (option) => {
    expect(run(["plan.json", option], { isTTY: true }).out).not.toMatch(SGR);
  });

  test("control characters in documents, rules and arguments are escaped", () => {
    const all = HOSTILE.join("");
    const key = JSON.stringify(all);
    const plan = planOf(
      [
        replaced(`db.${all}`, all, '"1"', "1"),
        {
          ...updated(all, `{${key}: ${key}}`, `{${key}: [${key}]}`),
          resource: { previous_address: JSON.stringify(`${all}!`), deposed: key, action_reason: key },
        },
        { address: "db.b", actions: [all], after: key },
      ],
      { outputs: [{ address: all, actions: ["update"], before: key, after: "1" }] },
    );
    const rules = JSON.stringify({ [all]: { [`["${all.replace(/[\\"]/g, "\\$&")}"]`]: "integer" } });
    writeFileSync(join(folder, "hostile.json"), rules);
    const name = "no\u001b[31m\u202e.json";
    const options = { input: plan, isTTY: true };
    for (const args of [["-", "--rules", "hostile.json"], [name], [`--${name}`], ["-", "--rules", name]]) {
      const { out, error } = run(args, options);
      const shown = out.replace(SGR, "") + error;
      expect(shown).not.toMatch(/[^\n\P{C}]|\p{Zl}|\p{Zp}|(?! )\p{Zs}|\p{Default_Ignorable_Code_Point}/u);
      expect(shown).toContain("U+001B[31m");
      expect(shown).toContain("U+202E");
    }
  });
});

test.each([[[]], [["--json"]]])("a closed pipe ends the run quietly, with %j", async (options) => {
  const many = Array.from({ length: 3000 }, (_, at) => replaced(`db.a[${at}]`, "size", `"${at}"`, `${at}`));
  writeFileSync(join(folder, "many.json"), planOf(many));
  const child = spawn(process.execPath, [program, "many.json", ...options], { cwd: folder });
  let error = "";
  child.stderr.on("data", (chunk: Buffer) => {
    error += chunk.toString();
  });
  child.stdout.once("data", () => child.stdout.destroy());
  const code = await new Promise((resolve) => child.once("close", resolve));
  expect([code, error]).toEqual([0, ""]);
});

describe("the help", () => {
  test("has every option and exit code", () => {
    const { out, code } = run(["--help"]);
    expect(code).toBe(0);
    expect(out).toMatchSnapshot();
    expect(Math.max(...out.split("\n").map(({ length }) => length))).toBeLessThanOrEqual(80);
  });

  test("--version prints the package version", () => {
    const home = join(archive.folder, "node_modules", "whyreplace", "package.json");
    const { version } = JSON.parse(readFileSync(home, "utf8")) as { version: string };
    expect(runProgram(["--version"])).toBe(`${version}\n`);
  });
});

test("an old Node is named as the cause", () => {
  const args = ["--import", "data:text/javascript,delete RegExp.escape", program, "--version"];
  expect(spawnSync(process.execPath, args, { encoding: "utf8" })).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("is too old"),
  });
});
