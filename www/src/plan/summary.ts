// What a plan comes to: its sentences, and a bar of what happens how often, which filters the list.

import { html, nothing, svg, type TemplateResult } from "lit";
import type { Action } from "whyreplace";
import { ACTION_GLYPH, FILTER, type Filter, number } from "../messages.js";
import type { Item, PlanAnswer } from "../report/types.js";
import { sentence } from "../ui/text.js";
import { TONE, type Tone } from "../ui/tone.js";
import { FILTER_NAMES, type Resources } from "./listing.js";

export interface PlanOpening {
  plan: PlanAnswer;
  resources: Resources;
  /** Why the plan is not the one that was given last, or null. */
  staleness: string | null;
  filtered(filter: Filter): void;
}

/** What has a part of the bar. */
const SHARES: readonly (Filter & Action)[] = ["delete", "replace", "update", "create"];

export function planOpening(view: PlanOpening, hasList = true): TemplateResult {
  const { plan, staleness } = view;
  const [first = "", ...others] = plan.opening;
  return html`<section
    role="group"
    class="opening ${toneOf(plan.items)} ${staleness === null ? "" : "stale"}"
    data-region
    tabindex="-1"
    aria-label="What the plan does"
    part="verdict"
  >
    ${staleness === null ? nothing : html`<p class="staleness">${staleness}</p>`}
    ${plan.progress === null ? nothing : html`<p class="progress-made"><b>Since the plan before:</b> ${sentence(plan.progress, "")}</p>`}
    <h2>${sentence(first, "")}</h2>
    ${others.length === 0 ? nothing : html`<p class="rest">${sentence(others.join(" "), "")}</p>`}
    ${hasList ? [shares(view), filters(view)] : nothing}
  </section>`;
}

/** The worst that happens. */
function toneOf(items: readonly Item[]): Tone {
  if (items.some(({ isLost }) => isLost)) return "destroy";
  const changes = ({ section, action }: Item) =>
    section === "resources" && ["destroy", "change"].includes(TONE[action]);
  return items.some(changes) ? "change" : "calm";
}

/** How much of what happens is what: the counts beside the filters say the same. */
function shares({ plan, resources }: PlanOpening) {
  const counts = SHARES.map((action) => [action, resources.matching(plan.items, action).length] as const);
  const all = counts.reduce((sum, [, count]) => sum + count, 0);
  if (all === 0) return nothing;
  const widths = counts
    .filter(([, count]) => count > 0)
    .map(([action, count]) => [action, Math.max(2, (100 * count) / all)] as const);
  const whole = widths.reduce((sum, [, width]) => sum + width, 0);
  let from = 0;
  return html`<svg class="shares" viewBox="0 0 ${whole} 1" preserveAspectRatio="none" aria-hidden="true">
    ${widths.map(([action, width]) => {
      const x = from;
      from += width;
      return svg`<rect class=${action} x=${x} y="0" width=${width - 0.3} height="1" />`;
    })}
  </svg>`;
}

/** One stop of the Tab key; a filter that would let nothing through is left out. */
function filters({ plan, resources, filtered }: PlanOpening): TemplateResult {
  const filter = (name: Filter) => {
    const count = resources.matching(plan.items, name).length;
    const isChosen = resources.filter === name;
    if (count === 0 && !isChosen) return nothing;
    const sign = Object.hasOwn(ACTION_GLYPH, name) ? ACTION_GLYPH[name as Action] : null;
    return html`<label class="filter ${name}"
      ><input type="radio" name="filter" .checked=${isChosen} @change=${() => filtered(name)} />${
        sign === null ? nothing : html`<span class="sign" aria-hidden="true">${sign}</span>`
      }
      <b>${number(count)}</b> ${FILTER[name]}</label
    > `;
  };
  return html`<fieldset class="filters">
    <legend class="for-readers">Which resources are listed</legend>
    ${FILTER_NAMES.map(filter)}
  </fieldset>`;
}
