import { html, nothing, type TemplateResult } from "lit";
import type { Format } from "whyreplace";
import { nameOf, sizeOf } from "../engine/source.js";
import { FORMAT } from "../lazy/messages.js";
import { size } from "../messages.js";
import type { Problem, Source } from "../report/types.js";
import { partlyRead, problem } from "../ui/diagnostics.js";
import { filePicker } from "../ui/fields.js";
import { sentence } from "../ui/text.js";

export interface PlanInput {
  source: Source;
  format: Format | undefined;
  /** Whether it was read, as far as that goes. */
  isRead: boolean;
  problem: Problem | undefined;
  /** What was done to the text before it was read. */
  repairs: readonly Problem[];
  chosen(files: File[]): void;
  /** Back to the two documents that there were. */
  left(): void;
  /** It is one resource after all. */
  taken(): void;
  copy(text: string): void;
}

/** A whole plan, in place of two documents: never as text. */
export function planInput(view: PlanInput): TemplateResult {
  const { source, format } = view;
  return html`<section role="group" class="given" aria-label="Input">
    <span role="group" data-region tabindex="-1" aria-label="Input">
      <strong dir="auto">${nameOf(source)}</strong> ${size(sizeOf(source))}${format === undefined ? "" : ` · ${FORMAT[format]}`}
    </span>
    ${filePicker("plan-file", "Plan", "New plan…", view.chosen)}
    <button class="link" @click=${view.left}>Compare two documents</button>
    <button class="link" @click=${view.taken}>This is no plan</button>
    <div aria-live="polite">
      ${view.repairs.map(({ message }) => html`<p class="note">${sentence(message, "")}.</p>`)}
      ${view.problem === undefined ? nothing : view.isRead ? partlyRead(view.problem) : problem(view.problem, undefined, view.copy)}
    </div>
  </section>`;
}
