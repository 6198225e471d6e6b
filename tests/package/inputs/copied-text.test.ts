// Text that was copied from browsers, terminals and pull request comments.

import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { COPIES, wrapped } from "../../support/copies.js";
import { planFormats } from "../../support/plan-formats.js";
import { planText, RECORDINGS } from "../../support/plan-text.js";
import { terraformPlan } from "../../support/run-cli.js";

const FORMATS = planFormats("update");

function outcome(input: string | Uint8Array) {
  const { resources, diagnostics } = review(input);
  return {
    errors: diagnostics.filter(({ severity }) => severity === "error").map(({ code }) => code),
    resources: resources.map(({ address, verdict, findings }) => ({
      address,
      action: verdict.action,
      findings: findings.map((finding) => [finding.path, finding.old?.text, finding.new?.text]),
    })),
  };
}

const values = (input: string | Uint8Array) => outcome(input).resources.flatMap(({ findings }) => findings);
const errorAt = (input: string | Uint8Array) => {
  const error = review(input).diagnostics.find(({ severity }) => severity === "error");
  return [error?.code, error?.range?.start.line, error?.range?.start.column];
};

describe("copies", () => {
  test.each(Object.entries(COPIES))("%s: every format is read", (_, copy) => {
    // A single line has no sequence of numbers.
    for (const [format, plan] of Object.entries(FORMATS).filter(([, plan]) => plan.split("\n").length > 4))
      expect(outcome(copy(plan)), format).toEqual(outcome(plan));
  });

  test("JSON strings keep their spaces", () => {
    const change = {
      actions: ["update"],
      before: { a: "x y", b: ["x y"] },
      after: { a: "x\u00a0y", b: ["x\u2003y"] },
    };
    const plan = terraformPlan({ "demo_thing.main": change });
    const expected = outcome(JSON.stringify(plan));
    expect(expected.resources[0]?.findings[0]).toEqual(["a", '"x y"', '"x\u00a0y"']);
    expect(outcome(JSON.stringify(plan, null, "\u00a0\u00a0").replaceAll('": ', '":\u00a0'))).toEqual(
      expected,
    );
  });

  test.each(["", "2026-01-31T12:00:00Z "])("a heredoc after %j keeps its spaces and numbers", (prefix) => {
    const lines = ["    1 a", "    2 b", "    3 c", "    4 d", "  - x y", "  + x\u00a0y"];
    const plan = planText("update", ["~ script = <<-EOT", ...lines.map((line) => `  ${line}`), "  EOT"]);
    const sides = ["x y", "x\u00a0y"].map((last) => JSON.stringify(`1 a\n2 b\n3 c\n4 d\n${last}\n`));
    expect(values(plan.replace(/^/gm, prefix))).toEqual([["script", ...sides]]);
  });

  test("a provider's log keeps its spaces", () => {
    expect(values("DIFF name: old='a b' (str) new='a\u00a0b' (str)")).toEqual([
      ["name", '"a b"', '"a\u00a0b"'],
    ]);
  });

  test("positions refer to the input", () => {
    const broken = FORMATS["indented Terraform JSON"].replace('"size": 2', '"size": 2 3');
    const [code, line, column] = errorAt(broken) as [string, number, number];
    const spaced = COPIES["no-break spaces"](broken);
    expect(errorAt(spaced)).toEqual([code, line, column]);
    expect(errorAt(COPIES["cat -n"](spaced))).toEqual([code, line, column + 7]);
    expect(errorAt(COPIES["line numbers on their own lines"](spaced))).toEqual([code, 2 * line, column]);
  });
});

