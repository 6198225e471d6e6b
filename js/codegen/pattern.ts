// Names the steps of a path pattern.

import type { PatternStep } from "../generated/boundary.js";

export type { PatternStep };

/** Wildcards for any list element, and for any element or key. */
export const ELEMENT = "[*]";
export const ANY = "*";
/** Steps that select conditionally: `[name="PORT"]` and `["aws:*"]`. */
export const SOME_ELEMENTS = "[?]";
export const SOME_KEYS = "?";

export const isKey = (step: PatternStep | null | undefined): step is `.${string}` =>
  typeof step === "string" && step.startsWith(".");
