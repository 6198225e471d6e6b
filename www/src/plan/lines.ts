// The changed lines of a row, as the terminal prints them.

import { html, nothing } from "lit";
import type { Action } from "whyreplace";
import { contextCaptions, diagnosisCaption, forcingCaption } from "#package/view/captions.js";
import type { LinkView } from "#package/view/document/types.js";
import type { AttributeView } from "#package/view/types.js";
import { spanText } from "#package/view/values/display.js";
import { contextView, valueText } from "../table/value.js";
import type { View } from "../ui/text.js";
import { breakableAtDots, code, compact, listView, richText, userText } from "../ui/text.js";

/** The characters that fit on one line beside the address. */
const NARROW_WIDTH = 66;

const CHANGE: Partial<Record<AttributeView["symbol"], string>> = { "+": "added", "-": "removed" };

/** Every value of such a resource is new or old, so marking them would single out none. */
const WHOLE_ACTION: Partial<Record<AttributeView["symbol"], readonly Action[]>> = {
  "+": ["create", "import", "read"],
  "-": ["delete", "forget"],
};

/** Whether a line spans its row, instead of wrapping beside the address. */
export function needsFullWidth({ path, lines, sentence, old, new: now }: AttributeView): boolean {
  if (lines !== null) return true;

  // A new value can start a line of its own, so each value only has to fit beside the path.
  const texts = sentence ?? [old, now].map((value) => path + spanText(value?.spans ?? []));
  return texts.some(({ length }) => length > NARROW_WIDTH);
}

/** `action` is that of the lines' resource. */
export const changedLines = (lines: readonly AttributeView[], action: Action): View =>
  listView(lines, (line, index) => changedLine(line, lines[index + 1], action));

function changedLine(line: AttributeView, next: AttributeView | undefined, action: Action): View {
  const { path, symbol, note, sentence, forcesReplacement } = line;
  if (sentence) return sentenceLine(symbol, sentence);

  const change = WHOLE_ACTION[symbol]?.includes(action) ? undefined : CHANGE[symbol];
  const isValueless = !(line.old ?? line.new ?? line.lines ?? line.summary);
  const diagnosis = diagnosisCaption(line).replace("->", "→");
  const marks = [
    line.security && change && html` ${changeWord(change)}`,
    forcingMark(line),
    diagnosis && html` <span class="badge diagnosis" part="badge">${diagnosis}</span>`,
  ].filter(Boolean);

  return html`<div class="line" part="row" data-symbol=${symbol} data-change=${change ?? nothing}
      ?data-valueless=${isValueless} ?data-forces=${forcesReplacement} ?data-security=${line.security !== undefined}>
    <code class="line-path" dir="auto">${symbol} ${breakableAtDots(path || "(entire value)")}</code>
    ${line.lines ? html`${marks}<div class="block">${valueText(line)}</div>` : compact([valueText(line), ...marks])}
    ${note.length > 0 ? html`<small class="context">${richText(note)}</small>` : null}
    ${contextCaptions(line, next).map(contextView)}
  </div>`;
}

/** A revoked grant has the same words as a new one, so a sign alone is too easy to miss. */
function sentenceLine(symbol: AttributeView["symbol"], [first = "", ...others]: readonly string[]): View {
  const change = CHANGE[symbol];
  return html`<div class="line sentence" part="row" data-symbol=${symbol} data-change=${change ?? nothing}>
    <code class="value" dir="auto">${symbol} ${change && html`${changeWord(change)} `}${userText(first)}</code>
    ${others.map((clause) => html`<code class="value" dir="auto">${userText(clause)}</code>`)}
  </div>`;
}

const changeWord = (change: string): View => html`<b class="change-word">${change}</b>`;

export function linkLine(link: LinkView): View {
  const { via, source, forcesReplacement } = link;
  return html`<div class="line dependency" ?data-forces=${forcesReplacement}>
    <code class="line-path" dir="auto">↳ ${userText(via)}</code>
    <small>${via === "" ? "depends on" : "from"}</small> ${code(source)}${forcingMark(link)}
  </div>`;
}

const forcingMark = (line: AttributeView | LinkView): View =>
  line.forcesReplacement ? html` <span class="forcing">${forcingCaption(line)}</span>` : null;
