// What is to be said of rule files that were brought into the rules.

import { html, nothing, type TemplateResult } from "lit";
import { LAZY_TEXT } from "../lazy/messages.js";
import { counted } from "../messages.js";
import type { LoadedRuleFile } from "../report/types.js";
import { sentence } from "../ui/text.js";

/** Of what is to be said of a file so much is said; a schema of a provider may have thousands. */
const MOST_SAID = 5;

/** What became of each file. */
export function loadedFiles(loaded: readonly LoadedRuleFile[]) {
  // What is to be heard must come into a region that is there.
  return html`<div role="status">${loaded.length === 0 ? nothing : html`<ul class="loaded">${loaded.map(one)}</ul>`}</div>`;
}

function one({ name, problems, taken }: LoadedRuleFile): TemplateResult {
  const shown = problems.slice(0, MOST_SAID);
  return html`<li>
    <b dir="auto">${name}</b>: ${taken === null ? LAZY_TEXT.notLoaded : LAZY_TEXT.loaded(taken)}
    ${shown.map(({ message }) => html`<p class="note">${sentence(message, "")}</p>`)}
    ${
      problems.length > shown.length
        ? html`<p class="note">${LAZY_TEXT.moreSaid(counted(problems.length - shown.length, "more note"))}</p>`
        : nothing
    }
  </li>`;
}
