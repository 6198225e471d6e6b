import { html, nothing, type TemplateResult } from "lit";
import type { ComparisonController } from "../engine/analysis.js";
import { FIELD_ACTION, TEXT } from "../messages.js";
import { type Column, type Row, SIDES, type Value } from "../report/types.js";
import { marked } from "../ui/text.js";

/** A value of a row beside the others, with ways to see more of it. */
export function value(
  comparison: ComparisonController,
  row: Row,
  column: Column,
  missing: string,
): TemplateResult {
  const shown = comparison.shown(row, column);
  if (shown === null) return html`<span class="missing">${missing}</span>`;
  // The text of an unknown is a sentinel of the engine's, the same for all.
  if (shown.type === "unknown") return html`<span class="missing">${TEXT.unknown}</span>`;
  const isMasked = shown.text === null;
  // With broken rules nothing could be hidden again.
  const canReveal = isMasked && shown.type !== "secret" && !comparison.isRecorded && !comparison.isStale;
  const others = SIDES.filter((side) => side !== column).map((side) => comparison.shown(row, side));
  const left = shown.before + shown.more;
  return html`<code class="value" dir="auto">${isMasked ? "••••" : withDifference(shown, others[0] ?? null)}</code>
    ${left > 0 ? html`<button class="link" @click=${() => comparison.unfold(row, column)}>${TEXT.moreCharacters(left)}</button>` : nothing}
    ${hasOtherType(shown, others[0] ?? null) ? html`<span class="badge type" part="badge">${shown.type}</span>` : nothing}
    ${
      canReveal || comparison.isRevealed(row.path)
        ? html`<button class="link" @click=${() => comparison.reveal(row.path)}>
            ${isMasked ? "Show" : "Hide"}<span class="for-readers"> the values of ${row.path}</span>
          </button>`
        : nothing
    }`;
}

/** What a difference of three sides asks for, and why. */
export function asked({ action, reason }: Row) {
  if (action === null) return nothing;
  return html`<small class="asked">asks for ${FIELD_ACTION[action]}${reason === null ? "" : [" because of ", ...marked(reason)]}</small>`;
}

const hasOtherType = (one: Value, other: Value | null) =>
  other !== null && other.type !== one.type && other.type !== "unknown";

/** A value in which the part is marked that the other one does not have. */
function withDifference({ text, before, more }: Value, other: Value | null) {
  const own = text ?? "";
  const theirs = other?.text ?? "";
  const ends = [before > 0 ? "… " : "", more > 0 ? " …" : ""] as const;
  if (theirs === "" || own === theirs) return [ends[0], ...marked(own), ends[1]];
  const least = Math.min(own.length, theirs.length);
  let start = 0;
  while (start < least && own[start] === theirs[start]) start++;
  let end = 0;
  while (end < least - start && own[own.length - 1 - end] === theirs[theirs.length - 1 - end]) end++;
  // Never half of a character.
  const isHalf = (index: number) => /[\uDC00-\uDFFF]/.test(own.charAt(index));
  if (isHalf(start)) start--;
  if (isHalf(own.length - end)) end--;
  const isMostlyOther = 2 * (start + end) < Math.max(own.length, theirs.length);
  if (isMostlyOther) return [ends[0], ...marked(own), ends[1]];
  const [head, middle, tail] = [
    own.slice(0, start),
    own.slice(start, own.length - end),
    own.slice(own.length - end),
  ];
  return [ends[0], ...marked(head), html`<mark>${marked(middle)}</mark>`, ...marked(tail), ends[1]];
}
