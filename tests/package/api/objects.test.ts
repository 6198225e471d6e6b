// `compare` as a provider calls it: with live objects, and one rule set for all types.

import { describe, expect, test } from "vitest";
import { compare, defineRules, type Options, type RuleSet } from "whyreplace";
import { seeded } from "../../support/normalizers.js";

const IMMUTABLE = { rules: { "*": { "*": "immutable" } } };
const SIGNATURE = "4dabf18193072939515e22adb298388d";
const secret = (value: unknown) => ({ [SIGNATURE]: "1b47061264138c4ac30d75fd1eb44270", value });
const codes = (...args: Parameters<typeof compare>) => compare(...args).diagnostics.map(({ code }) => code);

const LOOKALIKES = [
  { deployment: { resources: { cpu: 1 } } },
  { version: 3, deployment: { resources: [] } },
  { ChangeSetName: "a", Changes: [] },
  { format_version: "1.2", resource_changes: [] },
  { Resources: { a: { Type: "AWS::S3::Bucket" } } },
];

describe("an object is one resource", () => {
  test.each(LOOKALIKES)("%j", (shape) => {
    const report = compare({ ...shape, name: "a" }, { ...shape, name: "b" }, IMMUTABLE);
    expect([report.verdict.replaces, report.changedProperties.length, report.diagnostics]).toEqual([
      ["name"],
      1,
      [],
    ]);
    expect(report.decide(IMMUTABLE).diagnostics).toEqual([]);
  });

  test("text keeps its detection", () => {
    const [plan, mask] = [JSON.stringify(LOOKALIKES[3]), '{"a": "[secret]"}'];
    expect([compare(plan, plan).format, compare(mask, mask).counts.masked]).toEqual(["refused", 1]);
    expect(compare({ a: "[secret]" }, mask).counts.masked).toBe(1);
  });

  test("values that a plan marks as sensitive stay hidden", () => {
    const plan = (x: string) => ({
      format_version: "1.2",
      resource_changes: [{ change: { after: { x }, after_sensitive: { x: true } } }],
    });
    const report = compare(plan("first-value"), plan("second-value"));
    expect(report.verdict.action).toBe("update");
    expect(JSON.stringify([report, report.changedProperties])).not.toMatch(/(first|second)-value/);
  });

  test("a mask is an ordinary string, with a warning, and still hides the other side", () => {
    const mask = { a: "[secret]" };
    expect(compare(mask, mask, { ...IMMUTABLE, remote: mask }).verdict.action).toBe("no-op");
    expect(codes(mask, mask)).toEqual(["literal-mask"]);
    const report = compare(mask, { a: "plain-value" }, IMMUTABLE);
    expect(report.verdict).toMatchObject({ action: "replace", certainty: "definite" });
    expect(JSON.stringify([report, report.changedProperties])).not.toContain("plain-value");
  });

  test.each([
    "1c4a061d-8072-4f0a-a4cb-0ff528b18fe7",
    "3eeb2bf0-c639-47a8-9e75-3b44932eb421",
    "04da6b54-80e4-46f7-96ec-b56ff0331ba9",
    "6a19a0b0-7e62-4c92-b797-7f8e31da9cc2",
    "030794c1-ac77-496b-92df-f27374a8bd58",
    "e48ece36-62e2-4504-bad9-02848725956a",
    "dd056dcd-154b-4c76-9bd3-c8f88648b5ff",
    { [SIGNATURE]: "c44067f5952c0a294b673a41bacd8c17", path: "file" },
  ])("the wire value %j is not known to equal itself", (a) => {
    expect(compare({ a: 1 }, { a: 1 }).verdict.action).toBe("no-op");
    expect(compare({ a }, { a }).verdict.certainty).toBe("possible");
  });
});

