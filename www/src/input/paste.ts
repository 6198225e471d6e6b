// What a paste into a field is meant for: all of its text, or a part.

import { FIELD_LIMIT } from "../engine/source.js";

/** Whether a text is a whole list or object, as JSON or as Python prints it. */
export function isDocument(text: string): boolean {
  if (text.length > FIELD_LIMIT || !/^\s*[[{]/.test(text)) return false;
  return /^\s*\{\s*'[\s\S]*\}\s*$/.test(text) || isJson(text);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Whether a pasted text is one more value of the document in a field. */
export function becomesPart({ value, selectionStart, selectionEnd }: HTMLTextAreaElement, text: string) {
  const rest = [value.slice(0, selectionStart), value.slice(selectionEnd)];
  return rest.join("").trim() !== "" && isJson(rest.join(text));
}

/** Selects what a whole document takes the place of: the browser then pastes over it, and can undo that. */
export function selectReplaced(field: HTMLTextAreaElement, text: string) {
  if (field.value.trim() === "" || (isDocument(text) && !becomesPart(field, text))) field.select();
}
