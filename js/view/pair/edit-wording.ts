// Words the edits of New: one line for each key, or one sentence if they are alike.

import type { DiffRow, PairEdit } from "../../generated/types.js";
import { groupBy, truncate } from "../../text/collections.js";
import { coveredBy } from "../../text/path-syntax.js";
import { pluralize } from "../../text/strings.js";
import { limitOf } from "../limits.js";
import { code, rich } from "../rich-text.js";
import type { PairFixSection, RichText, Truncated, VerdictOptions } from "../types.js";
import { keyText } from "./key-names.js";
import type { PairRow } from "./rows.js";

/** The longest value that the fix quotes. */
export const MAX_VALUE_LENGTH = 60;

/** Counts the edits, and lists them. If they may undo an intended change, and convert nothing, it says "Revert". */
export function editList(
  edits: readonly PairEdit[],
  rows: readonly PairRow[],
  options: VerdictOptions,
): Pick<PairFixSection, "text" | "edits"> {
  const byId = new Map(rows.map(({ row }) => [row.id, row]));
  const lines = edits.flatMap((edit) => printedEdits(edit, byId));

  const mayBeIntended = edits.some(({ when }) => when !== "recommended");
  const isRevert = mayBeIntended && !lines.some(({ kind }) => kind === "convert");
  return {
    text: rich`${isRevert ? "Revert" : "Edit"} ${pluralize(lines.length, "key")} in New.`,
    edits: truncate(lines, limitOf("pairAttributes", options), editText),
  };
}

/** An edit that undoes rows of a list already names the conversions inside it. */
export function outermostEdits(edits: readonly PairEdit[]): PairEdit[] {
  const isRestored = coveredBy(edits.filter(({ undoes }) => undoes !== undefined).map(({ path }) => path));
  return edits.filter(({ kind, path }) => kind !== "convert" || !isRestored(path));
}

export const editLines = ({ items, omitted }: Truncated<RichText>): RichText[] => [
  ...items,
  ...(omitted > 0 ? [[`… ${pluralize(omitted, "more line")}`]] : []),
];

/** One sentence for edits that all convert to the same type. */
export function conversionText(edits: readonly PairEdit[]): RichText | null {
  const type = edits[0]?.type;
  if (!type || edits.some((edit) => edit.kind !== "convert" || edit.type !== type || edit.inner)) return null;
  return rich`In New, write ${edits.length === 1 ? `it as a ${type}` : `them as ${type}s`}.`;
}

/** A string is edited through the conversions inside it, unless it must be restored as well. */
function printedEdits(edit: PairEdit, rows: ReadonlyMap<unknown, DiffRow>): PrintedEdit[] {
  const undone = edit.undoes?.flatMap((id) => rows.get(id) ?? []);
  if (undone) return inOrderOfUndo(undone).map((row) => undoOf(row, edit));
  if (edit.inner === undefined) return [edit];
  return edit.kind === "convert" ? edit.inner : [...edit.inner, edit];
}

/** No step may shift a later one's index, so elements are removed from the end, after the other edits. */
function inOrderOfUndo(rows: readonly DiffRow[]): DiffRow[] {
  const byKind = groupBy(rows, ({ kind, moves }) => (moves ? "move" : kind));
  const of = (kind: DiffRow["kind"] | "move"): DiffRow[] => byKind.get(kind) ?? [];
  return [...of("update"), ...of("add").reverse(), ...of("delete"), ...of("move")];
}

type PrintedEdit = PairEdit & { row?: DiffRow };

/** The part of an edit that undoes one row. Nothing in a sensitive value is quoted. */
function undoOf(row: DiffRow, { kind, when, forcesReplace }: PairEdit): PrintedEdit {
  const { type = null, text = null } = row.old ?? {};
  const value = kind === "restore-secret" ? null : text;
  return { path: row.label, kind: undoKind(row), when, forcesReplace, type, value, row };
}

function undoKind({ kind, cause, old }: DiffRow): PairEdit["kind"] {
  if (kind === "add") return "remove";
  if (old?.masked) return "restore-secret";
  return cause === "type" ? "convert" : "restore";
}

function editText({ path, kind, type, value, member, inner, row }: PrintedEdit): RichText {
  const key = keyText(path);
  if (row?.moves) return rich`Restore the order of ${key}`;
  if (row?.kind === "delete") return rich`Add ${key} again`;
  if (kind === "remove") return rich`Remove ${key}`;
  if (kind === "restore-secret") return rich`Copy ${key} from Old by hand: it is sensitive`;
  if (kind === "pass-id") return rich`In ${key}, pass the object's ${member ? code(member) : "ID"}`;
  if (inner) return rich`Copy the rest of ${key} from Old: it differs too`;

  const text = value?.replace(/\s*\n\s*/g, " ");
  const quoted = text === undefined || text.length > MAX_VALUE_LENGTH ? null : code(text);
  if (kind === "convert")
    return rich`Write ${key} as a ${type ?? "string"}${quoted ? rich`: ${quoted}` : ""}`;
  return quoted ? rich`Set ${key} to ${quoted}` : rich`Copy ${key} from Old`;
}
