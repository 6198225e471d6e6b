// Formats JSON text for display.

import { OMITTED_SENTINEL } from "../../model/labels.js";
import { type JsonTree, jsonTree, tokenize } from "../../text/json-tree.js";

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

/** The longest list of scalars that stays on one line. */
const MAX_INLINE_LIST = 50;

function displayToken(token: string): string {
  if (token === OMITTED_SENTINEL) return "(omitted)";
  return UNKNOWN_SENTINELS.includes(token) ? UNKNOWN_VALUE : token;
}

export const isCollection = (json: string): boolean => /^\s*[[{]/.test(json);

/** Returns undefined if the text is not valid JSON. */
export function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

/** Undoes Go's escaping of `<`, `>` and `&`. */
export function unescapeHtml(json: string): string {
  // Return early if there is nothing to undo: `replace` visits every escape, and a long script has millions.
  if (!json.includes("\\u00")) return json;
  return json.replace(/\\(?:u00(3c|3e|26)|.)/g, (escaped, hex?: string) =>
    hex ? String.fromCharCode(Number.parseInt(hex, 16)) : escaped,
  );
}

/** Writes the line breaks and tabs of a quoted key as escape sequences. */
export const displayPath = (path: string): string =>
  path.replace(/[\n\r\t]/g, (character) => JSON.stringify(character).slice(1, -1));

export function singleLine(json: string): string {
  if (!isCollection(json)) return json;
  return tokenize(json)
    .map((token) => (token === "," || token === ":" ? `${token} ` : displayToken(token)))
    .join("");
}

/** Formats a string, number or other token of a list or map. */
type TokenLayout = (token: string) => string[];

const onOneLine: TokenLayout = (token) => [displayToken(token)];

/** Splits text into lines, making tabs, carriage returns and a trailing space visible. */
export const textLines = (text: string): string[] =>
  text.split("\n").map((line) => line.replaceAll("\t", "⇥ ").replaceAll("\r", "␍").replace(/ $/, "␣"));

/** Writes a string of several lines as a heredoc, so that a diff can show the lines that differ. */
export const asHeredoc: TokenLayout = (token) => {
  const text = token.includes("\\n") ? parseJson(token) : undefined;
  if (typeof text !== "string" || !text.trim().includes("\n")) return onOneLine(token);
  return ["<<-EOT", ...textLines(text).map((line) => line && `  ${line}`), "EOT"];
};

/** Formats a list or map as Terraform does: one member per line, keys sorted. Returns null for other or very deep values. */
export function expandedLines(json: string, layout = onOneLine): string[] | null {
  return isCollection(json) && parseJson(json) !== undefined ? collectionLines(json, layout) : null;
}

/** The same for a text that is known to be a list or map. Its numbers may be spelled as in YAML. */
export function collectionLines(json: string, layout = onOneLine): string[] | null {
  const tree = jsonTree(unescapeHtml(json));
  return tree === null ? null : linesOf(tree, layout);
}

function linesOf(tree: JsonTree, layout: TokenLayout): string[] {
  if (typeof tree === "string") return layout(tree);
  const [open, close] = tree.isList ? ["[", "]"] : ["{", "}"];
  const lines = tree.members
    .map(([key, value]) => ({ key: key && `${key.replace(/^"([A-Za-z_][\w-]*)"$/, "$1")} = `, value }))
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .flatMap(({ key, value }) =>
      linesOf(value, layout).map((line, index) => (index === 0 ? key + line : line)),
    );
  const isFlat = lines.length === 0 || (tree.isList && lines.length === tree.members.length);
  if (isFlat && lines.join(", ").length <= MAX_INLINE_LIST) return [open + lines.join(", ") + close];
  return [open, ...lines.map((line) => line && `  ${line}`), close];
}

/** Replaces the strings that represent unknown values with {@link UNKNOWN_VALUE}, as a JSON string. */
export const withUnknownValues = (json: string): string =>
  UNKNOWN_SENTINELS.reduce((text, sentinel) => text.replaceAll(sentinel, `"${UNKNOWN_VALUE}"`), json);
