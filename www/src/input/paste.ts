// Decides whether a paste edits a field or replaces it, and formats minified JSON. The core detects the format.

import { parseJson } from "#package/view/values/json-format.js";
import type { TextField } from "../editor/types.js";
import { NO_RULES } from "../engine/inputs.js";
import { FIELD_LIMIT } from "../engine/source.js";

const MAX_INDENT = 40;

/** A string, a comment, a bracket or a separator of JSON, or a run of other characters. */
const TOKEN = /"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|\/\/.*|\/\*[\s\S]*?\*\/|(?<!\S)#.*|[{}[\],:]|[^\s{}[\],:"']+/g;
/** Unlike `--- a/file`, which starts a diff. */
const YAML_START = /^\s*---[ \t]*(?:#.*)?\r?\n/;

export const isJson = (text: string): boolean => parseJson(text) !== undefined;

/** Whether text looks like a whole object, list, fenced code block or YAML document. */
export const isDocument = (text: string): boolean =>
  text.length <= FIELD_LIMIT && /^(?:\{.*\}|\[.*\]|```.*```|---\s.*)$/s.test(text.trim());

const around = ({ value, selectionStart, selectionEnd }: TextField): [before: string, after: string] => [
  value.slice(0, selectionStart),
  value.slice(selectionEnd),
];

export const isAllSelected = (field: TextField): boolean => around(field).join("").trim() === "";

const tokensOf = (text: string): string[] =>
  (text.match(TOKEN) ?? []).filter((token) => !/^(?:\/\/|\/\*|#)/.test(token));

const isBracketed = (text: string): boolean => /^[[{]$/.test(tokensOf(text)[0] ?? "");

/** The brackets that are still open after these tokens, outermost first. */
function openBrackets(tokens: readonly string[]): string[] {
  const open: string[] = [];
  for (const token of tokens) {
    if (token === "{" || token === "[") open.push(token);
    if (token === (open.at(-1) === "{" ? "}" : "]")) open.pop();
  }
  return open;
}

/** Whether text closes all that it opens. YAML has no end, so any mapping is complete. */
export function isComplete(text: string): boolean {
  const tokens = tokensOf(text);
  const endsWell = isBracketed(text) ? /^[}\]]$/.test(tokens.at(-1) ?? "") : tokens.includes(":");
  return endsWell && openBrackets(tokens).length === 0;
}

/** Whether pasted text certainly becomes a value inside the field's document. */
export function isInsertion(field: TextField, text: string): boolean {
  if (isAllSelected(field)) return false;

  const [before, after] = around(field);
  return isJson(before + text + after) || (!isJson(field.value) && /[:[-]$/.test(before.trimEnd()));
}

/** Whether a value can start at the cursor, even if the document then still lacks a comma. */
function isAtValue(field: TextField): boolean {
  const [before] = around(field);
  const tokens = tokensOf(before);
  const startsIndentedYaml = !isBracketed(field.value) && /\n[ \t]+$/.test(before);
  return tokens.at(-1) === ":" || openBrackets(tokens).at(-1) === "[" || startsIndentedYaml;
}

/** Whether pasted text follows a YAML document in the field, or precedes one. */
export function isFurtherDocument(field: TextField, text: string): boolean {
  const [before, after] = around(field);
  const isBetweenDocuments = after.trim() === "" || YAML_START.test(after) || before === "";
  const beforeMarker = before.slice(-1) + text.slice(0, text.indexOf("---"));
  const startsLine = beforeMarker === "" || beforeMarker.endsWith("\n");
  return YAML_START.test(text) && startsLine && isBetweenDocuments;
}

/** Whether a paste takes the place of all of the field's text, although it is at the cursor. */
export function replacesField(field: TextField, text: string): boolean {
  if (isAllSelected(field)) return true;
  if (field.value.trim() === NO_RULES && isDocument(text)) return true;

  const areBothComplete = isComplete(field.value) && isDocument(text) && isComplete(text);
  return areBothComplete && !isInsertion(field, text) && !isAtValue(field) && !isFurtherDocument(field, text);
}

/** Whether two texts differ only in whitespace, separators and brackets. */
export function differsOnlyInPunctuation(one: string, other: string): boolean {
  const content = (text: string) => text.replace(/[\s,:{}[\]]/g, "");
  return content(one) === content(other);
}

export const isMinified = (text: string): boolean => /^[[{].{80,}$/.test(text.trim()) && isJson(text);

/** Indents valid JSON. Only whitespace changes, because `JSON.parse` would round numbers. */
export function formatted(json: string): string {
  let depth = 0;
  const newline = (step: number) => {
    depth += step;
    return `\n${"  ".repeat(Math.min(depth, MAX_INDENT))}`;
  };
  return json.replace(/"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
    if (token === "{" || token === "[") return token + newline(1);
    if (token === "}" || token === "]") return newline(-1) + token;
    if (token === ",") return `,${newline(0)}`;
    return token === ":" ? ": " : token.trim();
  });
}

/** Whether pasted text mentions most of the keys of a JSON object, as an edited copy does. */
export function isRevisionOf(document: string, text: string): boolean {
  const keys = isJson(document) ? Object.keys(Object(JSON.parse(document))) : [];
  return 2 * keys.filter((key) => text.includes(key)).length > keys.length;
}
