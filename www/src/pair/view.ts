// The result for two documents: the verdict, then a row for each differing key.

import { html } from "lit";
import type { OutcomeView } from "#package/view/types.js";
import type { ExportController } from "../export/controller.js";
import type { PairResult, ResourceDetail } from "../report/types.js";
import type { RulesController } from "../rules/controller.js";
import { differencesView } from "../table/table.js";
import { unlistedKeysView } from "../table/unlisted-keys.js";
import type { Context } from "../ui/context.js";
import { button, region } from "../ui/fields.js";
import { code, paragraph, richText, showIf, userText, type View } from "../ui/text.js";
import { TONE } from "../ui/tone.js";

export function pairView(
  rules: RulesController,
  exports: ExportController,
  pair: PairResult,
  detail: ResourceDetail,
): View {
  const { stables } = detail.resource.verdict;
  const replaces = detail.rows.items.flatMap((row) => (row.forcesReplace ? row.path : []));
  const [strict] = pair.outcomes;
  const style = pair.outcomes.length > 1 ? "small primary" : "small";
  const canGenerate = exports.kinds.includes("typescript") && detail.rows.items.length > 0;
  const verdict = html`<div class="gap">
      <h2>${pair.headline}</h2>
      ${paragraph("explanation", pair.explanation)}
      <p class="remedy">
        ${showIf(pair.fix.length > 0, html`<span><b>Fix:</b> ${richText(pair.fix)}</span>`)}
        ${canGenerate ? button("Generate diff()", () => exports.show("typescript"), style) : null}
      </p>
      ${paragraph("third-outcome note", pair.note)}
    </div>
    <div class="outcomes">${pair.outcomes.map((outcome) => outcomeView(rules.context, outcome, replaces))}</div>`;
  return html`<div class="detail pair">
    ${region("Verdict", `verdict ${strict && toneOf(strict)}`, verdict, "verdict")}
    ${differencesView(rules, detail, pair.spellings)} ${unlistedKeysView(rules.context, detail)}
    ${showIf(stables.length > 0, html`<p class="stables note">Known before apply: ${userText(stables.join(", "))}</p>`)}
  </div>`;
}

/** A spurious replacement still destroys the resource, so only the action decides the color. */
const toneOf = ({ action, certainty }: OutcomeView): string =>
  certainty === "possible" && action !== "replace" ? "open" : TONE[action];

/** Each key that forces a replacement links to its row. */
function outcomeView({ navigation }: Context, outcome: OutcomeView, replaces: readonly string[]): View {
  const keys = outcome.detail.map((part) =>
    typeof part === "string" || !replaces.includes(part.code)
      ? richText([part])
      : button(code(part.code), () => navigation.toRow(part.code), "link replaces"),
  );
  const hasDetail = outcome.action === "replace" || outcome.certainty === "possible";
  return html`<p class="outcome ${toneOf(outcome)}" data-action=${outcome.action}>
    <small>${outcome.name}</small> <b>${outcome.text}</b> ${showIf(hasDetail, html`<small>${keys}</small>`)}
  </p>`;
}
