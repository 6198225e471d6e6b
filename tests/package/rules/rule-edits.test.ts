// The edits that the page makes to the text of a rule set.

import { beforeAll, describe, expect, test } from "vitest";
import { checkRules, init } from "#package/index.js";
import { withManifestType } from "../../../www/src/engine/manifest-target.js";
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
  ['{"t": {}, "t.a": {}}', "t", "t.a[0]", "t.a"],
  ['{"aws:s3:Bucket": {}}', "aws:s3/bucket:Bucket", "logs", "aws:s3:Bucket"],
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

describe("beside a rule under *", () => {
  const target = { type: "topic", address: null };
  const MUTABILITY = ["immutable", "mutable", "ignore"];
  const edited = (rules: object, removed: string[], added: string[]) =>
    JSON.parse(editRules(JSON.stringify(rules), target, { path: "a", removed, added }));

  test("the type's keywords win in each family", () => {
    const rules = {
      "*": { a: ["immutable", "trim", "secret"], b: "immutable" },
      topic: { a: ["mutable", "computed"], b: "ignore" },
    };
    expect(Object.fromEntries(parseRules(JSON.stringify(rules), target).keywords)).toEqual({
      a: ["mutable", "computed", "trim", "secret"],
      b: ["ignore"],
    });
  });

  test("an answer edits that rule if the file has no type", () => {
    expect(edited({ "*": { a: ["ignore", "trim"] } }, MUTABILITY, ["immutable"])).toEqual({
      "*": { a: ["trim", "immutable"] },
    });
  });

  test("an answer that replaces none of its keywords is for the type alone", () => {
    expect(edited({ "*": { a: "trim" } }, MUTABILITY, ["immutable"])).toEqual({
      "*": { a: "trim" },
      topic: { a: "immutable" },
    });
  });

  test.each<[shared: string[], own: string[], removed: string[], added: string[], next: string[]]>([
    [["ignore"], [], MUTABILITY, ["immutable"], ["immutable", "optional"]],
    [["ignore"], [], MUTABILITY, [], ["optional"]],
    [["ignore"], ["immutable", "optional"], MUTABILITY, ["ignore"], []],
    [["ignore"], ["immutable", "optional"], ["optional"], [], ["immutable", "optional"]],
    [["immutable", "trim"], [], MUTABILITY, ["ignore"], ["ignore"]],
    [["immutable"], [], MUTABILITY, [], ["mutable"]],
    [["immutable"], ["mutable"], MUTABILITY, [], []],
    [["immutable"], ["ignore"], MUTABILITY, [], []],
    [["delete-first", "immutable"], [], ["unique"], ["unique"], ["delete-first", "unique"]],
    [["secret"], [], ["secret"], [], []],
  ])(
    "with other types, %j and %j, less %j and with %j, leave the type %j",
    (shared, own, removed, added, next) => {
      const result = edited(
        { "*": { a: shared }, queue: {}, topic: own.length > 0 ? { a: own } : {} },
        removed,
        added,
      );
      expect([result["*"].a, [result.topic?.a ?? []].flat()]).toEqual([shared, next]);
      expect(checkRules(result).filter(({ code }) => code === "ignored-cost")).toEqual([]);
    },
  );

  test.each<[object, object]>([
    [{ "*": { id: "computed", a: "trim" } }, { "*": { a: "trim" } }],
    [
      { "*": { id: "computed" }, queue: {} },
      { "*": { id: "computed" }, queue: {}, topic: { id: "optional" } },
    ],
  ])("taking back that the service sets a key turns %j into %j", (rules, expected) => {
    const text = editRules(JSON.stringify(rules), target, { computed: [], notComputed: ["id", "id"] });
    expect(JSON.parse(text)).toEqual(expected);
  });
});

describe("a manifest", () => {
  const token = "kubernetes:core/v1:ConfigMap";
  const parsed = (rules: object) => {
    const text = JSON.stringify(rules);
    return parseRules(text, withManifestType({ type: "", address: null }, text, [token]));
  };

  test("has the rules under each spelling of its kind", () => {
    const { section, keywords } = parsed({ configmap: { a: "immutable" }, [token]: { b: "ignore" } });
    expect([section, Object.fromEntries(keywords)]).toEqual([token, { a: ["immutable"], b: ["ignore"] }]);
  });

  test("gets a section of its own if other types share the rules under *", () => {
    expect(parsed({ "*": { a: "ignore" }, Job: {} }).section).toBe(token);
  });
});
