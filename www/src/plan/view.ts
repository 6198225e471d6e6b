// The result for a plan: the headline and alerts, then the resource list next to the selected resource.

import { html } from "lit";
import { live } from "lit/directives/live.js";
import { repeat } from "lit/directives/repeat.js";
import type { PlanAlert, PlanSummary } from "#package/view/types.js";
import type { Filter, ListPage } from "../report/list-page.js";
import type { PlanResult, Result } from "../report/types.js";
import type { RulesController } from "../rules/controller.js";
import { region } from "../ui/fields.js";
import { breakableText, number, omitted, paragraph, richText, showIf, type View } from "../ui/text.js";
import { FILTERS, type PlanController } from "./controller.js";
import { detailView } from "./detail.js";
import { listView } from "./list.js";

/** The filters that belong to the alerts of the same name. */
const ALERT_FILTERS: readonly string[] = ["data-loss", "possible-data-loss", "avoidable"];

export const headline = (summary: PlanSummary): string => `${summary.subject}: ${summary.headline}`;

export function planView(
  plan: PlanController,
  rules: RulesController,
  result: Result & { plan: PlanResult },
  warnings: View,
): View {
  const { summary, risk, causes, size } = result.plan;
  const { list } = plan;
  const { sincePrevious, detail } = result;
  const previous =
    sincePrevious &&
    html`<div class="previous-plan">
    <p><b>${sincePrevious.summary.subject} since the previous plan:</b> ${sincePrevious.summary.headline}</p>
    ${sincePrevious.lines.items.map((line) => paragraph("", line))} ${omitted(sincePrevious.lines.omitted, "resource")}
    ${sincePrevious.summary.alerts.filter(({ kind }) => kind === "obstacle" || kind === "incomplete").map(alertView)}
  </div>`;
  const alerts = summary.alerts.filter(({ kind }) => kind !== "avoidable");
  const hasRisk = risk.length > 0;
  const content = html`<h2>${hasRisk ? breakableText(risk) : headline(summary)}</h2>
    ${showIf(hasRisk, html`<p class="note totals">${headline(summary)}</p>`)} ${causes && html`<p class="note causes">${causes}</p>`}
    ${alerts.map(alertView)} ${previous}`;
  const resources =
    list &&
    html`${showIf(size > 1, filtersView(plan, list, summary))}
    <div class="plan-container">
      <div class="plan">
        ${listView(plan, list, size > 1)} ${detail && list.group && detailView(plan, rules, detail, list.group)}
      </div>
    </div>`;
  return [
    region("Summary", "plan-summary", content, "verdict"),
    warnings,
    showIf(size > 0, resources),
    summary.remarks.map((remark) => paragraph("note", remark)),
  ];
}

function alertView({ kind, level, text, details }: PlanAlert): View {
  return html`<div class="alert" data-kind=${kind} data-level=${level}>
    <p>${richText(text)}</p>
    ${showIf(details.length > 0, html`<ul>${details.map((line) => html`<li>${breakableText(line)}</li>`)}</ul>`)}
  </div>`;
}

/** A radio button for each filter that matches something. */
function filtersView(
  plan: PlanController,
  { counts, filter: applied }: ListPage,
  { alerts }: PlanSummary,
): View {
  const isAlerted = alerts.some(({ kind }) => kind === "avoidable");
  const labels = { ...FILTERS, ...(!isAlerted && { avoidable: "Avoidable updates" }) };
  const radio = (filter: Filter) => html`<label class="filter" data-filter=${filter}>
    <input type="radio" name="filter" .checked=${live(filter === plan.request.filter)} @change=${() => plan.update({ filter })}>
    ${labels[filter]} <b>${number(counts[filter] ?? 0)}</b>
  </label>`;
  const filters = (Object.keys(FILTERS) as Filter[]).filter(
    (filter) => filter in counts || filter === applied,
  );
  const radios = (areAlerts: boolean) =>
    repeat(
      filters.filter((filter) => ALERT_FILTERS.includes(filter) === areAlerts),
      (filter) => filter,
      radio,
    );
  return html`<fieldset class="filters">
    <legend class="visually-hidden">Filter resources</legend> <div>${radios(false)}</div> ${radios(true)}
  </fieldset>`;
}
