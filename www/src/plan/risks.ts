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
  text.map((part) => {
    if (typeof part === "string" || part.resource === undefined) return richText([part]);

    const { code, resource } = part;
    return button(html`<code dir="auto">${breakableAtDots(code)}</code>`, () => plan.goTo(resource), "link");
  });
