// The result of the gate in the comment, and at the end of a long report.

import { describe, expect, test } from "vitest";
import { expectHarmless, HOSTILE } from "../support/harmless.js";
import { planOf, replaced, updated } from "../support/plans.js";
import { runCliWith } from "../support/run-cli.js";

const CHANGES = [
  replaced("aws_route.a", "port", "80", "8080"),
  replaced("aws_route.b", "zone", '"a"', '"b"'),
];
const UPDATES = Array.from({ length: 12 }, (_, index) => updated(`t.r${index}`, `{"a${index}": 1}`, "{}"));

function run(
  flags: string,
  reason = "Approved in the change review",
  plan = planOf([...CHANGES, ...UPDATES]),
) {
  const allow = JSON.stringify([{ address: "aws_route.b", action: "replace", reason, until: "2999-01-31" }]);
  return runCliWith({ plan, allow }, ["plan", ...flags.split(" ")]).stdout;
}

const CASES = ["--fail-on replace --allow allow", "--fail-on delete", "--fail-on delete --expect-stacks 2"];

test.each(CASES)("the comment for %s", (flags) => {
  expect(run(`--markdown ${flags}`).split(/\n(?:No known|>)/)[0]).toMatchSnapshot();
});

test.each(CASES)("the end of the report for %s", (flags) => {
  expect(run(flags).split("\nPlan: ").at(-1)).toMatchSnapshot();
});

test("without a gate, the comment has no result", () => {
  expect(run("--markdown")).not.toContain("Gate");
});

test("unreadable input is inconclusive", () => {
  expect(run("--markdown --fail-on delete", "x", "{")).toContain("Gate inconclusive");
});

test("a reason stays text", () => {
  const comment = run("--markdown --fail-on replace --allow allow", HOSTILE.join(" "));
  expect(comment).toContain("Approved");
  expectHarmless(comment);
});

describe("allow entries", () => {
  const entriesIn = (output: string) => /^ *\[$.*?^ *\]$/ms.exec(output)?.[0] ?? "[]";
  const filled = (entries: string) =>
    entries.replaceAll('"reason": "", "until": ""', '"reason": "Reviewed", "until": "2999-01-31"');
  const shops = Array.from({ length: 30 }, (_, index) =>
    replaced(`aws_route.shop[${index}]`, "port", "80", "81"),
  );
  const keyed = HOSTILE.map((key) => replaced(`aws_route.a[${JSON.stringify(key)}]`, "port", "80", "81"));

  describe.each([["--verbose"], ["--markdown"]])("with %s", (flag) => {
    test.each<[string, Record<string, string>]>([
      ["many instances", { plan: planOf(shops) }],
      [
        "hostile keys",
        { plan: planOf([...keyed, replaced('aws_route.b["##[error]\u202e\u{e0041}"]', "port", "1", "2")]) },
      ],
      ["two stacks", { "a/plan.json": planOf(CHANGES), "b/plan.json": planOf(CHANGES) }],
    ])("approve %s only once they are filled in", (_, files) => {
      const gate = (allow: string) =>
        runCliWith({ ...files, allow }, [
          ...Object.keys(files),
          "--stacks",
          flag,
          "--fail-on=replace",
          "--allow=allow",
        ]);
      const failed = gate("[]");
      const entries = entriesIn(failed.stdout);
      expect([failed.status, gate(entries).status, gate(filled(entries)).status]).toEqual([1, 2, 0]);
    });
  });

  test("an empty reason is reported with its position", () => {
    const allow = entriesIn(run("--fail-on replace"));
    expect(
      runCliWith({ plan: planOf(CHANGES), allow }, ["plan", "--fail-on=any", "--allow=allow"]).stderr,
    ).toMatchSnapshot();
  });

  test("the terminal groups instances by cause, and counts the entries that it omits", () => {
    const { stdout, stderr } = runCliWith({ plan: planOf(shops) }, ["plan", "--fail-on=replace"]);
    expect(JSON.parse(entriesIn(stdout))).toHaveLength(20);
    expect(stderr + stdout.slice(stdout.indexOf("Gate failed"), stdout.indexOf("  ["))).toMatchSnapshot();
  });

  test("an address with a secret gets no entry", () => {
    const secret = "canary-4f9d2c71";
    const named = {
      ...replaced(`aws_route.a["${secret}"]`, "token", `"${secret}"`, '"other-value-93"'),
      change: { before_sensitive: '{"token": true}', after_sensitive: '{"token": true}' },
    };
    const output = run("--fail-on replace --verbose", "", planOf([named, ...CHANGES.slice(1)]));
    expect(output).not.toContain(secret);
    expect(JSON.parse(entriesIn(output))).toEqual([
      { address: "aws_route.b", action: "replace", reason: "", until: "" },
    ]);
    expect(run("--fail-on replace", "", planOf([named]))).not.toContain("copy");
  });

  test("an address that fails in several stacks is named for each", () => {
    const plan = planOf(CHANGES.slice(0, 1));
    const { stdout } = runCliWith({ dev: plan, prod: plan }, [
      "dev",
      "prod",
      "--stacks",
      "--fail-on",
      "replace",
    ]);
    expect(stdout.slice(stdout.indexOf("Gate failed")).match(/\[\w+\] aws_route\.a/g)).toEqual([
      "[dev] aws_route.a",
      "[prod] aws_route.a",
    ]);
  });

  test("the entry for a deposed object does not approve deleting the current one", () => {
    const current = { address: "aws_route.a", actions: ["delete"], before: '{"id": "1"}' };
    const deposed = planOf([{ ...current, resource: { deposed: '"00000001"' } }]);
    const allow = filled(entriesIn(run("--fail-on delete", "x", deposed)));
    const status = (plan: string) =>
      runCliWith({ plan, allow }, ["plan", "--fail-on=delete", "--allow=allow"]).status;
    expect([status(deposed), status(planOf([current]))]).toEqual([0, 1]);
  });

  test("any other value of deposed is an annotation", () => {
    const allow = filled(entriesIn(run("--fail-on replace"))).replaceAll(
      '"action"',
      '"deposed": false, "action"',
    );
    const { status, stderr } = runCliWith({ plan: planOf(CHANGES), allow }, [
      "plan",
      "--fail-on=replace",
      "--allow=allow",
    ]);
    expect([status, stderr]).toEqual([0, expect.stringContaining("does not limit the approval")]);
  });

  test("none are offered for cdk diff text whose replacements may have other effects", () => {
    const text =
      "Stack Shop\nResources\n[~] AWS::SQS::Queue Jobs Jobs1 replace\n └─ [~] QueueName (requires replacement)\n     ├─ [-] a\n     └─ [+] b\n\n✨  Number of stacks with differences: 1\n";
    const { status, stdout } = runCliWith({ text }, ["text", "--fail-on=replace"]);
    expect([status, entriesIn(stdout)]).toEqual([1, "[]"]);
  });

  test("an undecided gate offers none", () => {
    expect(entriesIn(run("--fail-on replace --expect-stacks 2"))).toBe("[]");
  });
});
