// A label promises what its remedy does. Other keys decide that label, never whether a mismatch gets the
// remedy. Each case compares one key alone, and then beside one to three others.

import { beforeAll, expect, test } from "vitest";
import { compare, type Options, toText } from "whyreplace";
import { conditionsOf } from "#package/model/differences.js";
import { pairView } from "#package/view/pair/index.js";
import { plainText } from "#package/view/rich-text.js";
import type { PairFixSection, RichText } from "#package/view/types.js";
import { scaled } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

type Change = readonly [old: unknown, now: unknown, ownRule?: string];

const port = (name: string, value: unknown) => ({ name, port: value });

const MISMATCHES: Change[] = [
  ["4", 4, "integer"],
  [90, "90", "integer"],
  ["true", true, "boolean"],
  [{ depth: "7" }, { depth: 7 }],
  [[port("a", "80")], [port("a", 80)]],
];

/** Equivalent under a condition. */
const CONDITIONAL: Change[] = [
  ["GOLD", "gold"],
  [
    ["a", "b"],
    ["b", "a"],
  ],
  [{ id: "vpc-1" }, "vpc-1"],
  ["example.org.", "example.org"],
  [[], null],
];

const LOSSY: Change = ["14.10", 14.1];

const OTHER_CHANGES: Change[] = [
  LOSSY,
  ['{"limit":5}', '{"limit":"5"}'],
  [
    [port("a", "80"), port("b", 81)],
    [port("b", 81), port("a", 80)],
  ],
  ["east", "west"],
  ["3", 8],
  [undefined, "added"],
  ["assigned", undefined],
];

const OWN = "keel";
const OTHERS = ["berth", "mast", "quay"];

interface Key {
  name: string;
  old: unknown;
  now: unknown;
  keywords: string[];
  change: Change;
}

function caseOf(seed: number) {
  const below = seeded(seed);
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)] as Item;
  const keyOf = (name: string, changes: readonly Change[]): Key => {
    const change = pick(changes);
    const [old, now, ownRule] = change;
    const written = ownRule && below(4) === 0 ? [ownRule] : [];
    return { name, old, now, change, keywords: [pick(["immutable", "mutable"]), ...written] };
  };

  const own = keyOf(OWN, pick([MISMATCHES, MISMATCHES, CONDITIONAL, OTHER_CHANGES]));
  const others = OTHERS.slice(below(3)).map((name) =>
    keyOf(name, pick([MISMATCHES, CONDITIONAL, OTHER_CHANGES])),
  );
  const [oldIs, hasRules] = [pick([undefined, "state", "inputs"] as const), below(4) > 0];
  return {
    alone: remediesFor([own], oldIs, hasRules),
    beside: remediesFor([own, ...others], oldIs, hasRules),
  };
}

function remediesFor(keys: readonly Key[], oldIs: Options["oldIs"], hasRules: boolean) {
  const objectOf = (field: keyof Key) => Object.fromEntries(keys.map((key) => [key.name, key[field]]));
  const side = (field: "old" | "now") => JSON.stringify({ label: "pier", ...objectOf(field) });
  const rules = JSON.stringify({ "*": { label: "mutable", ...objectOf("keywords") } });
  const report = compare(side("old"), side("now"), {
    ...(oldIs && { oldIs }),
    ...(hasRules && { rules }),
    rulesApplied: false,
  });

  const sections = pairView(report, {}).comparisons[0]?.fix ?? [];
  const inProvider = sections.find(({ isInProvider }) => isInProvider);
  const message = `${side("old")} ${side("now")} ${hasRules ? rules : ""} ${oldIs}\n${toText(report)}`;
  const { conclusion } = report;
  const { expected, normalized } = conclusion.open ?? conclusion;
  return { keys, conclusion, expected, normalized, sections, inProvider, message };
}

type Remedies = ReturnType<typeof remediesFor>;

const namesOwnKey = (text: RichText) =>
  text.some((part) => typeof part !== "string" && part.code.includes(OWN));

