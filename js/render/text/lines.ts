// Styled lines for a terminal or log.

import { escapeLogCommands } from "../../text/log-commands.js";
import { withNamedCharacters } from "../../text/strings.js";
import type { RichText } from "../../view/types.js";

const SGR = {
  bold: "1",
  dim: "2",
  red: "31",
  green: "32",
  yellow: "33",
  cyan: "36",
  danger: "1;31",
  warning: "1;33",
  deleted: "7;31",
  inserted: "7;32",
};

export type Style = keyof typeof SGR;

export type Piece = string | { text: string; style: Style };

export type Line = readonly Piece[];

/** The line width if the terminal reports none. */
export const COLUMNS = 80;

export const styled = (style: Style, text: string): Piece => ({ text, style });

const textOf = (piece: Piece): string => (typeof piece === "string" ? piece : piece.text);

export const widthOf = (line: Line): number => line.reduce((width, piece) => width + textOf(piece).length, 0);

const isBlank = (line: Line): boolean => line.every((piece) => textOf(piece) === "");

export const indent = (lines: readonly Line[], depth: number): Line[] =>
  lines.map((line) => (isBlank(line) ? [] : [" ".repeat(depth), ...line]));

/** Separates the blocks that are not empty with blank lines. */
export const paragraphs = (blocks: readonly (readonly Line[])[]): Line[] =>
  blocks.flatMap((lines) => (lines.length === 0 ? [] : [[], ...lines])).slice(1);

export const richLine = (text: RichText, style?: Style): Line =>
  text.map((part) => {
    if (typeof part !== "string") return styled("cyan", part.code);
    return style ? styled(style, part) : part;
  });

/** Wraps prose at spaces. Code is never split, so that it can be copied. */
export function wrap(line: Line, columns: number, hanging: Piece = "  "): Line[] {
  if (widthOf(line) <= columns) return [line];
  const [first = [], ...rest] = wordsOf(line);
  const lines = [first];
  let width = widthOf(first);
  for (const word of rest) {
    const wordWidth = widthOf(word);
    if (width + 1 + wordWidth > columns) {
      lines.push([hanging, ...word]);
      width = textOf(hanging).length + wordWidth;
    } else {
      lines.at(-1)?.push(" ", ...word);
      width += 1 + wordWidth;
    }
  }
  return lines;
}

function wordsOf(line: Line): Piece[][] {
  const words: Piece[][] = [[]];
  for (const piece of line) {
    const style = typeof piece === "string" ? undefined : piece.style;
    const parts = style === "cyan" ? [textOf(piece)] : textOf(piece).split(" ");
    for (const [index, text] of parts.entries()) {
      if (index > 0) words.push([]);
      words.at(-1)?.push(style ? styled(style, text) : text);
    }
  }
  return words;
}

/** Joins lines into text. Control characters and logging commands in the content never reach the terminal or log. */
export function rendered(lines: readonly Line[], color: boolean): string {
  const render = (piece: Piece) => {
    const text = withNamedCharacters(textOf(piece));
    return color && text !== "" && typeof piece !== "string"
      ? `\u001b[${SGR[piece.style]}m${text}\u001b[0m`
      : text;
  };
  return escapeLogCommands(lines.map((line) => `${line.map(render).join("")}\n`).join(""));
}
