// The exports that all entry points of `whyreplace/diff` share. Each adds its own `init`.

export type { RulesFor } from "../model/options.js";
export { unknown } from "../model/plan-entry.js";
export { secret } from "../model/secret.js";
export { diff } from "./diff.js";
export type { Diff, DiffOptions, TypeMismatch } from "./types.js";
