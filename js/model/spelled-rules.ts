// The type of a rule set in which a misspelled keyword is an error.

import type { WordName } from "../generated/catalogue.js";

/** A keyword that is not a string literal, and so cannot be checked. */
type Computed<Word extends string> = Word extends unknown
  ? Record<never, never> extends Record<Word, 1>
    ? Word
    : never
  : never;

type Spelled<Word extends string> =
  WordName | `${WordName}(${string}` | `${string} ${string}` | Computed<Word>;

export type SpelledRules<Word extends string> = Readonly<
  Record<string, Readonly<Record<string, Spelled<Word> | readonly Spelled<Word>[]>>>
>;
