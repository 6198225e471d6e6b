// The content of an open row: all differences with their rule controls, further values, and the next steps.

import { html } from "lit";
import { guard } from "lit/directives/guard.js";
import { qualifiedName } from "#package/model/stacks.js";
import { ORDER, outcomeText } from "#package/model/verdict.js";
import type { Truncated } from "#package/text/collections.js";
import { shortAddress } from "#package/text/names.js";
import { textFor } from "#package/text/strings.js";
import type { RowView } from "#package/view/document/types.js";
import { TRACE_TITLE } from "#package/view/plan/change/trace.js";
import { plainText } from "#package/view/rich-text.js";
import type { AdviceView, AttributeView } from "#package/view/types.js";
import type { ResourceDetail } from "../report/types.js";
import { PAGE_SIZE } from "../report/types.js";
import { differencesView } from "../table/table.js";
import { unlistedKeysView } from "../table/unlisted-keys.js";
import { valueText } from "../table/value.js";
import { button } from "../ui/fields.js";
import type { View } from "../ui/text.js";
import { breakable, code, count, number, numberedList, showIf, userText } from "../ui/text.js";
import { adviceView, faultyDiffView } from "./advice.js";
import type { PlanController } from "./controller.js";
import { changedLines } from "./lines.js";
import type { OpenResource } from "./open-resource.js";

export function detailView(plan: PlanController, opened: OpenResource, row: RowView): View {
  const { detail, editor } = opened;
  if (!detail?.change) return null;

  const { trace } = detail.change;
  return html`<div class="detail">
    ${otherChangesView(detail, row)}
    ${differencesView(editor, detail)}
    ${valuesView(opened, detail, row)}
    ${unlistedKeysView(editor.context, detail)}
    ${nextSteps(plan, detail.change)}
    ${showIf(trace.length > 0, html`<details class="trace" open><summary>${TRACE_TITLE}</summary>${numberedList(trace)}</details>`)}
    ${factsView(detail)}
    <p class="row-links">${rootCauseLink(plan, detail)} ${resourceLink(plan, detail)}</p>
  </div>`;
}

/** A table hides the lines of the closed row, so those that it lacks are repeated. */
function otherChangesView({ otherChanges, rows }: ResourceDetail, { action }: RowView): View {
  if (rows.items.length === 0 || otherChanges.length === 0) return null;
  return html`<div class="values">${changedLines(otherChanges, action)}</div>`;
}

/** The values that the closed row does not show. */
function valuesView(opened: OpenResource, { values }: ResourceDetail, row: RowView): View {
  if (values === null) return null;

  // For a swap, the closed row may show only the line count of an equal document, so list its value here.
  const printed = row.attributes.filter(
    ({ symbol, lines, summary }) => symbol !== "=" || !(lines ?? summary),
  );
  const inRow = new Set(values.areUnchanged ? [] : printed.map(({ path }) => path));
  const list = ({ items, omitted }: Truncated<AttributeView>, label: string, isOpen: boolean) => {
    const shown = items.filter(({ path }) => !inRow.has(path));
    if (shown.length + omitted === 0) return null;

    const showMore = () =>
      opened.select({ keyLimits: { ...opened.selection.keyLimits, unchanged: items.length + PAGE_SIZE } });
    return html`<details class="values" ?open=${isOpen}>
      <summary>${count(shown.length + omitted, label)}</summary>
      <dl>${guard([items, row], () => shown.map((value) => html`<dt><code dir="auto">${breakable(value.path)}</code></dt><dd>${valueText(value)}</dd>`))}</dl>
      ${showIf(omitted > 0, button(`Show more (${number(omitted)} left)`, showMore))}
    </details>`;
  };

  if (values.areUnchanged)
    return [list(values.set, "unchanged value", true), list(values.unset, "empty value", false)];
  return [list(values.set, "other value", true), list(values.unset, "empty or unknown value", false)];
}

/** Repeats the card's advice only to add its code. */
function nextSteps(
  plan: PlanController,
  { id, advice, otherAdvice, faultyDiff }: NonNullable<ResourceDetail["change"]>,
): View {
  const { entries, cards } = plan.loader.document;
  const card = cards.get(entries.get(id)?.card ?? "")?.view;
  const isInCard = (fix: AdviceView) =>
    card?.advice.some(
      ({ text, snippets }) =>
        plainText(text) === plainText(fix.text) && snippets.length >= fix.snippets.length,
    );

  const view = (fix: AdviceView) => adviceView(plan.context, fix);
  const others = html`<details><summary>${advice.length > 0 ? "Other options" : "Options"}</summary>${otherAdvice.map(view)}</details>`;
  return html`<div class="advice">
    ${advice.filter((fix) => !isInCard(fix)).map(view)} ${showIf(otherAdvice.length > 0, others)}
    ${showIf(card?.faultyDiff?.id !== id, faultyDiffView(plan, faultyDiff))}
  </div>`;
}

function rootCauseLink(
  plan: PlanController,
  { resource: { stack, causedBy }, rootName }: ResourceDetail,
): View {
  if (!causedBy) return null;

  const goToRoot = () => plan.goToAddress(qualifiedName(stack, causedBy.address));
  return html`<span class="root-cause">Root cause: ${button(code(rootName ?? shortAddress(causedBy.address)), goToRoot, "link")}</span>`;
}

function resourceLink(plan: PlanController, { resource, section }: ResourceDetail): View {
  const { linksByFragment, shareBase } = plan.context.host;
  const label = "Link to this resource";

  if (linksByFragment && section !== "drift")
    return html`<a class="link" href="#${encodeURIComponent(resource.qualifiedAddress ?? resource.address)}">${label}</a>`;
  return showIf(
    shareBase !== undefined,
    button(label, () => plan.shareLink(resource.id), "link"),
  );
}

function factsView({ resource, section }: ResourceDetail): View {
  const planned = section === "drift" ? null : resource.happens;
  const facts = Object.entries({
    Address: resource.address,
    Type: resource.type,
    Action: planned && outcomeText(planned),
    Order: planned?.order && textFor(ORDER, planned.order),
    Reason: resource.happens?.reasons.join(", "),
    "Verdict with your rules": planned && outcomeText(resource.verdict),
    "Previous address": resource.previousAddress,
    Deferred: resource.deferred,
  });
  return html`<details class="facts">
    <summary>Plan details</summary>
    <dl class="forms">${facts.map(([name, value]) => value && html`<dt>${name}</dt><dd dir="auto">${userText(value)}</dd>`)}</dl>
  </details>`;
}
