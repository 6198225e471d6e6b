// Decides whether a paste edits a field or replaces it. The core detects the format.

import { FIELD_LIMIT } from "../engine/source.js";

/** Whether text looks like a whole object, list, fenced code block or YAML document. */
export const isDocument = (text: string): boolean =>
  text.length <= FIELD_LIMIT && /^(?:\{.*\}|\[.*\]|```.*```|---\s.*)$/s.test(text.trim());

/** Whether pasted text becomes a value inside the field's document. */
export function isInsertion(
  { value, selectionStart, selectionEnd }: HTMLTextAreaElement,
  text: string,
): boolean {
  const [before, after] = [value.slice(0, selectionStart), value.slice(selectionEnd)];
  if ((before + after).trim() === "") return false;
  return isJson(before + text + after) || (!isJson(value) && /[:[-]$/.test(before.trimEnd()));
}

export const replacesField = (field: HTMLTextAreaElement, text: string): boolean =>
  field.value.trim() === "" || (isDocument(text) && !isInsertion(field, text));

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
