// The row of a resource: its action, address and risk beside its changed lines. It opens in place.

import { html } from "lit";
import { guard } from "lit/directives/guard.js";
import { repeat } from "lit/directives/repeat.js";
import type { NonEmpty } from "#package/text/collections.js";
import { chunksOf } from "#package/text/collections.js";
import { modulesOf } from "#package/text/names.js";
import { capitalize } from "#package/text/strings.js";
import { dataLossCaption } from "#package/view/captions.js";
import type { RowView } from "#package/view/document/types.js";
import type { View } from "../ui/text.js";
import {
  breakableAtDots,
  code,
  compact,
  count,
  number,
  paragraph,
  richText,
  showIf,
  userText,
} from "../ui/text.js";
import { TONE } from "../ui/tone.js";
import type { PlanController } from "./controller.js";
import { detailView } from "./detail.js";
import { changedLines, linkLine, needsFullWidth } from "./lines.js";

/** The names of a folded row that are rendered together. */
const MEMBERS_PER_LIST = 100;
const MAX_UNSCROLLED_MEMBERS = 40;

export function resourceView(plan: PlanController, row: RowView): View {
  const { id } = row;
  const opened = plan.opened.get(id);
  const isVisible = plan.isVisible(id);
  const onToggle = ({ target }: Event) =>
    (target as HTMLDetailsElement).open ? plan.open(id) : plan.close(id);

  return html`<details class="resource" data-id=${id} data-action=${row.action} data-loss=${lossOf(row)}
      ?hidden=${!isVisible} .open=${opened !== undefined} @toggle=${onToggle}>
    <summary @click=${keepSelection}>${guard([row], () => rowContent(row, nameView(row)))}</summary>
    ${opened && detailView(plan, opened, row)}
  </details>${isVisible ? matchView(plan, row) : null}`;
}

/** One row for resources with equal changes and risks. Each of their names opens a row of its own. */
export function foldView(plan: PlanController, rows: NonEmpty<RowView>): View {
  const [first] = rows;
  const visible = rows.filter(({ id }) => plan.isVisible(id));
  const [match] = visible;

  const member = (row: RowView) => html`<li ?hidden=${!plan.isVisible(row.id)}>${memberView(plan, row)}</li>`;
  const members = chunksOf(rows, MEMBERS_PER_LIST).map((chunk) =>
    guard(
      [...chunk, plan.filter, plan.matches],
      () => html`<ul ?hidden=${!chunk.some(({ id }) => plan.isVisible(id))}>${chunk.map(member)}</ul>`,
    ),
  );

  return html`<div class="fold" data-action=${first.action} data-loss=${lossOf(first)} ?hidden=${match === undefined}>
      ${guard([first, rows.length, visible.length], () => rowContent(first, memberCount(visible.length, rows.length)))}
      <div class="members" ?data-scrolls=${rows.length > MAX_UNSCROLLED_MEMBERS}>${members}</div>
    </div>
    ${match && matchView(plan, match)}
    ${openMembers(plan, rows)}`;
}

export const memberCount = (visible: number, total: number): View =>
  html`<b>${showIf(visible < total, `${number(visible)} of `)}${count(total, "resource")}</b>`;

/** The name of a resource that shares a row. A `prefix` that the row states takes no space, but can be found and copied. */
export function memberView(plan: PlanController, row: RowView, prefix = ""): View {
  const { id, name, objectName, logicalId } = row;
  const text = [
    html`<span class="stated">${userText(prefix)}</span>`,
    addressText(name.slice(prefix.length)),
  ];
  return html`<button class="link" data-member=${id} @click=${() => plan.goTo(id)}>${text}</button>
    <small>${userText([logicalId, objectName].filter(Boolean).join(" "))}</small>`;
}

export function openMembers(plan: PlanController, rows: readonly RowView[]): View {
  const opened = rows.filter(({ id }) => plan.opened.has(id));
  return html`${repeat(
    opened,
    ({ id }) => id,
    (row) => resourceView(plan, row),
  )}`;
}

const lossOf = ({ isNotCopied, dataLoss }: RowView): string => (isNotCopied ? "not-copied" : dataLoss);

/** Selecting a value to copy it does not toggle its row. */
function keepSelection(event: MouseEvent): void {
  const isByPointer = event.detail > 0;
  if (isByPointer && getSelection()?.toString()) event.preventDefault();
}

export function rowContent(row: RowView, name: View): View {
  const { attributes, links = [], notes, depth } = row;
  const isWide = attributes.length + links.length === 0 || attributes.some(needsFullWidth);
  const overflow = row.folded.find(({ reason }) => reason === "overflow");

  return html`<div class="row-content" ?data-wide=${isWide}>
    <span class="badge action ${row.destructive ? "destroy" : TONE[row.action]}" part="badge">${[row.label, row.routine].filter(Boolean).join(": ")}</span>
    <div class="subject" ?data-dependent=${depth > 0} .style="--depth: ${depth}">
      ${name} ${riskView(row)} ${notes.map((note) => paragraph("note", note))}
    </div>
    <div class="changes" part="table">
      ${links.map(linkLine)} ${changedLines(attributes, row.action)}
      ${overflow && html`<small class="folded">Open the row for ${count(overflow.count, "more attribute")}.</small>`}
    </div>
  </div>`;
}

export function addressText(name: string): View {
  const module = modulesOf(name);
  if (module === "") return breakableAtDots(name);

  const prefix = name.slice(0, module.length + 1);
  return html`<span class="module">${breakableAtDots(prefix)}</span>${breakableAtDots(name.slice(prefix.length))}`;
}

function nameView({ name, type, logicalId, objectName }: RowView): View {
  return html`<code class="address" dir="auto">${addressText(name)}</code>
    ${type && html`<p class="note identity" dir="auto">${userText(type)} ${logicalId && code(logicalId)}</p>`}
    ${objectName && html`<p class="note object-name" dir="auto">${userText(objectName)}</p>`}`;
}

function riskView(row: RowView): View {
  const loss = row.isNotCopied ? "data not copied" : dataLossCaption(row);
  return compact([
    loss === ""
      ? paragraph("impact", row.impact)
      : html`<p class="impact data-loss"><b>${capitalize(loss)}.</b> ${richText(row.impact)}</p>`,
    ...row.risks.map(({ kind, text }) => html`<p class="risk" data-kind=${kind}>${richText(text)}</p>`),
    showIf(
      row.isEquivalentByRules,
      html`<p><span class="badge" part="badge">equivalent by your rules</span></p>`,
    ),
  ]);
}

/** Names the attribute that matches the search, if the closed row does not show it. */
function matchView({ matches }: PlanController, { id, attributes }: RowView): View {
  const path = matches?.get(id);
  if (!path || attributes.some((line) => line.path === path)) return null;
  return html`<p class="match">Matches in ${code(path)}</p>`;
}
