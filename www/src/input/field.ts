import { html } from "lit";
import type { Input, Range } from "whyreplace";
import { fieldOffset } from "../report/excerpt.js";
import { INPUT_NAME, problemView } from "../ui/diagnostics.js";
import { inputValue } from "../ui/fields.js";
import type { View } from "../ui/text.js";
import type { InputController } from "./controller.js";
import { replacesField } from "./paste.js";

interface Field {
  text: string;
  rows: number;
  placeholder: string;
  onInput(text: string): void;
}

/** A text area and its error. Spell checking and autofill are off, because they may send text to a server. */
export function textField(
  input: InputController,
  id: Input,
  { text, rows, placeholder, onInput }: Field,
): View {
  const error = input.errorAt(id);
  const paste = (event: ClipboardEvent) => {
    const field = event.target as HTMLTextAreaElement;
    const pasted = event.clipboardData?.getData("text") ?? "";
    if ((id === "old" || id === "new") && input.interceptPaste(id, field, pasted)) event.preventDefault();
    // The browser pastes over the selection, so the paste can be undone.
    else if (replacesField(field, pasted)) field.select();
  };
  const goToError = async () => {
    const field = await input.context.navigation.find<HTMLTextAreaElement>(`#${id}-field`);
    if (field && error?.range) selectRange(field, text, error.range);
  };
  const button = error?.range && html`<button class="small" @click=${goToError}>Go to error</button>`;
  return html`<textarea id="${id}-field" class="document" rows=${rows} wrap="off" placeholder=${placeholder}
      spellcheck="false" autocomplete="off" autocapitalize="off" data-gramm="false"
      aria-label=${INPUT_NAME[id]} aria-describedby="${id}-hint ${id}-problem" aria-invalid=${error !== undefined}
      .value=${text} @paste=${paste} @blur=${() => input.stopTyping()}
      @input=${(event: Event) => input.type(id, () => onInput(inputValue(event)))}></textarea>
    <div id="${id}-problem" aria-live="polite">${error && problemView(error, button)}</div>`;
}

function selectRange(field: HTMLTextAreaElement, text: string, { start, end }: Range): void {
  const from = fieldOffset(text, start.offset);
  field.focus();
  field.setSelectionRange(from, Math.max(from + 1, fieldOffset(text, end.offset)));
  field.scrollTop = Math.max(0, (start.line - 3) * Number.parseFloat(getComputedStyle(field).lineHeight));
}
