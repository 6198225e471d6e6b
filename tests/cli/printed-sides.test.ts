// A log with one printed pair is two documents, for the CLI as for the page.

import { expect, test } from "vitest";
import { splitSides } from "#package/bridge/sides.js";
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
  expect(splitSides(text)).toMatchObject({ old: OLD, new: NEW });
});

test("a stated type is kept", () => {
  expect(splitSides(`type: my_queue\nold: ${OLD}\nnew: ${NEW}`)).toEqual({
    old: OLD,
    new: NEW,
    type: "my_queue",
    hasOldInputs: false,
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
