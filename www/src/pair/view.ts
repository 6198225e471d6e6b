// The result for two documents: the verdict, then a row for each differing key.

import { html } from "lit";
import type { OutcomeView } from "#package/view/types.js";
import { EXPORTS, type ExportController } from "../export/controller.js";
import type { PairResult, ResourceDetail } from "../report/types.js";
import type { RulesController } from "../rules/controller.js";
import { differencesView } from "../table/table.js";
import { unlistedKeysView } from "../table/unlisted-keys.js";
import type { Context } from "../ui/context.js";
import { region } from "../ui/fields.js";
import { code, count, paragraph, richText, showIf, userText, type View } from "../ui/text.js";
import { TONE } from "../ui/tone.js";

export function pairView(
  rules: RulesController,
  exports: ExportController,
  pair: PairResult,
  detail: ResourceDetail,
): View {
  const { replaces, stables } = detail.resource.verdict;
  const [strict] = pair.outcomes;
  const verdict = html`<h2>${pair.headline}</h2>
    ${paragraph("explanation", pair.explanation)}
    <dl>
      <dt>Verdict</dt>
      <dd class="outcomes">${pair.outcomes.map((outcome) => outcomeView(rules.context, outcome, replaces))}</dd>
      ${showIf(pair.supportedRules > 0, fixView(rules, exports, pair))}
    </dl>`;
  return html`<div class="detail">
    ${region("Verdict", `verdict pair ${strict && toneOf(strict)}`, verdict, "verdict")}
    ${differencesView(rules, detail, pair.spellings)}
    ${showIf(stables.length > 0, html`<p class="stables">Known before apply: ${userText(stables.join(", "))}</p>`)}
    ${unlistedKeysView(rules.context, detail)}
  </div>`;
}

/** A spurious replacement still destroys the resource, so only the action decides the color. */
const toneOf = ({ action, certainty }: OutcomeView): string =>
  certainty === "possible" ? "open" : TONE[action];

/** Each key that forces a replacement links to its row. */
function outcomeView({ navigation }: Context, outcome: OutcomeView, replaces: readonly string[]): View {
  const keys = outcome.detail.map((part) =>
    typeof part === "string" || !replaces.includes(part.code)
      ? richText([part])
      : html`<button class="link replaces" @click=${() => navigation.toRow(part.code)}>${code(part.code)}</button>`,
  );
  return html`<span class="outcome ${toneOf(outcome)}" data-action=${outcome.action}
    >${outcome.name}: <b>${outcome.text}</b>${showIf(keys.length > 0, html` (${keys})`)}</span> `;
}

function fixView(rules: RulesController, exports: ExportController, pair: PairResult): View {
  const { analysis, navigation } = rules.context;
  const addRules = async () => {
    const { version } = analysis;
    const suggestions = await analysis.query("suggestions").catch(() => []);
    if (version !== analysis.version) return;
    await rules.edit({ suggestions });
    await navigation.to(".verdict");
  };
  const copyButtons = (["typescript", "python", "rules"] as const).map(
    (kind) =>
      html`<button class="small" @click=${() => exports.copy(kind, true)}>Copy ${EXPORTS[kind].name}</button>`,
  );
  const addButton = html`<button class="small accept" @click=${addRules}>Add ${count(pair.supportedRules, "rule")}</button>`;
  return html`<dt>Fix</dt>
    <dd class="remedy">
      <span>${pair.fix.length > 0 ? richText(pair.fix) : "Normalize both sides."}</span>
      ${showIf(rules.canEdit, [copyButtons, addButton])}
    </dd>`;
}
