import { html } from "lit";
import type { Input } from "whyreplace";
import { textFor } from "#package/text/strings.js";
import { bySeverity, diagnosticPosition } from "#package/view/diagnostics.js";
import type { Excerpt } from "../report/excerpt.js";
import type { Problem } from "../report/types.js";
import { region } from "./fields.js";
import { message, omitted, showIf, userText, type View } from "./text.js";

const MAX_NOTES = 100;
const SEVERITY = { error: "Error", warning: "Warning", note: "Note" };

export const INPUT_NAME: Record<Input, string> = {
  old: "Old",
  new: "New",
  remote: "Live state",
  plan: "Plan",
  rules: "Rules",
  "provider-diff": "Provider Diff response",
  "update-outputs": "Update outputs",
};

export const note = (text: string): View => html`<p class="note">${message(text)}</p>`;

/** The live region for an input's error, with its position and source excerpt. */
export const problemView = (input: Input, problem: Problem | undefined, action?: View): View =>
  html`<div id="${input}-problem" aria-live="polite">${problem && errorView(problem, action)}</div>`;

function errorView(problem: Problem, action?: View): View {
  const start = problem.range?.start;
  return html`<div class="problem callout destroy" data-code=${problem.code}>
    <p>${problem.source && userText(`${problem.source}: `)}${start && html`<strong>Line ${start.line}, column ${start.column}: </strong>`}${message(problem.message)}</p>
    ${problem.excerpt && excerptView(problem.excerpt)}
    ${problem.notes.map(note)} ${action}
  </div>`;
}

/** The diagnostics that are not shown at an input field. */
export function notesView(label: string, problems: readonly Problem[]): View {
  const list = html`<ul>${bySeverity(problems).slice(0, MAX_NOTES).map(noteView)}</ul>`;
  return showIf(
    problems.length > 0,
    region(label, "notes", [list, omitted(problems.length - MAX_NOTES, "message")]),
  );
}

function noteView(problem: Problem): View {
  const { severity, document, source } = problem;
  return html`<li data-severity=${severity} data-code=${problem.code}>
    <span class="badge severity">${textFor(SEVERITY, severity)}</span>
    ${userText(source ?? textFor(INPUT_NAME, document))}${diagnosticPosition(problem)}: ${message(problem.message)}
    ${problem.notes.map(note)}
  </li>`;
}

function excerptView({ lines, caret }: Excerpt): View {
  const width = String(lines.at(-1)?.number ?? 0).length;
  const rows = lines.map(({ number, text }, index) => {
    const label = String(number).padStart(width);
    if (index !== caret.line) return html`<span class="line"><i>${label}</i>${text}\n</span>`;
    // Keeping tabs aligns the caret with its character.
    const indent = text.slice(0, caret.column).replace(/[^\t]/g, " ");
    return html`<span class="line at"><i>${label}</i>${text}\n</span
      ><span class="line caret" aria-hidden="true"><i>${" ".repeat(width)}</i>${indent}^\n</span>`;
  });
  return html`<pre class="excerpt" tabindex="0" aria-label="Source excerpt">${rows}</pre>`;
}
