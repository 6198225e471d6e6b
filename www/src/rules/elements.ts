// Whether a forcing answer about a member of a list's elements also covers the elements that come and go. In a
// keyed list, the cost of the key says so.

import { segmentsOf } from "#package/text/path-syntax.js";
import { FORCING_NAMES, keywordName, namesInFamily } from "../engine/keywords.js";
import type { KeywordEdit } from "../engine/rule-edits.js";
import type { RuleEditor } from "./controller.js";

/** An existing element, or also an added or removed one. A keyed list may lack the answer. */
export type Reach = "existing" | "all" | "unstated";

const COST_NAMES = namesInFamily("cost");

/** The lists whose elements have this member, outermost first: `a` for `a[*].b[*]`. */
export function listsAround(member: string): string[] {
  const segments = segmentsOf(member).slice(0, -1);
  return segments.flatMap((segment, index) => (segment === "[*]" ? segments.slice(0, index).join("") : []));
}

/** The paths of the keys that a `keyed` keyword names. None for another keyword. */
export function keyPaths(list: string, keyword: string): string[] {
  const names = /^keyed *\((.*)\)$/s.exec(keyword)?.[1]?.match(/"(?:[^"\\]|\\.)*"|[^\s,"]+/g) ?? [];
  return names.map((name) => {
    if (/^\w+$/.test(name)) return `${list}[*].${name}`;
    return `${list}[*][${name.startsWith('"') ? name : JSON.stringify(name)}]`;
  });
}

export const keysOf = (rules: RuleEditor, list: string): string[] =>
  rules.keywordsAt(list).flatMap((keyword) => keyPaths(list, keyword));

const hasOneOf = (rules: RuleEditor, path: string, names: readonly string[]): boolean =>
  rules.keywordsAt(path).some((keyword) => names.includes(keywordName(keyword)));

export function reachIn(rules: RuleEditor, list: string): Reach {
  const keys = keysOf(rules, list);
  const isFixed = [list, `${list}[*]`, ...keys].some((path) => hasOneOf(rules, path, FORCING_NAMES));
  if (isFixed || keys.length === 0) return "all";
  return keys.every((key) => hasOneOf(rules, key, COST_NAMES)) ? "existing" : "unstated";
}

/** The members of a list's elements that have a forcing answer, other than its keys. */
export function forcingMembers(rules: RuleEditor, list: string): string[] {
  const paths = [...rules.context.table.rules.keywords.keys()];
  const isMember = (path: string) => listsAround(path).includes(list) && !keysOf(rules, list).includes(path);
  return paths.filter((path) => isMember(path) && hasOneOf(rules, path, FORCING_NAMES));
}

/** Gives keys the cost that states a reach. */
export const stating = (keys: readonly string[], reach: Reach): KeywordEdit[] =>
  keys.map((path) => ({ path, removed: COST_NAMES, added: COSTS[reach] }));

const COSTS = { existing: ["mutable"], all: ["immutable"], unstated: [] };

/** Makes a member force replacement in all elements. An outer list keeps the answer that it has. */
export function reachingAll(rules: RuleEditor, member: string): KeywordEdit[] {
  return listsAround(member).flatMap((list, index, lists) => {
    const reach = reachIn(rules, list);
    const needsAnswer = reach === "unstated" || (reach === "existing" && index === lists.length - 1);
    const keys = keysOf(rules, list);
    return needsAnswer && !keys.includes(member) ? stating(keys, "all") : [];
  });
}

/** Once a list's last forcing member is withdrawn, the cost that came with it must not go on replacing. */
export function withdrawing(rules: RuleEditor, member: string): KeywordEdit[] {
  const list = listsAround(member).at(-1);
  if (list === undefined) return [];

  const members = forcingMembers(rules, list);
  return members.length === 1 && members[0] === member ? stating(keysOf(rules, list), "unstated") : [];
}
