// What differs in a resource of a plan: what matters first, and the rest folded and counted.

import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { FOUND, number, PLANNED, TEXT } from "../messages.js";
import { whatIs } from "../pair/words.js";
import { type Column, ROWS_STEP, type Row, SIDES } from "../report/types.js";
import { judgement, type RowsView } from "../rules/controls.js";
import { placesButton } from "../table/places.js";
import { asked, value } from "../table/value.js";
import { breakable, sentence } from "../ui/text.js";
import type { Decided } from "../ui/tone.js";

export function planDifferences(view: RowsView): TemplateResult | typeof nothing {
  const { answer, comparison } = view;
  const { rows, total } = answer;
  if (total === 0) return nothing;
  const told = rows.filter(({ isTold }) => isTold);
  const others = rows.filter(({ isTold }) => !isTold);
  // Of what nothing is told, all is shown.
  const [shown, folded] = told.length === 0 ? [others, []] : [told, others];
  return html`<section
    role="group"
    class="panel differences ${comparison.isStale ? "stale" : ""}"
    data-region
    tabindex="-1"
    aria-label="Differences"
  >
    ${table(view, shown, "What differs")}
    ${
      folded.length === 0
        ? nothing
        : html`<details><summary>${number(folded.length)} more: ${kindsOf(folded)}</summary>${table(view, folded, "What else differs")}</details>`
    }
    ${
      total > rows.length
        ? html`<button class="more-rows" @click=${view.more}>${TEXT.moreRows(total - rows.length, ROWS_STEP)}</button>`
        : nothing
    }
  </section>`;
}

/** Why a difference is folded away: the first that holds. */
const KINDS: readonly (readonly [name: string, is: (row: Row) => boolean])[] = [
  ["not known yet", (row) => row.class === "unknown" || row.class === "masked"],
  ["ignored", (row) => row.class === "ignored"],
  ["follow from another change", (row) => row.consequence],
  ["likely equivalent", () => true],
];

function kindsOf(rows: readonly Row[]): string {
  const kinds = rows.map((row) => KINDS.find(([, is]) => is(row)));
  return KINDS.flatMap((kind) => {
    const count = kinds.filter((each) => each === kind).length;
    return count === 0 ? [] : [`${number(count)} ${kind[0]}`];
  }).join("; ");
}

/** Whose values there are, each with its name. */
function columnsOf({ isThreeWay, section }: Decided): Map<Column, string> {
  const names = section === "drift" ? FOUND : PLANNED;
  const columns: readonly Column[] = isThreeWay ? [...SIDES, "remote"] : SIDES;
  return new Map(columns.map((column) => [column, names[column]]));
}

function table(view: RowsView, rows: readonly Row[], name: string): TemplateResult {
  const columns = columnsOf(view.answer);
  return html`<table part="table">
    <caption class="for-readers">${name}</caption>
    <thead>
      <tr>
        <th scope="col">Property</th>
        ${[...columns.values()].map((name) => html`<th scope="col">${name}</th>`)}
        <th scope="col"><span class="for-readers">What it is</span></th>
      </tr>
    </thead>
    ${repeat(
      rows,
      ({ path }) => path,
      (row) => body(view, row, columns),
    )}
  </table>`;
}

/** What a difference is, or what it leads to. */
function nameOf(row: Row, { section }: Decided): string {
  const { says } = whatIs(row);
  // Drift has already happened, so it forces nothing.
  return row.forcesReplace && section !== "drift" ? "Forces the replacement" : says;
}

function body(view: RowsView, row: Row, columns: ReadonlyMap<Column, string>): TemplateResult {
  const { comparison } = view;
  const isOpen = comparison.insides.has(row.path);
  const name = nameOf(row, view.answer);
  const kind = comparison.isRecorded
    ? html`<span class="badge class" part="badge">${name}</span>`
    : html`<button class="badge class" part="badge" aria-expanded=${isOpen} aria-label="${name}: ${TEXT.look} ${row.path}" @click=${() => view.look(row)}>${name}</button>`;
  return html`<tbody class="row ${row.class} ${row.forcesReplace ? "forces" : ""} ${row.group === null ? "" : "part"}" data-path=${row.path} part="row">
    <tr tabindex="-1">
      <th scope="row"><code class="path" dir="auto">${row.path === "" ? html`<i>all of it</i>` : breakable(row.path)}</code></th>
      ${
        row.members > 0
          ? html`<td colspan=${columns.size}>${sentence(row.message, row.path)} ${placesButton(view, row)}</td>`
          : [...columns].map(
              ([column, name]) =>
                html`<td data-label=${name}><div>${value(comparison, row, column, TEXT.none)}</div></td>`,
            )
      }
      <td>${kind} ${asked(row)}</td>
    </tr>
    ${
      isOpen
        ? html`<tr class="say"><td colspan=${columns.size + 2}><p class="message" dir="auto">${sentence(row.message, row.path)}</p>${view.inside(row)} ${judgement(view, row)}</td></tr>`
        : nothing
    }
  </tbody>`;
}
