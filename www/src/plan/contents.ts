// The contents of a long plan: one line for each section, with a link to the resources of each type.

import { html } from "lit";
import type { ContentsLine, ContentsView } from "#package/view/document/types.js";
import type { View } from "../ui/text.js";
import { breakableAtDots, number, omitted, showIf, userText } from "../ui/text.js";
import type { PlanController } from "./controller.js";

/** It starts closed if there are causes, so that they stay on the first screen. */
export function contentsView(plan: PlanController, contents: ContentsView, hasCauses: boolean): View {
  const { items } = contents;
  return html`<details class="plan-card contents" ?open=${!hasCauses}>
    <summary>Contents</summary>
    <dl>${items.map((section) => sectionLine(plan, section, items.length === 1))}</dl>
    ${omitted(contents.omitted, "section")}
  </details>`;
}

function sectionLine(plan: PlanController, { name, totals, types }: ContentsLine, isOnly: boolean): View {
  const all = types.flatMap(({ ids }) => ids);
  const topLevel = isOnly ? "By type" : "Top level";
  const links = types.map(
    ({ label, ids }) =>
      html`<button class="plain" @click=${() => plan.scrollToFirst(ids)}>${userText(label)}${showIf(ids.length > 1, html` <b>×${number(ids.length)}</b>`)}</button>`,
  );

  return html`<div>
    <dt><button class="link" @click=${() => plan.scrollToFirst(all)}>${name === "" ? topLevel : html`<code>${breakableAtDots(name)}</code>`}</button></dt>
    <dd class="note">${totals}</dd>
    <dd class="types">${links}</dd>
  </div>`;
}
