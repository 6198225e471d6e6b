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
