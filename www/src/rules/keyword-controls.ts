// The menus and the checkbox of an open row. Each changes only the keywords that it offers.

import { html } from "lit";
import { live } from "lit/directives/live.js";
import type { Family, WordDescription } from "whyreplace";
import { describeKeyword, KEYWORDS } from "../engine/keywords.js";
import type { KeywordEdit } from "../engine/rule-edits.js";
import { inputValue } from "../ui/fields.js";
import { showIf, type View } from "../ui/text.js";
import type { RuleEditor } from "./controller.js";
import { isMatching } from "./matching.js";

interface Menu {
  label: string;
  offered: readonly WordDescription[];
}

const inFamily = (family: Family) => KEYWORDS.filter((each) => each.standsAlone && each.family === family);

/** A cost has no effect while a change is ignored, so these are alternatives to it. */
const IGNORING = inFamily("scope").filter(({ name }) => name.startsWith("ignore"));

export const ON_CHANGE: Menu = { label: "On change", offered: [...inFamily("cost"), ...IGNORING] };
export const COMPARE_AS: Menu = { label: "Compare as", offered: inFamily("equality") };
export const SCOPE: Menu = {
  label: "Scope",
  offered: inFamily("scope").filter((each) => each.name !== "secret" && !IGNORING.includes(each)),
};

/**
 * `hasEffect` is true if such a keyword applies to the path, possibly through a parent or pattern. `needed` lets a
 * rule reach the path.
 */
export function keywordSelect(
  rules: RuleEditor,
  path: string,
  { label, offered }: Menu,
  hasEffect: boolean,
  needed: readonly KeywordEdit[] = [],
): View {
  const isOwn = (keyword: string) => offered.some((entry) => entry === describeKeyword(keyword));
  const selected = rules.keywordsAt(path).filter(isOwn);
  const current = selected.join(" ");

  const option = (value: string, text: string, title = "") =>
    html`<option value=${value} title=${title} .selected=${live(value === current)}>${text}</option>`;
  const change = (value: string) => {
    // A list is matched in one way, so `set` also takes the place of `keyed`.
    const isReplaced = (keyword: string) => isOwn(keyword) || (isMatching(value) && isMatching(keyword));
    if (value !== current) void exchange(rules, path, isReplaced, value, needed);
  };

  return html`<label>${label}
    <select aria-label="${label}: ${path}" ?disabled=${rules.isReadOnly} aria-disabled=${!rules.canEdit}
      @change=${(event: Event) => change(inputValue(event))}>
      ${option("", hasEffect && current === "" ? "inherited" : "not set")}
      ${showIf(current !== "" && offered.every(({ name }) => name !== current), option(current, selected.join(" + ")))}
      ${offered.map(({ name, meaning, safe }) => option(name, name, `${meaning} Safe when: ${safe}`))}
    </select>
  </label>`;
}

export function secretCheckbox(rules: RuleEditor, path: string, needed: readonly KeywordEdit[]): View {
  const isSecret = (keyword: string) => keyword === "secret";
  const isOn = rules.keywordsAt(path).some(isSecret);

  return html`<label class="key-flag" title=${describeKeyword("secret")?.meaning ?? ""}>
    <input type="checkbox" aria-label="Secret: ${path}" .checked=${live(isOn)}
      ?disabled=${rules.isReadOnly} aria-disabled=${!rules.canEdit}
      @change=${() => exchange(rules, path, isSecret, isOn ? "" : "secret", needed)}>Secret
  </label>`;
}

/** Puts `chosen`, unless it is empty, in the place of some keywords. The others stay, also those of its family. */
function exchange(
  rules: RuleEditor,
  path: string,
  isReplaced: (keyword: string) => boolean,
  chosen: string,
  needed: readonly KeywordEdit[],
): Promise<void> {
  const added = chosen === "" ? [] : [chosen];
  const affected = [...rules.keywordsAt(path).filter(isReplaced), ...added];
  const families = [...new Set(affected.flatMap((keyword) => describeKeyword(keyword)?.family ?? []))];
  const kept = families
    .flatMap((family) => rules.keywordsAt(path, family))
    .filter((each) => !isReplaced(each));

  const edit = { path, families, keywords: [...kept, ...added] };
  return rules.edit({ together: chosen === "" ? [edit] : [...needed, edit] });
}
