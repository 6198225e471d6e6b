// The resource type: a combobox that suggests the types of the rules and of the provider facts.

import { html, nothing } from "lit";
import { resourceTypes } from "whyreplace";
import { loadFacts } from "../engine/tables.js";
import type { Context } from "../ui/context.js";
import { button, inputValue } from "../ui/fields.js";
import { code, showIf, type View } from "../ui/text.js";
import { searchTypes, type TypeMatches } from "./type-search.js";

export class TypeField {
  #known: readonly string[] | undefined;
  #isOpen = false;
  #hasFocus = false;
  #fitting: readonly string[] = [];
  #active = -1;
  #last: { key: string; matches: TypeMatches } | undefined;

  constructor(
    private readonly context: Context,
    private readonly onDismiss: () => void,
  ) {}

  /** The type that the user probably meant, once the list has closed on a typo. */
  get correction(): string | undefined {
    const isCovered = Boolean(this.context.analysis.result?.pair?.coverage?.source);
    const matches = this.#known && !this.#isOpen && !isCovered ? this.#matches() : undefined;
    return matches?.isCorrected ? matches.types[0] : undefined;
  }

  render(onType: (type: string) => void): View {
    const { host, analysis, navigation } = this.context;
    const pair = analysis.result?.pair;
    // Update the candidates only while the documents have no type. Once the user types one, there are none.
    if (!pair?.coverage?.type) this.#fitting = pair?.candidates ?? [];
    if (pair?.inferred && host.type === "" && !this.#hasFocus) return this.#inferredView(pair.inferred.type);

    const matches = this.#isOpen ? this.#matches() : undefined;
    const options = matches?.types ?? [];
    const choose = (type = host.type, isOpen = false) => {
      onType(type);
      this.#show(isOpen);
    };

    const onKey = async (event: KeyboardEvent) => {
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (event.key === "Escape") this.#show(false);
      if (event.key === "Enter") choose(options[this.#active]);
      if (step === undefined) return;
      event.preventDefault();
      this.#show(true, Math.max(0, Math.min(this.#active + step, options.length - 1)));
      (await navigation.find(`#type-${this.#active}`))?.scrollIntoView({ block: "nearest" });
    };

    const option = (type: string, index: number) =>
      html`<li role="option" id="type-${index}" aria-selected=${index === this.#active} @click=${() => choose(type)}>${type}</li>`;
    const stated = analysis.result?.pair?.coverage?.type;
    return html`<div class="type-field">
      <label for="type">Resource type</label>
      <div>
        <input id="type" role="combobox" aria-autocomplete="list" aria-controls="types" aria-expanded=${options.length > 0}
          aria-activedescendant=${options[this.#active] ? `type-${this.#active}` : nothing} aria-describedby="type-hint"
          placeholder=${stated || "Optional, such as aws_db_instance"} .value=${host.type}
          spellcheck="false" autocomplete="off" autocapitalize="off" data-gramm="false" @keydown=${onKey}
          @input=${(event: Event) => choose(inputValue(event).trimStart(), true)} 
          @focus=${() => this.#onFocus(true)} @blur=${() => this.#onFocus(false)}>
        ${showIf(
          options.length > 0,
          html`<ul id="types" class="popup" role="listbox" tabindex="-1" aria-label=${matches?.isCorrected ? "Did you mean" : "Resource types"}
            ?data-corrected=${matches?.isCorrected}
            @mousedown=${(event: Event) => event.preventDefault()}>${options.map(option)}</ul>`,
        )}
      </div>
    </div>`;
  }

  #inferredView(type: string): View {
    const { navigation } = this.context;
    const change = () => {
      this.#onFocus(true);
      void navigation.to("#type");
    };
    const dismiss = () => {
      this.onDismiss();
      void navigation.to(".input");
    };
    return html`<div class="type-field" role="group" aria-labelledby="type-label">
      <span id="type-label">Resource type</span>
      <p class="inferred"><span>Looks like ${code(type)}</span> ${button("Change", change, "plain")} ${button("Dismiss", dismiss, "plain")}</p>
    </div>`;
  }

  #onFocus(hasFocus: boolean): void {
    this.#hasFocus = hasFocus;
    this.#show(hasFocus && this.context.host.type === "" && this.#fitting.length > 0);
  }

  #matches(): TypeMatches {
    const { host, analysis } = this.context;
    const key = JSON.stringify([host.type, analysis.rules.types, this.#known?.length, this.#fitting]);
    if (this.#last?.key !== key) {
      const types = [...analysis.rules.types, ...((host.type && this.#known) || [])];
      this.#last = { key, matches: searchTypes(types, host.type, this.#fitting) };
    }
    return this.#last.matches;
  }

  #show(isOpen: boolean, active = -1): void {
    const { host } = this.context;
    [this.#isOpen, this.#active] = [isOpen, active];
    host.requestUpdate();
    if (!isOpen || this.#known) return;
    void loadFacts().then((facts) => {
      this.#known ??= facts ? resourceTypes(facts) : [];
      host.requestUpdate();
    });
  }
}
