// Uncommon forms of valid plans, failed CI jobs, and the nesting limit of plan text.

import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { planFormats } from "../../support/plan-formats.js";
import { planText } from "../../support/plan-text.js";

const FORMATS = planFormats("update");
const [TEXT, JSON_PLAN] = [FORMATS["Terraform text"], FORMATS["Terraform JSON"]];

const codes = (input: string, wanted = "error"): string[] =>
  review(input).diagnostics.flatMap(({ severity, code }) => (severity === wanted ? [code] : []));
const actions = (input: string): string[] =>
  review(input).resources.map(({ happens, address }) => `${happens?.action} ${address}`);

describe("CI logs", () => {
  const PLANS = [
    "Terraform text",
    "Terraform stream",
    "Terraform JSON",
    "Pulumi tree",
    "Pulumi diff",
    "Pulumi JSON",
  ] as const;
  const errorCounts = (line: string) => PLANS.map((format) => codes(`${FORMATS[format]}\n${line}\n`).length);

  test.each([
    "Exited with code exit status 1",
    "Exited with code 137",
    "Too long with no output (exceeded 10m0s): context deadline exceeded",
    "\x1b[33;1mJob's log exceeded limit of 4194304 bytes.\x1b[0;m",
    "ERROR: Job failed: exit code 1",
    "##[error]The operation was canceled.",
    "Error: Process completed with exit code 1.",
    "This step has been truncated due to its large size. Download the full logs",
    "\x1b_bk;t=1769860800000\x07\x1b[31m🚨 Error: The command exited with status 1\x1b[0m",
    "[Container] 2026/01/31 12:00:00.123456 Command did not exit successfully ./plan.sh exit status 1",
    "[12:00:00] Process exited with code 1 (Step: Plan (Command Line))",
    "Done. Your build exited with 1.",
    "The job exceeded the maximum log length, and has been terminated.",
    "Skipping 234 KB.. Full Log",
    "Build timed out (after 10 minutes). Marking the build as aborted.",
    "#14 81.25 [output clipped, log limit 2MiB reached]",
  ])("%j makes any plan incomplete", (line) => expect(errorCounts(line)).toEqual(PLANS.map(() => 1)));

  test.each([
    "Exited with code exit status 2",
    "🚨 Error: The command exited with status 2",
    "Process exited with code 0",
    "Done. Your build exited with 0.",
    "CircleCI received exit code 0",
    'echo "Exited with code exit status 1"',
  ])("%j is not a failure", (line) => expect(errorCounts(line)).toEqual(PLANS.map(() => 0)));

  test.each([
    "Changes:\n- Type: Resource\n  ResourceChange:\n    Action: Remove",
    "CHANGES\tResource\nRESOURCECHANGE\tRemove\tTable",
    "|||          ResourceChange          |||",
    "resource_changes:\n- address: db.main",
  ])("plan text does not hide %j", (other) => expect(codes(TEXT + other)).toEqual(["plan-unread"]));
});

describe("a check's error message", () => {
  const WARNING = [
    "Warning: Check block assertion failed",
    "",
    '  on main.tf line 5, in check "health":',
    "   5:     condition = var.healthy",
    "",
    "Error: the site is not healthy.",
  ];
  const box = (lines: string[]) => ["╷", ...lines.map((line) => `│ ${line}`), "╵\n"].join("\n");

  test.each([
    ["in a box", box(WARNING), box(["Error: Invalid value"])],
    ["without color", `\n${WARNING.join("\n")}\n`, "\nError: Invalid value\n"],
  ])("%s is not an error, but the next diagnostic is", (_, warning, error) => {
    expect([codes(TEXT + warning), codes(warning + JSON_PLAN)]).toEqual([[], []]);
    expect([codes(TEXT + warning + error), codes(warning + error + JSON_PLAN)]).toEqual([
      ["plan-incomplete"],
      ["plan-unread"],
    ]);
  });

  test("an error directly after another warning counts", () => {
    expect(codes(`${TEXT}Warning: Deprecated\n\n  on main.tf line 1:\n\nError: Invalid\n`)).toEqual([
      "plan-incomplete",
    ]);
  });
});

