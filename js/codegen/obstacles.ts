// The combinations of keywords that generated code cannot evaluate as the core does.

import { ANY, type PatternStep } from "./pattern.js";
import { isOneOf, type Term } from "./terms.js";

/** The context that affects a keyword's meaning. */
export interface Surroundings {
  /** The segment that leads to the path; null at the root. */
  last: PatternStep | null;
  /** The next segments and the keywords of nested rules. */
  next: ReadonlySet<PatternStep>;
  inside: readonly Term[];
}

export const isOrder = isOneOf("set", "keyed");
const isIgnore = isOneOf("ignore", "ignore-local");
export const isExtraKeys = isOneOf("allow-extra", "ignore-keys");
export const isSize = isOneOf("quantity", "byte-size", "size-unit");
export const isRelation = ({ kind, name }: Term) => kind === "relation" && name !== "null-is-missing";
const isOfEmpties = isOneOf("empty-is-missing", "default-block");

/** The combinations of keywords that generated code cannot evaluate. It lists such a rule as omitted. */
const OBSTACLES: readonly ((terms: readonly Term[], at: Surroundings) => boolean)[] = [
  // An equality keyword such as `json` on the whole resource, instead of on one of its properties.
  (terms, { last }) => last === null && terms.some(({ family }) => family === "equality"),
  // `optional` with a keyword that ignores values or extra keys:
  // it stops the inheritance that they depend on.
  (terms) => terms.some(isOneOf("optional")) && terms.some((term) => isExtraKeys(term) || isIgnore(term)),
  // An argument of `optional` or `backend-default` after a normalizer that needs both values.
  (terms) => terms.some(({ earlier = [] }) => earlier.some((term) => isRelation(term) && !isOfEmpties(term))),
  // `one-or-many` with a scalar normalizer, which would not reach a value that has been wrapped in a list.
  (terms) =>
    terms.some(isOneOf("one-or-many")) &&
    !terms.every((term) => isOneOf("one-or-many", "json")(term) || isOrder(term) || isRelation(term)),
  // `keys-case-insensitive` with nested rules that name keys, which would have to match in any case.
  (terms, { next }) => terms.some(isOneOf("keys-case-insensitive")) && [...next].some((step) => step !== ANY),
  // `ignore` with a nested scope keyword that overrides it: generated code skips an ignored value whole.
  (terms, { inside }) =>
    terms.some(isIgnore) && inside.some((term) => term.family === "scope" && !isIgnore(term)),
];

/** Whether generated code can evaluate one family of a rule's keywords. */
export const isExpressible = (terms: readonly Term[], at: Surroundings) =>
  !OBSTACLES.some((isObstacle) => isObstacle(terms, at));
