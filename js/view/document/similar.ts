// Splits the values of similar creations into those that all share, and those of each resource.

import { countBy, type NonEmpty, sumBy } from "../../text/collections.js";
import { modulesOf } from "../../text/names.js";
import type { AttributeView } from "../types.js";
import { spanText } from "../values/display.js";
import type { RowView } from "./types.js";

/** The width of a table's value columns, in characters. A longer value wraps. */
const MAX_TABLE_WIDTH = 120;
const MAX_COLUMN_WIDTH = 24;

export interface SimilarRows {
  /** The module and type that all addresses start with, such as `module.a.aws_subnet.`. May be empty. */
  prefix: string;
  shared: AttributeView[];
  members: { row: RowView; own: AttributeView[] }[];
  /** The paths of the values that differ. Null if they do not fit a table. */
  columns: string[] | null;
}

export function similarRows(rows: NonEmpty<RowView>): SimilarRows {
  const uses = countBy(rows.flatMap(({ attributes }) => [...new Set(attributes.map(lineKey))]));
  const isShared = (line: AttributeView) => uses.get(lineKey(line)) === rows.length;

  const members = rows.map((row) => ({ row, own: row.attributes.filter((line) => !isShared(line)) }));
  return {
    prefix: sharedPrefix(rows),
    shared: rows[0].attributes.filter(isShared),
    members,
    columns: columnsOf(members.flatMap(({ own }) => own)),
  };
}

function sharedPrefix(rows: NonEmpty<RowView>): string {
  const [{ name }] = rows;
  const module = modulesOf(name);
  const prefix = name.slice(0, name.indexOf(".", module.length + 1) + 1);
  return rows.every((row) => row.name.startsWith(prefix)) ? prefix : "";
}

const lineKey = (line: AttributeView): string => JSON.stringify(line);

function columnsOf(lines: readonly AttributeView[]): string[] | null {
  if (!lines.every(fitsCell)) return null;

  const widths = new Map<string, number>();
  for (const { path, new: value } of lines) {
    const width = Math.min(spanText(value?.spans ?? []).length, MAX_COLUMN_WIDTH);
    widths.set(path, Math.max(widths.get(path) ?? path.length, width));
  }
  return sumBy([...widths.values()], (width) => width + 2) <= MAX_TABLE_WIDTH ? [...widths.keys()] : null;
}

/** A cell has only a value, so a line that says more needs its usual form. */
function fitsCell({ new: value, lines, sentence, note, context = [], security }: AttributeView): boolean {
  const isPlainValue = value !== null && lines === null && sentence === undefined;
  return isPlainValue && note.length === 0 && context.length === 0 && !security?.mayWeaken;
}
