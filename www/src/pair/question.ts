// The one question about the keys that only Old has: did the user remove them, or does the service set them?

import { html } from "lit";
import { live } from "lit/directives/live.js";
import { repeat } from "lit/directives/repeat.js";
import { segmentsOf } from "#package/text/path-syntax.js";
import { onlyInOldText } from "#package/view/pair/open-keys.js";
import type { QuestionKey } from "../report/types.js";
import type { RuleEditor } from "../rules/controller.js";
import { stableCheckbox } from "../rules/mutability.js";
import { region } from "../ui/fields.js";
import { breakable, code, count, showIf, userText, type View } from "../ui/text.js";
import { isInWrapper, withoutWrapper, wrapperOf } from "../ui/wrapper.js";
import { collapsedIfAnswered, type QuestionDisplay, UNNOTICED } from "./answered.js";

/** Further keys are collapsed, so that the rows of the edited keys stay in view. */
const MAX_KEYS = 6;

export function questionView(rules: RuleEditor, keys: readonly QuestionKey[]): View {
  if (keys.length === 0) return null;

  const { host, analysis } = rules.context;
  const isInteractive = !host.readonly && !analysis.isSaved;
  const wrapper = wrapperOf(rules.context);
  const prefix = keys.every(({ pattern }) => isInWrapper(pattern, wrapper)) ? wrapper : "";
  const list = (some: readonly QuestionKey[]) =>
    html`<ul>${repeat(
      some,
      ({ pattern }) => pattern,
      (key) => keyView(rules, key, keys, { isInteractive, prefix }),
    )}</ul>`;

  const shown = keys.length > MAX_KEYS + 1 ? MAX_KEYS : keys.length;
  const rest = keys.slice(shown);
  const content = html`<div class="asking">
      <p><b id="only-in-old">${onlyInOldText(keys.length)}.</b> ${hint(rules, keys, isInteractive)}</p>
      ${showIf(isInteractive, answers(rules, keys))}
    </div>
    ${list(keys.slice(0, shown))}
    ${showIf(rest.length > 0, html`<details><summary>${count(rest.length, "more key")}</summary>${list(rest)}</details>`)}
    ${showIf(isInteractive, stableKeys(rules, keys))}`;
  return region(
    "Keys only in Old",
    "question",
    collapsedIfAnswered(rules.context, keys, content, { isInteractive, prefix }),
  );
}

function hint({ context }: RuleEditor, keys: readonly QuestionKey[], isInteractive: boolean): string {
  if (keys.some(({ isComputed }) => isComputed))
    return `Checked keys are not compared while New omits them. ${UNNOTICED}`;
  if (context.host.oldIs === "inputs") return `${keys.length === 1 ? "It counts" : "They count"} as removed.`;
  if (isInteractive)
    return keys.length === 1 ? "Check it if the service sets it." : "Check those that the service sets.";
  return `The service may have set ${keys.length === 1 ? "it" : "them"}.`;
}

/** A provider can promise that an update keeps a top-level value that the service sets. */
function stableKeys(rules: RuleEditor, keys: readonly QuestionKey[]): View {
  const { host, analysis } = rules.context;
  const outputs = keys.filter(({ isComputed, pattern }) => isComputed && segmentsOf(pattern).length === 1);
  if (outputs.length === 0 || host.compact || !analysis.result?.pair?.isCustom) return null;

  const items = outputs.map(({ pattern }) => html`<li>${stableCheckbox(rules, pattern, code(pattern))}</li>`);
  return html`<details class="key-details">
    <summary class="disclosure">Mark the keys that an update never changes</summary> <ul>${items}</ul>
  </details>`;
}

/** Makes exactly the keys in `checked` computed. */
async function setComputed(
  rules: RuleEditor,
  all: readonly QuestionKey[],
  checked: readonly QuestionKey[],
): Promise<void> {
  const { host } = rules.context;
  const unchecked = all.filter((key) => !checked.includes(key));

  // With "Old is state", keys are computed without a rule. Rules have to take over, so that one key can be unchecked.
  const endsState = host.oldIs === "state" && unchecked.some(({ isComputed }) => isComputed);
  await rules.edit({
    computed: checked.filter(({ isComputed }) => endsState || !isComputed),
    notComputed: unchecked.flatMap(({ pattern, paths }) => [pattern, ...paths]),
  });
  if (endsState) host.oldIs = undefined;
}

/** Each button is a toggle, so pressing it again takes the answer back. */
function answers(rules: RuleEditor, keys: readonly QuestionKey[]): View {
  const { host } = rules.context;
  const checked = keys.filter(({ isComputed }) => isComputed);
  const areAllComputed = checked.length === keys.length;
  const areRemoved = host.oldIs === "inputs" && !areAllComputed;

  const toggleRemoved = async () => {
    await setComputed(rules, keys, areAllComputed ? [] : checked);
    host.oldIs = areRemoved ? undefined : "inputs";
  };
  const toggleComputed = async () => {
    await setComputed(rules, keys, areAllComputed ? [] : keys);
    if (host.oldIs === "inputs") host.oldIs = undefined;
  };
  const answer = (label: string, isPressed: boolean, toggle: () => Promise<void>) =>
    html`<button class="small ${isPressed ? "primary" : ""}" aria-pressed=${isPressed}
      ?disabled=${!rules.canEdit} @click=${toggle}>${label}</button>`;

  const them = keys.length === 1 ? "it" : "them";
  const removed = checked.length > 0 && !areAllComputed ? "the rest" : them;
  return html`<div class="answers" role="group" aria-labelledby="only-in-old">
    ${answer(`I removed ${removed}`, areRemoved, toggleRemoved)}${answer(`The service sets ${them}`, areAllComputed, toggleComputed)}
  </div>`;
}

function keyView(
  rules: RuleEditor,
  key: QuestionKey,
  all: readonly QuestionKey[],
  { isInteractive, prefix }: QuestionDisplay,
): View {
  const { pattern, values, forcesReplace, isComputed } = key;
  const toggle = () =>
    setComputed(
      rules,
      all,
      all.filter((each) => (each === key ? !isComputed : each.isComputed)),
    );

  return html`<li class=${forcesReplace ? "destroy replaces-if-removed" : ""} data-open-key=${pattern}><label>
    <input type="checkbox" .checked=${live(isComputed)} ?disabled=${!isInteractive || !rules.canEdit} @change=${toggle}>
    <code class="pattern" dir="auto">${breakable(withoutWrapper(pattern, prefix))}</code>
    <code class="values" dir="auto" title=${values}>${userText(values)}</code>
    ${showIf(forcesReplace, html`<b>replaces if removed</b>`)}
  </label></li>`;
}
