// The keywords `set` and `keyed`.

import { compare, compareItems, compareKeys } from "./compare.js";
import {
  child,
  convert,
  ownRule,
  type Pairing,
  REPLACE,
  type Rule,
  SAME,
  UNDECIDED,
  UPDATE,
} from "./rule.js";
import { contentKeys, likeness, MISMATCH } from "./state.js";
import { isEmpty, isObject, isUnknown, member, objectOf, serialize } from "./values.js";

/** Pair the elements of a list by their content. */
export function asSet(): Pairing {
  return {
    judge: compareSets,
    partners: partnersInSet,
    sorted: (items) => inOrder(items, serialize),
  };
}

/** Pair the elements of a list by the values of some of their keys. */
export function keyedBy(...names: string[]): Pairing {
  return {
    key: names[0],
    judge: (old, now, rule) => {
      const [before, after] = [keysOf(old, names, rule), keysOf(now, names, rule)];
      const matches = (i: number, j: number) => Boolean(before[i]) && before[i] === after[j];
      return compareKeyed(old, now, rule, [before, after], matches);
    },
    partners: (live, input, rule) => {
      const [returned, given] = [keysOf(live, names, rule), keysOf(input, names, rule)];
      return areComplete(returned) && areComplete(given) ? pairedByKey(returned, given) : undefined;
    },
    sorted: (items, rule) => {
      const keys = keysOf(items, names, rule);
      return areComplete(keys) ? [...keys].sort().map((key) => items[keys.indexOf(key)]) : items;
    },
  };
}

/** Like keyedBy, for keys that may match only when they are compared under their rules. */
export function keyedByRules(...names: string[]): Pairing {
  const exact = keyedBy(...names);
  return {
    ...exact,
    judge: (old, now, rule) => {
      const keys: [string[], string[]] = [keysOf(old, names, rule), keysOf(now, names, rule)];
      return compareKeyed(old, now, rule, keys, keyMatcher(old, now, names, rule));
    },
    partners: (live, input, rule) => {
      const equal = exact.partners(live, input, rule);
      const matches = keyMatcher(live, input, names, rule);
      return equal && pairedByContent(equal, input, (i, j) => (matches(i, j) ? 1 : MISMATCH));
    },
  };
}

/** An exchanged element costs as an edit, but replaces only if the removal or the addition does. */
function compareKeyed(
  old: unknown[],
  now: unknown[],
  rule: Rule,
  keys: [string[], string[]],
  matches: (i: number, j: number) => boolean,
): number {
  const judge: typeof compare = (before, after, inner) => {
    const edit = compare(before, after, inner);
    if (edit <= UPDATE) return edit;

    const [i, j] = [old.indexOf(before), now.indexOf(after)];
    if (!keys[0][i] || !keys[1][j] || matches(i, j)) return edit;

    const list = { ...rule, names: [inner.names ?? null] };
    const apart = Math.max(compareItems([before], [], list), compareItems([], [after], list));
    return apart >= REPLACE ? edit : Math.max(apart, UPDATE);
  };
  const action = compareItems(old, reorder(old, now, keys, matches), rule, judge);
  if (action !== UNDECIDED || !child(rule, 0).comesAndGoes) return action;

  // An unknown value may turn out to be the element that seems removed, so a later call decides.
  const hasRemoval = old.some((_, i) => !now.some((_, j) => matches(i, j)));
  return hasRemoval && isUnknown(JSON.stringify(now)) ? REPLACE : action;
}

function compareSets(old: unknown[], now: unknown[], rule: Rule): number {
  const keys = contentKeys(old, now, rule);
  const pairedUpTo = (most: number) => {
    const matches = (i: number, j: number) => compare(old[i], now[j], child(rule, i)) <= most;
    return compareItems(old, reorder(old, now, keys, matches), rule);
  };
  const action = pairedUpTo(SAME);

  // Edited elements were paired by position. If another pairing replaces nothing, that was a guess.
  return action >= REPLACE && pairedUpTo(UPDATE) <= UPDATE ? UNDECIDED : action;
}

function partnersInSet(live: unknown[], input: unknown[], rule: Rule): number[] {
  const score = (i: number, j: number) => likeness(live[i], input[j], child(rule, i));
  return pairedByContent(pairedByKey(...contentKeys(live, input, rule)), input, score);
}

/** Match elements by key, and compare the keys of the others under their rules. */
function keyMatcher(old: unknown[], now: unknown[], names: string[], rule: Rule) {
  const [before, after] = [keysOf(old, names, rule), keysOf(now, names, rule)];
  const isOldLeft = pairedByKey(before, after).map((partner) => partner < 0);
  const isNewLeft = pairedByKey(after, before).map((partner) => partner < 0);

  const element = child({ ...rule, names: undefined }, 0);
  const keyOf = (item: unknown) =>
    isObject(item) ? objectOf(names, (name) => member(item, name)) : {};
  return (i: number, j: number): boolean => {
    if (!isOldLeft[i] || !isNewLeft[j]) return Boolean(before[i]) && before[i] === after[j];
    const [one, other] = [keyOf(old[i]), keyOf(now[j])];
    return !isEmpty(one) && !isEmpty(other) && compareKeys(one, other, element).size === 0;
  };
}

