import { html } from "lit";
import { isCleared, labelOf } from "#package/text/labels.js";
import type { Row } from "../report/types.js";
import type { View } from "../ui/text.js";

const SYMBOL = { calm: "≈", change: "≠", open: "?", ignored: "∅" };

/** The CSS class that colors a row. */
export function toneOf(row: Row): keyof typeof SYMBOL {
  if (row.group !== null || row.class === "ignored") return "ignored";
  if (isCleared(row)) return "calm";
  return row.reallyChanges === "yes" ? "change" : "open";
}

/** A position in a list has no diagnosis of its own; the row of the whole list has it. */
export const rowLabel = (row: Row): string => (row.group === null ? labelOf(row) : "Differs by position");

export const diagnosisText = (row: Row): View =>
  html`<span aria-hidden="true">${SYMBOL[toneOf(row)]}</span> ${rowLabel(row)}`;