describe("streams with destroy = false", () => {
  const stream = (version: object, changes: string[], summary: string): string =>
    [
      { type: "version", ...version },
      ...changes.map((action, index) => ({
        type: "planned_change",
        change: { resource: { addr: `aws_db_instance.n${index}` }, action, reason: "cannot_update" },
      })),
      { type: "change_summary", "@message": `Plan: ${summary}.` },
    ]
      .map((message) => JSON.stringify({ "@level": "info", ...message }))
      .join("\n");
  const [NONE, ONE] = ["0 to add, 0 to change, 0 to destroy", "1 to add, 0 to change, 1 to destroy"];
  const adds = (count: number) => `${count} to add, 0 to change, 0 to destroy`;

  test.each([
    ["Terraform", stream({ terraform: "1.16.0" }, ["replace"], NONE), [], [false]],
    ["Terraform from 1.16.3", stream({ terraform: "1.17.3" }, ["replace"], adds(1)), [], [false]],
    ["a lost creation", stream({ terraform: "1.17.3" }, ["replace"], adds(2)), ["plan-fragment"], [true]],
    [
      "OpenTofu",
      stream({ tofu: "1.12.0" }, ["noop"], "1 to add, 0 to change, 0 to destroy, 1 to forget"),
      [],
      [false],
    ],
    ["an ordinary replacement", stream({ terraform: "1.16.0" }, ["replace"], ONE), [], [true]],
    ["one of two", stream({ terraform: "1.16.0" }, ["replace", "replace"], ONE), [], [true, true]],
    ["an older Terraform", stream({ terraform: "1.9.8" }, ["replace"], NONE), ["plan-fragment"], [true]],
  ])("%s", (_, input, errors, destroyed) => {
    expect(codes(input)).toEqual(errors);
    expect(
      review(input).resources.map(({ happens, impact }) => [happens?.action, impact.destruction === "now"]),
    ).toEqual(destroyed.map((isDestroyed) => ["replace", isDestroyed]));
  });
});

describe("Terraform text", () => {
  test("an import by identity is counted", () => {
    const note = '  # imported using resource identity: {\n  #   "url": "jobs"\n  # }\n';
    const plan = TEXT.replace("  ~ resource", `${note}$&`).replace("Plan: ", "$&1 to import, ");
    expect([codes(plan), actions(plan)]).toEqual([[], ["update aws_sqs_queue.main"]]);
  });

  const DEFERRED = `Note: This is a partial plan, parts can only be known in the next plan / apply cycle.

  # aws_sqs_queue.jobs[*] was deferred
  # (because the number of resource instances is unknown)
  + resource "aws_sqs_queue" "jobs" {
      + id = (known after apply)
    }

`;

  test.each([
    `No current changes. This plan requires another plan to be applied first.\n\n${DEFERRED}`,
    DEFERRED + TEXT,
  ])("deferred changes make one partial plan (%#)", (plan) => {
    expect([codes(plan), codes(plan, "warning")]).toEqual([[], ["plan-continued"]]);
    expect(review(plan).stacks).toMatchObject([{ complete: false }]);
  });
});

describe("Pulumi rows", () => {
  const preview = (rows: string[], totals: string) =>
    `Previewing update (dev):\n${rows.join("\n")}\nResources:\n    ${totals}\n`;
  const URNS = ["a:b:Left$", "a:b:Right$"].map(
    (parent) => `urn:pulumi:dev::shop::${parent}aws:sqs/queue:Queue::my jobs`,
  );

  test.each([
    ["progress lines", URNS.flatMap((urn) => [` -  ${urn} deleting (0s)`, ` -  ${urn} delete `])],
    ["a table", ["     URN      Plan", ` -   ├─ ${URNS[0]}  delete`, ` -   └─ ${URNS[1]}  delete`]],
  ])("--urns in %s", (_, rows) => {
    const text = preview(rows, "- 2 to delete");
    expect([codes(text), actions(text)]).toEqual([[], URNS.map((urn) => `delete ${urn}`)]);
  });

  test.each(["acme:Network", "Network"])("a component can have the type %s", (type) => {
    const text = preview([` +  ${type} edge create `, "+ aws s3api create-bucket"], "+ 1 to create");
    expect([codes(text), actions(text)]).toEqual([[], [`create ${type}::edge`]]);
  });
});

describe("the nesting limit of text", () => {
  const nested = (depth: number, open: string, leaf: string): string[] => [
    ...Array(depth).fill(open),
    leaf,
    ...Array(depth).fill("}"),
  ];
  const indented = (lines: string[]): string[] => {
    const middle = (lines.length - 1) / 2;
    return lines.map(
      (line, index) => "    ".repeat(middle - Math.abs(middle - index)) + line.replace(/^}/, "  }"),
    );
  };

  test.each<[string, (depth: number) => string]>([
    ["Terraform", (depth) => planText("update", indented(nested(depth, "~ rule {", "~ size = 1 -> 2")))],
    [
      "Terraform 0.11",
      (depth) => FORMATS["Terraform 0.11 text"].replace("size", `${"a.".repeat(depth)}size`),
    ],
    [
      "Pulumi",
      (depth) =>
        FORMATS["Pulumi diff"].replace(
          "~ size: 1 => 2",
          indented(nested(depth, "~ rule: {", "~ size: 1 => 2")).join("\n      "),
        ),
    ],
  ])("%s is read up to 100 levels", (_, plan) => {
    expect(codes(plan(100))).toEqual([]);
    const findings = review(plan(100)).resources.flatMap((resource) => resource.findings);
    expect(findings.map(({ old, new: now }) => `${old?.text} ${now?.text}`.replaceAll('"', ""))).toEqual([
      "1 2",
    ]);
    expect([codes(plan(101)), codes(plan(300))]).toEqual([["too-deep"], ["too-deep"]]);
  });
});
