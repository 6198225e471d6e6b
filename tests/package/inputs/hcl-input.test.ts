// HCL is not read, so its error says how to get JSON.

import { expect, test } from "vitest";
import { compare, review } from "whyreplace";

const INPUTS = [
  '# aws_vpc.main:\nresource "aws_vpc" "main" {\n    cidr_block = "10.0.0.0/16"\n}\n',
  'name = "orders"\npartitions = 6\n',
  '{\n  name = "orders"\n}\n',
  "locals {\r\n  size = 1\r\n}\r\n",
];

test.each(INPUTS)("a document: %j", (text) => {
  expect(compare(text, "{}").diagnostics).toMatchObject([
    {
      document: "old",
      message: "expected JSON or YAML, but found HCL",
      notes: [expect.stringContaining("terraform show -json")],
      range: expect.any(Object),
    },
  ]);
});

test.each(INPUTS)("a plan: %j", (text) => {
  expect(review(text).diagnostics.map(({ code }) => code)).toEqual(["plan-other"]);
});

test("broken JSON keeps its own error", () => {
  expect(compare('{"name" = "orders"}', "{}").diagnostics[0]?.message).not.toContain("HCL");
});
