// `detect` searches valid JSON as text only if it may wrap a tool's output.

import { expect, test } from "vitest";
import { detect, gate, review } from "whyreplace";
import { planFormats } from "../../support/plan-formats.js";

const PLANS = planFormats("delete");
const CDK_DIFF = "Stack Shop\nResources\n[-] AWS::SQS::Queue Jobs Jobs1A2B3C4D destroy\n";
const TEXTS = [
  ["terraform-text", PLANS["Terraform text"]],
  ["pulumi-text", PLANS["Pulumi diff"]],
  ["pulumi-text", PLANS["Pulumi progress"]],
  ["cdk-diff", CDK_DIFF],
];

test.each(TEXTS)("a log record that contains %s is read", (format, msg) => {
  expect(detect(JSON.stringify({ time: "2026-01-31T12:00:00Z", level: "stdout", msg })).format).toBe(format);
});

test.each(TEXTS)("%s in a string gets a hint", (_, text) => {
  for (const wrapper of [text, { stdout: text }, { lines: text.split("\n") }]) {
    expect(detect(JSON.stringify(wrapper, null, 2))).toMatchObject({
      format: "refused",
      confidence: "likely",
    });
  }
});

test.each([
  ["terraform-stream", PLANS["Terraform stream"].split("\n")[1] ?? ""],
  ["pulumi-text", JSON.stringify({ detailedDiff: { size: { kind: "update" } } })],
])("one document that is part of %s is read", (format, text) => {
  expect(detect(text).format).toBe(format);
});

test("other JSON is no plan", () => {
  const items = [{ time: 1, note: "Managed by Terraform\nDIFF size: old=1 new=2" }];
  expect(detect(JSON.stringify({ items }))).toMatchObject({ format: "refused", confidence: "none" });
});

test("a saved report is not read as a Pulumi preview without steps", () => {
  const saved = review(
    '  # aws_db_instance.main will be destroyed\n  - resource "aws_db_instance" "main" {\n',
  ).toJSON();
  expect(saved.diagnostics).not.toEqual([]);

  const reread = review(JSON.stringify(saved));
  expect(reread.format).toBe("refused");
  expect(gate(reread, { failOn: ["destroy"] }).result).toBe("undecided");
});
