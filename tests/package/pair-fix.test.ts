// Follows the printed fix for two documents as a reader would, and checks the outcome that it promises.

import { expect, test } from "vitest";
import { compare, type Options, toText } from "whyreplace";
import { pairView } from "#package/view/pair.js";

type Json = string | number | boolean | null | Json[] | { [key: string]: Json };

function printedFix(old: Json, now: Json, options: Options): string {
  const [view] = pairView(compare(JSON.stringify(old), JSON.stringify(now), options), {}).comparisons;
  return (view?.fix ?? []).map((part) => (typeof part === "string" ? part : `‹${part.code}›`)).join("");
}

const stepsOf = (path: string) => path.split(/[.[\]]+/).filter(Boolean);
const valueAt = (document: unknown, steps: string[]): unknown =>
  steps.reduce((value, step) => Object(value)[step], document);

const KEYS = "‹[^›]*›(?:(?:, | and )‹[^›]*›)*";
const INSTRUCTION = new RegExp(
  `omit (${KEYS})|(${KEYS}) as (?:‹([^›]*)›|in Old|(?:a )?(string|number|boolean))`,
  "g",
);

function follow(fix: string, old: Json, now: Json): Json {
  const edited = JSON.parse(JSON.stringify(now)) as Json;
  for (const [, omitted, passed, literal, type] of fix.matchAll(INSTRUCTION)) {
    for (const [, path = ""] of (omitted ?? passed ?? "").matchAll(/‹([^›]*)›/g)) {
      const steps = stepsOf(path);
      const [parent, key] = [Object(valueAt(edited, steps.slice(0, -1))), steps.at(-1) ?? ""];
      if (omitted) delete parent[key];
      else if (literal) parent[key] = JSON.parse(literal);
      else if (type) parent[key] = type === "string" ? String(parent[key]) : JSON.parse(parent[key]);
      else parent[key] = valueAt(old, steps);
    }
  }
  return edited;
}

const promiseOf = (fix: string) =>
  fix.includes("only by replacement") ? "replace" : fix.includes("still differ") ? "update" : "no-op";

function generator(seed: number) {
  let state = seed;
  const below = (count: number) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return (state >>> 8) % count;
  };
  return { below, pick: <Item>(items: readonly Item[]) => items[below(items.length)] as Item };
}

const element = (name: string, n: Json = 1) => ({ name, n });

/** An old value, a new one (undefined if absent), and rules that may apply, by the rest of their path. */
const CHANGES: [Json | undefined, Json | undefined, Record<string, string>][] = [
  ["3", 3, { "": "integer" }],
  [3, "3", { "": "integer" }],
  ["true", true, { "": "boolean" }],
  ["14.10", 14.1, {}],
  ["007", 7, {}],
  ["3", 4, { "": "integer" }],
  [5, 3, {}],
  ["delete", "DELETE", { "": "case-insensitive" }],
  ["same", "same", {}],
  ["server", undefined, { "": "computed" }],
  [undefined, "added", { "": 'default("added")' }],
  [null, undefined, { "": "null-is-missing" }],
  ["[secret]", "[secret]", {}],
  ["::1", "0:0:0:0:0:0:0:1", { "": "ip" }],
  [["a", "b"], ["b", "a"], { "": "set" }],
  [["a", "b", "c"], ["c", "a"], { "": "set" }],
  [["a", "b", "c"], ["a", "x", "b", "c"], { "": "set" }],
  [["1", "2"], [1, 2], { "[*]": "integer" }],
  [["1", "2", "3"], [1, 3], { "[*]": "integer" }],
  [[element("a", "1"), element("b")], [element("a"), element("b", 2)], { "[*].n": "immutable" }],
  [
    [element("a"), element("b")],
    [element("b"), element("a")],
    { "": "keyed(name)", "[*].name": "immutable" },
  ],
  [
    [element("a"), element("b")],
    [element("b", 2), element("a")],
    { "": "keyed(name)", "[*].name": "immutable" },
  ],
  [[element("x"), element("a", "1"), element("b")], [element("a"), element("b")], { "[*].n": "immutable" }],
  ['{"a":1,"b":2}', '{"b": 2, "a": 1}', { "": "json" }],
  ['{"a":1,"b":2}', '{"b": 3, "a": 1}', { "": "json", ".a": "immutable" }],
  [{ a: "1", b: 1 }, { a: 1, b: 2 }, { ".a": "immutable" }],
  [
    { a: "X", b: 1 },
    { a: "x", b: 2 },
    { ".a": "case-insensitive", ".b": "immutable" },
  ],
];

function sample(seed: number): [Json, Json, Options] {
  const { below, pick } = generator(seed);
  const [old, now] = [{ block: {} }, { block: {} }];
  const rules: Record<string, string[]> = {};
  const add = (path: string, word: string) => (rules[path] = [...(rules[path] ?? []), word]);
  for (const key of ["a", "b", "c", "encrypted"].slice(0, 1 + below(4))) {
    const [before, after, words] = pick(CHANGES);
    const isNested = below(3) === 0;
    const path = isNested ? `block.${key}` : key;
    for (const [side, value] of [
      [old, before],
      [now, after],
    ] as const)
      if (value !== undefined) Object(valueAt(side, isNested ? ["block"] : []))[key] = value;
    if (below(3) === 0) add(path, pick(["immutable", "immutable", "increase-only"]));
    for (const [rest, word] of Object.entries(words)) if (below(2) === 0) add(path + rest, word);
  }
  if (below(8) === 0) add("block", "immutable");
  return [old, now, { rules: { "*": rules }, oldIs: pick(["inputs", "inputs", "state"] as const) }];
}

test("following a fix gives the outcome that it promises", () => {
  const promised = { "no-op": 0, update: 0, replace: 0 };
  for (let seed = 1; seed <= 3000; seed++) {
    const [old, now, options] = sample(Math.imul(seed, 2_654_435_761));
    const fix = printedFix(old, now, options);
    if (fix === "") continue;
    const { plain } = compare(JSON.stringify(old), JSON.stringify(follow(fix, old, now)), options);
    expect(plain.action, JSON.stringify({ old, now, options, fix })).toBe(promiseOf(fix));
    promised[promiseOf(fix)] += 1;
  }
  expect(Math.min(...Object.values(promised))).toBeGreaterThan(100);
});

test("every replacement has a fix, and it starts with a key that forces it", () => {
  for (let seed = 1; seed <= 1000; seed++) {
    const [old, now, options] = sample(Math.imul(seed, 2_654_435_761));
    const { replaces } = compare(JSON.stringify(old), JSON.stringify(now), options).plain;
    const [, first = ""] = /‹([^›]*)›/.exec(printedFix(old, now, options)) ?? [];
    if (replaces.length > 0)
      expect(replaces, JSON.stringify({ old, now, options })).toContain(stepsOf(first)[0]);
  }
});

test("a fix does not undo encryption or print a secret", () => {
  const rules = { "*": { "*": "immutable" } };
  const old = { encrypted: false, password: "old-password" };
  expect(printedFix(old, { encrypted: true, password: "new-password" }, { rules })).toMatchSnapshot();
  expect(printedFix({ encrypted: true }, { encrypted: false }, { rules })).toMatchSnapshot();
  expect(toText(compare({ token: "00123456" }, { token: 123456 }, { rules }))).not.toContain("123456");
});

test("a long fix refers to the rows", () => {
  const side = (value: Json) => Object.fromEntries(Array.from({ length: 20 }, (_, at) => [`k${at}`, value]));
  expect(printedFix(side("1"), side(1), {})).toMatchSnapshot();
});
