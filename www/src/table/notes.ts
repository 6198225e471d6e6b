// The sentence below a row's values: the evidence for its label, or the condition that only the user can confirm.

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

  // Only the message says what changes inside such a value.
  if (cause === "real-in-noise" && !isInner(row) && !row.isOrderOnly && !row.lines)
    return { text: row.message };

  const isUndecided = row.reallyChanges === "unknown";
  if (evidence)
    return { text: evidence.reason, isCondition: isUndecided && isInner(row) && cause === "type" };

  const condition = isUndecided ? conditionOf(row) : undefined;
  return condition ? { text: `Equivalent only if ${condition}.`, isCondition: true } : undefined;
}

/** The rule for a whole list or string says nothing about one value inside it. */
function conditionOf(row: Row): string | undefined {
  const { suggestion } = row;
  if (suggestion === null) return undefined;

  const isForRow = ({ path }: { path: string }) => withWildcards(path) === withWildcards(row.path);
  const rules = isInner(row) ? suggestion.inside.filter(isForRow) : [suggestion];
  if (rules.length === 0) return undefined;

  // The elements of a list share one rule, and each can add a condition to it.
  const conditions = new Set(rules.flatMap(({ sameIf }) => sameIf ?? []));
  return [...conditions].join(", and ") || "the type does not matter here";
}
