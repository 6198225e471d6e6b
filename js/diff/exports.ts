// The exports that all entry points of `whyreplace/diff` share. Each adds its own `init`.

export type { Diff, TypeMismatch } from "../generated/types.js";
export type { RulesFor } from "../model/options.js";
export { unknown } from "../model/plan-entry.js";
export { secret } from "../model/secret.js";
export { diff } from "./diff.js";
export type { DiffOptions } from "./types.js";
