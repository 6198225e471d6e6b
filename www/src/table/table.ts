import { html, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import { repeat } from "lit/directives/repeat.js";
import type { ValueChange } from "whyreplace";
import { SPELLING_LABEL } from "#package/text/labels.js";
import { SIDE, TEXT } from "../messages.js";
import { GLYPH, whatIs } from "../pair/words.js";
import { type Column, ROWS_STEP, type Row, SIDES } from "../report/types.js";
import type { RowsView } from "../rules/controls.js";
import { familyOf } from "../rules/keywords.js";
import { marked, sentence } from "../ui/text.js";
import type { Decided } from "../ui/tone.js";
import { placesButton } from "./places.js";
import { asked, value } from "./value.js";

export interface PairTable extends RowsView {
  spellings: readonly ValueChange[];
  /** What is shown below a row that is looked into. */
  opened(row: Row): unknown;
}

const COLUMN = { ...SIDE, remote: "The service now" };

/** A row for each difference: both values, the diagnosis, and whether the key is immutable. */
export function pairTable(view: PairTable): TemplateResult {
  const { answer, comparison } = view;
  const { rows, total } = answer;
  const columns = columnsOf(answer);

  return html`<section
    role="group"
    class="differences pair ${comparison.isStale ? "stale" : ""}"
    data-region
    tabindex="-1"
    aria-label="Differences"
  >
    <table part="table">
      <caption class="for-readers">Differences</caption>
      <thead>
        <tr>
          <th scope="col">Key</th>
          ${columns.map((column) => html`<th scope="col">${COLUMN[column]}</th>`)}
          <th scope="col">Diagnosis</th>
          ${comparison.isRecorded ? nothing : html`<th scope="col">Immutable?</th>`}
        </tr>
      </thead>
      ${repeat(
        rows,
        ({ path }) => path,
        (row) => body(view, row, columns),
      )}
      ${view.spellings.map((spelling) => spellingRow(spelling, columns.length - (comparison.isRecorded ? 1 : 0)))}
    </table>
    ${
      total > rows.length
        ? html`<button class="more-rows" @click=${view.more}>${TEXT.moreRows(total - rows.length, ROWS_STEP)}</button>`
        : nothing
    }
  </section>`;
}

/** An informational row, which does not affect the verdict. */
function spellingRow(spelling: ValueChange, remainingColumns: number): TemplateResult {
  return html`<tbody class="row spelling ignored" data-path=${spelling.path} part="row">
    <tr tabindex="-1">
      <th scope="row">${key(spelling.path)}</th>
      ${SIDES.map((side) => html`<td data-label=${COLUMN[side]}><div><code class="value" dir="auto">${marked(spelling[side]?.text ?? "••••")}</code></div></td>`)}
      <td data-label="Diagnosis" colspan=${remainingColumns}><div><span class="badge class" part="badge">${SPELLING_LABEL}</span></div></td>
    </tr>
  </tbody>`;
}

const key = (path: string): TemplateResult =>
  html`<code class="path" dir="auto">${path === "" ? html`<i>the whole document</i>` : marked(path)}</code>`;

/** Whose values there are. */
const columnsOf = ({ isThreeWay }: Decided): readonly Column[] => (isThreeWay ? [...SIDES, "remote"] : SIDES);

function body(view: PairTable, row: Row, columns: readonly Column[]): TemplateResult {
  const { comparison } = view;
  const { path, forcesReplace, members, group } = row;
  const { look } = whatIs(row);
  const below = view.opened(row);
  return html`<tbody
    class="row ${look} ${forcesReplace ? "forces" : ""} ${group === null ? "" : "part"}"
    data-path=${path}
    data-class=${row.class}
    part="row"
  >
    <tr tabindex="-1">
      <th scope="row">
        ${key(path)}
        ${
          // Without a checked box, only the color would show this.
          forcesReplace && (comparison.isRecorded || !isImmutable(view, row))
            ? html`<span class="flag">⚑ forces replacement</span>`
            : nothing
        }
      </th>
      ${
        isSummarized(row) && (members > 0 || below === nothing)
          ? html`<td data-label="Differences" colspan=${columns.length}><div dir="auto">${sentence(row.message, path)}</div></td>`
          : columns.map(
              (column) =>
                html`<td data-label=${COLUMN[column]}><div>${value(comparison, row, column, TEXT.missing)}</div></td>`,
            )
      }
      <td data-label="Diagnosis"><div>${what(view, row)} ${condition(view, row)} ${members > 0 ? placesButton(view, row) : nothing}</div></td>
      ${comparison.isRecorded ? nothing : html`<td data-label="Immutable?">${immutable(view, row)}</td>`}
    </tr>
    ${below === nothing ? nothing : html`<tr class="say"><td colspan=${columns.length + 3}>${below}</td></tr>`}
  </tbody>`;
}

/** Whether a diff says more than both values side by side: for a long list, or a change inside an embedded document. */
function isSummarized({ members, old, new: now, cause, suggestion }: Row): boolean {
  if (members > 0) return [old, now].some((list) => list?.text == null || list.text.length > MAX_LIST_LENGTH);
  return (suggestion?.left ?? 0) > 0 || (cause === "layout" && (suggestion?.inside.length ?? 0) > 0);
}

const MAX_LIST_LENGTH = 60;

/** What the difference is; it opens to what was compared. */
function what({ comparison, look }: PairTable, row: Row): TemplateResult {
  const { look: looks, says } = whatIs(row);
  const text = html`<span aria-hidden="true">${GLYPH[looks]}</span> ${says}`;
  const asks = asked(row);
  if (comparison.isRecorded) return html`<span class="badge class" part="badge">${text}</span> ${asks}`;
  return html`<button
      class="badge class"
      part="badge"
      aria-expanded=${comparison.insides.has(row.path)}
      aria-label="${says}: ${TEXT.look} ${row.path}"
      @click=${() => look(row)}
    >${text}</button> ${asks}`;
}

/** The evidence or, without any, the question that only the user can answer. */
function condition(view: PairTable, row: Row): TemplateResult | typeof nothing {
  const { evidence, suggestion } = row;
  if (row.class !== "real" || row.group !== null) return nothing;
  const note = (text: string) =>
    isSummarized(row) ? nothing : html`<small class="condition">${marked(text)}</small>`;
  if (evidence !== null) return note(evidence.reason);
  if (row.reallyChanges !== "unknown" || suggestion === null) return nothing;
  const accept = html`<button class="small" @click=${() => view.accept(suggestion, row)}>Treat as equal<span class="for-readers">: ${row.path}</span></button>`;
  return html`${view.canChoose ? accept : nothing} ${note(`Harmless only if ${suggestion.sameIf ?? "the type does not matter here"}.`)}`;
}

const costRule = (view: PairTable, { path }: Row): string | undefined =>
  view.wordsAt(path).find((word) => familyOf(word) === "cost");

/** A key without a cost rule of its own may inherit one from a parent or a pattern. */
function isImmutable(view: PairTable, row: Row): boolean {
  const cost = costRule(view, row);
  if (cost !== undefined) return cost === "immutable";
  return row.forcesReplace || view.answer.resource.plain.replaces.includes(row.path);
}

/** The open row offers the other cost rules, such as `increase-only`. */
function immutable(view: PairTable, row: Row): TemplateResult {
  const cost = costRule(view, row);
  const isChecked = isImmutable(view, row);
  return html`<label class="immutable"><input
      type="checkbox"
      aria-label="Immutable: ${row.path}"
      .checked=${live(isChecked)}
      ?disabled=${!view.canChoose}
      @change=${() => view.choose(row.path, ["cost"], [isChecked ? "mutable" : "immutable"])}
    >${cost === "immutable" || cost === "mutable" ? nothing : cost}</label>`;
}
