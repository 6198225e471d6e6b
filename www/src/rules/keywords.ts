import { CATALOGUE } from "whyreplace/catalogue";
import type { Keyword } from "./keyword-fields.js";

export const KEYWORDS: readonly Keyword[] = CATALOGUE;

/** Looks up a rule keyword such as `keyed(name)`, ignoring its arguments. */
export function describeKeyword(keyword: string): Keyword | undefined {
  const name = keyword.split("(", 1)[0]?.trim();
  return KEYWORDS.find((entry) => entry.name === name);
}
