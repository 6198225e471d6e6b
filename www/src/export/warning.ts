// Tells a user who has a `diff` what the generated module would lose.

import { html } from "lit";
import type { Forecast } from "#package/codegen/forecast.js";
import { inferredTypeText } from "#package/codegen/package/inferred-type.js";
import { fromMarkup } from "#package/view/rich-text.js";
import { richText, type View } from "../ui/text.js";

const REPLACES_DIFF =
  "This replaces your `diff`. Carry over every key that forces a replacement, each condition, and `deleteBeforeReplace`.";

const CREATES_FIRST =
  "A replacement creates the new resource first, so if its name must be unique, give that key the rule `unique`.";

const ERASES_OUTPUTS =
  "If the service returns a value only once, such as an API key, `update` and `read` must copy it from the old state, or it is lost.";

/** The one warning above the code. */
export function moduleWarning(forecast: Forecast | undefined): View {
  const risks: string[] = [];
  // The table can show a replacement for an inferred type, which the code would then miss.
  if (forecast?.inferredType) risks.push(inferredTypeText(forecast.inferredType));
  if (forecast?.createsFirst) risks.push(CREATES_FIRST);
  if (forecast?.hasOutputs) risks.push(ERASES_OUTPUTS);

  return html`<div class="forecast">
    <p class="warning change">
      <b>${richText(fromMarkup(REPLACES_DIFF))}</b> ${richText(fromMarkup(risks.join(" ")))}
    </p>
  </div>`;
}
