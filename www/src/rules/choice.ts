import { html, nothing, type TemplateResult } from "lit";
import { live } from "lit/directives/live.js";
import type { Family, WordDescription } from "whyreplace";
import { CATALOGUE } from "whyreplace/catalogue";
import { TEXT } from "../messages.js";
import type { Row } from "../report/types.js";
import { nameOf } from "./keywords.js";

/** The words that one select of a row chooses among. */
export const COST: readonly Family[] = ["cost", "scope"];
export const EQUALITY: readonly Family[] = ["equality"];

/** What a choice is written into. */
export interface Choosing {
  /** Whether choices can be written into the rules. */
  canChoose: boolean;
  wordsAt(path: string): readonly string[];
  choose(path: string, families: readonly Family[], words: string[]): void;
}

export interface Choice {
  families: readonly Family[];
  label: string;
  /** What is shown where no word is chosen. */
  none: string;
}

/**
 * A select of the words of some families; what the rule at the path says now is chosen. The others are there as soon as somebody comes
 * near it: for each row there are two of these, with dozens of words.
 */
export function choice(view: Choosing, row: Row, { families, label, none }: Choice): TemplateResult {
  const words = CATALOGUE.filter(({ family, standsAlone }) => standsAlone && families.includes(family));
  const own = view.wordsAt(row.path).filter((word) => words.some(({ name }) => name === nameOf(word)));
  const current = own.join(" ");
  const option = (value: string, text: string) =>
    html`<option value=${value} .selected=${live(value === current)}>${text}</option>`;
  const offer = ({ currentTarget }: Event) => offerOthers(currentTarget as HTMLSelectElement, current, words);
  return html`<select
    aria-label="${label}: ${row.path}"
    ?disabled=${!view.canChoose}
    @focus=${offer}
    @pointerenter=${offer}
    @keydown=${offer}
    @change=${(event: Event) => {
      const chosen = (event.target as HTMLSelectElement).value;
      view.choose(row.path, families, chosen === current ? own : chosen === "" ? [] : [chosen]);
    }}
  >
    ${option("", own.length === 0 ? none : none === TEXT.otherRule ? TEXT.notSet : none)}
    ${current === "" ? nothing : option(current, own.join(" + "))}
  </select>`;
}

/** The word beside which the others stand in a select. */
const offered = new WeakMap<HTMLSelectElement, string>();

/** Puts the words behind the one that is chosen. */
function offerOthers(select: HTMLSelectElement, current: string, words: readonly WordDescription[]) {
  if (offered.get(select) === current) return;
  offered.set(select, current);
  for (const old of select.querySelectorAll("option.other")) old.remove();
  const others = words.filter(({ name }) => name !== current);
  select.append(
    ...others.map(({ name, meaning, safe }) => {
      const option = Object.assign(new Option(name, name), { className: "other" });
      option.title = `${meaning} Safe when: ${safe}`;
      return option;
    }),
  );
}
