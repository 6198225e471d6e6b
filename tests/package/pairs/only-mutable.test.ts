// `mutable` settles only its own key. Only a rule that can force replacement makes the other keys mutable.

import { expect, test } from "vitest";
import { compare, gate, type Options, review, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { withInference } from "#package/facts/fitting-types.js";

type Rules = Record<string, string | string[]>;

const OLD = { queue: "mail", ordered: "true", days: 4 };
const NEW = { queue: "mail", ordered: true, days: 7 };

const SETTLED = ["update", "definite", "passed"];
const OPEN = ["update-or-replace", "possible", "undecided"];

/** The printed verdict, the certainty that a program reads, and the gate's result. */
function answers(old: object, now: object, rules: Rules, options: Options = {}) {
  const report = compare(old, now, { rules: { "*": { days: "mutable", ...rules } }, ...options });
  const { result } = gate(report, { failOn: ["replace"] });
  return [report.conclusion.expected.verdict, report.verdict.certainty, result];
}

test.each<[string, Rules, Options, string[]]>([
  ["no other rule", {}, {}, OPEN],
  ["a new ID, which replaces nothing", { queue: "changes-id" }, {}, OPEN],
  ["an immutable key of another resource", { zone: "immutable" }, {}, OPEN],
  ["a normalizer for the key", { ordered: "boolean" }, {}, OPEN],
  ["a normalizer that the provider applies", { ordered: "boolean" }, { rulesApplied: true }, SETTLED],
  ["an answer for the key", { ordered: "mutable" }, {}, SETTLED],
  ["an ignored key", { ordered: "ignore" }, {}, SETTLED],
  ["an immutable key", { queue: "immutable" }, {}, SETTLED],
  ["a one-way key", { days: "increase-only" }, {}, SETTLED],
  ["replaceOnChanges", {}, { replaceOnChanges: ["queue"] }, SETTLED],
  ["the provider's response", {}, { providerDiff: { changes: true } }, SETTLED],
])("with %s", (_, rules, options, expected) => {
  expect(answers(OLD, NEW, rules, options)).toEqual(expected);
});

test("an immutable key under the type's name counts although it is unset", () => {
  const report = compare(OLD, NEW, { rules: { queue: { days: "mutable", zone: "immutable" } } });
  expect([report.verdict.certainty, gate(report, { failOn: ["replace"] }).result]).toEqual([
    "definite",
    "passed",
  ]);
});

test("the gate's advice for a key that only Old has lets it pass", () => {
  const gated = (rules: Rules) =>
    gate(compare({ days: 4, id: "q-1" }, { days: 7 }, { rules: { "*": { days: "mutable", ...rules } } }), {
      failOn: ["replace"],
    });
  const [, advised = ""] = /`(\w+)`/.exec(gated({}).reasons[0]?.message.split("because")[1] ?? "") ?? [];
  expect([gated({}).result, gated({ id: advised }).result]).toEqual(["undecided", "passed"]);
});

test("the headline names no update while the mismatch can replace", () => {
  expect(toText(compare(OLD, NEW, { rules: { "*": { days: "mutable" } } }))).toMatchSnapshot();
});

const DISK = { name: "a", size: 1 };
const KEYED = { disks: "keyed(name)", "disks[*].name": "mutable" };

test.each<[string, object, object, Rules, string[]]>([
  ["a key inside a marked object", { net: { mtu: 1 } }, { net: { mtu: 2 } }, { net: "mutable" }, SETTLED],
  ["an added object of marked keys", {}, { tags: { a: "x" } }, { "tags.*": "mutable" }, SETTLED],
  ["an added object with another key", {}, { net: { mtu: 1, zone: "a" } }, { "net.mtu": "mutable" }, OPEN],
  ["a set of marked elements", { ids: [1] }, { ids: [2, 1] }, { ids: "set", "ids[*]": "mutable" }, SETTLED],
  [
    "an added element with a marked key",
    { disks: [DISK] },
    { disks: [DISK, { name: "b", size: 1 }] },
    KEYED,
    SETTLED,
  ],
  ["another member of an element", { disks: [DISK] }, { disks: [{ ...DISK, size: 2 }] }, KEYED, OPEN],
  ["a key that only Old has", { uid: "u-1" }, {}, {}, OPEN],
  ["Pulumi's own key", { __provider: "a" }, { __provider: "b" }, {}, SETTLED],
])("beside %s", (_, old, now, rules, expected) => {
  expect(answers({ days: 4, ...old }, { days: 7, ...now }, rules, { rulesApplied: true })).toEqual(expected);
});

test("drift needs its own rule too", () => {
  const remote = { days: 4, zone: "b" };
  const under = (rules: Rules) => answers({ days: 4, zone: "a" }, { days: 7, zone: "a" }, rules, { remote });
  expect([under({}), under({ zone: "mutable" })]).toEqual([OPEN, SETTLED]);
});

test("each row has the effect of its own key", () => {
  const { rows } = compare(OLD, NEW, { rules: { "*": { days: "mutable" } } });
  const effects = Object.fromEntries(rows.map(({ path, effect }) => [path, effect?.verdict]));
  expect(effects).toEqual({ days: "update", ordered: "update-or-replace" });
});

test("an inferred type makes another key's update likely, but passes no gate", () => {
  const old = {
    identifier: "a",
    engine: "mysql",
    instance_class: "small",
    allocated_storage: 50,
    storage_encrypted: false,
  };
  const now = { ...old, instance_class: "large", storage_encrypted: true };
  const under = (rules: Rules) =>
    answers(old, now, { storage_encrypted: "mutable", ...rules }, { facts: withInference(facts) });
  expect([under({}), under({ instance_class: "mutable" })]).toEqual([
    ["likely-update", "possible", "undecided"],
    SETTLED,
  ]);
});

test("provider facts decide the keys that they list", () => {
  const changing = (key: string) =>
    answers({ days: 4, [key]: "a" }, { days: 7, [key]: "b" }, {}, { type: "aws_db_instance", facts });
  expect([changing("instance_class"), changing("lane")]).toEqual([
    ["likely-update", "possible", "passed"],
    OPEN,
  ]);
});

test.each<[Rules, string]>([
  [{}, "undecided"],
  [{ ordered: "mutable" }, "passed"],
  [{ ordered: "boolean" }, "passed"],
  [{ queue: "immutable" }, "passed"],
])("a tool's list with %j is %s", (rules, expected) => {
  const entries = [{ address: "mail", type: "queue", old: OLD, new: NEW }];
  const plan = review(entries, { rules: { queue: { days: "mutable", ...rules } } });
  expect(gate(plan, { failOn: ["replace"] }).result).toBe(expected);
});
