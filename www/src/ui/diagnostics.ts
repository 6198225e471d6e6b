import { html, nothing, type TemplateResult } from "lit";
import type { Excerpt } from "../report/excerpt.js";
import type { Problem } from "../report/types.js";
import { sentence } from "./text.js";

/** What is wrong in a document: where, in which lines, and how to get there. */
export function problem(
  problem: Problem,
  goTo: (() => void) | undefined,
  copy?: (text: string) => void,
): TemplateResult {
  return html`<div class="problem">
    <p><strong>${place(problem)}</strong>${sentence(problem.message, "")}</p>
    ${around(problem)}
    ${goTo === undefined ? nothing : html`<button class="small" @click=${goTo}>Go to</button>`}
    ${copy === undefined ? nothing : copyButton(problem, copy)}
  </div>`;
}

/** The commands that the notes say to run, one a line. */
function copyButton({ notes }: Problem, copy: (text: string) => void) {
  const commands = notes.flatMap((note) => note.match(/(?<=`)[a-z]+ [^`]+(?=`)/g) ?? []);
  if (commands.length === 0) return nothing;
  const what = commands.length === 1 ? "command" : "commands";
  return html`<button class="small" @click=${() => copy(commands.join("\n"))}>Copy the ${what}</button>`;
}

/** What is wrong in a part of a document that was read all the same: in a line that opens. */
export function partlyRead(problem: Problem): TemplateResult {
  return html`<details class="problem">
    <summary><strong>${place(problem)}</strong>${sentence(problem.message, "")}</summary>
    ${around(problem)}
  </details>`;
}

/** The lines around it, and what can be done. */
const around = ({ excerpt, notes }: Problem) =>
  html`${excerpt === null ? nothing : lines(excerpt)} ${notes.map((note) => html`<p class="note">${sentence(note, "")}</p>`)}`;

/** Where a problem stands, as a beginning of a sentence. */
export function place({ range }: Problem): string {
  return range === null ? "" : `Line ${range.start.line}, column ${range.start.column}: `;
}

function lines({ lines, caret }: Excerpt): TemplateResult {
  const width = String(lines.at(-1)?.number ?? 0).length;
  const rows = lines.map(({ number, text }, index) => {
    const label = String(number).padStart(width);
    if (index !== caret.line) return html`<span class="line"><i>${label}</i>${text}\n</span>`;
    // Tabs stay tabs, so that the caret stands where the character does.
    const indent = text.slice(0, caret.column).replace(/[^\t]/g, " ");
    return html`<span class="line at"><i>${label}</i>${text}\n</span
      ><span class="line caret" aria-hidden="true"><i>${" ".repeat(width)}</i>${indent}^\n</span>`;
  });
  return html`<pre class="excerpt" tabindex="0" aria-label="The lines around it">${rows}</pre>`;
}
