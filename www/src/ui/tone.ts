// A verdict in a word and in a colour.

import type { Action } from "whyreplace";
import { ACTION } from "#package/text/verdict.js";
import type { About, Answer } from "../report/types.js";

/** How a verdict looks: nothing to do, a change in place, something is destroyed, or it is open. */
export type Tone = "calm" | "change" | "destroy" | "open";

/** An answer with a verdict. */
export type Decided = Answer & { resource: NonNullable<About["resource"]> };

export const isDecided = (answer: Answer): answer is Decided => answer.resource !== null;

/** A verdict in as few words as there are for it. */
export const outcomeOf = ({ verdict: { action, certainty } }: Decided["resource"]): string =>
  `${certainty === "possible" ? "MAY " : ""}${ACTION[action]}`;

export const TONE = {
  "no-op": "calm",
  read: "calm",
  forget: "change",
  import: "change",
  create: "change",
  update: "change",
  replace: "destroy",
  delete: "destroy",
} satisfies Record<Action, Tone>;
