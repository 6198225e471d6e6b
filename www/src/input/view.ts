// The two document fields, or a line that names the plan or saved report.

import { html } from "lit";
import { FORMAT } from "#package/tools/index.js";
import { isEditable, isEmpty, nameOf, type Source, StackFiles, sizeOf } from "../engine/source.js";
import { SIDES, type Side } from "../report/types.js";
import { copyWithToast } from "../ui/clipboard.js";
import { INPUT_NAME, problemView } from "../ui/diagnostics.js";
import { filePicker, isOpen, region, select } from "../ui/fields.js";
import { fileSize, showIf, type View } from "../ui/text.js";
import type { InputController } from "./controller.js";
import { textField } from "./field.js";
import { optionsView } from "./options.js";

const HINT = { old: "current state", new: "desired state" };

/** The page never guesses this, because a wrong guess hides a removed key. */
const OLD_IS = {
  inputs: "removed: Old is the previous input",
  state: "computed: Old is state or an API response",
};

export function inputView(input: InputController): View {
  const { host, analysis } = input.context;
  const { result, isSaved } = analysis;
  const format =
    result?.plan &&
    html` · <span class="format" data-format=${result.format}>${FORMAT[result.format]}</span>`;
  if (isSaved) {
    const content = html`<p><strong>Saved report</strong>${format}</p>
      <p class="note">The original input is not included, so you cannot change rules or reveal sensitive values.</p>`;
    return region("Input", "source saved", content);
  }
  if (!input.isPlan) return [region("Input", "", documentsView(input, format)), planError(input)];
  const asDocument = html`<button class="link" @click=${() => input.treatPlanAsDocument()}>Treat as a document</button>`;
  const content = html`<p>${sourceLabel(host.plan)}${format}</p>
    <button class="link" @click=${() => input.closePlan()}>Compare two documents</button>
    ${showIf(!(host.plan instanceof StackFiles), asDocument)}`;
  return [region("Input", "source", content), planError(input)];
}

const sourceLabel = (source: Source): View =>
  html`<strong dir="auto">${nameOf(source)}</strong> ${fileSize(sizeOf(source))}`;

/** Why a plan cannot be read, with a button that copies the commands that the error quotes. */
function planError({ context }: InputController): View {
  const error = context.analysis.isCurrent ? undefined : context.analysis.errorIn("plan");
  const quoted = [error?.message ?? "", ...(error?.notes ?? [])].flatMap(
    (text) => text.match(/`[^`]+`/g) ?? [],
  );
  const commands = quoted.map((text) => text.slice(1, -1)).filter((text) => /^[a-z]+ /.test(text));
  const buttons = commands.map(
    (command) =>
      html`<button class="small" @click=${() => copyWithToast(context, command)}>Copy <code>${command}</code></button>`,
  );
  return html`<div id="plan-problem" aria-live="polite">${error && problemView(error, buttons)}</div>`;
}

function documentsView(input: InputController, format: View): View {
  const { host, analysis } = input.context;
  const sizes = SIDES.map(
    (side) => `${INPUT_NAME[side]} ${isEmpty(host[side]) ? "empty" : fileSize(sizeOf(host[side]))}`,
  );
  const oldIs = html`<label for="oldIs">Keys only in Old are</label>
    ${select("oldIs", OLD_IS, host.olds, (oldIs) => input.set({ oldIs }))}`;
  const asStacks = html`<button class="small" @click=${() => input.treatSidesAsStacks()}>Review as separate stacks</button>`;
  return html`<details class="input" .open=${input.panels.documents}
    @toggle=${(event: Event) => input.setOpen("documents", isOpen(event))}>
    <summary><h2>Input</h2> <small>${[...sizes, host.type].filter(Boolean).join(" · ")}${format}</small></summary>
    <div class="panes">${SIDES.map((side) => paneView(input, side))}</div>
    <p class="origin">
      <button class="small" @click=${() => input.set({ old: host.new, new: host.old })}>Swap ⇄</button>
      ${showIf(!analysis.result?.plan, oldIs)} ${analysis.result?.sincePrevious && asStacks}
    </p>
    ${showIf(!analysis.result?.plan, optionsView(input))}
  </details>`;
}

function paneView(input: InputController, side: Side): View {
  const { host } = input.context;
  const placeholder = "Paste JSON, YAML or a plan, or drop files";
  const field = {
    text: String(host[side]),
    rows: 6,
    placeholder,
    onInput: (text: string) => (host[side] = text),
  };
  return html`<section class="pane" data-side=${side}>
    <div class="pane-head">
      <h3>${INPUT_NAME[side]} <small id="${side}-hint">${HINT[side]}</small></h3>
      ${filePicker(`${side}-file`, INPUT_NAME[side], "Choose file…", (files) => input.openFiles(files, side))}
    </div>
    ${isEditable(host[side]) ? textField(input, side, field) : fileChip(input, side)}
  </section>`;
}

function fileChip(input: InputController, side: Side): View {
  const error = input.errorAt(side);
  const remove = () => {
    input.set({ [side]: "" });
    input.focusField(side);
  };
  return html`<div class="chip">
      <p>${sourceLabel(input.context.host[side])}</p>
      <p class="note">Large and binary inputs are not displayed.</p>
      <button class="small" @click=${remove}>Remove</button>
    </div>
    <div id="${side}-problem" aria-live="polite">${error && problemView(error)}</div>`;
}
