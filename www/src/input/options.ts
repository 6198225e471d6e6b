// The "Rules and options" panel.

import { html } from "lit";
import type { SharedOptions } from "whyreplace";
import type { LoadedRuleFile, OverriddenRule } from "../engine/rule-file.js";
import { PAGE_SIZE } from "../report/types.js";
import { INPUT_NAME, note } from "../ui/diagnostics.js";
import { button, checkbox, filePicker, inputValue, region, select } from "../ui/fields.js";
import { code, count, omitted, showIf, type View } from "../ui/text.js";
import type { InputController } from "./controller.js";
import { textField } from "./field.js";

/** A provider schema can produce thousands of diagnostics. */
const MAX_FILE_NOTES = 5;

export const RULES_APPLIED = "The provider applies the rules";

const DIALECTS = { json: "JSON: null differs from missing", pulumi: "Pulumi: null equals missing" };
/** The page never guesses this, because a wrong guess hides a removed key. */
const OLD_IS = {
  unstated: "Not stated: ask about keys only in Old",
  inputs: "The previous input",
  state: "State: keys only in Old are computed",
};

const EXTRA_DOCUMENTS = [
  ["remote", "remote", "Enables a three-way comparison. Enter null if the resource was deleted."],
  ["providerDiff", "provider-diff", "Checked against the actual differences."],
  ["updateOutputs", "update-outputs", "Checked for values that the last update lost or changed."],
] as const;

const setting = (id: string, label: string, control: View, hint?: string): View =>
  html`<div class="setting"><label for=${id}>${label}</label> ${control} <p id="${id}-hint">${hint}</p></div>`;

export function optionsView(input: InputController): View {
  const { rules, context } = input;
  const { host, analysis } = context;
  const documents = extraDocumentFields(input);
  const settings = pairSettings(input);

  const files = html`${filePicker("rule-files", "Rules", "Load rule files…", (files) => rules.loadFiles(files))}
    <div role="status"><ul class="loaded">${rules.files.map(fileView)}</ul> ${overriddenView(rules.overridden)}</div>`;
  const toInputs = (rules: string) => ({ rules });
  const field = textField(input, "rules", { text: host.rules, placeholder: "{}", toInputs });

  const isPair = !input.isPlan && !analysis.result?.plan;
  const content = html`<div class="rules">
      ${setting("rules", "Rules", field, "Rules map a resource type and a path to keywords. Your answers in the table are saved here.")}
      ${showIf(!host.compact, files)}
    </div>
    ${showIf(isPair, [showIf(!host.compact, settings), documents])}`;
  return region("Rules and options", "options", content);
}

/** Returns the edit that sets an option. A blank value removes it. */
function withOption(input: InputController, name: keyof SharedOptions, value: string | string[] | false) {
  const { [name]: _previous, ...others } = input.context.host.options;
  return { options: String(value).trim() === "" ? others : { ...others, [name]: value } };
}

function extraDocumentFields(input: InputController): View {
  const { host } = input.context;
  const shown = EXTRA_DOCUMENTS.filter(([name]) => !host.compact || name in host.options);
  return shown.map(([name, id, hint]) => {
    const toInputs = (text: string) => withOption(input, name, text);
    const field = textField(input, id, { text: host.options[name] ?? "", placeholder: "JSON", toInputs });
    return setting(id, INPUT_NAME[id], field, hint);
  });
}

/** The settings that apply only to two documents. */
function pairSettings(input: InputController): View {
  const { host } = input.context;
  const setIgnored = (event: Event) => {
    const paths = inputValue(event)
      .trim()
      .split(/\s*,\s*/);
    input.edit(withOption(input, "ignoreChanges", paths.filter(Boolean)));
  };
  const ignored = html`<input id="ignored" placeholder="tags, spec.replicas" aria-describedby="ignored-hint"
    spellcheck="false" autocomplete="off" data-gramm="false" .value=${host.options.ignoreChanges?.join(", ") ?? ""}
    @change=${setIgnored}>`;

  const oldIs = select("oldIs", OLD_IS, host.oldIs ?? "unstated", (choice) =>
    input.edit({ oldIs: choice === "unstated" ? undefined : choice }),
  );
  const dialect = select("dialect", DIALECTS, host.dialect, (dialect) => input.edit({ dialect }));
  const setFacts = (isOn: boolean) => input.edit(withOption(input, "providerFacts", isOn ? "" : false));
  const setApplied = (rulesApplied: boolean) => input.edit({ rulesApplied });
  const inferAgain = () => input.edit(withOption(input, "typeInference", ""));

  return html`<div>
    ${checkbox("rules-applied", RULES_APPLIED, host.rulesApplied, setApplied)}
    ${checkbox("facts", "Use provider facts for the resource type", host.options.providerFacts !== false, setFacts)}
    ${showIf(host.options.typeInference === false, button("Infer the type again", inferAgain))}
    ${setting("oldIs", "Old is", oldIs)} ${setting("dialect", "Dialect", dialect)}
    ${setting("ignored", "Ignored changes", ignored, "The paths in the resource's ignoreChanges option, separated by commas.")}
  </div>`;
}

function overriddenView(rules: readonly OverriddenRule[]): View {
  const line = ({ type, path, replaced }: OverriddenRule) =>
    html`<p>Replaced your ${code(replaced.join(", "))} for ${code(path)}${showIf(type !== "*", [" of ", code(type)])}.</p>`;
  return showIf(
    rules.length > 0,
    html`<div class="overridden callout change">${rules.slice(0, PAGE_SIZE).map(line)} ${omitted(rules.length - PAGE_SIZE, "rule")}</div>`,
  );
}

function fileView({ name, diagnostics, loaded }: LoadedRuleFile): View {
  const skipped = loaded?.skippedTypes
    ? ` Skipped ${count(loaded.skippedTypes, "type")} not in the input.`
    : "";
  const outcome = loaded
    ? `loaded ${count(loaded.rules, "rule")} for ${count(loaded.types, "type")}.${skipped}`
    : "not loaded. Expected a JSON or YAML rule set, a Databricks rule file, or a Pulumi or Terraform provider schema.";
  return html`<li data-loaded=${loaded !== null}>
    <b dir="auto">${name}</b>: ${outcome}
    ${diagnostics.slice(0, MAX_FILE_NOTES).map(({ message }) => note(message))}
    ${omitted(diagnostics.length - MAX_FILE_NOTES, "message")}
  </li>`;
}
