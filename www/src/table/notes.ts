// The sentence below a row's values: the evidence for its label, or the condition that only the user can confirm.

import type { InnerRule } from "whyreplace";
import { withWildcards } from "#package/text/path-syntax.js";
import { isInner, type Row } from "../report/types.js";

export interface Note {
  text: string;
  /** Whether the user can confirm it by accepting the suggested rule. */
  isCondition?: boolean;
}

/** Among the rows that share a suggestion, as those of one list do, only the first states each note. */
export function notesOf(rows: readonly Row[]): Map<Row, Note> {
  const notes = new Map<Row, Note>();
  const stated = new Set<string>();
  for (const row of rows) {
    const note = noteOf(row);
    const statement = `${row.suggestion?.path ?? row.owner} ${note?.text}`;
    if (note !== undefined && !stated.has(statement)) notes.set(row, note);
    stated.add(statement);
  }
  return notes;
}

function noteOf(row: Row): Note | undefined {
  const { evidence, cause } = row;
  if (row.isEngineKey) return { text: "Not compared after normalizing." };
  if (row.class !== "real" || row.settledBy?.source) return undefined;
  // The note on lost quotes is among the row's facts, and has its own condition.
  if (row.note) return undefined;

  // If a real change is mixed with noise, and no inner row or line diff shows it, use the message that does.
  if (cause === "real-in-noise" && !isInner(row) && !row.isOrderOnly && !row.lines)
    return { text: row.message };

  const isUndecided = row.reallyChanges === "unknown";
  if (evidence)
    return { text: evidence.reason, isCondition: isUndecided && isInner(row) && cause === "type" };

  const rules = isUndecided ? ownRules(row) : [];
  return rules.length > 0 ? { text: conditionText(rules), isCondition: true } : undefined;
}

/**
 * The suggested rules for a row. The rule for a whole list or string says nothing about one value inside it.
 */
function ownRules(row: Row): InnerRule[] {
  const { suggestion } = row;
  if (suggestion === null) return [];

  const isForRow = ({ path }: InnerRule) => withWildcards(path) === withWildcards(row.path);
  return isInner(row) ? suggestion.inside.filter(isForRow) : [suggestion];
}

/** The elements of a list share one rule, and each can add a condition to it. */
const conditionsOf = (rules: readonly InnerRule[]): string[] => [
  ...new Set(rules.flatMap(({ sameIf }) => sameIf ?? [])),
];

const conditionText = (rules: readonly InnerRule[]): string =>
  `Equivalent only if ${conditionsOf(rules).join(", and ") || "the type does not matter here"}.`;

/** The conditions of the suggested rules that a row's note already states. */
export const statedConditions = (row: Row, note: Note | undefined): string[] =>
  note?.isCondition ? conditionsOf(ownRules(row)) : [];

/** The message of an open row, without the sentences that its note and its suggested rules have. */
export function remainingMessage({ message, suggestion }: Row, note: Note | undefined): string {
  const rest = note ? message.replace(` ${note.text}`, "") : message;
  const rules = suggestion ? [suggestion, ...suggestion.inside] : [];
  return conditionsOf(rules).length > 0 ? rest.replace(` ${conditionText(rules)}`, "") : rest;
}
