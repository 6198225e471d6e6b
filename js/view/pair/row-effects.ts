// Formats the effect that the core gives each row of two documents.

import type { DiffRow, RowEffect } from "../../generated/types.js";
import type { Difference } from "../../model/differences.js";
import type { ComparedResource } from "../../model/report.js";
import type { AttributeView } from "../types.js";
import { EFFECTS, type KeyEffect, termsOf } from "./verdicts.js";

export const NOT_COMPARED: KeyEffect = { kind: "ignored", text: "Not compared" };

const UNKNOWN: KeyEffect = { kind: "undecided", text: "Unknown" };

const POSSIBLE: Partial<Record<KeyEffect["kind"], string>> = {
  replace: "May force replacement",
  undecided: "May update or replace",
  update: "May update in place",
};

export function effectText({ verdict, certainty }: RowEffect): KeyEffect {
  const { kind, text } = termsOf(verdict).effect ?? UNKNOWN;
  return { kind, text: certainty === "possible" ? (POSSIBLE[kind] ?? text) : text };
}

/** The gravest effect among the rows of each difference. */
export function rowEffects(
  { conclusion }: ComparedResource,
  rows: ReadonlyMap<Difference, readonly DiffRow[]>,
): Map<Difference, KeyEffect> {
  const converted = new Set(
    conclusion?.reasons.filter(({ kind }) => kind === "converted").map(({ path }) => path),
  );
  const effectOf = (difference: Difference, own: readonly DiffRow[]): KeyEffect => {
    if (difference.class === "ignored") return NOT_COMPARED;

    const effects = own.flatMap(({ effect }) => (effect ? effectText(effect) : []));
    const [gravest = UNKNOWN] = effects.sort((a, b) => EFFECTS.indexOf(a.kind) - EFFECTS.indexOf(b.kind));
    return converted.has(difference.path) ? { ...gravest, note: "converted" } : gravest;
  };
  return new Map([...rows].map(([difference, own]) => [difference, effectOf(difference, own)]));
}

/** The marker of a row in text. Values that a rule makes equal get none. */
export function forcingMarker({ effect, class: classification }: DiffRow): Partial<AttributeView> {
  const isLikely = effect?.verdict === "likely-replace";
  const forces = isLikely || effect?.verdict === "replace";
  if (!forces || classification === "spurious") return {};
  return { forcesReplacement: true, isLikely, isPossible: effect.certainty === "possible" };
}