const ownLines = (section: PairFixSection | undefined) => section?.edits.items.filter(namesOwnKey) ?? [];

const normalizesOwnKey = ({ inProvider }: Remedies) =>
  inProvider !== undefined && (namesOwnKey(inProvider.text) || ownLines(inProvider).length > 0);

/** A section without lines stands for the keys of the fix in the provider. */
const editsOwnKey = (remedies: Remedies) =>
  remedies.sections
    .filter(({ editsNew }) => editsNew)
    .some((each) => (each.edits.items.length === 0 ? normalizesOwnKey(remedies) : ownLines(each).length > 0));

const warns = ({ text }: PairFixSection) => plainText(text).endsWith("does not avoid the replacement.");

const promises = ({ label }: PairFixSection) => /^(Fix|Workaround)/.test(label);

/** The rules that the section in the provider prints, as pairs of a path and its keywords. */
function printedRules({ inProvider }: Remedies) {
  const codes = (inProvider?.edits.items ?? [])
    .flat()
    .flatMap((part) => (typeof part === "string" ? [] : part.code));
  const written = codes.filter((code) => code.startsWith('"'));
  return written.flatMap((rule) => Object.entries<string | string[]>(JSON.parse(`{${rule}}`)));
}

/** The action once the provider has those rules. It leaves out the keys that only Old has. */
function actionWithRules(remedies: Remedies) {
  const keys = remedies.keys.filter(({ now }) => now !== undefined);
  const rules = Object.fromEntries(keys.map(({ name, keywords }) => [name, keywords]));
  for (const [path, rule] of printedRules(remedies))
    rules[path] = [...new Set([rule, rules[path] ?? []].flat())];

  const side = (field: "old" | "now") => Object.fromEntries(keys.map((key) => [key.name, key[field]]));
  return compare(side("old"), side("now"), { rules: JSON.stringify({ "*": rules }), rulesApplied: true })
    .verdict.action;
}

/** The keys that still force replacement after normalizing. */
function forcingKeys({ keys, normalized }: Remedies) {
  if (normalized.action !== "replace") return [];
  return keys.filter(({ name }) => normalized.paths.some((path) => path.startsWith(name)));
}

function isForcedOnlyByGuesses(remedies: Remedies) {
  const forcing = forcingKeys(remedies);
  return forcing.length > 0 && forcing.every(({ change }) => CONDITIONAL.includes(change));
}

let cases: ReturnType<typeof caseOf>[] = [];
beforeAll(() => {
  cases = Array.from({ length: scaled(420) }, (_, seed) => caseOf(seed + 1));
});

/** The cases that a law applies to. There must be enough of them. */
function casesWhere(applies: (each: (typeof cases)[number]) => boolean) {
  const found = cases.filter(applies);
  expect(found.length).toBeGreaterThan(cases.length / 20);
  return found;
}

test("an equivalent key keeps its remedy in the provider, with the same rules", () => {
  for (const { alone, beside } of casesWhere(
    ({ alone }) => normalizesOwnKey(alone) && !alone.inProvider?.unconfirmed,
  )) {
    expect(normalizesOwnKey(beside), beside.message).toBe(true);
    expect(ownLines(beside.inProvider), beside.message).toEqual(ownLines(alone.inProvider));
  }
});

test("a key keeps its edit, unless the core withholds it or the workaround is futile", () => {
  const isOffered = ({ conclusion: { fix, normalized }, inProvider }: Remedies) =>
    fix?.edits.some(({ path }) => path.startsWith(OWN)) === true &&
    fix.unavoidable.every((path) => normalized.paths.includes(path) && !inProvider?.unconfirmed);

  for (const { beside } of casesWhere(({ alone, beside }) => editsOwnKey(alone) && isOffered(beside)))
    expect(editsOwnKey(beside), beside.message).toBe(true);
});

test("under a replacement, a fix in the provider avoids it", () => {
  const hasFix = ({ expected, inProvider }: Remedies) =>
    expected.action === "replace" && inProvider !== undefined && promises(inProvider);

  for (const { beside } of casesWhere(({ beside }) => hasFix(beside)))
    expect(actionWithRules(beside), beside.message).not.toBe("replace");
});

