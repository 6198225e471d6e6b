import type { WordDescription } from "whyreplace";
import { CATALOGUE } from "whyreplace/catalogue";

export const KEYWORDS: readonly WordDescription[] = CATALOGUE;

/** Looks up a rule keyword such as `keyed(name)`, ignoring its arguments. */
export function describeKeyword(keyword: string): WordDescription | undefined {
  const name = keyword.split("(", 1)[0]?.trim();
  return KEYWORDS.find((entry) => entry.name === name);
}
