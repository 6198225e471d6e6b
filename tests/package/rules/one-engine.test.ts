// `compare`, `diff` and the generated code agree on each keyword's examples, wherever they are placed.

import { expect, test } from "vitest";
import { catalogue, compare } from "whyreplace";
import { diff } from "whyreplace/diff";
import { LEFT, seeded } from "../../support/normalizers.js";
import { actionOf, PROVIDER_LANGUAGES, stored } from "../../support/provider-calls.js";

/** Two values, of which undefined is a missing one. The paths of the rules are relative to them. */
interface Pair {
  rules: Record<string, string[]>;
  old: unknown;
  now: unknown;
}

const rankOf = (action: string) => ["update", "replace"].indexOf(action) + 1;

/** The probability that a pair is placed in a context. */
const SHARE = 0.25;

const parsed = (text: string): unknown => (text === "" ? undefined : JSON.parse(text));

const EXAMPLES = catalogue().flatMap(({ written, equal, different }) =>
  [equal, different].flatMap((texts): Pair[] => {
    if (texts === null) return [];
    return [{ rules: { "": [written, "immutable"] }, old: parsed(texts[0]), now: parsed(texts[1]) }];
  }),
);

/** Moves a pair to `path` inside a value that has the keywords `outer`. */
function placed(
  pair: Pair,
  outer: string[],
  path: string,
  wrapOld: (value: unknown) => unknown,
  wrapNew = wrapOld,
): Pair {
  const inner = Object.entries(pair.rules).map(([below, keywords]) => [path + below, keywords]);
  const rules = Object.fromEntries(outer.length > 0 ? [["", outer], ...inner] : inner);
  return { rules, old: wrapOld(pair.old), now: wrapNew(pair.now) };
}

const block = (k: unknown) => ({ k, id: 1 });
const first = (k: unknown) => [block(k), { k, id: 2 }];
const last = (k: unknown) => first(k).reverse();
const text = (k: unknown) => JSON.stringify(block(k));
const nothing = () => undefined;

const CONTEXTS: Record<string, (pair: Pair) => Pair> = {
  "at the top level": (pair) => pair,
  "in an object": (pair) => placed(pair, [], ".k", block),
  "in an added object": (pair) => placed(pair, [], ".k", nothing, block),
  "in a set": (pair) => placed(pair, ["set"], "[*].k", first, last),
  "in a keyed element": (pair) => placed(pair, ["keyed(id)"], "[*].k", first, last),
  "in the key of an element": (pair) => placed(pair, ["keyed(k, id)"], "[*].k", first, last),
  "in a JSON string": (pair) => placed(pair, ["json"], ".k", text),
  "in a removed JSON string": (pair) => placed(pair, ["json"], ".k", text, nothing),
  "as a single value": (pair) => placed(pair, ["one-or-many"], "[*]", (value) => value),
  "in a single object": (pair) => placed(pair, ["one-or-many"], "[*].k", block),
  "in a removed single object": (pair) => placed(pair, ["one-or-many"], "[*].k", block, nothing),
};

/** In a block that is set or removed, the core counts a member that `default-block` makes equal to none. */
const isException = ({ where, pair }: { where: string; pair: Pair }) =>
  /added|removed/.test(where) && Object.values(pair.rules).flat().includes("default-block");

/** Each case has its own property, so that one generated module decides them all. */
const random = seeded(1);
const CASES = Object.entries(CONTEXTS)
  .flatMap(([where, place]) => EXAMPLES.map((pair) => ({ where, pair: place(pair) })))
  .filter((each) => !isException(each) && random() < SHARE)
  .map(({ where, pair }, index) => {
    const property = `p${index}x`;
    const atTop = placed(pair, [], property, (value) => JSON.parse(JSON.stringify({ [property]: value })));
    const [old, now] = [atTop.old, atTop.now] as [Record<string, unknown>, Record<string, unknown>];
    const rules = { "*": atTop.rules };
    return {
      where,
      property,
      rules,
      old,
      now,
      action: compare(old, now, { rules, rulesApplied: true }).verdict.action,
    };
  });

test("the cases have every action", () => {
  expect(new Set(CASES.map(({ action }) => action))).toEqual(new Set(["no-op", "update", "replace"]));
});

test("diff agrees with compare", () => {
  const disagreements = CASES.filter(
    ({ rules, old, now, action }) => diff(old, now, { rules, oldIs: "inputs" }).action !== action,
  );
  expect(disagreements).toEqual([]);
});

test.each(PROVIDER_LANGUAGES)(
  "$language agrees, or lists the rule and hides nothing",
  async ({ generate, preview }) => {
    const source = generate({ "*": Object.assign({}, ...CASES.map(({ rules }) => rules["*"])) });
    const previews = CASES.map(({ old, now }) => ({ olds: stored(old), news: now }));
    const [results = []] = await preview([{ source, previews }]);
    const ranks = results.map((result) => rankOf(actionOf(result)));

    const unsupported = source.split("\n").filter((line) => LEFT.test(line));
    const disagreements = CASES.filter(({ property, action }, index) => {
      const excess = (ranks[index] ?? -1) - rankOf(action);
      return unsupported.some((line) => line.includes(property)) ? excess < 0 : excess !== 0;
    });
    expect(disagreements).toEqual([]);
  },
);