describe("an object and its copy", { tags: "slow" }, () => {
  const KEYS = [
    "a",
    "b",
    "arn",
    "name",
    "__defaults",
    "__proto__",
    "resources",
    "deployment",
    "kind",
    "",
    SIGNATURE,
  ];
  const LEAVES = [
    null,
    0,
    1.5,
    true,
    "",
    "a",
    "[secret]",
    "(a value that the input has omitted)",
    '{"a":1,"a":2}',
    '["[secret]"]',
    "\ud800",
    secret("x"),
    ...LOOKALIKES,
  ];
  const PATHS = ["a", "b", "arn", "*", "*.*", "a[*]", "a[*].name", "name"];
  const WORDS = [
    ["immutable"],
    ["computed", "stable"],
    ["json", "immutable"],
    ["set"],
    ["keyed(name)"],
    ["secret"],
    ["increase-only"],
    ["optional"],
    ["hashed"],
    ["asset"],
    ["default(1)"],
  ];

  function sample(seed: number): [Record<string, unknown>, Options] {
    const random = seeded(seed);
    const pick = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)] as Item;
    const some = <Item>(make: () => Item) => Array.from({ length: pick([0, 1, 2, 3]) }, make);
    const object = (depth: number) => Object.fromEntries(some(() => [pick(KEYS), value(depth)]));
    const value = (depth: number): unknown =>
      depth === 0 || random() < 0.6
        ? pick(LEAVES)
        : random() < 0.5
          ? object(depth - 1)
          : some(() => value(depth - 1));
    const rules = () =>
      Object.fromEntries(Array.from({ length: pick([0, 1]) }, () => [pick(PATHS), pick(WORDS)]));
    return [
      object(2),
      {
        type: pick(["t", "u", undefined]),
        rules: { t: rules(), "*": rules() },
        oldIs: pick(["inputs", "state"] as const),
        dialect: pick(["json", "pulumi"] as const),
      },
    ];
  }

  test("are equal under any valid rules, with the same result in JavaScript as in the core", () => {
    for (let seed = 1; seed <= 2000; seed++) {
      const [document, options] = sample(seed);
      const copy = () => JSON.parse(JSON.stringify(document));
      const context = JSON.stringify({ document, options });
      const report = compare(copy(), copy(), options);
      expect(report.verdict.action, context).toBe("no-op");
      // An explicit limit sends the call to the core.
      expect(report.toJSON(), context).toEqual(compare(copy(), copy(), { ...options, limits: {} }).toJSON());
    }
  });

  test("are not affected by later changes", () => {
    const [old, now] = [{ a: 1 }, { a: 1 }];
    compare(old, now).verdict.stables.push("changed");
    const report = compare(old, now);
    now.a = 2;
    expect([report.verdict.stables, report.decide().verdict.action, report.keys("unchanged").total]).toEqual([
      [],
      "no-op",
      1,
    ]);
  });
});

describe("rules for many types", () => {
  test("only the entries for the type are read again, and changes to them apply", () => {
    let reads = 0;
    const other = {
      get a() {
        reads += 1;
        return "immutable";
      },
    };
    const rules = { vm: { image: "mutable" }, other };
    const action = () => compare({ image: "a" }, { image: "b" }, { type: "vm", rules }).verdict.action;
    expect(action()).toBe("update");
    const before = reads;
    rules.vm.image = "immutable";
    expect([action(), reads]).toEqual(["replace", before]);
    rules.vm.image = "imutable";
    expect(codes({}, {}, { type: "vm", rules })).toContain("unknown-word");
  });

  test("an error under another type is still reported", () => {
    expect(codes({}, {}, { type: "vm", rules: { vm: {}, disk: { size: "interger" } } })).toEqual([
      "unknown-word",
    ]);
  });

  test.each<[string, RuleSet, string[]]>([
    ["VM", { "*": {}, Vm: {} }, ["type-misspelled"]],
    ["Databse", { Database: {} }, ["type-without-rules", "type-misspelled"]],
    ["Vpc", { "*": {}, Vm: {} }, []],
    ["Vpc", { Vm: {} }, ["type-without-rules"]],
    ["constructor", { Vm: {} }, ["type-without-rules"]],
  ])("the type %s in %j", (type, rules, expected) => {
    const diagnostics = compare({}, {}, { type, rules }).diagnostics;
    expect(diagnostics.map(({ code }) => code)).toEqual(expected);
    expect(diagnostics).toEqual(compare({}, {}, { type, rules: JSON.stringify(rules) }).diagnostics);
  });
});

test("the type of defineRules rejects only misspelled literals", () => {
  // @ts-expect-error: a misspelled keyword
  expect(() => defineRules({ vm: { image: "imutable" } })).toThrow();
  // @ts-expect-error: a misspelled keyword in a list
  expect(() => defineRules({ vm: { size: ["integer", "defualt(1)"], image: "immutable" } })).toThrow();
  const [word, size]: [string, number] = ["trim", 1];
  const generic = <Rules extends RuleSet>(rules: Rules): Rules => defineRules(rules);
  const rules = defineRules({ vm: { a: word, b: [`default(${size})`, "keyed(name)"], c: ["set"] as const } });
  const literal: "immutable" = defineRules({ vm: { a: "immutable" } }).vm.a;
  const text: string = defineRules("{}");
  const parameter: Parameters<typeof defineRules>[0] = rules;
  defineRules({
    vm: { a: ["integer", "increase-only"], b: "immutable" },
    disk: { c: "set", d: ["default(1)"] },
  });
  expect(defineRules(parameter)).toBe(rules);
  rules.vm.a = "integer";
  expect([generic(rules).vm.a, defineRules<RuleSet>({}), defineRules({}), literal, text]).toEqual([
    "integer",
    {},
    {},
    "immutable",
    "{}",
  ]);
});
