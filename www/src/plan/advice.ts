// A fix, with its steps and code.

import { html } from "lit";
import type { Snippet } from "whyreplace";
import { textFor } from "#package/text/strings.js";
import { adviceLabel } from "#package/view/captions.js";
import type { ResourceLink } from "#package/view/document/types.js";
import type { AdviceView } from "#package/view/types.js";
import { copyWithToast } from "../ui/clipboard.js";
import type { Context } from "../ui/context.js";
import { button } from "../ui/fields.js";
import type { View } from "../ui/text.js";
import { code, numberedList, richText, screenReaderText, showIf, userText } from "../ui/text.js";
import type { PlanController } from "./controller.js";

const LANGUAGE: Record<Snippet["language"], string> = {
  hcl: "HCL",
  shell: "Shell",
  typescript: "TypeScript",
  python: "Python",
  yaml: "YAML",
  json: "JSON",
};

export function adviceView(context: Context, advice: AdviceView): View {
  const { kind, text, steps, snippets } = advice;
  return html`<div class="fix" data-kind=${kind}>
    <p><b>${richText(adviceLabel(advice))}:</b> ${richText(text)}</p>
    ${numberedList(steps)}
    ${snippets.map((snippet) => snippetView(context, snippet, snippets.length > 1))}
  </div>`;
}

/** Leads from the advice to correct a dynamic provider's `diff` to the table that generates one. */
export function faultyDiffView(plan: PlanController, resource: ResourceLink | null): View {
  if (resource === null || plan.context.host.readonly) return null;

  return html`<p class="faulty-diff">
    ${button("Open as Old and New", () => plan.openAsPair(resource.id))}
    <span class="note">Generate ${code("diff()")} from the state and inputs of ${code(resource.name)}.</span>
  </p>`;
}

function snippetView(context: Context, { language, code: text }: Snippet, namesLanguage: boolean): View {
  const name = textFor(LANGUAGE, language);
  return html`<div class="snippet">
    ${showIf(namesLanguage, html`<small>${name}</small>`)}
    <pre tabindex="0" aria-label=${name}><code>${userText(text)}</code></pre>
    <button class="small" @click=${() => copyWithToast(context, text)}>Copy${screenReaderText(` ${name} code`)}</button>
  </div>`;
}
