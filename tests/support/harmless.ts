import { expect } from "vitest";

/** Keys and values that mean something to a reader of Markdown, HTML, a terminal or JavaScript. */
export const HOSTILE = [
  "|",
  "\\|",
  "\\\\|",
  "`",
  "``",
  "a`b``c```",
  "`x`",
  " ",
  "\\",
  "a\\",
  "a\nb",
  "a\r\n\r\n# b",
  "\u2028",
  "\u0085",
  "\t|\t",
  "<img src=x onerror=alert(1)>",
  "<!-- -->",
  "<script>",
  "&lt;b&gt;&#124;",
  "[a](javascript:alert(1))",
  "![](https://a.example/x.png)",
  "https://a.example",
  "www.a.example",
  "a@b.example",
  "@octocat",
  "@org/team",
  "#1",
  "GH-1",
  "org/repo#1",
  "da39a3ee5e6b4b0d3255bfef95601890afd80709",
  "**b** _i_ ~~s~~",
  "$x$",
  "$`x`$",
  ":smile:",
  "- [ ] x",
  "1. x",
  "> x",
  "| --- |",
  "\u202e\u2066a\u2069",
  "\u200b\u200d\ufeff\u00ad",
  "\u0000\u001b[31m\u007f",
  "\ud800",
  "\u{e0041}",
  '"',
  '\\"',
  '"|"`"',
  "__proto__",
  "constructor",
  "",
  "is string `a` | b",
  '`["`"]`',
];

/** Parses Markdown into lines, cells and code spans. Text outside code spans must be plain words. */
export function expectHarmless(comment: string) {
  const markdown = comment.replace(/^## ⚠️ /m, "## ");
  expect(markdown).not.toMatch(/[^\n\P{C}]|\p{Zl}|\p{Zp}|(?! )\p{Zs}|\p{Default_Ignorable_Code_Point}/u);
  const charts = [...markdown.matchAll(/^```mermaid\n([^`]*)\n```$/gm)].map(([, chart = ""]) => chart);
  expect(charts.flatMap((chart) => chart.split("\n")).filter((line) => !MERMAID_LINE.test(line))).toEqual([]);
  // Mermaid decodes entities before it looks for math and icons.
  expect(charts.join()).not.toMatch(/#36;#36;|#58;fa-/);
  const paragraphs = markdown.replace(MARKER, "").replace(CODE_BLOCK, "").split("\n\n");
  const harmful = paragraphs.flatMap((paragraph) => {
    const columns = /^\|(?: --- \|)+$/m.exec(paragraph)?.[0].match(/---/g)?.length ?? 0;
    return paragraph.split("\n").filter((line) => !isHarmless(line, columns));
  });
  expect(harmful).toEqual([]);
}

/** Words, and entity codes for everything else. */
const LABEL = String.raw`(?:[A-Za-z\d]|(?<=[A-Za-z\d])[./_-](?=[A-Za-z\d])|#\d+;)*`;

const MERMAID_LINE = RegExp(
  `^(?:flowchart LR|  (?:${[
    String.raw`n\d+\["${LABEL}(?: ×\d+)?<br>[a-z, ]+"\](?::::[a-z]+)?`,
    String.raw`n\d+ -\.?->(?:\|"${LABEL}"\|)? n\d+`,
    String.raw`n0 -\.-> rest\["\d+ more resources?"\]`,
    String.raw`classDef [a-z]+ [\w#:,-]+`,
  ].join("|")}))$`,
);

/** A code block, which may contain any line that does not close it. */
const CODE_BLOCK = /^( *)(`{3,})[a-z]+\n(?:\1(?! *\2).*\n)*\1\2$/gm;

function isHarmless(line: string, columns: number): boolean {
  if (STRUCTURE.test(line)) return true;
  const [, summary] = SUMMARY.exec(line) ?? [];
  if (summary !== undefined)
    return isPlain(summary.replace(CODE_ELEMENT, " ").replace(/^<b>(.*?)<\/b>/, "$1"));
  if (!line.startsWith("|")) return isPlain(outsideOfCode(line.replace(FOOTNOTE, "$1")));
  // Bars by both rules that there are: escaped by any backslash before them, or by an odd number.
  const bars = [/(?<!\\)\|/g, /(?<!(?<!\\)(?:\\\\)*\\)\|/g].map((bar) => line.match(bar)?.length);
  const cells = line.split(/(?<!\\)\|/).map((cell) => outsideOfCode(cell.replaceAll("\\|", "|")));
  return bars.every((count) => count === columns + 1) && cells.every(isPlain);
}

const MARKER = /^<!-- whyreplace(?::(?:[\w%.!~*'()]|-(?!-))+)? -->\n/;

/** Whole lines of the comment's own markup. */
const STRUCTURE = /^(?:<\/details>|_Truncated\._|_Omitted to fit the size limit: [a-z\d, ]+\._)$/;

const FOOTNOTE = /^<sub>(.*)<\/sub>$/;
const SUMMARY = /^<details><summary>(.*)<\/summary>$/;
const CODE_ELEMENT = /<code>(?:[^<>&`]|&#\d+;)+<\/code>/g;

/** The comment's own inline markup, plain words and short numbers. */
const HARMLESS_TOKEN =
  /\*\*[A-Za-z][A-Za-z\d (,).:;'-]+\*\*|🛑|^#{2,3} |^- |---|[ ·×→…=();:,.?'"&]|\b[A-Z][A-Za-z]{0,3}\d{1,2}\b|[A-Za-z]+(?:[-'][A-Za-z]+)*|\b\d{1,6}(?:-bit)?/g;

const isPlain = (text: string): boolean => text.replace(HARMLESS_TOKEN, "") === "";

/** Replaces each CommonMark code span in a line with a space. */
function outsideOfCode(line: string): string {
  let out = "";
  for (let at = 0; at < line.length;) {
    const [fence = ""] = /^`*/.exec(line.slice(at)) ?? [];
    if (fence === "") {
      out += line[at];
      at += 1;
      continue;
    }
    const rest = line.slice(at + fence.length);
    const close = [...rest.matchAll(/`+/g)].find(([run]) => run.length === fence.length);
    if (close === undefined) return `${out}${fence}`;
    out += " ";
    at += fence.length + close.index + fence.length;
  }
  return out;
}
