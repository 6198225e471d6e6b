// Tells a user who has a `diff` how to keep it, and what the whole module would lose.

import { html } from "lit";
import type { Forecast } from "#package/codegen/forecast.js";
import { code, enumerate, fromMarkup, rich } from "#package/view/rich-text.js";
import type { RichText } from "#package/view/types.js";
import type { ExportedFunction } from "../report/types.js";
import { richText, showIf, type View } from "../ui/text.js";
import { costsView, remediesOf, toneOf } from "./forecast.js";

const REPLACES_DIFF =
  "This replaces your `diff`. Carry over every key that forces a replacement, each condition, and `deleteBeforeReplace`.";

const CREATES_FIRST =
  "A replacement creates the new resource first, so set `deleteBeforeReplace` if its name must be unique.";

const ERASES_OUTPUTS =
  "If the service returns a value only once, such as an API key, `update` and `read` must copy it from the old state, or it is lost.";

/** The table can show a replacement for an inferred type, which the code would then miss. */
const unusedTypeText = (type: string): string =>
  `The code does not assume \`${type}\`. Only keys that you mark force replacement.`;

/** The one warning above the whole module. */
export function moduleWarning(forecast: Forecast | undefined): View {
  const risks: string[] = [];
  if (forecast?.inferredType) risks.push(unusedTypeText(forecast.inferredType));
  if (forecast?.createsFirst) risks.push(CREATES_FIRST);
  if (forecast?.hasOutputs) risks.push(ERASES_OUTPUTS);

  return html`<div class="forecast">
    <p class="warning change">
      <b>${richText(fromMarkup(REPLACES_DIFF))}</b> ${richText(fromMarkup(risks.join(" ")))}
    </p>
  </div>`;
}

/** `normalizable` has the paths of the rows that offer "Normalize". */
export function shortFunctionView(
  { call, condition }: ExportedFunction,
  forecast: Forecast | undefined,
  normalizable: readonly string[],
): View {
  const usage = rich`Keep your ${code("diff")}, and make this its first line: ${code(call)}`;
  const caveat = rich`${code("olds")} then has the inputs' form. Check each condition on an old value, such as ${code(condition)}.`;

  return html`<div class="forecast">
    <p class="result calm" data-result="usage"><b>${richText(usage)}</b></p>
    <p class="caveat">${richText(caveat)}</p>
    ${forecast && remainderView(forecast, normalizable)}
  </div>`;
}

/** The differences that the short function leaves to the user. */
function remainderView(forecast: Forecast, normalizable: readonly string[]): View {
  const { recurring, hasOutputs, hasUnreturned } = forecast;
  const change = rich`It still sees a change in ${enumerate(recurring.changed, code)}.`;
  const result = html`<p class="result ${toneOf(recurring)}" data-result="remaining"><b>${richText(change)}</b></p>`;

  const tasks: RichText[] = remediesOf(recurring, normalizable);
  if (hasOutputs) tasks.push(fromMarkup("Your `diff` must skip keys that only Old has."));
  if (hasUnreturned)
    tasks.push(fromMarkup("Return the inputs that Old lacks from `create`, `update` and `read`."));

  return html`${showIf(recurring.changed.length > 0, result)} ${costsView("Remaining steps", tasks)}`;
}
