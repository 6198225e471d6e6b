// The ways in which text changes when it is saved by a shell or copied from a browser or a terminal.

const mapLines = (text: string, edit: (line: string, index: number) => string): string =>
  `${text.replace(/\n$/, "").split("\n").map(edit).join("\n")}\n`;

export const wrapped = (text: string, width: number): string =>
  text.replace(new RegExp(`.{${width}}(?=.)`, "gu"), "$&\n");

/** Copies from which the plan can be read exactly. */
export const COPIES = {
  "no-break spaces": (text) => text.replace(/^ +/gm, (indent) => "\u00a0".repeat(indent.length)),
  "alternating no-break spaces": (text) =>
    text.replace(/^ +/gm, (indent) => indent.replaceAll("  ", "\u00a0 ")),
  "en spaces": (text) => text.replace(/^ +/gm, (indent) => "\u2002".repeat(indent.length)),
  "zero-width spaces": (text) => mapLines(text, (line) => `\u200b${line}`),
  "line numbers on their own lines": (text) => mapLines(text, (line, index) => `${index + 95}\n${line}`),
  "line numbers without blank lines": (text) =>
    mapLines(text, (line, index) => `${index + 1}\n${line}`).replaceAll("\n\n", "\n"),
  "cat -n": (text) => mapLines(text, (line, index) => `${String(index + 1).padStart(6)}\t${line}`),
  "a ruled gutter": (text) => mapLines(text, (line, index) => `${String(index + 8).padStart(4)} │ ${line}`),
  "an unpadded gutter": (text) => mapLines(text, (line, index) => `${index + 8} ${line}`),
  CRLF: (text) => text.replaceAll("\n", "\r\n"),
  timestamps: (text) => mapLines(text, (line) => `2026-01-31T12:00:00.0000000Z ${line}`),
  "a code fence": (text) => `\`\`\`\n${text}\`\`\`\n`,
} satisfies Record<string, (text: string) => string>;

/** Copies that may lose information. */
export const LOSSY_COPIES = {
  "only no-break spaces": (text) => text.replaceAll(" ", "\u00a0"),
  "thin spaces": (text) => text.replaceAll(" ", "\u2009"),
  "40 columns": (text) => wrapped(text, 40),
  "80 columns": (text) => wrapped(text, 80),
  CR: (text) => text.replaceAll("\n", "\r"),
  "no indentation": (text) => text.replace(/^ +/gm, ""),
  "no line breaks": (text) => `${text.replace(/\s+/g, " ")}\n`,
  colors: (text) => text.replace(/"[^"\n]*"|\w+/g, "\x1b[1m$&\x1b[0m"),
  "colors without escapes": (text) => text.replace(/"[^"\n]*"|\w+/g, "[1m$&[0m"),
  "a Markdown quote": (text) => mapLines(text, (line) => `> ${line}`),
  "a comment": (text) => mapLines(text, (line) => `# ${line}`),
  "a unit prefix": (text) => mapLines(text, (line) => `[db] ${line}`),
  "grep -n": (text) => mapLines(text, (line, index) => `${index + 1}:${line}`),
} satisfies Record<string, (text: string) => string>;

const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");

export const ENCODINGS = {
  "UTF-8": (text) => Buffer.from(text),
  "UTF-8 with BOM": (text) => Buffer.from(`\ufeff${text}`),
  "UTF-16LE with BOM": (text) => utf16(`\ufeff${text}`),
  "UTF-16BE with BOM": (text) => utf16(`\ufeff${text}`).swap16(),
} satisfies Record<string, (text: string) => Buffer>;
