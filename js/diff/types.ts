// The options and the result of `diff`.

import type { SpelledRules } from "../model/spelled-rules.js";

/** Pass `live`, or else `oldIs`. */
export type DiffOptions<Word extends string = string> = CommonOptions<Word> & (WithLive | WithoutLive);

interface CommonOptions<Word extends string> {
  /** Maps resource types to property paths, and paths to keywords. The type `*` matches all. */
  rules: SpelledRules<Word>;
  /** Selects the rules. Required if they name a type. */
  type?: string | undefined;
  /** Converts each value, like the replacer of `JSON.stringify`, but before `toJSON`. */
  replacer?: ((key: string, value: unknown) => unknown) | undefined;
}

interface WithLive {
  /** The current response of the service, in the shape of the inputs. `old` must be the last inputs. */
  live: object;
  /** The response after the last successful creation or update. Drift that it has too is not sent again. */
  liveAfterApply?: object | null | undefined;
  oldIs?: "inputs" | undefined;
}

interface WithoutLive {
  /** `"state"` ignores the top-level keys that only `old` has. With `"inputs"`, they count as removed. */
  oldIs: "inputs" | "state";
  live?: object | undefined;
  /** Ignored without `live`. */
  liveAfterApply?: object | null | undefined;
}

/** Plain data that holds keys, and never a value. A Pulumi dynamic provider can return it from `diff`. */
export interface Diff {
  /** The action if every unknown value changes. */
  action: "no-op" | "update" | "replace";
  /** The action if no unknown value changes. */
  atLeast: Diff["action"];
  /** False if `action` is `no-op`. */
  changes: boolean;
  /** The top-level keys that are added, edited or removed, or whose drift updates, sorted. */
  changedKeys: string[];
  /** Those of `changedKeys` that force the replacement. */
  replaces: string[];
  /** Whether `unique` or `delete-first` requires deleting the old resource first. */
  deleteBeforeReplace: boolean;
  /** The paths of the drift that only a replacement could undo, or that the last apply left, sorted. Empty without `live`. */
  unrepaired: string[];
  /** The top-level `stable` keys that do not change, sorted. One that is also `computed` is listed even if neither document has it. */
  stables: string[];
  /** The changes in which only the type differs, such as `"80"` against `80`. */
  typeMismatches: TypeMismatch[];
}

/**
 * Elements are paired as for the decision. In a `set`, an added scalar also pairs with a removed one that it converts
 * to. In a `keyed` list, elements whose keys differ in type are a removal and an addition.
 */
export interface TypeMismatch {
  /** In the notation of rules, with the indexes of the new document, such as `ports[0].from`. */
  path: string;
  oldType: "string" | "number" | "boolean";
  newType: TypeMismatch["oldType"];
  forcesReplace: boolean;
}
