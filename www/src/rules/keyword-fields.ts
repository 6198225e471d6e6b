import type { WordDescription } from "whyreplace";

/** The fields of a rule keyword that the page and its worker read. The build omits the others. */
export const KEYWORD_FIELDS = [
  "name",
  "family",
  "kind",
  "standsAlone",
  "meaning",
  "safe",
  "unsafeWhen",
] satisfies (keyof WordDescription)[];

export type Keyword = Pick<WordDescription, (typeof KEYWORD_FIELDS)[number]>;
