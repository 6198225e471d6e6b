// The answer to a paste is short, and says only what the paste shows.

import { describe, expect, test } from "vitest";
import { review, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { planText } from "../support/plan-text.js";
import { block, row } from "../support/pulumi-text.js";
import { runCliWith } from "../support/run-cli.js";

const run = (text: string, ...flags: string[]) => runCliWith({ "plan.txt": text }, ["plan.txt", ...flags]);
const count = (text: string, pattern: RegExp) => text.split(pattern).length - 1;
const withoutSummary = (...plan: Parameters<typeof planText>) => planText(...plan).replace(/^Plan:.*/m, "");

const FILES =
  "[~] AWS::EFS::FileSystem Files Files replace\n └─ [+] Encrypted (requires replacement)\n     └─ false\n";
const DATABASE = withoutSummary(
  "replace",
  ['~ engine = "mysql" -> "postgres" # forces replacement'],
  "aws_db_instance",
);

describe.each([FILES, DATABASE])("a fragment (%#)", (text) => {
  test("has one note, its data loss, and no totals, steps or footers", () => {
    const { stdout } = run(text);
    expect([/^note:/m, /^Plan:/m, /^Data loss/m, /^ +1\. /m].map((each) => count(stdout, each))).toEqual([
      1, 0, 1, 0,
    ]);
    expect(stdout).not.toMatch(/harmless/i);
  });

  test("has the other notes and the steps in the verbose report", () => {
    const { stdout } = run(text, "--verbose");
    expect(count(stdout, /^note:/m)).toBeGreaterThan(1);
    expect(stdout).toMatch(/^ +1\. /m);
  });

  test("shows a gate why it is incomplete", () =>
    expect(run(text, "--fail-on", "delete")).toMatchObject({
      status: 2,
      stdout: expect.stringMatching(/^error:/m),
    }));
});

test("replacements that list only keys share one note, in place of their next steps", () => {
  const text =
    row("replace", "acme:index:Disk", "a", "~zone") + row("replace", "acme:index:Host", "b", "~size");
  const report = toText(review(text));
  expect([count(report, /Next step/), count(report, /preview --json/)]).toEqual([0, 1]);
  expect(count(toText(review(text), { verbose: true }), /Next step/)).toBe(2);
});

test("equal advice is printed once", () => {
  const text = row("replace", "acme:index:Disk", "a") + row("replace", "acme:index:Host", "b");
  expect(count(toText(review(text)), /replaceReasons/)).toBe(1);
  expect(count(toText(review(text), { verbose: true }), /replaceReasons/)).toBe(2);
});

test("only a reading that assumes no edit states that condition", () => {
  const answer = (line: string) =>
    toText(review(withoutSummary("replace", [`${line} # forces replacement`])));
  expect(answer('- level = "rack" -> null')).toContain("Unless you removed");
  expect(answer('~ level = "rack" -> "host"')).toContain("If unintended:");
});

test.each([
  ["...", '- "a",', "]"],
  ['- "a",', "# (2 unchanged elements hidden)", "]"],
  ['+ "a",', "# (2 unchanged elements hidden)", "]"],
  ['- "a",'],
])("an elided list is not empty (%#)", (...lines) => {
  const text = ["~ policy = jsonencode(", "~ {", "~ Statement = [", ...lines].join("\n");
  expect(toText(review(text))).not.toContain("[]");
});

test("advice writes values in the tool's language, and assigns no block", () => {
  const advice = (text: string) => review(text).resources[0]?.fixes[0]?.text;
  expect(advice(block("update", "acme:index:Disk", "a", "- labels: {", '    - tier: "b"', "}"))).toContain(
    '{ tier: "b" }',
  );
  expect(advice(planText("update", ["- location {", '- zone = "a" -> null', "}"]))).not.toContain(
    "location =",
  );
});

test("a list of reasons that is cut off has no exact count", () => {
  const keys = Array.from({ length: 27 }, (_, index) => `key${index}`);
  const text = toText(review(row("replace", "aws:sqs:Queue", "a", `~name,${keys}`), { facts }));
  expect(text.match(/(at least )?\d+ more/g)).toEqual(["at least 17 more"]);
});

describe("a placeholder in `cdk diff`", () => {
  const diff = (old: string) => `Stack Shop
Resources
[~] AWS::RDS::DBSubnetGroup Subnets Subnets replace
 └─ [~] DBSubnetGroupName (requires replacement)
     ├─ [-] private
     └─ [+] data
[~] AWS::RDS::DBInstance Db Db may be replaced
 └─ [~] DBSubnetGroupName (may cause replacement)
     ├─ [-] ${old}
     └─ [+] {{changeSet:KNOWN_AFTER_APPLY}}
`;

  test.each([
    ["private", "Subnets"],
    ["other", undefined],
  ])("is unknown, and follows the resource that was named %s", (old, root) => {
    const database = review(diff(old)).resources[1];
    expect([database?.findings[0]?.new?.type, database?.causedBy?.address]).toEqual(["unknown", root]);
  });
});

describe("part of a change set or a preview", () => {
  const change = {
    Action: "Modify",
    LogicalResourceId: "Host",
    ResourceType: "AWS::EC2::Instance",
    Replacement: "True",
    Details: [
      {
        Target: { Name: "ImageId", RequiresRecreation: "Always", BeforeValue: "ami-1", AfterValue: "ami-2" },
      },
    ],
  };
  const camelCase = (value: object) =>
    JSON.stringify(value).replace(/"[A-Z](?=\w*":)/g, (start) => start.toLowerCase());
  const PARTS = [
    [camelCase([{ Type: "Resource", ResourceChange: change }]), "ImageId"],
    [JSON.stringify({ ResourceChange: change }), "ImageId"],
    [JSON.stringify(change), "ImageId"],
    [camelCase(change), "ImageId"],
    [`"ResourceChange": ${JSON.stringify(change)}`, "ImageId"],
    ["aws:ec2:Instance  host  replace  [diff: ~ami]", "ami"],
    ["├─ aws:ec2:Instance my host replaced (3s) [diff: ~ami]", "ami"],
  ] as const;

  test.each(PARTS)("is read as a fragment (%#)", (text, path) => {
    expect(review(text)).toMatchObject({
      resources: [{ happens: { action: "replace" }, because: [{ path }] }],
      stacks: [{ complete: false }],
    });
    expect(run(text)).toMatchObject({ status: 0, stdout: expect.not.stringMatching(/^error/m) });
    expect(run(text, "--fail-on", "delete").status).toBe(2);
  });

  test.each(PARTS.slice(0, 5))("is not hidden by another plan (%#)", (text) => {
    for (const other of [text, text.startsWith('"') ? `{${text}}` : `{"output": ${text}}`])
      expect(run(`${planText("update", ["~ size = 1 -> 2"])}\n${other}`, "--fail-on", "delete").status).toBe(
        2,
      );
  });

  test.each([
    "aws:ec2:Instance host was updated",
    "pulumi:pulumi:Stack  dev  updated",
    "aws:ec2:Instance  update",
  ])("%s is no row", (line) => expect(review(line).resources).toEqual([]));
});

test("an excerpt does not claim that the plan states no cause", () => {
  const report = toText(review("  # demo_thing.main[5] will be destroyed\n\n~~ snipped ~~\n"));
  expect(report).toContain("demo_thing.main[5]");
  expect(report).not.toContain("Cause:");
});
