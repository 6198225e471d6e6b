// A card: the cause, its totals and its fix, and then a row for each resource.

import { html } from "lit";
import { guard } from "lit/directives/guard.js";
import { repeat } from "lit/directives/repeat.js";
import type { NonEmpty, Truncated } from "#package/text/collections.js";
import { chunksOf, groupBy, sumBy } from "#package/text/collections.js";
import { MAX_UNFOLDED } from "#package/view/document/cards.js";
import type { CardKind, CardView, RowView } from "#package/view/document/types.js";
import type { ShiftView, TraceView } from "#package/view/types.js";
import { totalFolded } from "#package/view/values/folded.js";
import type { DocumentEntry } from "../report/document-types.js";
import { PAGE_SIZE } from "../report/types.js";
import { button } from "../ui/fields.js";
import type { View } from "../ui/text.js";
import { breakableText, code, count, number, numberedList, omitted, paragraph, showIf } from "../ui/text.js";
import { adviceView, faultyDiffView } from "./advice.js";
import type { PlanController } from "./controller.js";
import { graphView } from "./graph.js";
import { changedLines } from "./lines.js";
import type { LoadedCard } from "./loaded-document.js";
import { printedTableView } from "./printed-table.js";
import { foldView, resourceView } from "./row.js";
import { similarView } from "./similar.js";

/** This many similar creations or more share their values, in tables of a limited length. */
const MIN_SIMILAR = 3;
const MAX_TABLE_ROWS = 100;
/** The rows that are rendered, and skipped by the browser, together. */
const CHUNK_ROWS = 20;

const UNLOADED_NOUN: Partial<Record<CardKind, string>> = {
  drift: "drifted resource",
  reads: "data source",
  unchanged: "unchanged resource",
};

export function cardView(plan: PlanController, card: LoadedCard): View {
  const { view, entries } = card;
  const { readonly } = plan.context.host;
  return memoized(plan, entries, [card, readonly], () => {
    const visible = entries.filter(({ id }) => plan.isVisible(id));
    const rows = entries.flatMap(({ row }) => row ?? []);
    const unloaded = visible.filter(({ row }) => row === null);

    return html`<section class="plan-card" data-kind=${view.kind} ?hidden=${plan.isFiltered && visible.length === 0}>
      ${guard([view, readonly], () => cardHeader(plan, view))}
      ${chunksOf(folded(rows), CHUNK_ROWS).map((chunk) => chunkView(plan, chunk))}
      ${unloadedView(plan, view, unloaded, rows.length > 0)}
      ${guard([view], () => [shiftsView(view.shifts), tracesView(view.traces), view.tables.map(printedTableView)])}
      ${guard([card], () => foldedAttributesView(rows))}
    </section>`;
  });
}

/** Renders again only if the content or the filters change, or while one of the resources is open. */
function memoized(
  plan: PlanController,
  resources: readonly { id: number }[],
  content: readonly unknown[],
  render: () => View,
): View {
  const hasOpenRow = plan.opened.size > 0 && resources.some(({ id }) => plan.opened.has(id));
  return html`${guard([...content, plan.filter, plan.matches, hasOpenRow && Symbol()], render)}`;
}

function cardHeader(
  plan: PlanController,
  { title, totals, notes, advice, faultyDiff, graph }: CardView,
): View {
  return html`<header>
    <div class="card-title"><h3>${breakableText(title)}</h3> <p class="note card-totals">${totals}</p></div>
    ${notes.map((note) => paragraph("note", note))}
    ${advice.map((fix) => adviceView(plan.context, fix))}
    ${faultyDiffView(plan, faultyDiff)}
    ${graph && graphView(plan, graph)}
  </header>`;
}

/** One or more resources, and how their row shows them. */
interface RowGroup {
  rows: NonEmpty<RowView>;
  render(plan: PlanController, rows: NonEmpty<RowView>): View;
}

/** Groups the rows that share one. Each group is at the place of its first row. */
function folded(rows: readonly RowView[]): RowGroup[] {
  const equal = groupBy(rows, ({ foldKey }) => foldKey);
  const isFolded = ({ foldKey }: RowView) =>
    foldKey !== null && (equal.get(foldKey)?.length ?? 0) > MAX_UNFOLDED;
  const similar = groupBy(rows, (row) => (isFolded(row) ? null : row.similarKey));
  const isSimilar = ({ similarKey }: RowView) =>
    similarKey !== null && (similar.get(similarKey)?.length ?? 0) >= MIN_SIMILAR;

  const groups = groupBy(rows, (row) => {
    if (isFolded(row)) return row.foldKey;
    return isSimilar(row) ? row.similarKey : row;
  });
  return [...groups.values()].flatMap((group): RowGroup[] => {
    if (isFolded(group[0])) return [{ rows: group, render: foldView }];
    return chunksOf(group, MAX_TABLE_ROWS).map((part) => ({
      rows: part as NonEmpty<RowView>,
      render: part.length === 1 ? singleView : similarView,
    }));
  });
}

const singleView: RowGroup["render"] = (plan, [row]) => resourceView(plan, row);

function chunkView(plan: PlanController, chunk: readonly RowGroup[]): View {
  const all = chunk.flatMap(({ rows }) => rows);
  const groupView = ({ rows, render }: RowGroup) => render(plan, rows);

  return memoized(
    plan,
    all,
    all,
    () => html`<div class="chunk" ?hidden=${!all.some(({ id }) => plan.isVisible(id))}
    .style="--rows: ${chunk.length}">${repeat(chunk, ({ rows }) => rows[0].id, groupView)}</div>`,
  );
}

function unloadedView(
  plan: PlanController,
  { kind }: CardView,
  unloaded: readonly DocumentEntry[],
  hasRows: boolean,
): View {
  const next = unloaded.slice(0, PAGE_SIZE).map(({ id }) => id);
  if (next.length === 0) return null;

  const load = async () => {
    await plan.loader.request(next);
    await plan.context.navigation.recover(`[data-id="${next[0]}"] > summary, [data-member="${next[0]}"]`);
  };
  const share = next.length < unloaded.length ? `${number(next.length)} of ` : "";
  const noun = UNLOADED_NOUN[kind];
  const total = count(unloaded.length, `${hasRows || !noun ? "more " : ""}${noun ?? "routine change"}`);
  const label = `Show ${share}${total}`;
  return html`<p class="unloaded">${button(label, load, "link")}</p>`;
}

function foldedAttributesView(rows: readonly RowView[]): View {
  const counts = totalFolded(rows.flatMap(({ folded }) => folded));
  const total = sumBy(counts, ({ count }) => count);
  const named = counts.find(({ secrets }) => secrets !== undefined);
  return showIf(
    total > 0,
    html`<p class="folded-attributes"><small>${count(total, "hidden attribute")}${named && ` (${named.text})`}</small></p>`,
  );
}

function shiftsView(shifts: Truncated<ShiftView>): View {
  const items = shifts.items.map(
    ({ from, to, value, attributes }) =>
      html`<li class="shift">${code(`${from} → ${to}`)} ${code(value)} ${changedLines(attributes, "update")}</li>`,
  );
  return showIf(
    items.length > 0,
    html`<footer>
    <h4>Existing elements at a new index</h4> <ul>${items}</ul> ${omitted(shifts.omitted, "element")}
  </footer>`,
  );
}

function tracesView(traces: Truncated<TraceView>): View {
  const items = traces.items.map(({ name, calls }) => html`<h4>${code(name)}</h4> ${numberedList(calls)}`);
  return showIf(items.length > 0, html`<footer>${items} ${omitted(traces.omitted, "trace")}</footer>`);
}
