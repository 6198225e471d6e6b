// Fits blocks of Markdown into a length limit. Context is dropped first, then whole rows, least important first. Both are counted.

import { groupBy, sumBy } from "../../text/collections.js";
import { pluralize } from "../../text/strings.js";

/** The kinds of row, most important first. Each is also the noun that counts omitted rows. */
const ROW_KINDS = [
  "gate line",
  "alert",
  "summary line",
  "error",
  "table row",
  "heading",
  "impact note",
  "diff",
  "note",
  "suggestion",
  "graph",
  "routine change",
] as const;

export interface MarkdownBlock {
  kind: (typeof ROW_KINDS)[number];
  rows: readonly string[];
  /** Printed before and after the rows, unless none fits. */
  open?: string;
  close?: string;
  /** The same rows without the context of list elements, and the number of lines that this omits. */
  brief?: { rows: readonly string[]; omitted: number };
  /** Whether the block shows a risk to data or security. */
  isCritical?: boolean;
  /** The heading without which the block would appear to belong to the previous section. */
  parent?: MarkdownBlock | undefined;
}

/** Returns at most `limit` UTF-16 code units. */
export function fitBlocks(header: string, all: readonly MarkdownBlock[], limit: number): string {
  const whole = header + all.map((block) => blockText(block, block.rows)).join("");
  if (whole.length <= limit) return whole;

  const blocks = all.map((block) => (block.brief ? { ...block, rows: block.brief.rows } : block));
  const room = limit - header.length - omissionNote(blocks, new Map()).length;
  if (room < 0)
    return [`${header}\n_Truncated._\n`, "_Truncated._"].find(({ length }) => length <= limit) ?? "";
  const kept = selectRows(blocks, room);
  return (
    header +
    blocks.map((block) => blockText(block, kept.get(block) ?? [])).join("") +
    omissionNote(blocks, kept)
  );
}

const blockText = ({ open = "", close = "" }: MarkdownBlock, rows: readonly string[]): string =>
  rows.length === 0 ? "" : `\n${open}${rows.join("")}${close}`;

/** Summaries and critical rows come first. The end of a long block follows the start of all others, and routine changes come last. */
function rankOf({ kind, isCritical }: MarkdownBlock, index: number): number {
  // A heading says little without its diff and impact, so they rank together.
  const rank = ROW_KINDS.indexOf(kind === "diff" || kind === "impact note" ? "heading" : kind);
  const isLeading = index < (kind === "table row" ? 100 : 20);
  if (isCritical || (isLeading && rank < ROW_KINDS.indexOf("heading"))) return rank;
  return rank + ROW_KINDS.length * (isLeading && kind !== "routine change" ? 1 : 2);
}

/** Blocks of one kind take turns, so that one large stack does not crowd out the others. */
function selectRows(blocks: readonly MarkdownBlock[], limit: number): Map<MarkdownBlock, string[]> {
  const candidates = blocks
    .flatMap((block) => block.rows.map((row, index) => ({ block, row, index, rank: rankOf(block, index) })))
    .sort((a, b) => a.rank - b.rank || a.index - b.index);
  const kept = new Map<MarkdownBlock, string[]>();
  let room = limit;
  for (const { block, row } of candidates) {
    const rows = kept.get(block) ?? [];
    const cost = rows.length === 0 ? blockText(block, [row]).length : row.length;
    if (cost > room || (block.parent && !kept.has(block.parent))) continue;
    room -= cost;
    rows.push(row);
    kept.set(block, rows);
  }
  return kept;
}

function omissionNote(blocks: readonly MarkdownBlock[], kept: ReadonlyMap<MarkdownBlock, string[]>): string {
  const counts = [...groupBy(blocks, ({ kind }) => kind)].flatMap(([kind, group]) => {
    const count = sumBy(group, (block) => block.rows.length - (kept.get(block)?.length ?? 0));
    return count === 0 ? [] : pluralize(count, kind);
  });
  const context = sumBy(blocks, ({ brief }) => brief?.omitted ?? 0);
  if (context > 0) counts.unshift(pluralize(context, "context line"));
  return `\n_Omitted to fit the size limit: ${counts.join(", ")}._\n`;
}

/** A block of one line, unless the line is empty. */
export const paragraph = (kind: MarkdownBlock["kind"], line: string): MarkdownBlock => ({
  kind,
  rows: line === "" ? [] : [`${line}\n`],
});

/** Collapsed content. `summary` is HTML. */
export const details = (summary: string, content: string): string =>
  `<details><summary>${summary}</summary>\n\n${content}\n</details>`;
