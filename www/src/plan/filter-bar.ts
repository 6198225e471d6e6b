// The filters and the search box above a plan.

import { html } from "lit";
import { live } from "lit/directives/live.js";
import { repeat } from "lit/directives/repeat.js";
import type { Filter } from "../report/document-types.js";
import type { PlanResult } from "../report/types.js";
import { inputValue } from "../ui/fields.js";
import { number, showIf, type View } from "../ui/text.js";
import type { PlanController } from "./controller.js";

/** The label of each filter. */
const FILTERS = {
  changes: "All",
  replace: "Replace",
  delete: "Destroy",
  update: "Update",
  create: "Create",
  import: "Import",
  forget: "Remove from state",
  move: "Move",
  defer: "Deferred",
  read: "Read",
  "no-op": "Unchanged",
  drift: "Drift",
  declarations: "Template",
  outputs: "Outputs",
  "data-loss": "Data loss",
  "not-copied": "Data not copied",
  "possible-data-loss": "Possible data loss",
  avoidable: "Avoidable",
} satisfies Record<Filter, string>;

const SEARCH = "Search addresses, attributes and values";

export function filterBar(plan: PlanController, overview: PlanResult): View {
  const onKey = (event: KeyboardEvent) => {
    if (!["ArrowDown", "Enter", "Escape"].includes(event.key)) return;
    event.preventDefault();
    if (event.key === "Escape" && plan.query !== "") plan.setQuery("");
    else plan.context.navigation.stepResource(1);
  };

  return html`<div class="filter-bar">
    ${filtersView(plan, overview)}
    <input id="search" type="search" placeholder=${SEARCH} aria-label=${SEARCH} spellcheck="false" autocomplete="off"
      data-gramm="false" .value=${live(plan.query)} @input=${(event: Event) => plan.setQuery(inputValue(event))} @keydown=${onKey}>
    ${plan.isFiltered ? html`<b class="match-count">${plan.matchCaption}</b>` : null}
  </div>`;
}

/** A radio button for each filter that matches something. "All" has no count, because it also has outputs, which the totals lack. */
function filtersView(plan: PlanController, { filterCounts, summary, omitsUnchanged }: PlanResult): View {
  const isAlerted = summary.alerts.some(({ kind }) => kind === "avoidable");
  const labels = {
    ...FILTERS,
    ...(!isAlerted && { avoidable: "Avoidable updates" }),
    ...(omitsUnchanged && { "no-op": "Listed as unchanged" }),
  };
  const offered = (Object.keys(FILTERS) as Filter[]).filter(
    (filter) => filter in filterCounts || ["changes", plan.filter].includes(filter),
  );

  const radio = (filter: Filter) => html`<label class="filter" data-filter=${filter}>
    <input type="radio" name="filter" .checked=${live(filter === plan.filter)} @change=${() => plan.setFilter(filter)}>
    ${labels[filter]} ${showIf(filter !== "changes", html`<b>${number(filterCounts[filter] ?? 0)}</b>`)}
  </label>`;
  return html`<fieldset class="filters">
    <legend class="visually-hidden">Filter resources</legend>
    ${repeat(offered, (filter) => filter, radio)}
  </fieldset>`;
}
