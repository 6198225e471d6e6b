import { html, type TemplateResult } from "lit";
import { nameOf, sizeOf } from "../engine/source.js";
import { selectReplaced } from "../input/paste.js";
import { SIDE, SIDE_HINT, size, TEXT } from "../messages.js";
import type { Problem, Side, Source } from "../report/types.js";

export interface Pane {
  side: Side;
  source: Source;
  /** The text of the field, or null when the document is too big for one. */
  text: string | null;
  problem: Problem | undefined;
  /** The problem as it is shown. */
  problemView: unknown;
  typed(text: string): void;
  pasted(event: ClipboardEvent): void;
  left(): void;
  chosen(files: File[]): void;
  removed(): void;
}

/** One document: a field, or a chip when it is too big to be shown. */
export function pane(pane: Pane): TemplateResult {
  const { side, text } = pane;
  return html`<section class="pane" data-side=${side}>
    <div class="pane-head">
      <h3 id="${side}-name">${SIDE[side]} <small>${SIDE_HINT[side]}</small></h3>
      ${filePicker(`${side}-file`, SIDE[side], text === null ? "Other file…" : "Choose file…", pane.chosen)}
    </div>
    ${text === null ? chip(pane) : textField(pane, text)}
    <div id="${side}-problem" aria-live="polite">
      ${pane.problemView}
    </div>
  </section>`;
}

function textField({ side, problem, typed, left, pasted }: Pane, text: string): TemplateResult {
  return field({
    id: side,
    namedBy: `${side}-name`,
    describedBy: `${side}-problem`,
    text,
    rows: 6,
    placeholder: TEXT.pasteHere,
    isInvalid: problem !== undefined,
    typed,
    left,
    pasted,
  });
}

function chip({ source, removed }: Pane): TemplateResult {
  return html`<div class="chip">
    <p><strong dir="auto">${nameOf(source)}</strong> <span>${size(sizeOf(source))}</span></p>
    <p class="note">Not shown as text; it is compared all the same.</p>
    <button class="small" @click=${removed}>Remove</button>
  </div>`;
}

export function filePicker(
  id: string,
  name: string,
  label: string,
  chosen: (files: File[]) => void,
  isSeveral = false,
): TemplateResult {
  const picked = (event: Event) => {
    const input = event.target as HTMLInputElement;
    chosen([...(input.files ?? [])]);
    // The same file can be chosen again after it changed.
    input.value = "";
  };
  return html`<label class="button small file"
    >${label}<input type="file" ?multiple=${isSeveral} id=${id} aria-label="${name}: ${label}" @change=${picked}
  /></label>`;
}

export interface TextField {
  id: string;
  /** The id of what names it, and of what else is said about it. */
  namedBy: string;
  describedBy: string;
  text: string;
  rows: number;
  placeholder: string;
  isInvalid: boolean;
  typed(text: string): void;
  left(): void;
  pasted?(event: ClipboardEvent): void;
}

/** A text field for JSON, from which spell checkers and form fillers are kept away: they may send what they read. */
export function field(field: TextField): TemplateResult {
  const pasted = (event: ClipboardEvent) => {
    field.pasted?.(event);
    if (event.defaultPrevented) return;
    selectReplaced(event.target as HTMLTextAreaElement, event.clipboardData?.getData("text") ?? "");
  };
  return html`<textarea
    id="${field.id}-field"
    class="document"
    rows=${field.rows}
    wrap="off"
    spellcheck="false"
    autocomplete="off"
    autocapitalize="off"
    data-gramm="false"
    placeholder=${field.placeholder}
    aria-labelledby=${field.namedBy}
    aria-describedby=${field.describedBy}
    aria-invalid=${field.isInvalid}
    .value=${field.text}
    @input=${(event: Event) => field.typed((event.target as HTMLTextAreaElement).value)}
    @paste=${pasted}
    @blur=${field.left}
  ></textarea>`;
}
