import { html, type TemplateResult } from "lit";
import type { SharedOptions } from "whyreplace";
import type { Problem } from "../report/types.js";
import { problem } from "../ui/diagnostics.js";
import { field } from "../ui/fields.js";
import { setting } from "./settings.js";

export interface OptionsView {
  options: SharedOptions;
  /** What is wrong in them. */
  problems: readonly Problem[];
  changed(options: SharedOptions): void;
  left(): void;
}

/** The documents that may stand beside Old and New, and how the core calls them where they cannot be read. */
const DOCUMENTS = [
  [
    "remote",
    "remote",
    "What the service has now",
    "Then each difference is decided by three sides. null if it is gone.",
  ],
  [
    "providerDiff",
    "provider-diff",
    "What your provider answered to Diff",
    "It is checked against the values.",
  ],
  ["updateOutputs", "update-outputs", "What its last update returned", "What it lost or changed is said."],
] as const;

/** Fields for what a program can give to the package. */
export function optionFields({ options, problems, changed, left }: OptionsView): TemplateResult[] {
  const change = (name: keyof SharedOptions, value: string | readonly string[]) => {
    const { [name]: _before, ...others } = options;
    changed(value.length === 0 ? others : { ...others, [name]: value });
  };
  const documents = DOCUMENTS.map(([name, document, label, means]) => {
    const wrong = problems.find((each) => each.document === document);
    return html`<div class="setting document">
      <label id="${name}-name" for="${name}-field">${label}</label>
      ${field({
        id: name,
        namedBy: `${name}-name`,
        describedBy: `${name}-means ${name}-problem`,
        text: options[name] ?? "",
        rows: 3,
        placeholder: "JSON",
        isInvalid: wrong !== undefined,
        typed: (text) => change(name, text.trim() === "" ? "" : text),
        left,
      })}
      <p id="${name}-means">${means}</p>
      <div id="${name}-problem" aria-live="polite">${wrong && problem(wrong, undefined)}</div>
    </div>`;
  });
  const paths = (event: Event) => {
    const { value } = event.target as HTMLInputElement;
    change(
      "ignoreChanges",
      value.split(",").flatMap((path) => path.trim() || []),
    );
  };
  return [
    ...documents,
    setting(
      "ignoreChanges",
      "Ignored changes",
      "Paths under ignoreChanges in your program, with commas between them.",
      html`<input
        id="ignoreChanges"
        placeholder="tags, spec.replicas"
        spellcheck="false"
        autocomplete="off"
        data-gramm="false"
        aria-describedby="ignoreChanges-means"
        .value=${(options.ignoreChanges ?? []).join(", ")}
        @change=${paths}
      />`,
    ),
  ];
}
