import type { Family, WordDescription } from "whyreplace";
import { CATALOGUE } from "whyreplace/catalogue";
import { parseJson } from "#package/view/values/json-format.js";

/** For `keyed(name)`, returns `keyed`. */
export const keywordName = (keyword: string): string => keyword.replace(/\(.*/s, "").trim();

export const keywordsNamed = (keywords: readonly string[], names: readonly string[]): string[] =>
  keywords.filter((keyword) => names.includes(keywordName(keyword)));

/** Looks up a rule keyword, ignoring its arguments. */
export const describeKeyword = (keyword: string): WordDescription | undefined =>
  CATALOGUE.find(({ name }) => name === keywordName(keyword));

export const namesInFamily = (wanted: Family): string[] =>
  CATALOGUE.filter(({ family }) => family === wanted).map(({ name }) => name);

export const FORCING_NAMES = ["immutable", "increase-only", "decrease-only"];

/** The keywords of a rule that make values equal. Beside `optional`, a `default` says what omitting the key means. */
export function normalizersIn(keywords: readonly string[]): string[] {
  const isOptional = keywords.some((keyword) => keywordName(keyword) === "optional");
  const equalities = keywords.filter((keyword) => describeKeyword(keyword)?.family === "equality");
  return equalities.filter((keyword) => !(isOptional && keywordName(keyword) === "default"));
}

export const MASKING_KEYWORDS: readonly string[] = ["secret", "hashed"];

const MAX_ARGUMENT_LENGTH = 120;

/** Returns some JSON if it is a short string, a number or a Boolean, and so suits a keyword such as `default`. */
export function scalarArgument(json: string | null | undefined): string | undefined {
  if (!json || json.length > MAX_ARGUMENT_LENGTH) return undefined;
  return ["string", "number", "boolean"].includes(typeof parseJson(json)) ? json : undefined;
}
