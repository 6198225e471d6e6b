// What `diff` refuses in a rule set, no other entry point acts on.

import { describe, expect, test } from "vitest";
import { compare, defineRules, gate, RuleError, review, rulesIn, toPython, toTypeScript } from "whyreplace";
import { diff } from "whyreplace/diff";

const [OLD, NEW] = [
  { uid: 1, size: 1 },
  { uid: 1, size: 2 },
];
const ENTRY = { address: "main", type: "Queue", old: OLD, new: NEW };

const resultOf = (report: Parameters<typeof gate>[0]) => gate(report, { failOn: ["replace"] }).result;

function messageOf(run: () => unknown): string | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

describe.each<[string, object]>([
  ["a cancelled cost", { "*": { zone: "ignore" }, Queue: { uid: "immutable", zone: "immutable" } }],
  ["a cancelled cost for all types", { "*": { "*": "ignore", zone: "immutable" }, Queue: {} }],
  [
    "a keyword for scalars on another type's list",
    { Queue: { uid: "immutable" }, Topic: { ports: ["set", "integer"] } },
  ],
  ["a path in another notation", { Queue: { uid: "immutable", "$.zone": "immutable" } }],
  ["semver before version-prefix", { Queue: { uid: "immutable", version: ["semver", "version-prefix"] } }],
])("%s", (_, given) => {
  const rules = given as Record<string, Record<string, string>>;

  test("is refused with one message", () => {
    const message = messageOf(() => diff(OLD, NEW, { rules, type: "Queue", oldIs: "inputs" }));

    expect(message).toMatch(/^rules\[/);
    expect(() => defineRules(rules)).toThrow(RuleError);
    expect([defineRules, toTypeScript, toPython].map((run) => messageOf(() => run(rules)))).toEqual(
      Array(3).fill(message),
    );
  });

  test("passes a gate only if the plan states its actions", () => {
    expect(resultOf(compare(OLD, NEW, { rules, type: "Queue" }))).toBe("undecided");
    expect(resultOf(review([ENTRY], { rules }))).toBe("undecided");
    expect(resultOf(review([{ ...ENTRY, action: "update" }], { rules }))).toBe("passed");
  });

  test("still opens as a file", () => {
    expect(rulesIn(JSON.stringify(rules))?.map(({ type }) => type)).toEqual(Object.keys(rules));
  });
});

test("an undefined rule is refused, also after the first call", () => {
  const paths: Record<string, string | undefined> = { size: "immutable" };
  const rules = { "*": paths } as never;
  const calls = [
    () => diff(OLD, NEW, { rules, oldIs: "inputs" }),
    () => compare(OLD, NEW, { rules, type: "Queue" }),
    () => defineRules(rules),
  ];
  expect(calls.map(messageOf)).toEqual([undefined, undefined, undefined]);

  Object.assign(paths, { size: undefined });
  for (const call of calls) expect(call).toThrow('rules["*"]["size"] is undefined');
});

test("a misspelled type passes no gate", () => {
  const rules = { "*": { uid: "immutable" }, Queue: { size: "immutable" } };
  expect(resultOf(compare(OLD, NEW, { rules, type: "Qeue" }))).toBe("undecided");
});

test("hidden state passes no gate, and an invalid Date throws", () => {
  const hidden = () => ({
    key: new (class {
      toJSON = () => "***";
    })(),
  });
  expect(resultOf(compare(hidden(), hidden(), { rules: {} }))).toBe("undecided");
  expect(() => compare({ at: null }, { at: new Date(Number.NaN) })).toThrow("invalid Date");
});
