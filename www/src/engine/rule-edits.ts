// The rules as they are written: the worker reads and changes them for the page, with the core.

import { mergeRules, rulesIn, type Suggestion } from "whyreplace";
import type { RulesView, Subject } from "../report/types.js";

/** The type that stands for all. */
const ANY_TYPE = "*";

/** The rules, and what they say where choices about a subject are written. */
export function rulesView(text: string, about: Subject): RulesView {
  const all = rulesIn(text) ?? [];
  const types = all.map(({ type }) => type).filter((type) => type !== ANY_TYPE);
  const section = sectionOf(types, about);
  const rules = all.find(({ type }) => type === section)?.rules ?? [];
  // Of two rules for one path the first is the one that is changed.
  const words = new Map(rules.reverse().map(({ path, words }) => [path, words]));
  return { text, section, types, words };
}

/**
 * Of a resource of a plan its address, if it has rules of its own, else its type, or any where a log names none; of a pair the type
 * that is given, the only one that there is, or any.
 */
function sectionOf(types: readonly string[], { type, address }: Subject): string {
  if (address !== null) return types.includes(address) ? address : type || ANY_TYPE;
  const [only = ANY_TYPE, ...others] = types;
  return type !== "" ? type : others.length === 0 ? only : ANY_TYPE;
}

/** The rules with suggestions accepted in a section. */
export function withAccepted(rules: string, section: string, accepted: readonly Suggestion[]): string {
  const added = accepted.flatMap((suggestion) => [suggestion, ...suggestion.inside]);
  return mergeRules(
    rules,
    added.map(({ path, rule }) => ({ [section]: { [path]: rule } })),
  );
}
