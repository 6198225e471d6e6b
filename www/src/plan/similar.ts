// Similar creations: their shared values once, and then a table with the other values of each.

import { html } from "lit";
import { guard } from "lit/directives/guard.js";
import type { NonEmpty } from "#package/text/collections.js";
import { type SimilarRows, similarRows } from "#package/view/document/similar.js";
import type { RowView } from "#package/view/document/types.js";
import type { AttributeView } from "#package/view/types.js";
import { valueText } from "../table/value.js";
import type { View } from "../ui/text.js";
import { breakableAtDots, showIf, userText } from "../ui/text.js";
import type { PlanController } from "./controller.js";
import { changedLines } from "./lines.js";
import { addressText, memberCount, memberView, openMembers, rowContent } from "./row.js";

export function similarView(plan: PlanController, rows: NonEmpty<RowView>): View {
  const [first] = rows;
  const isVisible = rows.some(({ id }) => plan.isVisible(id));

  return html`<div class="fold similar" data-action=${first.action} ?hidden=${!isVisible}>
      ${guard([...rows, plan.filter, plan.matches], () => contentView(plan, first, similarRows(rows)))}
    </div>
    ${openMembers(plan, rows)}`;
}

function contentView(plan: PlanController, first: RowView, similar: SimilarRows): View {
  const { prefix, shared, members, columns } = similar;
  const visible = members.filter(({ row }) => plan.isVisible(row.id));
  const name = html`${memberCount(visible.length, members.length)} ${showIf(prefix !== "", html`<code dir="auto">${addressText(prefix)}*</code>`)}
    ${first.type && html`<p class="note identity" dir="auto">${userText(first.type)}</p>`}`;
  const headings = (columns ?? ["Other values"]).map(
    (path) => html`<th scope="col">${breakableAtDots(path)}</th>`,
  );
  const lines = members.map(
    ({ row, own }) => html`<tr ?hidden=${!plan.isVisible(row.id)}>
      <th scope="row">${memberView(plan, row, prefix)}</th>
      ${columns ? columns.map((path) => valueCell(path, own)) : html`<td class="changes">${changedLines(own, row.action)}</td>`}
    </tr>`,
  );

  return html`${rowContent({ ...first, attributes: shared }, name)}
    <div class="own-values"><table ?data-listed=${columns === null}>
      <thead><tr><th scope="col">Resource</th>${headings}</tr></thead>
      <tbody>${lines}</tbody>
    </table></div>`;
}

function valueCell(path: string, own: readonly AttributeView[]): View {
  const lines = own.filter((line) => line.path === path);
  return html`<td data-path=${path} ?data-empty=${lines.length === 0}>${lines.map(valueText)}</td>`;
}
