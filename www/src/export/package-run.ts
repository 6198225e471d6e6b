// Says what the exported call of `diff` returned for the two documents.

import { html } from "lit";
import type { PackageRun } from "#package/codegen/package/export.js";
import { code, enumerate, fromMarkup, rich } from "#package/view/rich-text.js";
import { richText, showIf, type View } from "../ui/text.js";
import { TONE } from "../ui/tone.js";

export function runView({ result, unlike }: PackageRun): View {
  return html`<div class="forecast">
    ${result && resultView(result)}
    ${unlike && html`<p class="warning change" data-result="unlike">${richText(fromMarkup(unlike))}</p>`}
  </div>`;
}

function resultView({ action, changedKeys, replaces, unrepaired }: NonNullable<PackageRun["result"]>): View {
  const keys = action === "replace" ? replaces : changedKeys;
  const outcome = keys.length > 0 ? rich`${action} (${enumerate(keys, code)}).` : [`${action}.`];
  const are = unrepaired.length === 1 ? "is" : "are";
  const listed = rich`Only an edit replaces, so ${enumerate(unrepaired, code)} ${are} listed in ${code("unrepaired")}.`;

  return html`<p class="result ${TONE[action]}" data-result="call">
    On these documents: <b>${richText(outcome)}</b> ${showIf(unrepaired.length > 0, richText(listed))}
  </p>`;
}
