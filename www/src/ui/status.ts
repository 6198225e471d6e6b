// Progress, failures and stale results.

import { html } from "lit";
import { withPeriod } from "#package/text/strings.js";
import type { Context } from "./context.js";
import { button } from "./fields.js";
import { showIf, type View } from "./text.js";

const FALLBACK = {
  previous: "The rules have an error. This result uses the last valid rules.",
  none: "The rules have an error. This result uses no rules.",
};

export function progressView({ analysis, navigation }: Context): View {
  const [task] = analysis.slowTasks;
  const cancel = () => {
    analysis.cancel();
    void navigation.to("#retry");
  };
  const { totals, losesData } = analysis.progress ?? {};
  const activity = analysis.isLoading ? "Loading…" : task?.label;
  const label = totals
    ? html`<span><b class="early-totals">${totals}.</b> Still looking for risks and causes…</span>`
    : activity;
  const progress = html`<p class="progress ${losesData ? "loses-data" : ""}">
    <progress aria-label="Progress"></progress> ${label} ${button("Cancel", cancel)}
  </p>`;
  return html`<div aria-live="polite">${task && progress}</div>`;
}

export function failureView({ host, analysis, navigation }: Context): View {
  if (analysis.failure === undefined) return null;

  const { message, missingFile } = analysis.failure;
  const retry = () => {
    analysis.schedule();
    void navigation.to("[data-region]");
  };
  const again = html`<button class="small" id="retry" @click=${retry}>Retry</button>`;
  const forOwner = `If this is your site: deploy ${missingFile} next to element.js, and allow it in script-src.`;
  const next =
    missingFile === undefined ? showIf(!analysis.isSaved, again) : showIf(!host.ownsPage, forOwner);
  return html`<p class="failure callout destroy" role="alert">${message} ${next}</p>`;
}

export const inputErrorView = (message: string): View =>
  html`<p class="failure callout destroy" role="alert">Invalid input: ${withPeriod(message)}</p>`;

export function stalenessView({ analysis: { result, isStale } }: Context): View {
  const fallback = result?.fallbackRules;
  const text = fallback ? FALLBACK[fallback] : "This result is for the previous input.";
  return showIf(
    isStale || fallback !== undefined,
    html`<p class="staleness" data-rules=${fallback ?? "current"}>${text}</p>`,
  );
}