describe("wrapped lines", () => {
  const LONG = "checkout-payments-worker-with-a-long-name-for-the-production-environment";
  const renamed = (key: string) => `~ ${key} = "${LONG}-a" -> "${LONG}-b"`;

  test("a sole break in a string, at an unusual width, may have replaced a space", () => {
    expect(outcome(wrapped(planText("update", [renamed("name")]), 97)).errors).toEqual(["plan-fragment"]);
  });

  test.each([
    ["Terraform text", planText("update", [renamed("name"), renamed("role")])],
    ["Pulumi diff", FORMATS["Pulumi diff"].replaceAll("main", LONG)],
    ["Terraform JSON", FORMATS["Terraform JSON"].replaceAll("main", LONG.repeat(3))],
    ["Terraform stream", FORMATS["Terraform stream"].replaceAll("main", LONG.repeat(3))],
  ])("%s is read at any width", (_, plan) => {
    for (let width = 60; width <= 132; width++)
      expect(outcome(wrapped(plan, width)), `${width} columns`).toEqual(outcome(plan));
  });

  test("a recorded plan is read correctly or reported as incomplete", () => {
    for (const [name, { text }] of Object.entries(RECORDINGS).filter((_, index) => index % 4 === 0)) {
      if (text.includes("\x1b")) continue;
      const copy = outcome(wrapped(text, 80));
      if (copy.errors.length === 0) expect(copy.resources, name).toEqual(outcome(text).resources);
    }
  });

  test.each(["error: update failed", "Exited with code exit status 1"])(
    "%j does not continue the longest line",
    (line) => {
      expect(outcome(`${FORMATS["Pulumi progress"]}    ${LONG} "\n${line}\n`).errors).toEqual([
        "plan-incomplete",
      ]);
    },
  );

  test.each(["> ", "12:00:00 "])("a string that spans heredoc lines after %j stays apart", (prefix) => {
    const plan = planText("update", ["~ a = <<-EOT", `      echo "${LONG}`, '    - b"', '    + c"', "  EOT"]);
    expect(outcome(plan.replace(/^/gm, prefix))).toEqual(outcome(plan));
  });

  test("a URN that cannot be rejoined is damage", () => {
    const plan = FORMATS["Pulumi diff"].replace("::main]", "::ma\nin]") + "-".repeat(200);
    expect(outcome(plan).errors).toEqual(["plan-fragment"]);
  });
});

describe("pull request comments", () => {
  const PLAN = planText("update", [
    "~ delay = 5 -> 10",
    '  id    = "jobs"',
    "~ tags  = {",
    '    - "a" = "b" -> null',
    '    ~ "c" = "d" -> "e"',
    "      # (1 unchanged element hidden)",
    "  }",
    "  # (12 unchanged attributes hidden)",
  ]);
  const moved = PLAN.replace(/^( +)([-+~]|#(?= \())/gm, "$2$1");

  test.each([
    ["markers in the first column", moved],
    ["! for ~", moved.replace(/^~/gm, "!")],
    ["!~ for ~", moved.replace(/^~ /gm, "!~")],
    ["a marker before the heading", moved.replace("  # demo", "! # demo")],
  ])("%s", (_, comment) => expect(outcome(comment)).toEqual(outcome(PLAN)));

  test("the state lock message can interrupt any line", () => {
    const lines = planText("update", ["~ a = <<-EOT", "    - x", "    + y", "  EOT", "~ b = 1 -> 2"]).split(
      "\n",
    );
    for (const index of lines.keys()) {
      const log = [
        ...lines.slice(0, index),
        "Releasing state lock. This may take a few moments...",
        ...lines.slice(index),
      ];
      expect(outcome(log.join("\n"))).toEqual(outcome(lines.join("\n")));
    }
  });

  test("the message for acquiring the lock can interrupt a resource", () => {
    const text = planText("update", ["~ a = 1 -> 2", "~ b = 1 -> 2"]);
    const log = text.replace(/^.*~ b/m, "Acquiring state lock. This may take a few moments...\n$&");
    expect(log).not.toBe(text);
    expect(outcome(log)).toEqual(outcome(text));
  });
});

test.each(["a", "é"])("a wrapped line that starts with a byte order mark keeps its last %s", (letter) => {
  const address = letter.repeat(200);
  const json = JSON.stringify([{ address, old: { size: 1 }, new: { size: 2 } }]);
  const { resources } = review(`\ufeff${wrapped(json, 80)}`);
  expect(resources.map((resource) => resource.address)).toEqual([address]);
});
