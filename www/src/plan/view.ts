// The result for a plan, as one document: its worst consequence, the filters, and then the cards of each stack.

import { html } from "lit";
import { guard } from "lit/directives/guard.js";
import { keyed } from "lit/directives/keyed.js";
import { repeat } from "lit/directives/repeat.js";
import { groupBy } from "#package/text/collections.js";
import { capitalize } from "#package/text/strings.js";
import { isCaveat, omissionLabel, TABLES_TITLE } from "#package/view/captions.js";
import { diagnosticMessage } from "#package/view/diagnostics.js";
import { CARD_KINDS } from "#package/view/document/types.js";
import { planAlert } from "#package/view/plan/summary/summary.js";
import { code, rich } from "#package/view/rich-text.js";
import type { PlanAlert, PlanSummary, RichText, RiskView, Truncated } from "#package/view/types.js";
import type { DocumentOverview } from "../report/document-types.js";
import type { PlanResult, Problem, Result } from "../report/types.js";
import { button, region } from "../ui/fields.js";
import type { View } from "../ui/text.js";
import { breakableText, count, message, omitted, paragraph, richText, showIf } from "../ui/text.js";
import { cardView } from "./card.js";
import { contentsView } from "./contents.js";
import type { PlanController } from "./controller.js";
import { filterBar } from "./filter-bar.js";
import type { LoadedCard } from "./loaded-document.js";
import { atRiskView, otherRisksView } from "./risks.js";

/** In a longer document, the browser lays out only the cards and rows near the viewport. */
const MAX_EAGER_ROWS = 150;

/** A longer list of changes that are no longer planned would push the new plan out of view. */
const MAX_UNFOLDED = 10;

export const headline = (summary: PlanSummary): string =>
  summary.quiet?.action ?? `${summary.subject}: ${summary.headline}`;

/** The note that says why a fragment is incomplete belongs to the headline, unless there are several stacks. */
export const headlineNote = ({ plan, problems }: Result): Problem | undefined =>
  plan?.summary.isFragment && plan.stacks.length <= 1
    ? problems.find(({ code }) => code === "plan-fragment")
    : undefined;

export function planView(plan: PlanController, result: Result & { plan: PlanResult }, warnings: View): View {
  const overview = result.plan;
  const { entries, next } = plan.loader.document;
  const isLong = Math.max(entries.size, overview.filterCounts.changes ?? 0) > MAX_EAGER_ROWS;
  const hasFilters = entries.size > 1 || plan.isFiltered;

  return html`${region("Summary", "plan-summary", summaryView(plan, result), "verdict")}
    ${warnings}
    ${showIf(hasFilters, filterBar(plan, overview))}
    <div id="list" class="plan" part="list" role="group" aria-label="Resources" aria-busy=${next !== null} data-region tabindex="-1"
      ?data-filtered=${plan.isFiltered} ?data-long=${isLong} @focusin=${plan.bar.uncover}>
      ${keyed(plan.version, stacksView(plan, overview))}
      ${showIf(plan.hidesAllMatches, hiddenMatchesView(plan))}
      ${plan.searchCaveat && html`<p class="note">${plan.searchCaveat}</p>`}
      ${showIf(next !== null, html`<p class="note">Loading more changes…</p>`)}
    </div>`;
}

function hiddenMatchesView(plan: PlanController): View {
  const showAll = () => {
    plan.setFilter("changes");
    void plan.context.navigation.to("#list");
  };
  return html`<p class="note">The filter hides all matches. ${button("Show them", showAll, "link")}</p>`;
}

