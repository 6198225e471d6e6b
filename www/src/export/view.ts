import { html } from "lit";
import type { ExportKind } from "../engine/session.js";
import { download } from "../ui/clipboard.js";
import { checkbox, isOpen, region } from "../ui/fields.js";
import { omitted, showIf, userText, type View } from "../ui/text.js";
import { EXPORTS, type ExportController, NOTHING_TO_COPY } from "./controller.js";

export function exportView(exports: ExportController): View {
  const { kinds, state } = exports;
  const { kind } = state;
  const { name, file, hint } = EXPORTS[kind];
  const preview = exports.preview?.kind === kind ? exports.preview : undefined;
  const save = async () => download((await exports.generate(kind)).blob, file);
  const suggestions = checkbox(
    "suggestions",
    "Include suggestions that have evidence",
    state.withSuggestions,
    (withSuggestions) => exports.update({ withSuggestions }),
  );
  const text = preview
    ? html`<pre class="preview" tabindex="0" aria-label=${name}>${userText(preview.text)}</pre>
        ${omitted(preview.more, "character")}`
    : html`<p class="note">${NOTHING_TO_COPY}</p>`;
  const content = html`<details class="export" .open=${state.isOpen}
    @toggle=${(event: Event) => exports.update({ isOpen: isOpen(event) })}>
    <summary>
      <h2>Export</h2> ${showIf(!state.isOpen, html`<small>${kinds.map((kind) => EXPORTS[kind].name).join(", ")}</small>`)}
    </summary>
    <div class="bar">
      <div class="tabs" role="tablist" aria-label="Format" @keydown=${(event: KeyboardEvent) => onTabKey(exports, event)}>
        ${kinds.map((each) => tabView(exports, each, each === kind))}
      </div>
      <span class="gap"></span>
      <button ?disabled=${!preview} @click=${() => exports.copy(kind)}>Copy</button>
      <button ?disabled=${!preview} @click=${save}>Download</button>
    </div>
    <div id="exported" role="tabpanel" aria-labelledby="tab-${kind}">
      <p class="note">${hint}</p>
      ${showIf(kind !== "markdown" && kind !== "report", suggestions)} ${text}
    </div>
  </details>`;
  return region("Export", "", content);
}

function tabView(exports: ExportController, kind: ExportKind, isSelected: boolean): View {
  return html`<button role="tab" id="tab-${kind}" aria-selected=${isSelected} aria-controls="exported"
    tabindex=${isSelected ? 0 : -1} @click=${() => exports.update({ kind })}>${EXPORTS[kind].name}</button>`;
}

function onTabKey({ kinds, state }: ExportController, event: KeyboardEvent): void {
  const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const tabs = [...(event.currentTarget as HTMLElement).querySelectorAll("button")];
  const next = tabs.at((kinds.indexOf(state.kind) + step) % tabs.length);
  next?.focus();
  next?.click();
}