/** Move each new element to the index of its old partner. The others fill the gaps. */
function reorder(
  old: unknown[],
  now: unknown[],
  [before, after]: [string[], string[]],
  matches: (i: number, j: number) => boolean,
): unknown[] {
  // For each new element, its old index or -1.
  const partners = now.map((_, j) => (j < old.length && matches(j, j) ? j : -1));
  const unplaced = (keys: string[]) => keys.map((key, at) => (partners[at] === at ? "" : key));
  for (const [j, i] of pairedByKey(unplaced(after), unplaced(before)).entries()) {
    if (i >= 0 && matches(i, j)) partners[j] = i;
  }

  const assign = (i: number, tried: Set<number>): boolean => {
    let j = partners.findIndex((rival, j) => rival < 0 && matches(i, j));
    const canBeFreed = (rival: number, at: number) =>
      !tried.has(at) && matches(i, at) && assign(rival, tried.add(at));
    if (j < 0) j = partners.findIndex(canBeFreed);
    if (j >= 0) partners[j] = i;
    return j >= 0;
  };
  const paired = new Set(partners);
  for (const i of [...old.keys()].filter((i) => !paired.has(i))) assign(i, new Set());

  const places = new Map(partners.map((i, j) => [i, j]));
  const vacancy = (j: number): number => ((partners[j] ?? -1) < 0 ? j : vacancy(partners[j] ?? -1));
  const longer = old.length < now.length ? now : old;
  return longer.map((_, i) => now[places.get(i) ?? vacancy(i)]);
}

/** Return each element's key, or "" if it has none. Return no keys if one repeats. */
function keysOf(items: unknown[], names: string[], rule: Rule): string[] {
  const form = (name: string, value: unknown) => convert(value, ownRule(ownRule(rule, 0), name));
  const keys = items.map((item) => {
    const values = names.map((name) => (isObject(item) ? member(item, name) : undefined));
    const isKey = values.some((value) => value !== undefined);
    if (!isKey || values.some((value) => Object(value) === value || isUnknown(value))) return "";
    return JSON.stringify(
      names.map((name, at) => (values[at] === undefined ? null : form(name, values[at]))),
    );
  });
  const known = keys.filter((key) => key !== "");
  return new Set(known).size === known.length ? keys : [];
}

/** Check that a list has elements, and that each has its own key. */
function areComplete(keys: string[]): boolean {
  return keys.length > 0 && !keys.includes("");
}

/** Find for each key the index of an equal one among the others, or -1. "" equals nothing. */
function pairedByKey(keys: string[], others: string[]): number[] {
  const unpaired = new Map<string, number[]>(others.map((key) => [key, []]));
  for (const [at, key] of [...others.entries()].reverse()) unpaired.get(key)?.push(at);
  return keys.map((key) => (key === "" ? -1 : (unpaired.get(key)?.pop() ?? -1)));
}

/** Pair as many of the other elements as possible with compatible inputs, the most alike first. */
function pairedByContent(
  partners: number[],
  input: unknown[],
  score: (i: number, j: number) => number,
): number[] {
  const known: number[][] = [];
  const scoresOf = (i: number) => (known[i] = known[i] ?? input.map((_, j) => score(i, j)));
  const assign = (i: number, tried: Set<number>): boolean => {
    const scoreAt = (j: number) => scoresOf(i)[j] ?? MISMATCH;
    const fitting = [...input.keys()].filter((j) => scoreAt(j) >= 0);
    fitting.sort((a, b) => scoreAt(b) - scoreAt(a));
    const canBeFreed = (j: number) => !tried.has(j) && assign(partners.indexOf(j), tried.add(j));
    const found = fitting.find((j) => !partners.includes(j)) ?? fitting.find(canBeFreed);
    if (found !== undefined) partners[i] = found;
    return found !== undefined;
  };

  const best = (i: number) => Math.max(MISMATCH, ...scoresOf(i));
  const unpaired = [...partners.keys()].filter((i) => partners[i] === -1);
  for (const i of unpaired.sort((a, b) => best(b) - best(a))) assign(i, new Set());
  return partners;
}

/** Return a copy of the list, sorted by a string key. */
function inOrder<Item>(items: readonly Item[], text: (item: Item) => string | undefined): Item[] {
  const named = items.map((item) => ({ item, name: text(item) ?? "" }));
  return named.sort((a, b) => (a.name < b.name ? -1 : 1)).map(({ item }) => item);
}
