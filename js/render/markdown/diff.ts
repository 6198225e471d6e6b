// Formats attributes for a `diff` code block, which is colored by the first character of each line.

import { sumBy } from "../../text/collections.js";
import { CONTEXT_MARKER, contextCaptions, diagnosisCaption, forcingCaption } from "../../view/captions.js";
import { plainText } from "../../view/rich-text.js";
import type { AttributeView } from "../../view/types.js";
import { spanText } from "../../view/values/display.js";
import { codeRows } from "./escape.js";
import type { MarkdownBlock, RowOutline } from "./layout.js";

const LINE_PREFIX = { same: "    ", delete: "-   ", insert: "+   ", skip: "#   " };

const CONTEXT_LINE = /* @__PURE__ */ new RegExp(`^# +${CONTEXT_MARKER} `);

/** A longer hunk is split, so that part of it can fit into a comment. */
export const MAX_HUNK_LENGTH = 8_000;
/** The values of a resource stay together, unless they alone would take a third of a comment. */
const MAX_RESOURCE_LENGTH = 20_000;
/** A longer update takes two lines, so that its new value is in view. */
const MAX_LINE_LENGTH = 100;
/** Longer paths are not aligned. */
const MAX_ALIGNED = 28;

export interface DiffHunk {
  /** Printed between `@@` marks, unless it is empty. */
  title: string;
  lines: readonly string[];
  /** Set if the hunk has the values of resources, which the size limit keeps or drops together. */
  resources?: HunkResources;
}

export interface HunkResources {
  count: number;
  /** The lines that name them, besides the title. */
  addresses: readonly string[];
  areDestroyed: boolean;
}

export function diffBlock(kind: MarkdownBlock["kind"], hunks: readonly DiffHunk[]): MarkdownBlock {
  const parts = hunks.flatMap(partsOf);
  const spaced = parts.map((part, index) => {
    const previous = parts[index - 1];
    const followsBlock = previous !== undefined && hunkLines(previous.title, previous.lines).length > 1;
    return [...(followsBlock && part.title !== "" ? [""] : []), ...hunkLines(part.title, part.lines)];
  });
  const block = { kind, ...codeRows(spaced, "diff"), outlines: parts.map(outlineOf) };

  const omitted = spaced.flat().filter((line) => CONTEXT_LINE.test(line)).length;
  if (omitted === 0) return block;
  const brief = spaced.map((lines) => lines.filter((line) => !CONTEXT_LINE.test(line)));
  return { ...block, brief: { rows: codeRows(brief, "diff").rows, omitted } };
}

const hunkLines = (title: string, lines: readonly string[]): string[] => [
  ...(title === "" ? [] : [`@@ ${title} @@`]),
  ...lines.map((line) => line.trimEnd()),
];

function outlineOf({ title, resources }: DiffHunk): RowOutline | undefined {
  if (resources === undefined) return undefined;

  const { count, addresses, areDestroyed } = resources;
  const lines = hunkLines(title, [...addresses, "# (values omitted)"]);
  return { text: codeRows([lines], "diff").rows.join(""), resources: count, areDestroyed };
}

/** Splits a long hunk into parts, each of which repeats its title. */
function partsOf(hunk: DiffHunk): DiffHunk[] {
  const { title, lines, resources } = hunk;
  if (title === "" && lines.length === 0) return [];
  if (resources && sumBy(lines, ({ length }) => length) <= MAX_RESOURCE_LENGTH) return [hunk];

  const parts = [{ ...hunk, lines: [] as string[] }];
  let length = 0;
  for (const line of lines) {
    if (length > 0 && length + line.length > MAX_HUNK_LENGTH) {
      parts.push({ title: `${title && `${title}, `}part ${parts.length + 1}`, lines: [] });
      length = 0;
    }
    parts.at(-1)?.lines.push(line);
    length += line.length;
  }
  return parts;
}

export function attributesDiff(rows: readonly AttributeView[]): string[] {
  const width = rows.reduce(
    (most, { path, sentence }) =>
      sentence || path.length > MAX_ALIGNED ? most : Math.max(most, path.length),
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
  if (row.sentence) return sentenceLines(row.symbol, row.sentence);
  if (row.summary) return [`~ ${path}: ${row.summary}${comment}`];
  if (row.lines !== null || (row.old === null && row.new === null)) {
    return [`${row.symbol === "=" ? " " : row.symbol} ${path}${comment}`, ...bodyLines(row)];
  }
  const name = path.padEnd(width);
  const [old, now] = [row.old, row.new].map((value) => value && spanText(value.spans));
  if (row.symbol === "=" && old === null) return [`  ${name} = ${now}`];
  if (old === null) return [`+ ${name} = ${now}${comment}`];
  if (now === null) return [`- ${name} = ${old}${comment}`];
  const update = `~ ${name} = ${old} -> ${now}`;
  if (!row.forcesReplacement && update.length <= MAX_LINE_LENGTH) return [update + comment];
  return [`- ${name} = ${old}`, `+ ${name} = ${now}${comment}`];
}

const bodyLines = ({ lines }: AttributeView): string[] =>
  (lines ?? []).map(({ op, spans }) => LINE_PREFIX[op] + spanText(spans));

/** Wraps after commas, so that no action or resource is split. */
function sentenceLines(symbol: string, sentence: readonly string[]): string[] {
  const lines: string[] = [];
  for (const clause of sentence) {
    for (const [index, item] of clause.split(/(?<=,) /).entries()) {
      const line = lines.at(-1) ?? "";
      const fits = index > 0 && line.length + item.length < MAX_LINE_LENGTH;
      if (fits) lines[lines.length - 1] = `${line} ${item}`;
      else lines.push(`${symbol} ${lines.length === 0 ? "" : "  "}${item}`);
    }
  }
  return lines;
}
