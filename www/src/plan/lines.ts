// The changed lines of a row, as the terminal prints them.

import { html } from "lit";
import { contextCaptions, diagnosisCaption, forcingCaption } from "#package/view/captions.js";
import type { LinkView } from "#package/view/document/types.js";
import type { AttributeView } from "#package/view/types.js";
import { contextView, valueText } from "../table/value.js";
import type { View } from "../ui/text.js";
import { breakableAtDots, code, richText, userText } from "../ui/text.js";

export const changedLines = (lines: readonly AttributeView[]): View =>
  lines.map((line, index) => changedLine(line, lines[index + 1]));

function changedLine(line: AttributeView, next: AttributeView | undefined): View {
  const { path, symbol, note, sentence, forcesReplacement } = line;
  if (sentence) return sentenceLine(symbol, sentence);

  const isValueless = !(line.old ?? line.new ?? line.lines ?? line.summary);
  const diagnosis = diagnosisCaption(line).replace("->", "→");
  const marks = [
    forcingMark(line),
    diagnosis && html` <span class="badge diagnosis" part="badge">${diagnosis}</span>`,
  ];

  return html`<div class="line" part="row" data-symbol=${symbol} ?data-valueless=${isValueless} ?data-forces=${forcesReplacement}>
    <code class="line-path" dir="auto">${symbol} ${breakableAtDots(path || "(entire value)")}</code>
    ${line.lines ? html`${marks}<div class="block">${valueText(line)}</div>` : [valueText(line), marks]}
    ${note.length > 0 ? html`<small class="context">${richText(note)}</small>` : null}
    ${contextCaptions(line, next).map(contextView)}
  </div>`;
}

function sentenceLine(symbol: AttributeView["symbol"], sentence: readonly string[]): View {
  return html`<div class="line sentence" part="row" data-symbol=${symbol}>
    ${sentence.map((clause, index) => html`<code class="value" dir="auto">${index === 0 ? `${symbol} ` : ""}${userText(clause)}</code>`)}
  </div>`;
}

export function linkLine(link: LinkView): View {
  const { via, source, forcesReplacement } = link;
  return html`<div class="line dependency" ?data-forces=${forcesReplacement}>
    <code class="line-path" dir="auto">↳ ${userText(via)}</code>
    <small>${via === "" ? "depends on" : "from"}</small> ${code(source)}${forcingMark(link)}
  </div>`;
}

const forcingMark = (line: AttributeView | LinkView): View =>
  line.forcesReplacement ? html` <span class="forcing">${forcingCaption(line)}</span>` : null;
