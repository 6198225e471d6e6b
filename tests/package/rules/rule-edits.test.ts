// The edits that the page makes to the text of a rule set.

import { beforeAll, expect, test } from "vitest";
import { init } from "#package/index.js";
import { editRules, parseRules } from "../../../www/src/engine/rule-edits.js";

beforeAll(() => init());

test.each<[rules: string, type: string, address: string | null, section: string]>([
  ['{"topic": {}, "*": {}}', "", null, "topic"],
  ['{"topic": {}}', "queue", null, "queue"],
  ['{"a": {}, "b": {}}', "", null, "*"],
  ["{}", "", null, "*"],
  ["no rules", "", null, "*"],
  ['{"u": {}}', "t", "t.a", "t"],
  ['{"t": {}, "t.a": {}}', "t", "t.a", "t.a"],
  ["{}", "", "", "*"],
])(
  "in %s, choices about the type %j and the address %j are written under %j",
  (rules, type, address, section) => {
    expect(parseRules(rules, { type, address }).section).toBe(section);
  },
);

test("rules are found by path, and accepted suggestions follow existing keywords", () => {
  const rules = '{"t": {"a[\\"b\\"]": "trim", "c": "x", "c": "y"}}';
  expect([...parseRules(rules, { type: "t", address: null }).keywords]).toEqual([
    ["c", ["x"]],
    ["a.b", ["trim"]],
  ]);
  const rest = { grade: "likely", sameIf: null, left: 0, outcome: null } as const;
  const inside = [
    { path: "a.b", rule: ["nfc"], sameIf: null },
    { path: "a.__proto__", rule: ["set"], sameIf: null },
  ];
  expect(
    editRules(
      '{"t": {"a.b": "trim"}}',
      { type: "t", address: null },
      { suggestions: [{ ...rest, path: "a", rule: ["json"], inside }] },
    ),
  ).toBe('{"t": {"a.b": ["trim", "nfc"], "a": "json", "a.__proto__": "set"}}');
});
