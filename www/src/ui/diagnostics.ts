import { html } from "lit";
import type { Input } from "whyreplace";
import { groupBy } from "#package/text/collections.js";
import { capitalize, textFor } from "#package/text/strings.js";
import { bySeverity, diagnosticPosition } from "#package/view/diagnostics.js";
import type { Excerpt } from "../report/excerpt.js";
import type { Problem } from "../report/types.js";
import { region } from "./fields.js";
import { count, message, omitted, showIf, userText, type View } from "./text.js";

const MAX_GROUPS = 100;
const MAX_REPEATS = 500;
/** Fewer similar messages take no more room than their group would. */
const MIN_GROUP_SIZE = 3;
const SEVERITY = { error: "Error", warning: "Warning", note: "Note" };

type ProblemGroup = [Problem, ...Problem[]];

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

/** Messages are similar if they differ only in names and numbers. */
const similarityKey = ({ severity, code, message }: Problem): string =>
  `${severity} ${code} ${message.replace(/`[^`]*`|\d+/g, "")}`;

/** The diagnostics that are not shown at an input field. `isOfDiff` says that the input is a line diff. */
export function notesView(label: string, problems: readonly Problem[], isOfDiff = false): View {
  const groups = [...groupBy(bySeverity(problems), similarityKey).values()].flatMap((group) =>
    group.length < MIN_GROUP_SIZE ? group.map((problem): ProblemGroup => [problem]) : [group],
  );
  const list = html`<ul>${groups.slice(0, MAX_GROUPS).map((group) => groupView(group, isOfDiff))}</ul>`;
  const rest = omitted(groups.slice(MAX_GROUPS).flat().length, "message");
  return showIf(problems.length > 0, region(label, "notes", [list, rest]));
}

function groupView([first, ...others]: ProblemGroup, isOfDiff: boolean): View {
  const { severity, code } = first;
  const repeats = html`<details>
    <summary>${count(others.length, `more ${severity}`)} like this</summary>
    <ul>${others.slice(0, MAX_REPEATS).map((problem) => html`<li>${problemText(problem, isOfDiff, first.notes)}</li>`)}</ul>
    ${omitted(others.length - MAX_REPEATS, "message")}
  </details>`;
  return html`<li data-severity=${severity} data-code=${code}>
    <span class="badge severity">${textFor(SEVERITY, severity)}</span>
    ${problemText(first, isOfDiff)} ${showIf(others.length > 0, repeats)}
  </li>`;
}

function problemText(problem: Problem, isOfDiff: boolean, shownNotes: readonly string[] = []): View {
  const { document, source, notes } = problem;
  const place = html`${userText(source ?? textFor(INPUT_NAME, document))}${diagnosticPosition(problem)}: `;
  // Omit the place from the note on a line diff: it would say Old, although the diff holds both sides.
  const describesDiff = isOfDiff && problem.code === "excerpt";
  const text = describesDiff ? message(`${capitalize(problem.message)}.`) : [place, message(problem.message)];
  return html`${text}
    ${notes.filter((text) => !shownNotes.includes(text)).map(note)}`;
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
