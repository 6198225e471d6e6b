// The options of `diff`.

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
