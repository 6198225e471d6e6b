// The advanced options of a comparison of two documents.

import { html, noChange } from "lit";
import type { SharedOptions } from "whyreplace";
import { INPUT_NAME } from "../ui/diagnostics.js";
import { inputValue, select } from "../ui/fields.js";
import type { View } from "../ui/text.js";
import type { InputController } from "./controller.js";
import { textField } from "./field.js";

const DIALECTS = { json: "JSON: null differs from missing", pulumi: "Pulumi: null equals missing" };

const EXTRA_DOCUMENTS = [
  ["remote", "remote", "Enables a three-way comparison. Enter null if the resource was deleted."],
  ["providerDiff", "provider-diff", "Checked against the actual differences."],
  ["updateOutputs", "update-outputs", "Checked for values that the last update lost or changed."],
] as const;

export function optionsView(input: InputController): View {
  const { host, analysis } = input.context;
  const setOption = (name: keyof SharedOptions, value: string | string[]) => {
    const { [name]: _previous, ...others } = host.options;
    host.options = String(value).trim() === "" ? others : { ...others, [name]: value };
  };
  const documents = EXTRA_DOCUMENTS.map(([name, id, hint]) => {
    const onInput = (text: string) => setOption(name, text);
    return html`<div class="setting">
      <label for="${id}-field">${INPUT_NAME[id]}</label>
      ${textField(input, id, { text: host.options[name] ?? "", rows: 3, placeholder: "JSON", onInput })}
      <p id="${id}-hint">${hint}</p>
    </div>`;
  });
  const paths = (event: Event) =>
    inputValue(event)
      .split(",")
      .flatMap((path) => path.trim() || []);
  const used = Object.keys(host.options).length + Number(host.type !== "") + Number(host.dialect !== "json");
  const hasError = EXTRA_DOCUMENTS.some(([, id]) => input.errorAt(id));
  return html`<details class="options" .open=${hasError || noChange}>
    <summary>Advanced options <small>${used > 0 ? `${used} set` : ""}</small></summary>
    <div class="settings">
      <div class="setting">
        <label for="type">Resource type</label>
        <input id="type" list="types" placeholder="any" aria-describedby="type-hint" .value=${host.type}
          spellcheck="false" autocomplete="off" data-gramm="false"
          @input=${(event: Event) => input.set({ type: inputValue(event) })}>
        <datalist id="types">${analysis.rules.types.map((type) => html`<option value=${type}></option>`)}</datalist>
        <p id="type-hint">Selects the rules. Rules for * apply to every type.</p>
      </div>
      <div class="setting">
        <label for="dialect">Dialect</label>
        ${select("dialect", DIALECTS, host.dialect, (dialect) => input.set({ dialect }))}
      </div>
      <div class="setting">
        <label for="ignored">Ignored changes</label>
        <input id="ignored" placeholder="tags, spec.replicas" aria-describedby="ignored-hint"
          spellcheck="false" autocomplete="off" data-gramm="false" .value=${host.options.ignoreChanges?.join(", ") ?? ""}
          @change=${(event: Event) => setOption("ignoreChanges", paths(event))}>
        <p id="ignored-hint">The paths in the resource's ignoreChanges option, separated by commas.</p>
      </div>
      ${documents}
    </div>
  </details>`;
}
