import { html, type TemplateResult } from "lit";
import { counted } from "../messages.js";
import type { Problem } from "../report/types.js";
import { field, filePicker } from "../ui/fields.js";

export interface RulesField {
  text: string;
  types: string[];
  isOpen: boolean;
  problem: Problem | undefined;
  /** The problem as it is shown. */
  problemView: unknown;
  toggled(isOpen: boolean): void;
  /** What became of the rule files that were chosen. */
  loaded: unknown;
  chosen(files: File[]): void;
  typed(text: string): void;
  left(): void;
}

/** The rule set as text: the one place where rules are; choices in the table are written here. */
export function rules(view: RulesField): TemplateResult {
  return html`<section role="group" data-region tabindex="-1" aria-label="Rules"><details
    class="rules"
    .open=${view.isOpen}
    @toggle=${(event: Event) => view.toggled((event.target as HTMLDetailsElement).open)}
  >
    <summary><h2 id="rules-name">Rules</h2> <small>${summary(view)}</small></summary>
    <p id="rules-means">
      Resource type → property path → words. What you choose in the table is written here, and what you write here is in
      force.
    </p>
    ${field({
      id: "rules",
      namedBy: "rules-name",
      describedBy: "rules-means rules-problem",
      text: view.text,
      rows: 10,
      placeholder: "{}",
      isInvalid: view.problem !== undefined,
      typed: view.typed,
      left: view.left,
    })}
    <div class="rule-files">
      ${filePicker("rule-files", "Rules", "Load rule files…", view.chosen, true)} ${view.loaded}
    </div>
    <div id="rules-problem" aria-live="polite">
      ${view.problemView}
    </div>
  </details></section>`;
}

function summary({ problem, types }: RulesField): string {
  if (problem !== undefined) return "have an error";
  return types.length > 0 ? `for ${counted(types.length, "type")}: ${types.join(", ")}` : "for every type";
}
