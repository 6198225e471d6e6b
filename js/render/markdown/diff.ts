// Formats attributes for a `diff` code block, which is colored by the first character of each line.

import { CONTEXT_MARKER, contextCaptions, diagnosisCaption, forcingCaption } from "../../view/captions.js";
import { plainText } from "../../view/rich-text.js";
import type { AttributeView } from "../../view/types.js";
import { spanText } from "../../view/values/display.js";
import { codeRows } from "./escape.js";
import type { MarkdownBlock } from "./layout.js";

const LINE_PREFIX = { same: "    ", delete: "-   ", insert: "+   ", skip: "#   " };

const CONTEXT_LINE = /* @__PURE__ */ new RegExp(`^# +${CONTEXT_MARKER} `);

/** A longer hunk is split, so that part of it can fit into a comment. */
const MAX_HUNK_LENGTH = 8_000;
/** A longer update takes two lines, so that its new value is in view. */
const MAX_LINE_LENGTH = 100;
/** Longer paths are not aligned. */
const MAX_ALIGNED = 28;

export interface DiffHunk {
  /** Printed between `@@` marks, unless it is empty. */
  title: string;
  lines: readonly string[];
}

export function diffBlock(kind: MarkdownBlock["kind"], hunks: readonly DiffHunk[]): MarkdownBlock {
  const parts = hunks.flatMap(partsOf);
  const spaced = parts.map((lines, index) =>
    (parts[index - 1]?.length ?? 0) > 1 && lines[0]?.startsWith("@@") ? ["", ...lines] : lines,
  );
  const block = { kind, ...codeRows(spaced, "diff") };

  const omitted = spaced.flat().filter((line) => CONTEXT_LINE.test(line)).length;
  if (omitted === 0) return block;
  const brief = spaced.map((lines) => lines.filter((line) => !CONTEXT_LINE.test(line)));
  return { ...block, brief: { rows: codeRows(brief, "diff").rows, omitted } };
}

function partsOf({ title, lines }: DiffHunk): string[][] {
  const parts = [title === "" ? [] : [`@@ ${title} @@`]];
  let length = 0;
  for (const line of lines) {
    if (length > 0 && length + line.length > MAX_HUNK_LENGTH) {
      parts.push([`@@ ${title && `${title}, `}part ${parts.length + 1} @@`]);
      length = 0;
    }
    parts.at(-1)?.push(line.trimEnd());
    length += line.length;
  }
  return parts.filter((part) => part.length > 0);
}

export function attributesDiff(rows: readonly AttributeView[]): string[] {
  const width = rows.reduce(
    (most, { path }) => (path.length > MAX_ALIGNED ? most : Math.max(most, path.length)),
    0,
  );
  return rows.flatMap((row, index) => [
    ...valueLines(row, width),
    ...(row.note.length === 0 ? [] : [`#   ${plainText(row.note)}`]),
    ...contextCaptions(row, rows[index + 1]).map((text) => `#   ${text}`),
  ]);
}

function valueLines(row: AttributeView, width: number): string[] {
  const path = row.path || "(root)";
  const remarks = [row.forcesReplacement && forcingCaption(row), diagnosisCaption(row)].filter(Boolean);
  const comment = remarks.length === 0 ? "" : `  # ${remarks.join("; ")}`;
  if (row.summary) return [`~ ${path}: ${row.summary}${comment}`];
  if (row.lines !== null || (row.old === null && row.new === null)) {
    return [`${row.symbol} ${path}${comment}`, ...bodyLines(row)];
  }
  const name = path.padEnd(width);
  const [old, now] = [row.old, row.new].map((value) => value && spanText(value.spans));
  if (old === null) return [`+ ${name} = ${now}${comment}`];
  if (now === null) return [`- ${name} = ${old}${comment}`];
  const update = `~ ${name} = ${old} -> ${now}`;
  if (!row.forcesReplacement && update.length <= MAX_LINE_LENGTH) return [update + comment];
  return [`- ${name} = ${old}`, `+ ${name} = ${now}${comment}`];
}

const bodyLines = ({ lines }: AttributeView): string[] =>
  (lines ?? []).map(({ op, spans }) => LINE_PREFIX[op] + spanText(spans));
