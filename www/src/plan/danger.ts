// In which order the resources of a plan stand.

import { actionRank } from "#package/text/verdict.js";
import type { Item } from "../report/types.js";

/** Where resources stand, by their ids. */
export type Places = ReadonlyMap<number, number>;

/** How much there is to lose: data first, and a replacement that may not happen behind those that do. */
const danger = ({ action, isPossible, stake }: Item) =>
  100 * stake + actionRank(action) - (action === "replace" && isPossible ? 0.5 : 0);

/** The most dangerous first; equally dangerous ones as in the plan. */
export function placesByDanger(items: readonly Item[]): Places {
  const sorted = [...items].sort((a, b) => danger(b) - danger(a));
  return new Map(sorted.map(({ id }, index) => [id, index]));
}

export function inPlaces(items: readonly Item[], places: Places): Item[] {
  const placeOf = ({ id }: Item) => places.get(id) ?? places.size;
  return [...items].sort((a, b) => placeOf(a) - placeOf(b));
}
