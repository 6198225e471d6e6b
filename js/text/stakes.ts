// What a loss does to data: the worst is told first, and none is called worse than it is.

import type { Ending, Stake } from "../generated/types.js";
import type { Resource } from "../report.js";
import { happensTo, isAvoidable } from "./answer.js";
import type { Notation } from "./differences.js";

/** How much an ending weighs; what leaves all data somewhere weighs nothing. */
const WEIGHT = {
  kept: 0,
  copy: 0,
  refused: 1,
  "refused-not-empty": 2,
  recoverable: 3,
  deleted: 4,
} satisfies Record<Ending, number>;

/** How much of what a resource holds is at stake: nothing where it may hold none. */
export const stakeWeight = ({ atStake }: Pick<Resource, "atStake">): number =>
  atStake?.holdsData === "surely" ? WEIGHT[atStake.ending] : 0;

/** What becomes of the data of one resource, or of several that are alike; nothing where none is at stake. */
export function stakeText({ atStake }: Resource, isOne: boolean, notation: Notation): string {
  if (atStake === null) return "";
  if (atStake.holdsData === "no" && atStake.ending === "deleted") return `This changes ${atStake.lost}.`;
  return ENDING[atStake.ending](atStake, isOne ? ONE : SEVERAL, notation);
}

/** The words for one resource, by those for several. */
const ONE = { They: "It", they: "it", them: "it", are: "is", stay: "stays" };
const SEVERAL: typeof ONE = { They: "They", they: "they", them: "them", are: "are", stay: "stay" };

const ENDING = {
  deleted: ({ lost, holdsData, note }) =>
    `This deletes ${lost}.${note === null ? (holdsData === "surely" ? " No copy is made." : "") : ` ${note}.`}`,
  recoverable: ({ days, note }, { They }) =>
    `${They} can be brought back${days === null ? "" : ` for ${days} ${days === 1 ? "day" : "days"}`}${note === null ? "" : `; ${note}`}.`,
  copy: ({ note, snapshot }, _, { code }) =>
    `${note ?? "A copy is left"}${snapshot === null ? "" : `: ${code(snapshot)}`}.`,
  "refused-not-empty": ({ lost }, { they, them, are }) =>
    `The apply will stop here unless ${they} ${are} empty. Emptying ${them} deletes ${lost}.`,
  refused: ({ note }, { they, are }) => `The apply will stop here: ${note ?? `${they} ${are} protected`}.`,
  kept: (_, { They, stay, them }) => `${They} ${stay} at the service: only the state forgets ${them}.`,
} satisfies Record<Ending, (stake: Stake, words: typeof ONE, notation: Notation) => string>;

/** Whether somebody who wants a replace has to care for data first. One that can be avoided needs no such care. */
export const isCareful = (resource: Resource): boolean =>
  stakeWeight(resource) > 0 && happensTo(resource).action === "replace" && !isAvoidable(resource);

/** How a wanted replace keeps the data. */
export const safeOrderText = ({ atStake }: Resource): string =>
  `To replace without losing data: ${atStake?.safeOrder.join(" ")}`;

/** The same for any kind. */
export const SAFE_ORDER =
  "To replace without losing data: make a copy, create the new one beside the old one, move over, and destroy the old one in a later apply.";
