// The IAM and security group tables of `cdk diff` in a comment, in which the size limit can omit single rows.

import { codeRows } from "./escape.js";
import type { MarkdownBlock } from "./layout.js";

/** If a comment is too long, one long cell no longer pads its column beyond this width. */
const BRIEF_CELL_WIDTH = 40;

const LONG_RULE = new RegExp(`─{${BRIEF_CELL_WIDTH},}`, "g");

/** A row starts with its sign, or with the border above it. */
const ROW_START = /^(?:├|│ [+-] │)/;

export function tableBlock(lines: readonly string[], parent: MarkdownBlock): MarkdownBlock {
  const { head, rows, foot } = partsOf(lines);
  const withoutBorders = rows.map((row) => row.filter((line) => row.length === 1 || !line.startsWith("├")));
  const brief = codeParts({
    head: head.map(narrowed),
    rows: withoutBorders.map((row) => row.map(narrowed)),
    foot: foot.map(narrowed),
  });
  return {
    kind: "access table row",
    ...codeParts({ head, rows, foot }),
    brief: { ...brief, omitted: 0 },
    parent,
  };
}

interface TableParts {
  /** The top border and the titles. */
  head: readonly string[];
  rows: readonly (readonly string[])[];
  foot: readonly string[];
}

function partsOf(lines: readonly string[]): TableParts {
  const start = Math.max(
    0,
    lines.findIndex((line) => ROW_START.test(line)),
  );
  const end = lines.length > 1 && lines.at(-1)?.startsWith("└") ? lines.length - 1 : lines.length;

  const rows: string[][] = [];
  for (const line of lines.slice(start, end)) {
    const row = rows.at(-1);
    const followsBorder = row?.length === 1 && row[0]?.startsWith("├");
    if (row && (followsBorder || !ROW_START.test(line))) row.push(line);
    else rows.push([line]);
  }
  return { head: lines.slice(0, start), rows, foot: lines.slice(end) };
}

/** One code block, which has the head and the foot if it has any row. */
function codeParts({ head, rows, foot }: TableParts): { open: string; rows: string[]; close: string } {
  const code = codeRows([head, ...rows, foot], "text");
  const [headText, footText] = [head.length > 0 ? code.rows[0] : "", foot.length > 0 ? code.rows.at(-1) : ""];
  return { open: `${code.open}${headText}`, rows: code.rows.slice(1, -1), close: `${footText}${code.close}` };
}

function narrowed(line: string): string {
  if (!line.startsWith("│")) return line.replace(LONG_RULE, "─".repeat(BRIEF_CELL_WIDTH));

  const narrowedCell = (cell: string) =>
    cell.length > BRIEF_CELL_WIDTH ? `${cell.trimEnd()} `.padEnd(BRIEF_CELL_WIDTH) : cell;
  return line.split("│").map(narrowedCell).join("│");
}
