// How much a report shows by default. Whatever exceeds a limit is counted.
//
// Text and Markdown also leave out, whatever their length:
//
// - routine differences, such as computed attributes that become unknown (`values/fold.ts`),
// - most values of a large removed module,
// - advice on routine updates (`plan/change/default-fixes.ts`),
// - a policy that is read during apply, if its known statements are unchanged
//   (`plan/change/deferred-policies.ts`).

import type { ViewOptions } from "./types.js";

const LIMITS = {
  /** Explained changes, for each stack and for destructive changes and updates separately. */
  changes: 100,
  /** Outputs, and groups of creations, imports and moves. */
  listed: 200,
  /** Lines that name the resources of one group. */
  members: 50,
  /** Rows of their values. The last resource keeps all of its rows. */
  memberRows: 90,
  /** Elements that are edited as they shift to another index. */
  shifts: 50,
  /** Nodes of a cascade. */
  nodes: 40,
  /** Keys named for a wildcard, snippets of one fix, and the lines of a gate. */
  related: 20,
  /** Drifted resources, provider traces, and errors or warnings with the same code. */
  secondary: 20,
  /** Modified attributes of a resource. Additions, removals and attributes that force replacement are always shown. */
  attributes: 30,
  /** Values of a destroyed resource. */
  values: 30,
  /** Values of a created resource, and lines of one value. What may weaken security is always shown. */
  createdValues: 100,
  valueLines: 200,
  /** Lines of a security setting: enough for a whole policy. */
  securityLines: 1_000,
  /** Modified keys of two documents. */
  pairAttributes: 500,
  /** Elements that move within one list. */
  moves: 3,
  /** Notes with the same code. */
  diagnostics: 3,
  /** Consecutive changed characters. */
  changedCharacters: 1_000,
  /** Characters of a snippet. A longer one is left out, because a partial snippet would be invalid. */
  snippetCharacters: 4_000,
};

type Limit = keyof typeof LIMITS;

/** The page lists every resource. These limits only keep a single huge one from freezing the browser. */
const PAGE_LIMITS: Partial<Record<Limit, number>> = {
  shifts: 500,
  related: 500,
  secondary: 500,
  attributes: 500,
  values: 500,
  createdValues: 500,
  valueLines: 1_000,
  moves: 500,
  changedCharacters: 20_000,
  snippetCharacters: 1_000_000,
};

export function limitOf(name: Limit, { verbose, surface }: ViewOptions): number {
  if (verbose) return Number.POSITIVE_INFINITY;
  return surface === "page" ? (PAGE_LIMITS[name] ?? LIMITS[name]) : LIMITS[name];
}
