// How much a report shows by default. Whatever exceeds a limit is counted.

import type { ViewOptions } from "./types.js";

const LIMITS = {
  /** Explained changes, for each stack and for destructive changes and updates separately. */
  changes: 100,
  /** Creations, imports, moves and outputs, which take one line each. */
  listed: 200,
  /** Similar resources or dependents named under one change. */
  related: 20,
  /** Drifted resources, provider traces, and errors or warnings with the same code. */
  secondary: 20,
  /** Modified attributes of a resource. Additions, removals and attributes that force replacement are always shown. */
  attributes: 30,
  /** Modified keys of two documents. */
  pairAttributes: 500,
  /** Notes with the same code. */
  diagnostics: 3,
  /** Consecutive changed characters. */
  changedCharacters: 1_000,
  /** Characters of a snippet. A longer one is left out, because a partial snippet would be invalid. */
  snippetCharacters: 4_000,
};

export const limitOf = (name: keyof typeof LIMITS, { verbose }: ViewOptions): number =>
  verbose ? Number.POSITIVE_INFINITY : LIMITS[name];
