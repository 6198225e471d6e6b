// Accepts text and files that are pasted or dropped outside the editors.

import { focusOf, isWithin } from "../keyboard/shortcuts.js";
import { SIDES } from "../report/types.js";
import type { Opener } from "./opener.js";

export function handlePaste(opener: Opener, event: ClipboardEvent): void {
  const files = [...(event.clipboardData?.files ?? [])];
  const text = event.clipboardData?.getData("text") ?? "";
  const [field] = event.composedPath();
  const mayBePlan = /^[[{]|\n/.test(text.trim());
  if (field instanceof HTMLInputElement && field.id === "search" && mayBePlan) {
    event.preventDefault();
    opener.openIfPlan(text, () => insert(field, text));
    return;
  }

  const isDocument =
    isWithin(event, "textarea#plan-field") || (isWithin(event, "input#type") && /[{\n]/.test(text.trim()));
  if ((focusOf(event) === "text" && !isDocument) || (files.length === 0 && text.trim() === "")) return;
  event.preventDefault();
  if (files.length > 0) opener.openFiles(files);
  else opener.open(text);
}

function insert(field: HTMLInputElement, text: string): void {
  field.setRangeText(
    text.replace(/\s*\n\s*/g, " "),
    field.selectionStart ?? 0,
    field.selectionEnd ?? 0,
    "end",
  );
  field.dispatchEvent(new Event("input"));
}

/** Handles `dragover`, `dragleave` and `drop`. Returns whether files are still being dragged over the page. */
export function handleDrag(opener: Opener, event: DragEvent): boolean {
  if (!event.dataTransfer?.types.includes("Files")) return false;
  if (event.type === "dragleave") return event.relatedTarget !== null;
  event.preventDefault();
  if (event.type === "dragover") return true;
  const side = SIDES.find((side) => isWithin(event, `.pane[data-side=${side}]`));
  opener.openFiles([...event.dataTransfer.files], side);
  return false;
}
