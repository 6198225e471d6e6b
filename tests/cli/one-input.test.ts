// Whether one input is a plan, or holds both sides of one resource.

import { expect, test } from "vitest";
import { detect, review, reviewStacks } from "whyreplace";
import { sidesIn } from "#package/api/pasted.js";
import { SHORT } from "#package/bridge/documents.js";
import { runCli } from "../support/run-cli.js";

const bytes = (text: string) => new TextEncoder().encode(text);

const SIDES = { old: { size: "3" }, new: { size: 3 } };
const JSON_SIDES = JSON.stringify(SIDES);
const GATE = ["--rules", { "*": { size: ["integer", "immutable"] } }, "--fail-on", "replace"];

const padding = "x".repeat(SHORT);
const yamlSides = (more = "") =>
  `old:\n  size: "3"\n  matchers:\n    - severity = critical\n${more}new:\n  size: 3\n  matchers:\n    - severity = warning\n${more}`;

const TWO_DOCUMENTS = [
  ["an object with only old and new", JSON_SIDES],
  ["one in a fence", `\`\`\`json\n${JSON_SIDES}\n\`\`\`\n`],
  ["one under a comment", `// The queue\n${JSON_SIDES}\n`],
  ["one under a YAML comment", `# The queue\n${JSON_SIDES}\n`],
  ["a large one", JSON.stringify({ old: { ...SIDES.old, padding }, new: { ...SIDES.new, padding } })],
  ["YAML with an item that resembles a plan's row", yamlSides()],
  ["such YAML, if it is large", yamlSides(`  padding: ${padding}\n`)],
];

test.each(TWO_DOCUMENTS)("%s is two documents, for the CLI and the page", (_, text) => {
  const { status, stdout } = runCli(bytes(text), ...GATE, "--json");
  expect([status, JSON.parse(stdout).verdict.replaces]).toEqual([1, ["size"]]);
  expect(sidesIn(text, detect(text).format)).toMatchObject({ isExcerpt: false });
});

test.each(TWO_DOCUMENTS)("%s is refused as one of several stacks", (_, input) => {
  const { diagnostics } = reviewStacks([
    { name: "sides", input },
    { name: "list", input: [SIDES] },
  ]);
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  expect(errors).toMatchObject([{ code: "plan-unknown", source: "sides" }]);
});

test.each([
  ["a list", `[${JSON_SIDES}]`],
  ["an entry with a type", JSON.stringify({ type: "queue", ...SIDES })],
  ["an entry with another key", JSON.stringify({ ...SIDES, oldIs: "state" })],
  ["an entry on each line", `${JSON_SIDES}\n${JSON_SIDES}\n`],
  ["an entry in a log", `Planning the queue\n${JSON_SIDES}\nDone\n`],
])("%s stays a plan", (_, text) => {
  expect(JSON.parse(runCli(bytes(text), "--json").stdout).format).toBe("pairs");
  expect(sidesIn(text, detect(text).format)).toBeNull();
});

test("review reads an object with only old and new as a plan", () => {
  expect(review(JSON_SIDES).format).toBe("pairs");
});

test("two templates under old and new pass no gate", () => {
  const template = (name: string) => ({ Resources: { [name]: { Type: "AWS::S3::Bucket" } } });
  const sides = { old: template("Orders"), new: template("Logs") };
  expect(runCli(sides, "--rules", { "*": { Resources: "mutable" } }, "--fail-on", "replace").status).toBe(2);
});
