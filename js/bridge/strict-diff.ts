// Decides as `whyreplace/diff` does, in the large module, which has the same engine.

import type { Diff } from "../generated/types.js";
import type { Result } from "../wasm/whyreplace.js";
import { buffer, call } from "./module.js";

/** The fields of the result that the page shows. */
export type StrictResult = Pick<Diff, "action" | "changedKeys" | "replaces" | "unrepaired">;

/** The result of `diff`, or why it throws. */
export type StrictDecision = Result<StrictResult, [code: string, message: string]>;

/** `rules` is a rule set as JSON, for any type. `old` has the last inputs. */
export function strictDiff(rules: string, old: object, now: object, live?: object): StrictDecision {
  const json = (document: object) => buffer(JSON.stringify(document));
  return call((module) => module.strictDiff(json(old), json(now), live ? json(live) : 0, buffer(rules)));
}
