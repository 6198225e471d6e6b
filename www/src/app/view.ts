// The layout of the element.

import { html } from "lit";
import { hasInput } from "../engine/inputs.js";
import { isEmpty } from "../engine/source.js";
import type { Example } from "../examples/examples.js";
import { emptyView, examplesMenu } from "../examples/view.js";
import { exportView } from "../export/view.js";
import { rulesView } from "../input/rules.js";
import { inputView } from "../input/view.js";
import { pairView } from "../pair/view.js";
import { planView } from "../plan/view.js";
import { type Problem, SIDES } from "../report/types.js";
import { shareView } from "../share/view.js";
import { INPUT_NAME, notesView } from "../ui/diagnostics.js";
import { filePicker } from "../ui/fields.js";
import { failureView, progressView, stalenessView } from "../ui/status.js";
import { showIf, type View } from "../ui/text.js";
import { showHelp, showShareDialog } from "./commands.js";
import type { App } from "./features.js";

export function appView(app: App, examples: readonly Example[]): View {
  const { host, analysis, input } = app;
  const load = (example: Example) => input.reset(example.inputs, example);
  const isEditable = !host.readonly;
  return html`${showIf(isEditable, toolbar(app, examplesMenu(examples, load)))}
    ${progressView(app)} ${shareView(app.share)} ${showIf(isEditable, inputView(input))}
    ${input.example && html`<p class="example"><b>Example</b> ${input.example.name}. Paste your own input anywhere.</p>`}
    ${failureView(app)} ${hasInput(host) ? resultView(app) : showIf(isEditable, emptyView(examples, load))}
    ${showIf(isEditable && !analysis.isSaved, rulesView(input))} ${app.announcer.render()}`;
}

function toolbar(app: App, menu: View): View {
  const { host, analysis, input, rules } = app;
  const clear = () => {
    input.reset();
    input.focusField("old");
  };
  const undo = html`<button class="small" aria-label="Undo rule change" title="Undo rule change"
    aria-disabled=${!rules.history.canUndo} @click=${() => rules.step("undo")}>Undo</button>`;
  const share = html`<button class="small" ?disabled=${!analysis.isCurrent} @click=${() => showShareDialog(app)}>Share…</button>`;
  return html`<div class="bar toolbar">
    ${menu} ${filePicker("open-files", "Plans or documents", "Open…", (files) => input.openFiles(files))}
    <button class="small" @click=${clear}>Clear</button>
    <span class="gap"></span>
    ${showIf(!analysis.isSaved, undo)} ${showIf(host.shareBase !== undefined, share)}
    <button class="small shortcuts" @click=${() => showHelp(app)}>Shortcuts</button>
  </div>`;
}

function resultView(app: App): View {
  const { result, problems, isStale } = app.analysis;
  const notes = problems.filter((problem) => !isShownAtInput(app, problem));
  const waiting = waitingMessage(app);
  if (waiting !== undefined || result === undefined) {
    return [waiting && html`<p class="waiting">${waiting}</p>`, notesView("Messages", notes)];
  }
  const { plan, pair, detail } = result;
  // The errors and warnings of a plan qualify its headline, so they come before the resources.
  // The summary already has an alert for a fragment.
  const isUrgent = ({ severity, code }: Problem) =>
    plan !== null && severity !== "note" && code !== "plan-fragment";
  const others = notes.filter((problem) => !isUrgent(problem));
  return html`${stalenessView(app)}
    <div class=${isStale ? "stale" : ""}>
      ${plan && planView(app.plan, app.rules, { ...result, plan }, notesView("Warnings", notes.filter(isUrgent)))}
      ${pair && detail && pairView(app.rules, app.exports, pair, detail)}
    </div>
    ${notesView("Messages", others)} ${exportView(app.exports)}`;
}

function isShownAtInput({ host, analysis }: App, problem: Problem): boolean {
  if (host.readonly || analysis.isSaved || (problem.document === "plan" && analysis.isCurrent)) return false;
  return problem.severity === "error" && problem === analysis.errorIn(problem.document);
}

/** The reason that two documents have no result yet. */
function waitingMessage({ host, analysis, input }: App): string | undefined {
  if (input.isPlan || analysis.isSaved) return undefined;
  const missing = SIDES.find((side) => isEmpty(host[side]));
  if (missing === undefined && analysis.result !== undefined) return undefined;
  const invalid = SIDES.find((side) => input.errorAt(side));
  return invalid
    ? `Fix the error in ${INPUT_NAME[invalid]}.`
    : missing && `Waiting for ${INPUT_NAME[missing]}.`;
}
