// Reads and edits the text of a rule set for one resource.

import { ANY_TYPE, mergeRules, rulesIn, setWords, type TypeRules } from "#package/bridge/rules.js";
import type { Family, Suggestion } from "#package/generated/types.js";

/** The resource that an edit is for. Two documents have no address, and may have no type. */
export interface RuleTarget {
  type: string;
  address: string | null;
}

export interface ParsedRules {
  text: string;
  types: string[];
  /** The type or address under which edits are written. */
  section: string;
  /** The keywords of that section, by path. */
  keywords: ReadonlyMap<string, string[]>;
  /** The number of rules in all sections. */
  count: number;
}

export type RuleEdit =
  | { path: string; keywords: readonly string[]; families: readonly Family[] }
  | { paths: readonly string[]; isComputed: boolean }
  | { suggestions: readonly Suggestion[] }
  | { ruleSets: readonly string[]; types: readonly string[] | undefined };

export function parseRules(text: string, target: RuleTarget): ParsedRules {
  return rulesForTarget(text, rulesIn(text) ?? [], target);
}

export function rulesForTarget(text: string, all: TypeRules[], target: RuleTarget): ParsedRules {
  const types = all.map(({ type }) => type).filter((type) => type !== ANY_TYPE);
  const section = sectionFor(target, types);
  const rules = all.find(({ type }) => type === section)?.rules ?? [];
  const count = all.flatMap((each) => each.rules).length;
  // If a path has two rules, edits change the first.
  return {
    text,
    count,
    section,
    types,
    keywords: new Map(rules.reverse().map(({ path, words }) => [path, words])),
  };
}

function sectionFor({ type, address }: RuleTarget, types: readonly string[]): string {
  if (address !== null) return types.includes(address) ? address : type || ANY_TYPE;
  return type || (types.length === 1 && types[0]) || ANY_TYPE;
}

export function editRules(text: string, target: RuleTarget, edit: RuleEdit): string {
  if ("ruleSets" in edit) return mergeRules(text, edit.ruleSets, edit.types);
  const { section } = parseRules(text, target);
  if ("path" in edit) return setWords(text, section, edit.path, edit.keywords, edit.families);
  if ("paths" in edit) {
    const computed = Object.fromEntries(edit.paths.map((path) => [path, "computed"]));
    return edit.isComputed
      ? mergeRules(text, [{ [section]: computed }])
      : withoutComputed(text, section, edit.paths);
  }
  const rules = edit.suggestions.flatMap((suggestion) => [suggestion, ...suggestion.inside]);
  const ruleSets = rules.map(({ path, rule }) => ({ [section]: { [path]: rule } }));
  return mergeRules(text, ruleSets);
}

/** Removes the `computed` keyword of these paths, from the section and from the rules for all types. */
function withoutComputed(text: string, section: string, paths: readonly string[]): string {
  const sections = (rulesIn(text) ?? []).filter(({ type }) => type === section || type === ANY_TYPE);
  const wanted = new Set(paths);
  let edited = text;
  for (const { type, rules } of sections) {
    for (const { path, words } of rules) {
      const others = words.filter((word) => word !== "computed");
      if (others.length < words.length && wanted.has(path)) edited = setWords(edited, type, path, others);
    }
  }
  return edited;
}
