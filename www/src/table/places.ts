import { html, type TemplateResult } from "lit";
import { counted } from "../messages.js";
import type { Row } from "../report/types.js";
import type { RowsView } from "../rules/controls.js";

/** Shows or hides the places for which one row stands. */
export function placesButton({ comparison, toggle }: RowsView, row: Row): TemplateResult {
  const { path, listed, members } = row;
  const isOpen = comparison.isOpen(path);
  const first = listed < members ? `first ${listed} of ` : "";
  return html`<button class="link" aria-expanded=${isOpen} @click=${() => toggle(row)}>
    ${isOpen ? "Hide" : "Show"} the ${first}${counted(members, "place")}<span class="for-readers"> in ${path}</span>
  </button>`;
}
