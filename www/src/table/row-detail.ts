import { html, nothing, type TemplateResult } from "lit";
import type { AlignedElements, WordDescription } from "whyreplace";
import { CATALOGUE } from "whyreplace/catalogue";
import { isCleared } from "#package/text/labels.js";
import type { TextStart } from "#package/text/strings.js";
import { DETAIL_TEXT } from "../lazy/messages.js";
import { counted } from "../messages.js";
import { GLYPH, whatIs } from "../pair/words.js";
import type { First, Inside, Row, Stretch } from "../report/types.js";
import { nameOf } from "../rules/keywords.js";
import { marked, sentence } from "../ui/text.js";

/** A row that is looked into. */
export interface InsideView {
  row: Row;
  found: Inside;
  /** What the rule at its path says. */
  rule: readonly string[];
}

/** What is found there. */
export function inside(looked: InsideView): TemplateResult {
  const { row, found } = looked;
  const about = namesIn(looked).flatMap((name) => CATALOGUE.filter((word) => word.name === name));
  const { canonical, text, inner, alignment, staying } = found;
  return html`<div class="inside" role="group" aria-label="${DETAIL_TEXT.inside} ${row.path}">
    ${forms(row, canonical)} ${about.map(meaning)} ${list(alignment, staying)}
    ${differences(inner, row)} ${texts(text, inner.shown.length > 0)}
  </div>`;
}

/** Whether the forms are those that a suggestion would lead to. */
const isSuggested = ({ settledBy, suggestion }: Row) => settledBy === null && suggestion !== null;

/** The names of the words that settle it, or that are suggested or, where it is neither, those of the rule at its path. */
function namesIn({ row, rule }: InsideView): string[] {
  const { settledBy, suggestion } = row;
  if (isSuggested(row)) return suggestion?.rule.map(nameOf) ?? [];
  if (settledBy?.kind !== "rule") return rule.map(nameOf);
  // Behind the pattern, which may have anything in a quoted key.
  const parts = settledBy.text.split(/: |, /).map(nameOf);
  const known = new Set(CATALOGUE.map(({ name }) => name));
  const first = parts.findIndex((part) => known.has(part));
  return first === -1 ? [] : parts.slice(first);
}

function forms(row: Row, canonical: Inside["canonical"]): TemplateResult {
  if (canonical === null) return html`<p>${row.members > 0 ? DETAIL_TEXT.asList : DETAIL_TEXT.exactly}</p>`;
  const { old, new: now, isSame } = canonical;
  const by = isSuggested(row) ? DETAIL_TEXT.suggested : DETAIL_TEXT.byRule;
  if (isSame) return html`<p>${by} ${DETAIL_TEXT.same} ${form(old)}</p>`;
  // Some words relate two values and make no third of them.
  const isTaken = isSuggested(row) ? row.suggestion?.left === 0 : row.class === "spurious";
  return html`<p>${by} ${isTaken ? DETAIL_TEXT.taken : DETAIL_TEXT.different}</p>
    <dl class="forms">
      <dt>Old</dt>
      <dd>${form(old)}</dd>
      <dt>New</dt>
      <dd>${form(now)}</dd>
    </dl>`;
}

const form = (of: TextStart | null) =>
  of === null
    ? html`<span class="missing">${DETAIL_TEXT.nothing}</span>`
    : html`<code class="value" dir="auto">${marked(of.text)}</code>${more(of)}`;

const more = ({ more }: TextStart) =>
  more === 0 ? nothing : html` <small>${DETAIL_TEXT.more(counted(more, "character"))}</small>`;

const meaning = ({ name, meaning, safe, unsafeWhen }: WordDescription) =>
  html`<p class="word">
    <b><code>${name}</code></b> ${meaning} <b>Safe when:</b> ${safe} <b>Not when:</b> ${unsafeWhen}
  </p>`;

/** Where the elements of a list went. */
function list({ shown, more }: First<AlignedElements>, staying: number) {
  if (shown.length === 0) return nothing;
  return html`<p>${DETAIL_TEXT.belong}</p>
    <ul class="moves">
    ${shown.map((pair) => html`<li>${move(pair)}</li>`)}
    ${more === 0 ? nothing : html`<li>${DETAIL_TEXT.more(counted(more, "item"))}</li>`}
    ${staying === 0 ? nothing : html`<li>${DETAIL_TEXT.staying(staying)}</li>`}
  </ul>`;
}

function move({ old, new: now, matchedBy }: AlignedElements): string {
  if (old === null) return `[${now}] ${DETAIL_TEXT.comes}`;
  if (now === null) return `[${old}] ${DETAIL_TEXT.goes}`;
  return `[${old}] → [${now}]${matchedBy.length === 0 ? "" : `, ${DETAIL_TEXT.matchedBy} ${matchedBy.join(", ")}`}`;
}

/** What differs inside. */
function differences({ shown, more }: First<Row>, parent: Row) {
  if (shown.length === 0) return nothing;
  return html`<ul class="inner">
    ${shown.map((row) => innerRow(row, parent))}
    ${more === 0 ? nothing : html`<li>${DETAIL_TEXT.more(counted(more, "difference"))}</li>`}
  </ul>`;
}

function innerRow(row: Row, parent: Row): TemplateResult {
  // Evidence for a whole document, such as an IAM policy, covers the differences inside it.
  const { reallyChanges } = isCleared(parent) && !isCleared(row) ? parent : row;
  // Groups have no row here, so each member gets its own label.
  const { look, says } = whatIs({ ...row, reallyChanges, group: null });
  return html`<li class=${look}>
    <span class="badge"><span aria-hidden="true">${GLYPH[look]}</span> ${says}</span>
    <span dir="auto">${sentence(row.message, row.path)}</span>
  </li>`;
}

/** Both texts in one; of a document it is the lesser view. */
function texts({ shown, more }: First<Stretch>, isDocument: boolean) {
  if (shown.length === 0) return nothing;
  return html`<details .open=${!isDocument}>
    <summary>${DETAIL_TEXT.asText}</summary>
    <p class="text-diff" dir="auto">${shown.map(stretch)}</p>
    ${more === 0 ? nothing : html`<p><small>${DETAIL_TEXT.more(counted(more, "change"))}</small></p>`}
  </details>`;
}

function stretch({ op, text, more, end }: Stretch): TemplateResult {
  const left = more === 0 ? nothing : html`<small> … ${counted(more, "character")} … </small>`;
  const shown = op === "same" ? text : blanksSeen(text);
  const whole = html`${marked(shown)}${left}${marked(end)}`;
  if (op === "delete") return html`<del>${whole}</del>`;
  return op === "insert" ? html`<ins>${whole}</ins>` : whole;
}

/** A change that is nothing but white space would not be seen. */
const blanksSeen = (text: string) =>
  /\S/.test(text) ? text : text.replace(/[ \n\r\t]/g, (blank) => BLANKS[blank] ?? blank);

const BLANKS: Readonly<Record<string, string>> = { " ": "␣", "\n": "⏎\n", "\r": "␍", "\t": "⇥\t" };
