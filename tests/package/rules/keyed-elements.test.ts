// The cost of a keyed list's key says whether its elements come and go in place. Every engine reads it alike.

import { describe, expect, test } from "vitest";
import { compare, type RuleSet } from "whyreplace";
import { diff } from "whyreplace/diff";
import { facts } from "whyreplace/provider-facts";
import { UNKNOWN } from "../../support/normalizers.js";
import { actionOf, applied, PROVIDER_LANGUAGES, type Props, stored } from "../../support/provider-calls.js";

const UNSTATED = { a: "keyed(k)", "a[*].v": "immutable", "a[*].size": "increase-only" };
const IN_PLACE = { ...UNSTATED, "a[*].k": "mutable" };
const INNER = { "a[*].b": "keyed(k)", "a[*].b[*].v": "immutable" };

const RULE_SETS: RuleSet[] = [
  UNSTATED,
  IN_PLACE,
  { ...UNSTATED, "a[*].k": "immutable" },
  { ...UNSTATED, "a[*].*": "mutable" },
  { ...UNSTATED, 'a[k="x"].k': "mutable" },
  { ...UNSTATED, ...INNER, "a[*].b[*].k": "mutable" },
  { ...IN_PLACE, ...INNER },
  { ...IN_PLACE, a: ["keyed(k)", "immutable"] },
  { ...IN_PLACE, a: ["one-or-many", "keyed(k)"] },
  { ...IN_PLACE, a: "keyed(k, via)" },
  { ...IN_PLACE, a: "keyed(k, via)", "a[*].via": ["mutable", "default(1)"] },
  { ...IN_PLACE, 'a[k="x"].v': "immutable" },
].map((rules) => ({ "*": { zone: "immutable", ...rules } }));

const [X, Y] = [
  { k: "x", v: 1 },
  { k: "y", v: 2, size: 2 },
];
const LISTS = [[], [X], [Y], [X, Y], [Y, { ...X, v: 3 }], [{ k: "z", v: 2, size: 1 }], [{ ...Y, b: [X] }]];
const DOCUMENTS: Props[] = [{ name: 1 }, { a: [X], zone: 1 }, ...LISTS.map((a) => ({ a }))];
const EDITS = DOCUMENTS.flatMap((old) => [...DOCUMENTS, { a: UNKNOWN }].map((now) => [old, now] as const));

function decided(rules: RuleSet, old: Props, now: Props): string {
  try {
    return diff(old, now, { rules, oldIs: "inputs" }).action.replace("no-op", "same");
  } catch (error) {
    expect(`${error}`).toContain("adding or removing an element");
    return "refused";
  }
}

const labeled = (actions: string[]) =>
  actions.map((action, index) => `${JSON.stringify(EDITS[index])} ${action}`);

test.each(RULE_SETS)("a report predicts a replacement, with a warning, where diff refuses: %j", (rules) => {
  const reported = EDITS.map(([old, now]) => {
    using report = compare(old, now, { rules, oldIs: "inputs", rulesApplied: true });
    const isAsked = report.diagnostics.some(({ code }) => code === "elements-undecided");
    return isAsked && report.verdict.action === "replace"
      ? "refused"
      : report.verdict.action.replace("no-op", "same");
  });
  expect(labeled(reported)).toEqual(labeled(EDITS.map(([old, now]) => decided(rules, old, now))));
});

describe.each(PROVIDER_LANGUAGES)("$language", ({ generate, preview }) => {
  const sourceOf = (rules: RuleSet) => generate(JSON.stringify(rules), compare({}, {}, { oldIs: "inputs" }));

  test.each([
    ["an older state", stored],
    ["a state from outputs()", (old: Props) => applied(old, old)],
  ])("decides as diff does, for %s", async (_, stateOf) => {
    const previews = EDITS.map(([old, news]) => ({ olds: stateOf(old), news }));
    const results = await preview(RULE_SETS.map((rules) => ({ source: sourceOf(rules), previews })));

    for (const [index, rules] of RULE_SETS.entries()) {
      const actions =
        results[index]?.map((result) => (result.isRefused ? "refused" : actionOf(result))) ?? [];
      const expected = EDITS.map(([old, now]) => decided(rules, old, now));
      expect(labeled(actions), JSON.stringify(rules)).toEqual(labeled(expected));
    }
  });

  test("asks no question that an unknown value may settle", async () => {
    const lists = [[{ k: "y", v: UNKNOWN }], [Y, UNKNOWN], [X, { k: "y", v: UNKNOWN }]];
    const previews = lists.map((a) => ({ olds: stored({ a: [X] }), news: { a } }));
    const [results = []] = await preview([{ source: sourceOf({ "*": UNSTATED }), previews }]);

    const expected = ["replace", "replace", "refused"];
    expect(results.map((result) => (result.isRefused ? "refused" : actionOf(result)))).toEqual(expected);
    expect(lists.map((a) => decided({ "*": UNSTATED }, { a: [X] }, { a }))).toEqual(expected);
  });

  test("the error names the list and its key only if an answer is missing", () => {
    expect(sourceOf({ "*": UNSTATED })).toMatch(/ask_?about\(\["a", "a\[\*\]\.k"\]\)/i);
    expect(sourceOf({ "*": IN_PLACE })).not.toMatch(/ask_?about/i);
    expect(sourceOf({ "*": { a: "keyed(k)", 'a[k="x"].v': "immutable" } })).not.toMatch(/ask_?about/i);
  });
});

test("as written, a mutable key lets an element come in place only if no other shifts", () => {
  const options = { rules: { "*": IN_PLACE }, oldIs: "inputs", rulesApplied: false } as const;
  const actions = [
    [X, Y],
    [Y, X],
  ].map((a) => compare({ a: [X] }, { a }, options).verdict.action);

  expect(actions).toEqual(["update", "replace"]);
});

test("a provider's fact counts despite a mutable key", () => {
  const disk = (lun: number) => ({ lun, disk_encryption_set_id: "set-1" });
  const report = compare(
    { data_disk: [disk(0)] },
    { data_disk: [disk(0), disk(1)] },
    {
      type: "azurerm_linux_virtual_machine_scale_set",
      facts,
      rules: { "*": { data_disk: "keyed(lun)", "data_disk[*].lun": "mutable" } },
      rulesApplied: true,
    },
  );

  expect(report.verdict.action).toBe("replace");
});
