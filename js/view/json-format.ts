// Formats JSON text for display. It works on tokens, because `JSON.parse` rounds numbers and drops duplicate keys.

import { OMITTED_SENTINEL } from "../text/labels.js";

export const UNKNOWN_VALUE = "(known after apply)";

/** The strings that represent unknown values inside a list or map. */
const UNKNOWN_SENTINELS = [
  '"04da6b54-80e4-46f7-96ec-b56ff0331ba9"',
  '"1c4a061d-8072-4f0a-a4cb-0ff528b18fe7"',
  '"3eeb2bf0-c639-47a8-9e75-3b44932eb421"',
  '"6a19a0b0-7e62-4c92-b797-7f8e31da9cc2"',
  '"030794c1-ac77-496b-92df-f27374a8bd58"',
  '"e48ece36-62e2-4504-bad9-02848725956a"',
  '"dd056dcd-154b-4c76-9bd3-c8f88648b5ff"',
];

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:"]|[^\s{}[\],:"]+/gs;
const MAX_DEPTH = 32;
/** The longest list of scalars that stays on one line. */
const MAX_INLINE_LIST = 50;

const tokenize = (json: string): string[] =>
  (json.match(TOKEN) ?? []).map((token) =>
    token === OMITTED_SENTINEL ? "(omitted)" : UNKNOWN_SENTINELS.includes(token) ? UNKNOWN_VALUE : token,
  );

const isCollection = (json: string): boolean => /^\s*[[{]/.test(json);

/** Returns undefined if the text is not valid JSON. */
export function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

/** Undoes Go's escaping of `<`, `>` and `&`. */
export const unescapeHtml = (json: string): string =>
  json.replace(/\\(?:u00(3c|3e|26)|.)/g, (escaped, hex?: string) =>
    hex ? String.fromCharCode(Number.parseInt(hex, 16)) : escaped,
  );

/** Writes the line breaks and tabs of a quoted key as escape sequences. */
export const displayPath = (path: string): string =>
  path.replace(/[\n\r\t]/g, (character) => JSON.stringify(character).slice(1, -1));

export function singleLine(json: string): string {
  if (!isCollection(json)) return json;
  return tokenize(json)
    .map((token) => (token === "," || token === ":" ? `${token} ` : token))
    .join("");
}

/** Formats a list or map as Terraform does: one member per line, keys sorted. Returns null for other or very deep values. */
export function expandedLines(json: string): string[] | null {
  if (!isCollection(json) || parseJson(json) === undefined) return null;
  const tokens = tokenize(unescapeHtml(json)).filter((token) => token !== "," && token !== ":");
  return takeValue(tokens.reverse(), 0);
}

/** Consumes one value from a stack of tokens. */
function takeValue(tokens: string[], depth: number): string[] | null {
  const open = tokens.pop() ?? "";
  if (open !== "[" && open !== "{") return [open];
  if (depth > MAX_DEPTH) return null;
  const close = open === "[" ? "]" : "}";
  const members: { key: string; lines: string[] }[] = [];
  while (tokens.at(-1) !== close) {
    const key = open === "{" ? `${tokens.pop()?.replace(/^"([A-Za-z_][\w-]*)"$/, "$1")} = ` : "";
    const lines = takeValue(tokens, depth + 1);
    if (lines === null) return null;
    members.push({ key, lines: [key + lines[0], ...lines.slice(1)] });
  }
  tokens.pop();
  const lines = members
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .flatMap(({ lines }) => lines);
  const isFlat = lines.length === 0 || (open === "[" && lines.length === members.length);
  if (isFlat && lines.join(", ").length <= MAX_INLINE_LIST) return [open + lines.join(", ") + close];
  return [open, ...lines.map((line) => `  ${line}`), close];
}
