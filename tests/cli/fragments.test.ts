// A gate turns the note about a fragment into an error, and the remark about an unknown type into an alert.

import { describe, expect, test } from "vitest";
import { planText } from "../support/plan-text.js";
import { runCliWith } from "../support/run-cli.js";

const run = (text: string, ...flags: string[]) => runCliWith({ "plan.txt": text }, ["plan.txt", ...flags]);
const report = (text: string, ...flags: string[]) => JSON.parse(run(text, "--json", ...flags).stdout);

const FORCING = '~ size = "1" -> "2" # forces replacement';

test("a fragment is an error only for a gate", () => {
  expect(run(FORCING)).toMatchObject({ status: 0, stderr: "", stdout: expect.not.stringMatching(/^error/m) });
  expect(report(FORCING).diagnostics).toContainEqual(
    expect.objectContaining({ code: "plan-fragment", severity: "error" }),
  );
  expect(run(FORCING, "--fail-on", "delete")).toMatchObject({
    status: 2,
    stdout: expect.stringMatching(/^error: plan\.txt/m),
  });
});

test.each([
  [[], "Possible data loss in 1 resource of an unknown type."],
  [["--markdown"], "(replace). It is unknown whether"],
])("an unknown type is an alert only for a gate %j", (flags, alert) => {
  const plan = planText("replace", [FORCING]);
  expect(run(plan, ...flags).stdout).not.toMatch(/data loss|No known stateful/i);
  const { status, stdout } = run(plan, ...flags, "--fail-on", "data-loss");
  expect([status, stdout]).toEqual([1, expect.stringContaining(alert)]);
});

describe("without a heading, the type", () => {
  const ENDPOINT =
    '~ private_service_connection {\n~ name = "a" -> "b" # forces replacement\n}\nsubnet_id = "s"';
  const DATABASE =
    '~ db_cluster_parameter_group_name = "a" -> "b"\n~ master_username = "a" -> "b" # forces replacement\nbacktrack_window = 0';

  test.each([
    [ENDPOINT, "azurerm_private_endpoint"],
    [DATABASE, "aws_rds_cluster"],
  ])("is inferred, and neither confirms nor rules out data loss (%#)", (text, type) => {
    const { resources, diagnostics } = report(text);
    expect(resources).toMatchObject([{ type, impact: { dataLoss: "possible", unknownType: true } }]);
    expect(diagnostics).toContainEqual(expect.objectContaining({ code: "type-inferred" }));
    expect(run(text, "--verbose").stdout).not.toContain(`resource "${type}"`);
    expect(run(text, "--fail-on", "data-loss").status).toBe(2);
  });

  test.each([
    ["several types fit", '~ resource_group_name = "a" -> "b"\nlocation = "c"'],
    ["an attribute does not fit", `${ENDPOINT}\n~ made_up = 1 -> 2`],
    ["the names say too little", "~ backtrack_window = 1 -> 2"],
  ])("stays unknown if %s", (_, text) => expect(report(text).resources).toMatchObject([{ type: "" }]));
});

describe("the quiet form", () => {
  const UNMARKED = "~ size = 1 -> 2";
  const block = (plan: string) => plan.split("\n\n")[1] ?? "";
  const HEADED = block(planText("replace", [FORCING]));
  const notes = (text: string) => run(text).stdout.match(/^note: .*(\n {2}.*)*/gm);

  test.each([
    [HEADED, "changes may be missing."],
    [FORCING, "changes may be missing, and paths may be nested."],
    [UNMARKED, "this may be a replacement, and paths may be nested."],
    ["  ~ size: 1 => 2", "this may be a replacement, and paths may be nested."],
    ["[urn=urn:pulumi:dev::shop::a:b:C::d]\n  ~ size: 1 => 2", "this may be a replacement."],
    [`${UNMARKED}\n\n${HEADED}`, "an update may be a replacement, and paths may be nested."],
  ])("has one note on one line (%#)", (text, note) => {
    expect(notes(text)).toEqual([`note: incomplete plan: ${note}`]);
  });

  test("keeps a note that contradicts the summary", () => {
    const { stdout } = run(`${UNMARKED}\n\nPlan: 1 to add, 0 to change, 1 to destroy.\n`);
    expect(stdout.replace(/\s+/g, " ")).toMatch(/the summary has 1 to add.* may be a replacement.* nested/);
  });

  test("keeps totals that count several resources, and a remark on a known type", () => {
    expect(run(`${HEADED}\n\n${HEADED.replaceAll("main", "spare")}`).stdout).toMatch(/^Plan: 2 to replace/);
    expect(run(HEADED).stdout).toMatch(/^-\/\+ demo_thing\.main[\s\S]*whether demo_thing is stateful/);
  });

  test("keeps an alert", () => {
    const database = block(planText("replace", [FORCING], "aws_db_instance"));
    expect(run(database).stdout).toMatch(/^(Possible d|D)ata loss in 1 resource/);
  });

  test.each([[["--verbose"]], [["--markdown"]], [["--fail-on", "delete"]]])(
    "is not used with %j",
    (flags) => {
      const stdout = run(FORCING, ...flags).stdout.replace(/\s+/g, " ");
      for (const part of ["1 to replace", "unknown resource", "Paths are relative", "heading is missing"])
        expect(stdout).toContain(part);
      expect(run(UNMARKED, ...flags).stdout.replace(/\s+/g, " ")).toContain("may be a replacement");
    },
  );

  test("is not used for several stacks", () => {
    const files = { "a.txt": UNMARKED, "b.txt": `${HEADED}\n\nPlan: 2 to add, 0 to change, 1 to destroy.\n` };
    const stdout = runCliWith(files, ["--stacks", "a.txt", "b.txt"]).stdout.replace(/\s+/g, " ");
    expect(stdout).toMatch(/note: a, .*may be a replacement/);
    expect(stdout).not.toContain("may be nested");
  });

  test("leaves the JSON whole", () => {
    expect(report(FORCING).resources[0].fixes[0].cost).toContain("Paths are relative");
    expect(report(UNMARKED).diagnostics[0].notes[0]).toContain("may be a replacement");
  });
});
