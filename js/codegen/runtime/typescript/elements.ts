// Decides whether an added or removed element of a keyed list forces replacement.

import type { Rule } from "./rule.js";

/** The key is mutable, so the other members force replacement only while the element exists. */
export function inPlace(causes: Rule[]): Rule[] {
  return causes.filter((cause) => cause.alwaysCounts);
}

/** The key has no cost, so a replacement for the other members would be a guess. */
export function unstated(causes: Rule[]): Rule[] {
  return causes.map((cause) => (cause.alwaysCounts ? cause : { ...cause, inexact: true }));
}

/** Say which rules would end that guess. Each entry has the paths of a list and its keys. */
export function askAbout(...lists: string[][]): string[] {
  return lists.flatMap(([list, ...keys]) => [
    `If you added or removed an element of ${list}, mark ${keys.join(" and ")}`,
    "mutable if that updates the resource, or immutable if it replaces it.",
  ]);
}
