// The options and the result of `diff`.

import type { SpelledRules } from "../model/spelled-rules.js";

export interface DiffOptions<Word extends string = string> {
  /** Maps resource types to property paths, and paths to keywords. The type `*` matches all. */
  rules: SpelledRules<Word>;
  /** Selects the rules. Required if they name a type. */
  type?: string | undefined;
  /** `"state"` ignores the top-level keys that only `old` has. With `"inputs"`, they count as removed. */
  oldIs: "inputs" | "state";
  /** Converts each value, like the replacer of `JSON.stringify`, but before `toJSON`. */
  replacer?: ((key: string, value: unknown) => unknown) | undefined;
}

/** Plain data that holds keys, and never a value. A Pulumi dynamic provider can return it from `diff`. */
export interface Diff {
  /** The action if every unknown value changes. */
  action: "no-op" | "update" | "replace";
  /** The action if no unknown value changes. */
  atLeast: Diff["action"];
  /** False if `action` is `no-op`. */
  changes: boolean;
  /** The top-level keys that are added, edited or removed, sorted. */
  changedKeys: string[];
  /** Those of `changedKeys` that force the replacement. */
  replaces: string[];
  /** Whether a `unique` property forces the replacement. */
  deleteBeforeReplace: boolean;
  /** The top-level `stable` keys, sorted. */
  stables: string[];
  /** The changes in which only the type differs, such as `"80"` against `80`. */
  typeMismatches: TypeMismatch[];
}

export interface TypeMismatch {
  /** In the notation of rules, with the indexes of the new document, such as `ports[0].from`. */
  path: string;
  oldType: "string" | "number" | "boolean";
  newType: TypeMismatch["oldType"];
  forcesReplace: boolean;
}
