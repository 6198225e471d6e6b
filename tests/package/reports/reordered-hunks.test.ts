// A partial hunk of `cdk diff` differs in order only if whole elements change places.

import { expect, test } from "vitest";
import { review, toText } from "whyreplace";

/** Each line starts with its sign. */
function hunk(...lines: string[]): string[] {
  const [old, now] = ["+", "-"].map((other) => lines.filter((line) => !line.startsWith(other)).length);
  return [`@@ -9,${old} +9,${now} @@`, ...lines.map((line) => `[${line[0]}] ${line.slice(1)}`)];
}

function reportOf([header, ...lines]: string[], key = "Items"): string {
  const heading = ["Stack Shop", "Resources", "[~] AWS::Loom::Frame Frame Frame1A2B3C4D"];
  const tree = [" └─ [~] Settings", `     └─ [~] .${key}:`, `         └─ ${header}`];
  return toText(review([...heading, ...tree, ...lines.map((line) => `            ${line}`), ""].join("\n")));
}

const SWAP = hunk(' "a",', '-"b",', ' "c",', '+"b",', ' "d",');
const EXCHANGE = ['-  "Ref": "A"', '+  "Ref": "B"', " },", " {", '-  "Ref": "B"', '+  "Ref": "A"'];
const inMember = (key: string) => hunk(` "${key}": [`, '-  "b",', '   "c",', '+  "b",', '   "d"', " ]");

test.each([
  ["strings", SWAP],
  ["strings in two hunks", [...SWAP, ...SWAP]],
  ["whole objects", hunk('   "Ref": "C"', " },", " {", ...EXCHANGE, " },", " {")],
  ["the elements of an inner list", inMember("Zones")],
])("%s change places", (_, lines) => {
  expect(reportOf(lines)).toContain("order differs");
});

test.each([
  ["an element lacks its start", hunk(...EXCHANGE, " },")],
  ["an element lacks its end", hunk(" {", ...EXCHANGE)],
  ["another element is repeated", hunk(' "a",', '-"a",', '+"b",', ' "b",')],
  ["a type changes", hunk('-"1",', " 2,", "+1,", " 3,")],
  ["a second hunk has an edit", [...SWAP, ...hunk('-"x",', '+"y",')]],
  ["an element may move to another list", [...hunk(' "a",', '-"b",'), ...hunk(' "c",', '+"b",')]],
  ["the paste is cut off", SWAP.slice(0, -1)],
  ["a function's arguments change places", inMember("Fn::If")],
])("there is no label if %s", (_, lines) => {
  expect(reportOf(lines)).toContain("Settings");
  expect(reportOf(lines)).not.toContain("order differs");
});

test("there is no label below a function", () => {
  expect(reportOf(SWAP, "Fn::Join")).not.toContain("order differs");
});
