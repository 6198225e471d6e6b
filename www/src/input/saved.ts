import { html, type TemplateResult } from "lit";
import type { Format } from "whyreplace";
import { FORMAT, LAZY_TEXT } from "../lazy/messages.js";

/** In place of the documents: that there are none. */
export function recordedInput(format: Format | undefined): TemplateResult {
  return html`<section role="group" class="input given" data-region tabindex="-1" aria-label="Input">
    <p><strong>${LAZY_TEXT.recorded}</strong>${format === undefined ? "" : ` · ${FORMAT[format]}`}</p>
    <p class="note">${LAZY_TEXT.recordedMeans}</p>
  </section>`;
}
