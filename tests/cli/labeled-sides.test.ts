// One input whose sides are labeled `old` and `new`, as the error for an unrecognized input suggests.

import { expect, test } from "vitest";
import { splitSides } from "#package/bridge/sides.js";
import { runCli } from "../support/run-cli.js";

const fenced = (text: string, language = "") => `\`\`\`${language}\n${text}\n\`\`\`\n`;
const template = (name: string) => `Resources:\n  ${name}:\n    Type: AWS::S3::Bucket\n`;

test.each([
  ["YAML", "old:\n  size: 3\nnew:\n  size: 5\n"],
  ["YAML with a type", "type: my_queue\nold:\n  size: 3\nnew:\n  size: 5\n"],
  ["YAML that parsers read differently", "old:\n  size: 3\n  tls: no\nnew:\n  size: 5\n  tls: no\n"],
  ["New first", "new:\r\nsize: 5\r\nold:\r\nsize: 3\r\n"],
  ["comments in a YAML stream", "---\n# old\nsize: 3\n---\n# new\nsize: 5\n"],
  ["one fence", fenced("old:\n  size: 3\nnew:\n  size: 5", "yaml")],
  ["two fences", `old:\n${fenced('{"size": 3}', "json")}new:\n${fenced("size: 5", "yaml")}`],
  ["prose", `Why?\n\n**Old**\n\n${fenced("size: 3")}\n## New\n\n${fenced("size: 5")}\nThanks\n`],
])("%s is read", (_, text) => {
  const report = JSON.parse(runCli(new TextEncoder().encode(text), "--json").stdout);
  expect(report.findings).toMatchObject([{ path: "size", old: { text: "3" }, new: { text: "5" } }]);
});

test.each([
  ["one side", "old:\n  size: 3\n"],
  ["a third side", `old:\n${fenced("size: 3")}new:\n${fenced("size: 5")}new:\n${fenced("size: 7")}`],
  ["a further block", `${fenced("size: 1")}old:\n${fenced("size: 3")}new:\n${fenced("size: 5")}`],
  ["a stated action", "action: replace\nold:\n  size: 3\nnew:\n  size: 5\n"],
  ["two templates", `# old\n${template("Orders")}# new\n${template("Logs")}`],
])("%s is not split, because something would go unread", (_, text) => {
  expect(splitSides(text)).toBeNull();
});
