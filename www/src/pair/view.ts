import { html, nothing, type TemplateResult } from "lit";
import type { NamedOutcome } from "#package/text/pair-summary.js";
import type { Taken } from "../lazy/messages.js";
import { counted } from "../messages.js";
import type { PairAnswer } from "../report/types.js";
import { sentence } from "../ui/text.js";
import { TONE, type Tone } from "../ui/tone.js";

export interface VerdictView {
  pair: PairAnswer;
  /** Why the result does not match the current input, or null. */
  staleness: string | null;
  canChoose: boolean;
  /** The keys that force a replacement under the current rules. */
  replaces: readonly string[];
  showRow(path: string): void;
  acceptRules(): void;
  copy(what: Taken): void;
}

const EXPORTS = [
  ["typescript", "TypeScript"],
  ["python", "Python"],
  ["rules", "Rules"],
] as const;

/** The one verdict area: the headline, the outcomes and the fix. */
export function pairVerdict(view: VerdictView): TemplateResult {
  const { pair, staleness } = view;
  const [strict] = pair.outcomes;
  return html`<section
    role="group"
    class="verdict pair ${strict && toneOf(strict)} ${staleness === null ? "" : "stale"}"
    data-region
    tabindex="-1"
    aria-label="Verdict"
    part="verdict"
  >
    ${staleness === null ? nothing : html`<p class="staleness">${staleness}</p>`}
    <h2>${pair.headline}</h2>
    ${pair.explanation === "" ? nothing : html`<p class="explanation">${sentence(pair.explanation, "")}</p>`}
    <dl>
      <dt>Verdict</dt>
      <dd class="outcomes">${pair.outcomes.map((named) => outcome(view, named))}</dd>
      ${fix(view)}
    </dl>
  </section>`;
}

/** A spurious replacement still destroys the resource, so only the action decides the color. */
const toneOf = ({ action, certainty }: NamedOutcome): Tone =>
  certainty === "possible" ? "open" : TONE[action];

function outcome(view: VerdictView, named: NamedOutcome): TemplateResult {
  const detail = named.detail === "" ? nothing : html` (${withRowLinks(view, named.detail)})`;
  return html`<span class="outcome" data-action=${named.action}>${named.name}: <b data-tone=${toneOf(named)}>${named.text}</b>${detail}</span> `;
}

/** Renders text such as "spurious: `port`", linking each key that forces a replacement to its row. */
function withRowLinks({ replaces, showRow }: VerdictView, text: string): unknown[] {
  return text.split(/(`[^`]+`)/).map((part) => {
    const path = replaces.find((path) => part === `\`${path}\``);
    if (path === undefined) return sentence(part, "");
    return html`<button class="link replaces" @click=${() => showRow(path)}>${sentence(part, "")}</button>`;
  });
}

function fix({ pair, canChoose, acceptRules, copy }: VerdictView): TemplateResult | typeof nothing {
  if (pair.supportedRules === 0) return nothing;
  const buttons = html`${EXPORTS.map(([what, name]) => html`<button class="small" @click=${() => copy(what)}>Copy ${name}</button> `)}
    <button class="small accept" @click=${acceptRules}>Add ${counted(pair.supportedRules, "rule")}</button>`;
  return html`<dt>Fix</dt>
    <dd class="remedy"><span>${sentence(pair.fix || "Normalize both sides", "")}.</span> ${canChoose ? buttons : nothing}</dd>`;
}
