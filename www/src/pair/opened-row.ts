import { html, nothing } from "lit";
import type { Row } from "../report/types.js";
import { judgement, type RowsView } from "../rules/controls.js";
import { sentence } from "../ui/text.js";

/** Below a row that is looked into: what differs, what is suggested, and by which words the values are compared. */
export function openedRow(view: RowsView, row: Row) {
  const { comparison, inside } = view;
  // Of a result that was made before nothing opens: what there is to say is said.
  if (!comparison.isRecorded && !comparison.insides.has(row.path)) return nothing;
  return html`<p class="message" dir="auto">${sentence(row.message, row.path)}</p>
    ${judgement(view, row)} ${inside(row)}`;
}
