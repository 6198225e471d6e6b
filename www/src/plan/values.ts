// The values of a created or destroyed resource, and those in which the resources of a group differ.

import { html } from "lit";
import { actionCaption, keysCaption, setName } from "#package/view/captions.js";
import { mayLoseData } from "#package/view/plan/heading.js";
import type { AttributeView, ChangeView, ShiftView, Truncated } from "#package/view/types.js";
import type { ResourceDetail } from "../report/types.js";
import { valueText } from "../table/value.js";
import {
  breakable,
  breakableText,
  code,
  count,
  omitted,
  richText,
  scrollCue,
  showIf,
  userText,
  type View,
} from "../ui/text.js";
import type { PlanController } from "./controller.js";

/** A longer list of members scrolls, unless it is the content of an edit. */
const MAX_VISIBLE_MEMBERS = 10;

const table = (rows: View): View => html`<table class="values" part="table"><tbody>${rows}</tbody></table>`;

export function valuesView({ values, change }: ResourceDetail): View {
  const rows = (all: AttributeView[]) =>
    table(
      all.map(
        (row) =>
          html`<tr><th scope="row"><code>${breakable(row.path)}</code></th><td>${valueText(row)}</td></tr>`,
      ),
    );
  const folded = html`<details>
    <summary>Other attributes: ${change?.hidden.map(({ text }) => text).join(", ")}</summary>${rows(values.folded)}
  </details>`;
  return [
    showIf(values.items.length > 0, rows(values.items)),
    showIf(values.folded.length > 0, folded),
    omitted(values.omitted, "attribute"),
  ];
}

export function membersView(plan: PlanController, group: ChangeView, selected: number): View {
  const { members, count: total, variants, edit } = group;
  const rows = members.items.map(
    (member) => html`<tr>
      <th scope="row"><button class="link" aria-current=${member.id === selected} @click=${() => plan.goTo(member.id)}>${breakableText(setName(member))}</button>
        ${showIf(edit !== null && mayLoseData(member), html`<span class="badge" data-badge=${member.dataLoss === "yes" ? "data loss" : "possible data loss"}>${actionCaption(member)}</span>`)}</th>
      <td>${showIf(member.note.length > 0, html`<small>${richText(member.note)}</small>`)}
        ${[...(edit ? group.attributes : []), ...member.attributes].map((row) => html`<div>${showIf(edit !== null && row.symbol !== "~", html`${row.symbol} `)}${code(row.path)} ${valueText(row)}</div>`)}
        <small>${showIf(keysCaption(member) !== "", userText(`Instances: ${keysCaption(member)}`))}</small></td>
    </tr>`,
  );
  const title =
    edit?.caption ?? html`${count(total, "resource")}${showIf(variants > 1, " with different values")}`;
  return showIf(
    total > 1 || edit !== null,
    html`<section role="group" class="members" aria-label="Resources in this group">
      <h3>${title}</h3> ${showIf(edit === null && rows.length > MAX_VISIBLE_MEMBERS, scrollCue(rows.length))}
      <div tabindex="0">${table(rows)}</div> ${omitted(members.omitted, "resource")}
      ${edit && shiftsView(edit.shifts)}
    </section>`,
  );
}

function shiftsView(shifts: Truncated<ShiftView>): View {
  const rows = shifts.items.map(
    ({ from, to, value }) =>
      html`<tr class="shift"><th scope="row">${code(`${from} → ${to}`)}</th><td>${code(value)}</td></tr>`,
  );
  return showIf(
    rows.length > 0,
    html`<h3>Same values, new index</h3> ${table(rows)} ${omitted(shifts.omitted, "element")}`,
  );
}
