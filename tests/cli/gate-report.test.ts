// The result of the gate in the comment, and at the end of a long report.

import { expect, test } from "vitest";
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
  expect(run(flags).split("\n\n").at(-1)).toMatchSnapshot();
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
