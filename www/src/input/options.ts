import { html, noChange, type TemplateResult } from "lit";
import type { Dialect, SharedOptions } from "whyreplace";
import { DIALECT } from "../messages.js";
import { type OptionsView, optionFields } from "./option-fields.js";
import { choice, setting } from "./settings.js";

export interface MoreInputs extends OptionsView {
  type: string;
  types: string[];
  dialect: Dialect;
  typeChanged(type: string): void;
  dialectChanged(dialect: Dialect): void;
}

/** What else somebody may know, folded until it is wanted. */
export function moreInputs(view: MoreInputs): TemplateResult {
  const { type, types, dialect, options } = view;
  const given = [
    type === "" ? "" : `type ${type}`,
    ...Object.keys(options).map((name) => GIVEN[name as keyof SharedOptions]),
  ];
  const summary = given.filter((what) => what !== "").join(", ");
  // What is wrong is not folded away; that it is right again folds nothing.
  const isOpen = view.problems.length > 0 ? true : noChange;
  return html`<details class="more-inputs" .open=${isOpen}>
    <summary>
      What else do you know? <small>${summary === "" ? "the type, what the service has now, your provider’s answer …" : summary}</small>
    </summary>
    <div class="settings">
      ${setting(
        "type",
        "Resource type",
        "Selects the rules; those for * hold for every type.",
        html`<input
          id="type"
          list="types"
          placeholder="any"
          spellcheck="false"
          autocomplete="off"
          data-gramm="false"
          aria-describedby="type-means"
          .value=${type}
          @input=${(event: Event) => view.typeChanged((event.target as HTMLInputElement).value)}
        />
        <datalist id="types">${types.map((type) => html`<option value=${type}></option>`)}</datalist>`,
      )}
      ${choice("dialect", "Equal as in", DIALECT, dialect, view.dialectChanged)} ${optionFields(view)}
    </div>
  </details>`;
}

const GIVEN = {
  remote: "what the service has now",
  providerDiff: "the provider’s answer",
  updateOutputs: "what update returned",
  ignoreChanges: "ignored changes",
} satisfies Record<keyof SharedOptions, string>;
