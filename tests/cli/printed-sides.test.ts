// A log with one printed pair is two documents, for the CLI as for the page.

import { expect, test } from "vitest";
import { sidesIn } from "#package/api/pasted.js";
import { runCli } from "../support/run-cli.js";

const [OLD, NEW] = ["{'zone': 'None', 'url': 'a.example'}", "{'zone': None}"];
const bytes = (text: string) => new TextEncoder().encode(text);
const PRINTED = bytes(`olds: ${OLD}\nnews: ${NEW}\n`);

test.each([
  `old: ${OLD}\nnew: ${NEW}`,
  `olds: ${OLD}\nnews: ${NEW}`,
  `news: ${NEW}\nolds: ${OLD}`,
  `before:\n  ${OLD}\nafter:\n  ${NEW}`,
])("Python's dictionaries are not read as YAML in %j", (text) => {
  expect(sidesIn(text, "refused")).toMatchObject({ old: OLD, new: NEW });
});

test("a stated type is kept", () => {
  expect(sidesIn(`type: my_queue\nold: ${OLD}\nnew: ${NEW}`, "refused")).toEqual({
    old: OLD,
    new: NEW,
    type: "my_queue",
    hasOldInputs: false,
    isExcerpt: false,
  });
});

test.each([[[]], [["--old-is", "state"]], [["--old-is", "inputs"]]])(
  "the conclusion is that of two files, with %j",
  (options) => {
    const conclusionOf = (...inputs: Uint8Array[]) =>
      JSON.parse(runCli(...inputs, "--json", ...options).stdout).conclusion;

    expect(conclusionOf(PRINTED)).toHaveProperty("expected");
    expect(conclusionOf(PRINTED)).toEqual(conclusionOf(bytes(OLD), bytes(NEW)));
  },
);

test.each([
  ["immutable", 1],
  ["mutable", 0],
])("a gate decides if the changed key is %s", (cost, status) => {
  const rules = { "*": { zone: cost, url: "computed" } };
  expect(runCli(PRINTED, "--rules", rules, "--fail-on", "replace").status).toBe(status);
});

const PAIR = "olds: {'zone': 'a', 'size': 1}\nnews: {'zone': 'a', 'size': 2}\n";
const FENCED = "old:\n```\nsize: 1\n```\nnew:\n```\nsize: 2\n```\n";
const statusOf = (text: string, size: string) =>
  runCli(bytes(text), "--rules", { "*": { size } }, "--fail-on", "replace").status;

test.each([
  ["a failed step", `${PAIR}##[error]Process completed with exit code 1.\n`],
  ["an error that is valid YAML", `${PAIR}KeyError: 'zone'\n`],
  ["an error with an object", `${PAIR}Error: {'code': 500}\n`],
  ["an earlier line", `DIFF zone: old=<Zone a> new=<Zone b>\n${PAIR}`],
  ["a cut second pair", `${PAIR}olds:`],
  ["a message before a label", `ERROR failed for ${PAIR}`],
  ["an error after two code blocks", `${FENCED}Error: timed out\n`],
])("a pair with %s can fail a gate, but not pass it", (_, text) => {
  expect([statusOf(text, "immutable"), statusOf(text, "mutable")]).toEqual([1, 2]);
});

test.each([
  PAIR.replaceAll("\n", "\r\n"),
  `\`\`\`python\n${PAIR}\`\`\`\n`,
  `id: jobs-1\n${PAIR}`,
  "old inputs = {'size': 1}, new inputs = {'size': 2}",
  "{'size': 1} -> {'size': 2}",
  "# queue jobs\nold: {size: 1}\nnew: {size: 2}\n",
  '// grow\n{"before": {"size": 1}, "after": {"size": 2}, "note": "x"}',
  '{"olds": {"size": 1}, "news": {"size": 2}, "ignoreChanges": []}',
  "---\n# old\nsize: 1\n---\n# new\nsize: 2\n",
  FENCED,
])("%j has no other text, and can pass a gate", (text) => {
  expect(statusOf(text, "mutable")).toBe(0);
});