test("under a replacement, a fix or workaround that edits New has every forcing edit", () => {
  const promising = ({ expected, sections }: Remedies) =>
    expected.action === "replace" ? sections.filter((each) => each.editsNew && promises(each)) : [];

  for (const { beside } of casesWhere(({ beside }) => promising(beside).length > 0)) {
    const { conclusion, inProvider, message } = beside;
    const forcing = conclusion.fix?.edits.filter(({ forcesReplace }) => forcesReplace) ?? [];
    expect(conclusion.fix?.unavoidable, message).toEqual([]);

    for (const section of promising(beside)) {
      const naming = section.edits.items.length > 0 ? section : (inProvider ?? section);
      const text = [naming.text, ...naming.edits.items].map(plainText).join();
      for (const { path } of forcing) expect(text, message).toContain(path.split(/\W/)[0]);
    }
  }
});

test("if only conditional equivalents force the replacement, one section has the rules that avoid it", () => {
  for (const { beside } of casesWhere(({ beside }) => isForcedOnlyByGuesses(beside))) {
    const { inProvider, message } = beside;
    expect(inProvider?.label, message).toBe("If equivalent");
    expect(actionWithRules(beside), message).not.toBe("replace");

    const conditions = inProvider?.unconfirmed?.flatMap(conditionsOf) ?? [];
    const lines = inProvider?.edits.items.map(plainText).join();
    expect(conditions.length, message).toBeGreaterThanOrEqual(forcingKeys(beside).length);
    for (const condition of conditions) expect(lines, message).toContain(condition.replaceAll("`", ""));
  }
});

test("an undo that avoids the replacement precedes that section, which otherwise leads", () => {
  for (const { beside } of casesWhere(({ beside }) => isForcedOnlyByGuesses(beside))) {
    const { conclusion, sections, message } = beside;
    const hasWorkingUndo = conclusion.fix?.unavoidable.length === 0;
    expect(sections[0], message).toMatchObject(
      hasWorkingUndo ? { editsNew: true } : { label: "If equivalent" },
    );
  }
});

test("no other remedy has a conditional rule, and none has one for a lossy number", () => {
  for (const { beside } of casesWhere(({ beside }) => beside.inProvider !== undefined)) {
    const withheld = beside.inProvider?.unconfirmed ? [LOSSY] : [LOSSY, ...CONDITIONAL];
    const names = beside.keys.filter(({ change }) => withheld.includes(change)).map(({ name }) => name);
    expect(
      printedRules(beside).filter(([path]) => names.includes(path)),
      beside.message,
    ).toEqual([]);
  }
});

test("if normalizing leaves the replacement, it is called Separately, and the report warns", () => {
  const leavesReplacement = (remedies: Remedies) =>
    remedies.inProvider !== undefined &&
    remedies.normalized.action === "replace" &&
    actionWithRules(remedies) === "replace";

  for (const { beside } of casesWhere(({ beside }) => leavesReplacement(beside))) {
    expect(beside.inProvider?.label, beside.message).toBe("Separately");
    expect(beside.sections.some(warns), beside.message).toBe(true);
  }
});

test("a workaround follows its fix directly", () => {
  const isWorkaround = ({ label }: PairFixSection) => label.startsWith("Workaround");
  for (const { beside } of casesWhere(({ beside }) => beside.sections.some(isWorkaround))) {
    const before = beside.sections[beside.sections.findIndex(isWorkaround) - 1];
    expect(before?.isInProvider, beside.message).toBe(true);
  }
});

test("one section at most is the fix, and one at most has the warning", () => {
  for (const { beside } of casesWhere(({ beside }) => beside.sections.length > 1)) {
    const { sections, message } = beside;
    expect(sections.filter(({ label }) => label.startsWith("Fix")).length, message).toBeLessThan(2);
    expect(sections.filter(warns).length, message).toBeLessThan(2);
  }
});
