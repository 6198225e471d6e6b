import { html, nothing, type TemplateResult } from "lit";
import type { Grade, InnerRule, Suggestion } from "whyreplace";
import type { ComparisonController } from "../engine/analysis.js";
import { GRADE } from "../lazy/messages.js";
import { counted, TEXT } from "../messages.js";
import type { Row } from "../report/types.js";
import { marked } from "../ui/text.js";
import type { Decided } from "../ui/tone.js";
import { type Choosing, COST, choice, EQUALITY } from "./choice.js";

/** The rows of a resource, and what can be done with them. */
export interface RowsView extends Choosing {
  answer: Decided;
  comparison: ComparisonController;
  /** The type that a choice is about in the whole plan; null where it is about one resource alone. */
  sharedType: string | null;
  accept(suggestion: Suggestion, row: Row): void;
  more(): void;
  toggle(row: Row): void;
  /** What is shown of what is inside a row that is looked into. */
  inside(row: Row): unknown;
  look(row: Row): void;
  showRow(path: string): void;
}

/** What settled a row or would settle it, and the words that it is compared by; of a report that was made before there are none. */
export function judgement(view: RowsView, row: Row) {
  if (view.comparison.isRecorded) return nothing;
  const isOther = row.class === "spurious" && row.settledBy?.kind === "rule";
  const none = isOther ? TEXT.otherRule : TEXT.exactly;
  return html`${settled(row)} ${row.suggestion === null || row.group !== null ? nothing : suggestion(view, row, row.suggestion)}
    <div class="choices">
      <label>On change ${choice(view, row, {
        families: COST,
        label: "On change",
        none: row.forcesReplace ? TEXT.otherRule : TEXT.notSet,
      })}</label>
      <label>Compares as ${choice(view, row, { families: EQUALITY, label: "Compares as", none })}</label>
    </div>`;
}

function suggestion(view: RowsView, row: Row, suggestion: Suggestion): TemplateResult {
  const { grade, path, rule, inside, left } = suggestion;
  const { name, accept } = GRADE[grade];
  return html`<div class="suggestion">
    <div>
      <p><span class="badge grade ${grade}" part="badge">${name}</span> ${line(grade, suggestion)}</p>
      ${inside.map((inner) => html`<p class="with">with ${line(grade, inner)}</p>`)}
      ${left > 0 ? html`<p>${TEXT.left(left)}</p>` : nothing}
      ${view.sharedType === null ? nothing : html`<p class="note">${TEXT.holdsFor(view.sharedType)}</p>`}
    </div>
    <button class="small" ?disabled=${!view.canChoose} @click=${() => view.accept(suggestion, row)}>
      ${accept}<span class="for-readers">
        ${rule.join(", ")} for ${path}${inside.length > 0 ? ` and ${counted(inside.length, "rule")} inside` : ""}</span
      >
    </button>
  </div>`;
}

/** A rule and the fact that the user must know; a question comes before its rule. */
function line(grade: Grade, { path, rule, sameIf }: InnerRule): TemplateResult[] {
  const [before, after] = GRADE[grade].same;
  const words = html`<code dir="auto">${marked(path)}: ${rule.join(", ")}</code> `;
  const fact = html`<span>${sameIf === null ? TEXT.sameAnyway : html`${before}${marked(sameIf)}${after}`}</span> `;
  return grade === "ask" ? [fact, words] : [words, fact];
}

/** What settled the difference, unless what it asks for has said that. */
function settled({ settledBy, reason }: Row) {
  if (settledBy === null || settledBy.text === reason) return nothing;
  return html`<p class="settled">Settled by <code dir="auto">${marked(settledBy.text)}</code></p>`;
}