function summaryView(plan: PlanController, result: Result & { plan: PlanResult }): View {
  const { summary, risk, causes, isIncomplete, riskList } = result.plan;
  const previous = result.sincePrevious;
  const note = headlineNote(result);
  const isAction = Boolean(summary.quiet?.action);
  const hasRisk = risk.headline.length > 0 && !isAction;
  const title = hasRisk ? breakableText(risk.headline) : headline(summary);

  const totals = html`<p class="overview">
    ${showIf(hasRisk, html`<span class="totals">${headline(summary)}.</span>`)}
    ${causes && html`<span class="causes">${causes}.</span>`} ${richText(riskList.assurance)}
  </p>`;
  return html`<h2 data-risk=${risk.worst}>${showIf(isIncomplete && !isAction, `${omissionLabel(summary)} · `)}${title}</h2>
    ${note && html`<p class="note" data-severity=${note.severity} data-code=${note.code}>${message(capitalize(diagnosticMessage(note)))}</p>`}
    ${showIf(isAction, riskAlertView(risk))}
    ${atRiskView(plan, riskList)}
    ${summary.alerts.filter(isCaveat).map(alertView)}
    ${summary.unread && alertView(planAlert("prediction", "note", summary.unread))}
    ${showIf(hasRisk || causes !== "", totals)}
    ${otherRisksView(plan, riskList)}
    ${tablesLink(plan)}
    ${previous && previousPlanView(plan, previous)}`;
}

/** Below a headline that only names the action, states the risk that would otherwise be the headline. */
function riskAlertView({ worst, headline }: RiskView): View {
  if (worst === "none" || worst === "destruction") return null;

  const level = worst === "data-loss" || worst === "not-copied" ? "danger" : "warning";
  return alertView(planAlert(worst === "export-in-use" ? "failed" : worst, level, rich`${headline}.`));
}

/** `cdk diff` has no values for a new resource, so only its tables show the access that one gets. */
function tablesLink({ loader, context }: PlanController): View {
  const hasTables = [...loader.document.cards.values()].some(({ view }) => view.kind === "tables");
  const link = button(TABLES_TITLE, () => context.navigation.to(".printed-table"), "link");
  return showIf(hasTables, html`<p class="tables-link">${link}</p>`);
}

function previousPlanView(
  plan: PlanController,
  { summary, lines, gone }: NonNullable<Result["sincePrevious"]>,
): View {
  const [old, now] = plan.fileNames();
  const files = old && now && paragraph("", rich`Previous plan: ${code(old)}. New plan: ${code(now)}.`);
  const scope = html`<p class="note">An export, or a link to the report, has only the new plan.</p>`;

  return html`<details class="previous-plan" open>
    <summary><b>${summary.subject} since the previous plan:</b> ${summary.headline}</summary>
    ${files}
    ${lines.map((line) => paragraph("", line))} ${goneView(gone)}
    ${summary.alerts.filter(({ kind }) => kind === "obstacle" || kind === "incomplete").map(alertView)}
    ${showIf(!plan.context.host.compact, scope)}
  </details>`;
}

function goneView({ items, omitted: more }: Truncated<RichText>): View {
  if (items.length <= MAX_UNFOLDED)
    return items.map((line) => paragraph("", rich`No longer planned: ${line}`));

  return html`<details>
    <summary>No longer planned: ${count(items.length + more, "change")}</summary>
    ${items.map((line) => paragraph("", line))} ${omitted(more, "resource")}
  </details>`;
}

function alertView({ kind, level, text, details }: PlanAlert): View {
  return html`<div class="alert" data-kind=${kind} data-level=${level}>
    <p>${richText(text)}</p>
    ${showIf(details.length > 0, html`<ul>${details.map((line) => html`<li>${breakableText(line)}</li>`)}</ul>`)}
  </div>`;
}

function stacksView(plan: PlanController, { stacks, contents }: DocumentOverview): View {
  const rankOf = ({ view }: LoadedCard) => CARD_KINDS.indexOf(view.kind);
  const cards = [...plan.loader.document.cards.values()].sort((a, b) => rankOf(a) - rankOf(b));
  const byStack = groupBy(cards, ({ view }) => view.stack);

  return stacks.map(({ title, stack, headline }, index) => {
    const heading =
      stack &&
      html`<header class="stack-heading">
      <h2>${richText(title)}</h2>
      <p>${headline}${showIf(!stack.isUnchanged, html` · <span data-risk=${stack.risk.worst}>${stack.risk.label}</span>`)}</p>
    </header>`;
    const ofStack = byStack.get(index) ?? [];
    const hasCauses = ofStack.some(({ view }) => view.kind === "cause");
    const sections = contents[index];
    return html`${heading} ${guard([sections, hasCauses], () => sections && contentsView(plan, sections, hasCauses))} ${repeat(
      ofStack,
      ({ view }) => view.id,
      (card) => cardView(plan, card),
    )}`;
  });
}
