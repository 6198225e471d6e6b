import type { Family } from "whyreplace";
import { CATALOGUE } from "whyreplace/catalogue";

/** A word's name: what stands before its arguments. */
export function nameOf(word: string): string {
  return word.split("(", 1)[0]?.trim() ?? "";
}

export function familyOf(word: string): Family | undefined {
  return CATALOGUE.find(({ name }) => name === nameOf(word))?.family;
}
