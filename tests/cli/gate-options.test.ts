// --expect-stacks, and unknown keys in allow files.

import { describe, expect, test } from "vitest";
import { planOf, replaced, updated } from "../support/plans.js";
import { runCliWith } from "../support/run-cli.js";

const LOSS = planOf([replaced("aws_db_instance.main", "engine", '"mysql"', '"postgres"')]);
const SAFE = planOf([updated("aws_iam_role.app", '{"a": 1}', '{"a": 2}')]);

describe("--expect-stacks", () => {
  const FILES = { "p/a.json": SAFE, "p/b.json": SAFE, "both.log": `${SAFE}\n${LOSS}`, loss: LOSS, doc: "{}" };
  const run = (args: string) => runCliWith(FILES, args.split(" "));

  test.each<readonly [string, number]>([
    ["p --fail-on data-loss --expect-stacks 2", 0],
    ["p --fail-on data-loss --expect-stacks 3", 2],
    ["p --fail-on data-loss --expect-stacks 1", 2],
    ["p --expect-stacks 3", 2],
    ["both.log --fail-on delete --expect-stacks 2", 0],
    ["both.log --fail-on delete --expect-stacks 3", 2],
    ["loss --fail-on data-loss --expect-stacks 1", 1],
    ["loss --fail-on data-loss --expect-stacks 2", 2],
    ["p/a.json p/b.json --fail-on delete --expect-stacks 1", 0],
    ["p/a.json p/b.json --fail-on delete --expect-stacks 2", 2],
    ["doc doc --expect-stacks 1", 2],
    ...["0", "-1", "1.0", "1e0", "two", ""].map((count) => [`loss --expect-stacks=${count}`, 2] as const),
  ])("%s exits with %d", (args, status) => {
    expect(run(args).status).toBe(status);
  });

  test.each(["p", "p --markdown", "p --json", "p/a.json p/b.json", "p/a.json p/b.json --markdown"])(
    "%s shows a mismatch in the report and on standard error",
    (args) => {
      const { stdout, stderr } = run(`${args} --fail-on delete --expect-stacks 3`);
      for (const text of [stdout, stderr]) expect(text).toMatch(/expected 3 stacks, but found [12]/i);
    },
  );

  test("a mismatch marks the report as incomplete", () => {
    expect(run("p --expect-stacks 3")).toMatchSnapshot();
  });
});

describe("unknown keys in an allow file", () => {
  const ENTRY = { address: "aws_db_instance.main", action: "replace", reason: "test", until: "2999-01-01" };
  const run = (allow: string) =>
    runCliWith({ plan: LOSS, allow }, ["plan", "--fail-on", "data-loss", "--allow", "allow"]);
  const runEntry = (changes: object) => run(JSON.stringify([{ ...ENTRY, ...changes }]));

  test.each(
    Object.entries({
      stack:
        "stacks Stack STACKS stak stakc stakcs _stack stack_name stackName env environment workspace ѕtack",
      address: "addresses adress Address",
      action: "actions acton",
      until: "untill Until expires expiration_date valid-until",
      reason: "reasons raeson",
      deposed: "Deposed desposed depose disposed deposed_key deposedId",
    }).flatMap(([field, keys]) => keys.split(" ").map((key) => [key, field])),
  )("%s is an error that suggests %s", (key, field) => {
    expect(runEntry({ [key]: "staging" })).toMatchObject({
      status: 2,
      stdout: "",
      stderr: expect.stringContaining(`did you mean "${field}"?`),
    });
  });

  test.each([
    ["address", "resource"],
    ["reason", "justification"],
  ])("a missing %s is suggested for %s", (field, key) => {
    expect(runEntry({ [field]: undefined, [key]: "x" }).stderr).toContain(`did you mean "${field}"?`);
  });

  test.each(
    "ticket approved_by comment owner task slack deployed deposit region status id $schema __proto__".split(
      " ",
    ),
  )("%s is a warning", (key) => {
    expect(runEntry({ [key]: "x" })).toMatchObject({
      status: 0,
      stderr: expect.stringMatching(/^whyreplace: warning: allow, line 1, column \d+: unknown key .*\n$/),
    });
  });

  test.each([
    `[\n  ${JSON.stringify(ENTRY)},\n  {"reason": "stacks", "stacks": null}\n]`,
    "# stacks\n- address: a\n  stacks:\n    - staging\n",
    "stack: staging\nexceptions: []\n",
  ])("an error has the key's position in %j", (text) => {
    const { status, stderr } = run(text);
    expect(status).toBe(2);
    expect(stderr).toMatchSnapshot();
  });
});
