// The values of a created or destroyed resource, and those in which the resources of a group differ.

import { html } from "lit";
import { keysCaption, setName } from "#package/view/captions.js";
import type { AttributeView, ChangeView } from "#package/view/types.js";
import type { ResourceDetail } from "../report/types.js";
import { lineDiff, spansView } from "../table/value.js";
import { breakable, code, count, omitted, richText, showIf, userText, type View } from "../ui/text.js";
import type { PlanController } from "./controller.js";

const valueText = ({ old, new: now, lines, summary }: AttributeView): View =>
  lines
    ? lineDiff(lines)
    : html`<code class="value" dir="auto">${summary}${old && spansView(old.spans)}${old && now && " → "}${now && spansView(now.spans)}</code>`;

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

export function membersView(plan: PlanController, { members, count: total, variants }: ChangeView): View {
  const rows = members.items.map(
    (member) => html`<tr>
      <th scope="row"><button class="link" @click=${() => plan.goTo(member.id)}>${richText(setName(member))}</button></th>
      <td>${richText(member.note)} ${member.attributes.map((row) => html`<div>${code(row.path)} ${valueText(row)}</div>`)}
        <small>${userText(keysCaption(member))}</small></td>
    </tr>`,
  );
  return showIf(
    total > 1,
    html`<section role="group" class="members" aria-label="Resources in this group">
      <h3>${count(total, "resource")}${showIf(variants > 1, " with different values")}</h3>
      <div tabindex="0">${table(rows)}</div> ${omitted(members.omitted, "resource")}
    </section>`,
  );
}
