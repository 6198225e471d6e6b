// The risks below a plan's title, with links to the rows of their resources.

import { html } from "lit";
import type { RiskListView } from "#package/view/document/types.js";
import type { RichText } from "#package/view/types.js";
import { button } from "../ui/fields.js";
import type { View } from "../ui/text.js";
import { breakableAtDots, omitted, richText, showIf, userText } from "../ui/text.js";
import type { PlanController } from "./controller.js";

export function atRiskView(plan: PlanController, { atRisk }: RiskListView): View {
  const links = atRisk.items.map(
    ({ id, name }) => html`${button(userText(name), () => plan.goTo(id), "link")} `,
  );
  return showIf(
    links.length > 0,
    html`<p class="at-risk"><small>At risk:</small> ${links} ${omitted(atRisk.omitted, "resource")}</p>`,
  );
}

export function otherRisksView(plan: PlanController, { lines }: RiskListView): View {
  const items = lines.map(({ kind, text }) => html`<li data-kind=${kind}>${linkedText(plan, text)}</li>`);
  return showIf(items.length > 0, html`<ul class="risks" aria-label="Risks">${items}</ul>`);
}

const linkedText = (plan: PlanController, text: RichText): View =>
  text.map((part) =>
    typeof part === "string" || part.resource === undefined
      ? richText([part])
      : inlineLink(plan, part.code, part.resource),
  );

/** A button cannot wrap within a sentence, and an `href` would refer to the host page. */
function inlineLink(plan: PlanController, name: string, id: number): View {
  const go = () => plan.goTo(id);
  const onKey = (event: KeyboardEvent) => {
    if (event.key !== "Enter") return;
    // The key would otherwise go on to toggle the row that gets the focus.
    event.preventDefault();
    void go();
  };
  return html`<code class="link" role="link" tabindex="0" dir="auto" @click=${go} @keydown=${onKey}>${breakableAtDots(name)}</code>`;
}
