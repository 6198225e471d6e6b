// The words and the order of the verdicts on two documents.

import type { PredictedVerdict } from "../../generated/types.js";

/** Most severe first. */
export const EFFECTS = ["replace", "undecided", "update", "no-op", "ignored"] as const;

export interface KeyEffect {
  kind: (typeof EFFECTS)[number];
  text: string;
  /** For example "converted". */
  note?: string;
}

interface VerdictTerms {
  /** Orders several objects, starting with 1. Those of one rank keep their order. */
  rank: number;
  label: string;
  /** Follows a number of objects. */
  counted: string;
  /** The verdict on one row. Only a whole object is created or deleted. */
  effect?: KeyEffect;
  /** Whether "likely" precedes `label` and `counted`. For a possible verdict, "possibly" does instead. */
  isLikely?: boolean;
}

/** Gravest first. */
export const VERDICTS: Record<PredictedVerdict, VerdictTerms> = {
  rejected: {
    rank: 1,
    label: "REJECTED",
    counted: "rejected",
    effect: { kind: "replace", text: "Rejected" },
  },
  delete: { rank: 2, label: "DELETE", counted: "to delete" },
  replace: {
    rank: 3,
    label: "REPLACE",
    counted: "to replace",
    effect: { kind: "replace", text: "Forces replacement" },
  },
  "likely-replace": {
    rank: 3,
    label: "REPLACE",
    counted: "to replace",
    effect: { kind: "replace", text: "Likely forces replacement" },
    isLikely: true,
  },
  "update-or-replace": {
    rank: 4,
    label: "UPDATE OR REPLACE",
    counted: "to update or replace",
    effect: { kind: "undecided", text: "Updates or replaces" },
  },
  "likely-update": {
    rank: 5,
    label: "UPDATE",
    counted: "to update",
    effect: { kind: "update", text: "Likely updates in place" },
    isLikely: true,
  },
  update: {
    rank: 5,
    label: "UPDATE IN PLACE",
    counted: "to update in place",
    effect: { kind: "update", text: "Updates in place" },
  },
  create: { rank: 6, label: "CREATE", counted: "to create" },
  "likely-no-change": {
    rank: 7,
    label: "NO CHANGE",
    counted: "unchanged",
    effect: { kind: "no-op", text: "Likely no change" },
    isLikely: true,
  },
  "no-change": {
    rank: 7,
    label: "NO CHANGE",
    counted: "unchanged",
    effect: { kind: "no-op", text: "No change" },
  },
};

/** A report that a later release saved can have an unknown verdict. It is printed as it is, among the undecided. */
export function termsOf(verdict: PredictedVerdict): VerdictTerms {
  if (Object.hasOwn(VERDICTS, verdict)) return VERDICTS[verdict];
  return { rank: VERDICTS["update-or-replace"].rank, label: verdict, counted: verdict };
}
