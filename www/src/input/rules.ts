// The rules editor.

import { html } from "lit";
import type { LoadedRuleFile } from "../engine/rule-edits.js";
import { filePicker, isOpen, region } from "../ui/fields.js";
import { count, message, omitted, type View } from "../ui/text.js";
import type { InputController } from "./controller.js";
import { textField } from "./field.js";

/** A provider schema can produce thousands of diagnostics. */
const MAX_FILE_NOTES = 5;

export function rulesView(input: InputController): View {
  const { rules, context } = input;
  const { types } = context.analysis.rules;
  const summary =
    types.length > 0 ? `for ${count(types.length, "type")}: ${types.join(", ")}` : "for all types";
  const onInput = (text: string) => rules.setText(text, "typed");
  const content = html`<details class="rules" .open=${input.panels.rules}
    @toggle=${(event: Event) => input.setOpen("rules", isOpen(event))}>
    <summary><h2>Rules</h2> <small>${input.errorAt("rules") ? "invalid" : summary}</small></summary>
    <p id="rules-hint">Rules map a resource type and a property path to keywords. Choices in the table are saved here.</p>
    ${textField(input, "rules", { text: context.host.rules, rows: 10, placeholder: "{}", onInput })}
    <div class="rule-files">
      ${filePicker("rule-files", "Rules", "Load rule files…", (files) => rules.loadFiles(files))}
      <div role="status"><ul class="loaded">${rules.files.map(fileView)}</ul></div>
    </div>
  </details>`;
  return region("Rules", "", content);
}

function fileView({ name, diagnostics, loaded }: LoadedRuleFile): View {
  const skipped = loaded?.skippedTypes
    ? ` Skipped ${count(loaded.skippedTypes, "type")} not in the input.`
    : "";
  const outcome = loaded
    ? `loaded ${count(loaded.rules, "rule")} for ${count(loaded.types, "type")}.${skipped}`
    : "not loaded. Expected a JSON or YAML rule set, a Databricks resources.yml, or a Pulumi or Terraform provider schema.";
  return html`<li data-loaded=${loaded !== null}>
    <b dir="auto">${name}</b>: ${outcome}
    ${diagnostics.slice(0, MAX_FILE_NOTES).map((note) => html`<p class="note">${message(note.message)}</p>`)}
    ${omitted(diagnostics.length - MAX_FILE_NOTES, "message")}
  </li>`;
}
