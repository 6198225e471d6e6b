// The menu that says what it means if the inputs omit a key.
//
//   Always "file"        optional("file"), default("file")
//   Set by the service   computed
//
// With `default` alone, omitting the key would read as a spurious change.

import { html } from "lit";
import { live } from "lit/directives/live.js";
import { withNamedCharacters } from "#package/text/strings.js";
import { keywordsNamed } from "../engine/keywords.js";
import type { KeywordEdit, RuleEdit } from "../engine/rule-edits.js";
import { inputValue } from "../ui/fields.js";
import { classNames, showIf, type View } from "../ui/text.js";
import type { RuleEditor } from "./controller.js";
import { answerPath, type ClassifiedKey, editOf } from "./mutability.js";

export interface OmittableKey extends ClassifiedKey {
  isOnlyInOld?: boolean;
  /** Old's value as JSON, if it is one visible scalar. */
  oldValue?: string | undefined;
  /** `computed` alone does not cover null. The members of an object would inherit it, which hides their removal. */
  needsOptional?: boolean;
  /** If the key counts as set by the service without a rule of its own, ends that along with an edit. */
  withoutComputed?: ((edit: KeywordEdit) => RuleEdit) | undefined;
}

export const IF_OMITTED_NAMES = ["computed", "optional", "default"];

const ALWAYS_CONDITION = "Only if no region, plan or server has another default.";

/** The value of "Always", if the keywords are those that it writes. */
function constantIn(keywords: readonly string[]): string | undefined {
  const value = keywords.find((keyword) => keyword.startsWith("default("))?.slice("default(".length, -1);
  return keywords.length === 2 && keywords.includes(`optional(${value})`) ? value : undefined;
}

export const constantAt = (rules: RuleEditor, path: string): string | undefined =>
  constantIn(keywordsNamed(rules.keywordsAt(path), IF_OMITTED_NAMES));

/** The choice that some keywords stand for. Any others are shown as they are written. */
function choiceOf(keywords: readonly string[]): string {
  if (constantIn(keywords) !== undefined) return "always";

  const isComputed = keywords.filter((keyword) => keyword !== "optional").join() === "computed";
  return isComputed ? "computed" : keywords.join(", ");
}

/** Beside the other menu it has no label, so it asks until it is answered. */
export function ifOmittedSelect(rules: RuleEditor, key: OmittableKey, isInColumn: boolean): View {
  const path = answerPath(key);
  const current =
    choiceOf(keywordsNamed(rules.keywordsAt(path), IF_OMITTED_NAMES)) ||
    (key.withoutComputed ? "computed" : "");
  // A secret that the user has revealed must not enter the rules.
  const constant =
    constantAt(rules, path) ?? (rules.context.table.revealed.length > 0 ? undefined : key.oldValue);
  const keywordsOf: Record<string, string[]> = {
    "": [],
    always: [`optional(${constant})`, `default(${constant})`],
    computed: key.needsOptional ? ["optional", "computed"] : ["computed"],
  };

  const choose = (choice: string) => {
    const edit = { path, removed: IF_OMITTED_NAMES, added: keywordsOf[choice] ?? [] };
    return rules.edit(key.withoutComputed?.(edit) ?? editOf(key, edit));
  };
  const option = (value: string, text: string) =>
    html`<option value=${value} .selected=${live(value === current)}>${withNamedCharacters(text)}</option>`;
  const always = html`<optgroup label=${ALWAYS_CONDITION}>${option("always", `Always ${constant}`)}</optgroup>`;

  return html`<select class="if-omitted ${classNames({ answered: current !== "" })}" aria-label="If omitted: ${path}"
    title="If omitted" ?disabled=${rules.isReadOnly} aria-disabled=${!rules.canEdit}
    @change=${(event: Event) => choose(inputValue(event))}>
    ${option("", isInColumn && current === "" ? "If omitted?" : "Not set")}
    ${showIf(!Object.hasOwn(keywordsOf, current), option(current, current))}
    ${showIf(constant !== undefined, always)} ${option("computed", "Set by the service")}
  </select>`;
}

export const alwaysNote = (rules: RuleEditor, key: ClassifiedKey): View =>
  showIf(
    constantAt(rules, answerPath(key)) !== undefined,
    html`<small class="condition">${ALWAYS_CONDITION}</small>`,
  );
