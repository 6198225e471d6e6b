// Decides whether a paste edits a field or replaces it, and formats minified JSON. The core detects the format.

import { parseJson } from "#package/view/values/json-format.js";
import type { TextField } from "../editor/types.js";
import { FIELD_LIMIT } from "../engine/source.js";

const MAX_INDENT = 40;

export const isJson = (text: string): boolean => parseJson(text) !== undefined;

/** Whether text looks like a whole object, list, fenced code block or YAML document. */
export const isDocument = (text: string): boolean =>
  text.length <= FIELD_LIMIT && /^(?:\{.*\}|\[.*\]|```.*```|---\s.*)$/s.test(text.trim());

const unselected = ({ value, selectionStart, selectionEnd }: TextField): string =>
  value.slice(0, selectionStart) + value.slice(selectionEnd);

/** Whether pasted text becomes a value inside the field's document. */
export function isInsertion({ value, selectionStart, selectionEnd }: TextField, text: string): boolean {
  const [before, after] = [value.slice(0, selectionStart), value.slice(selectionEnd)];
  if ((before + after).trim() === "") return false;
  return isJson(before + text + after) || (!isJson(value) && /[:[-]$/.test(before.trimEnd()));
}

export const replacesField = (field: TextField, text: string): boolean =>
  unselected(field).trim() === "" || (isDocument(text) && !isInsertion(field, text));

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
