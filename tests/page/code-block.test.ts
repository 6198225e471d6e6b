// Reads the inputs from the text of a code block.

import { expect, test } from "vitest";
import { inputsOfBlocks } from "../../www/src/input/code-block.js";

const PAIR = { old: "[1]", new: "[2]" };

test.each<[name: string, text: string, inputs: object]>([
  ["two documents", "// old\n[1]\n// new\n[2]\n", PAIR],
  ["with rules", "// old\n[1]\n// new\n[2]\n// rules\n{}", { ...PAIR, rules: "{}" }],
  ["a plan", "# plan\n  # a.b will be created", { plan: "  # a.b will be created" }],
  ["a plan with rules", "// plan\n[]\n// rules\n{}", { plan: "[]", rules: "{}" }],
  ["an empty document", "// old\n// new\n[2]", { old: "", new: "[2]" }],
  ["an indented block", "\n  // old\n  [1]\n  // new\n  [2]\n", PAIR],
  ["spaces after a marker", "// old \n[1]\n// new  \n[2]", PAIR],
  ["the other kind of comment", "// old\n# new\na: 1\n// new\na: 2", { old: "# new\na: 1", new: "a: 2" }],
  ["an indented marker", "# old\na: |\n  # new\n# new\na: 2", { old: "a: |\n  # new", new: "a: 2" }],
  ["a longer comment", "// old\n// new value\n[1]\n// new\n[2]", { ...PAIR, old: "// new value\n[1]" }],
  ["capitals", "// Old\n[1]\n// NEW\n[2]\n// Rules\n{}", { ...PAIR, rules: "{}" }],
  ["capitals in only one marker", "// old\n[1]\n// New\n[2]", PAIR],
  ["a capitalized comment", "// old\n// New\n[1]\n// new\n[2]", { ...PAIR, old: "// New\n[1]" }],
  ["numbers that are data", "# old\n2\n# new\n4", { old: "2", new: "4" }],
  ["line numbers", " 8# old\n 99: a\n10# new\n11  - b", { old: "9: a", new: "  - b" }],
  ["line numbers with a gap", "1 # old\n2 a:\n3\n4   b: 1\n5 # new\n6 6", { old: "a:\n\n  b: 1", new: "6" }],
])("reads %s", (_, text, inputs) => {
  expect(inputsOfBlocks([text])).toEqual(inputs);
});

test.each<[name: string, text: string]>([
  ["no text", ""],
  ["text before the first marker", "[0]\n// old\n[1]\n// new\n[2]"],
  ["one document", "// old\n[1]"],
  ["only rules", "// rules\n{}"],
  ["another order", "// new\n[2]\n// old\n[1]"],
  ["a repeated marker", "# old\na: 1\n# new\na: 2\n# new\nb: 2"],
  ["documents and a plan", "// old\n[1]\n// new\n[2]\n// plan\n[]"],
  ["both kinds of markers", "// old\n[1]\n# new\n[2]"],
  ["capitals after #", "# Old\n[1]\n# New\n[2]"],
  ["a colon after a marker", "// old:\n[1]\n// new:\n[2]"],
])("does not read a block with %s", (_, text) => {
  expect(inputsOfBlocks([text])).toBeUndefined();
});

test("reads only the first block that starts with a marker", () => {
  const block = "// old\n[1]\n// new\n[2]";
  expect(inputsOfBlocks(["1\n2\n3\n4", block, "// plan\n[]"])).toEqual(PAIR);
  expect(inputsOfBlocks(["// old\n[0]", block])).toBeUndefined();
});
