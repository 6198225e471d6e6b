// Other keys decide whether a key's remedy is enough, never whether it is offered. Each case compares one key
// alone, and then beside one to three others.

import { beforeAll, expect, test } from "vitest";
import { compare, type Options, toText } from "whyreplace";
import { pairView } from "#package/view/pair/index.js";
import { STILL_REPLACED } from "#package/view/pair/remainder.js";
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

const OTHER_CHANGES: Change[] = [
  ["GOLD", "gold"],
  ['{"limit":5}', '{"limit":"5"}'],
  ["14.10", 14.1],
  [{ id: "vpc-1" }, "vpc-1"],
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
}

function caseOf(seed: number) {
  const below = seeded(seed);
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)] as Item;
  const keyOf = (name: string, changes: readonly Change[]): Key => {
    const [old, now, ownRule] = pick(changes);
    const written = ownRule && below(4) === 0 ? [ownRule] : [];
    return { name, old, now, keywords: [pick(["immutable", "mutable"]), ...written] };
  };

  const own = keyOf(OWN, pick([MISMATCHES, MISMATCHES, OTHER_CHANGES]));
  const others = OTHERS.slice(below(3)).map((name) => keyOf(name, [...MISMATCHES, ...OTHER_CHANGES]));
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
  const report = compare(side("old"), side("now"), { ...(oldIs && { oldIs }), ...(hasRules && { rules }) });

  const sections = pairView(report, {}).comparisons[0]?.fix ?? [];
  const inProvider = sections.find(({ isInProvider }) => isInProvider);
  const message = `${side("old")} ${side("now")} ${hasRules ? rules : ""} ${oldIs}\n${toText(report)}`;
  return { conclusion: report.conclusion, sections, inProvider, message };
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

const warns = (section: PairFixSection | undefined) =>
  plainText(section?.text ?? []).endsWith(plainText(STILL_REPLACED));

let cases: ReturnType<typeof caseOf>[] = [];
beforeAll(() => {
  cases = Array.from({ length: scaled(420) }, (_, seed) => caseOf(seed + 1));
});

/** The cases that a law applies to. There must be enough of them. */
function casesWhere(applies: (each: (typeof cases)[number]) => boolean) {
  const found = cases.filter(applies);
  expect(found.length).toBeGreaterThan(cases.length / 10);
  return found;
}

test("a key keeps its fix in the provider, with the same rules", () => {
  for (const { alone, beside } of casesWhere(({ alone }) => normalizesOwnKey(alone))) {
    expect(normalizesOwnKey(beside), beside.message).toBe(true);
    expect(ownLines(beside.inProvider), beside.message).toEqual(ownLines(alone.inProvider));
  }
});

test("a key keeps its edit, unless the core withholds it or the workaround is futile", () => {
  const isOffered = ({ conclusion: { fix, normalized } }: Remedies) =>
    fix?.edits.some(({ path }) => path.startsWith(OWN)) === true &&
    fix.unavoidable.every((path) => normalized.paths.includes(path));

  for (const { beside } of casesWhere(({ alone, beside }) => editsOwnKey(alone) && isOffered(beside)))
    expect(editsOwnKey(beside), beside.message).toBe(true);
});

test("the fix in the provider warns exactly if a replacement is left", () => {
  for (const { beside } of casesWhere(({ beside }) => beside.inProvider !== undefined)) {
    const { normalized } = beside.conclusion.open ?? beside.conclusion;
    expect(warns(beside.inProvider), beside.message).toBe(normalized.action === "replace");
  }
});

test("a workaround follows its fix directly", () => {
  const isWorkaround = ({ label }: PairFixSection) => label.startsWith("Workaround");
  for (const { beside } of casesWhere(({ beside }) => beside.sections.some(isWorkaround))) {
    const before = beside.sections[beside.sections.findIndex(isWorkaround) - 1];
    expect(before?.isInProvider, beside.message).toBe(true);
  }
});

test("one section at most is the fix, and no neighbors have the same warning", () => {
  for (const { beside } of casesWhere(({ beside }) => beside.sections.length > 1)) {
    const { sections, message } = beside;
    expect(sections.filter(({ label }) => label.startsWith("Fix")).length, message).toBeLessThan(2);
    expect(
      sections.filter((each, index) => warns(each) && warns(sections[index + 1])),
      message,
    ).toEqual([]);
  }
});
