// Says what the exported call of `diff` returned for the two documents.

import { html } from "lit";
import type { PackageCall, PackageRun } from "#package/codegen/package/export.js";
import { code, enumerate, fromMarkup, rich } from "#package/view/rich-text.js";
import { richText, showIf, type View } from "../ui/text.js";
import { TONE } from "../ui/tone.js";

const ROLES = { inputs: "the last inputs", response: "the response" };

export function runView({ calls, unlike }: PackageRun): View {
  return html`<div class="forecast">
    ${calls.map(callView)}
    ${unlike && html`<p class="warning change" data-result="unlike">${richText(fromMarkup(unlike))}</p>`}
  </div>`;
}

function callView({ role, action, changedKeys, replaces, unrepaired }: PackageCall): View {
  const keys = action === "replace" ? replaces : changedKeys;
  const outcome = keys.length > 0 ? rich`${action} (${enumerate(keys, code)}).` : [`${action}.`];
  const are = unrepaired.length === 1 ? "is" : "are";
  const listed = rich`${enumerate(unrepaired, code)} ${are} in ${code("unrepaired")}, because only an edit replaces.`;

  return html`<p class="result ${TONE[action]}" data-result="call">
    With Old as ${ROLES[role]}: <b>${richText(outcome)}</b> ${showIf(unrepaired.length > 0, richText(listed))}
  </p>`;
}
