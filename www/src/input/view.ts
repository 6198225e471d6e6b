// The fields for documents and rules, and what stands in their place when there is a plan or a report.

import { html, nothing, type TemplateResult } from "lit";
import type { Field } from "../engine/analysis.js";
import { fieldText } from "../engine/source.js";
import { inputSummary } from "../examples/view.js";
import { lazy } from "../load-lazy.js";
import { oldOrigin } from "../pair/old-origin.js";
import { type Problem, SIDES, type Side } from "../report/types.js";
import { pane } from "../ui/fields.js";
import type { InputPart } from "./controller.js";

/** What the result is of. */
export function inputView(input: InputPart) {
  const { isRecorded, answer } = input.comparison;
  if (isRecorded) return lazy?.recordedInput(answer?.format);
  return input.isPlan ? nothing : documents(input);
}

function documents(input: InputPart): TemplateResult {
  const { given, isOpen } = input;
  return html`<section role="group" data-region tabindex="-1" aria-label="Input"><details
    class="input"
    .open=${isOpen}
    @toggle=${(event: Event) => input.fold((event.target as HTMLDetailsElement).open)}
  >
    <summary><h2>Input</h2> ${isOpen ? nothing : inputSummary(given.old, given.new, given.type)}</summary>
    <div class="panes">${SIDES.map((side) => documentPane(input, side))}</div>
    ${oldOrigin(input.comparison.inputs.settings.oldIs, (oldIs) => (given.oldIs = oldIs))}
    ${moreInputs(input)}
  </details></section>`;
}

function documentPane(input: InputPart, side: Side): TemplateResult {
  const source = input.given[side];
  const text = fieldText(source);
  const problem = input.complaint(side);
  return pane({
    side,
    source,
    text,
    problem,
    problemView: problemView(input, side, text, problem),
    typed: (text) => input.typed(side, () => (input.given[side] = text)),
    pasted: (event) => input.pasted(side, event),
    left: () => input.left(),
    chosen: (files) => input.takeFiles(files, side),
    removed: () => {
      input.put(side, "");
      void input.toField(side);
    },
  });
}

/** What is wrong in a field, and the way there if there is a text. */
function problemView(
  { navigation }: InputPart,
  field: Field,
  text: string | null,
  problem: Problem | undefined,
) {
  if (problem === undefined) return undefined;
  return lazy?.problem(problem, text === null ? undefined : () => navigation.toError(field, text, problem));
}

function moreInputs(input: InputPart) {
  const { given } = input;
  const { type, dialect, options } = given;
  return lazy?.moreInputs({
    type,
    dialect,
    options,
    types: input.comparison.rulesView.types,
    problems: input.optionComplaints,
    typeChanged: (type) => (given.type = type),
    dialectChanged: (dialect) => (given.dialect = dialect),
    changed: (options) => input.typed("options", () => (given.options = options)),
    left: () => input.left(),
  });
}

/** The plan in one line. */
export function planInput(input: InputPart) {
  const { comparison, given, announcer } = input;
  return lazy?.planInput({
    source: given.plan,
    format: comparison.answer?.format,
    isRead: comparison.isCurrent,
    problem: input.complaint("plan"),
    repairs: comparison.repairs,
    chosen: (files) => input.takeFiles(files),
    left: () => input.leavePlan("old"),
    taken: () => input.takePlanAsDocument(),
    copy: (text) => void lazy?.copyText(text, given.renderRoot, announcer),
  });
}

export function rulesInput(input: InputPart) {
  const { choices, comparison, given, areRulesOpen } = input;
  const problem = input.complaint("rules");
  return lazy?.rules({
    text: given.rules,
    types: comparison.rulesView.types,
    isOpen: areRulesOpen,
    problem,
    problemView: problemView(input, "rules", given.rules, problem),
    loaded: lazy?.loadedFiles(choices.loaded),
    chosen: (files) => choices.load(files),
    toggled: (areOpen) => input.foldRules(areOpen),
    typed: (text) => input.typed("rules", () => choices.set(text, "typed")),
    left: () => input.left(),
  });
}
