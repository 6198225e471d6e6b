// Puts untrusted text into Markdown. Anything that could become a link, mention, HTML or emphasis goes into a code span,
// because backslash escapes do not stop GitHub's and GitLab's autolinks.

import { escapeBracketedCommands, escapeLogCommands } from "../../text/log-commands.js";
import { codePoint, withNamedCharacters } from "../../text/strings.js";
import type { RichText } from "../../view/types.js";
import { elide } from "../../view/values/text-diff.js";

/** Words and short numbers, which have no meaning in any Markdown dialect. */
const SAFE_WORD = /^(?:[→=]|[A-Za-z]+(?:[-'][A-Za-z]+)*|[A-Z][A-Za-z]{0,3}\d{1,2}|×?\d{1,6}(?:-bit)?)?$/;

/** A run of quoted strings and other characters without a space. */
const WORD = /((?:"[^"\\]*(?:\\.[^"\\]*)*"|[^ ])+)/s;

/** The characters kept at each end of a very long name or word. */
const CODE_CONTEXT = 200;

export function codeSpan(text: string): string {
  const shown = escapeBracketedCommands(withNamedCharacters(text));
  if (shown === "") return "(empty)";
  const fence = fenceFor(shown, 1);
  const padding = /^[` ]|[` ]$/.test(shown) ? " " : "";
  return fence + padding + shown + padding + fence;
}

/** One code block, whose rows can be left out separately. Each row has several lines. */
export function codeRows(
  groups: readonly (readonly string[])[],
  language: string,
): { open: string; rows: string[]; close: string } {
  const rows = groups.map((lines) => `${escapeLogCommands(lines.map(withNamedCharacters).join("\n"))}\n`);
  const fence = fenceFor(rows.join(""), 3);
  return { open: `${fence}${language.replace(/\W/g, "")}\n`, rows, close: `${fence}\n` };
}

export function codeBlock(lines: readonly string[], language: string): string {
  const { open, rows, close } = codeRows([lines], language);
  return open + rows.join("") + close;
}

/** Returns a run of backticks longer than any in the text. */
const fenceFor = (text: string, minimum: number): string =>
  "`".repeat(
    [...text.matchAll(/`+/g)].reduce((longest, [run]) => Math.max(longest, run.length + 1), minimum),
  );

export const inline = (text: RichText): string => format(text, codeSpan);

export const bold = (text: RichText): string => (text.length === 0 ? "" : `**${inline(text)}**`);

export const listItem = (text: RichText): string => `- ${inline(text)}\n`;

/** For the content of `<summary>`, where Markdown is not parsed. */
export const inlineHtml = (text: RichText): string => format(text, codeElement);

function codeElement(text: string): string {
  const shown = withNamedCharacters(text).replace(
    /[&<>`#$\\]/g,
    (character) => `&#${character.charCodeAt(0)};`,
  );
  return shown === "" ? "(empty)" : `<code>${shown}</code>`;
}

function format(text: RichText, formatCode: (code: string) => string): string {
  const parts: RichText[number][] = [];
  for (const part of text.flatMap((each) =>
    typeof each === "string" ? each.split(WORD).flatMap(quoteWord) : each,
  )) {
    const last = parts.at(-1);
    // Merge adjacent code spans, because their fences would run together.
    if (typeof part === "object" && typeof last === "object")
      parts[parts.length - 1] = { code: last.code + part.code };
    else if (part !== "") parts.push(part);
  }
  return parts
    .map((part) => (typeof part === "string" ? part : formatCode(elide(part.code, CODE_CONTEXT))))
    .join("");
}

function quoteWord(token: string): RichText {
  const [, open = "", word = "", close = ""] = /^(\(?)(.*?)(\)?[.,;:?]?)$/s.exec(token) ?? [];
  return /^ *$/.test(token) || SAFE_WORD.test(word) ? [token] : [open, { code: word }, close];
}

/** Formats escaped cells as a row. A pipe ends a cell even in a code span, and parsers disagree about one after a backslash. */
export const tableRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replace(/(?<=\\)\|/g, codePoint).replaceAll("|", "\\|")).join(" | ")} |\n`;

export const tableHeader = (titles: readonly string[]): string =>
  tableRow(titles) + tableRow(titles.map(() => "---"));
