// The state of an open row. Closing the row discards it, and so masks its revealed values again.

import type { ParsedRules } from "../engine/rule-edits.js";
import type { TableState } from "../engine/table-state.js";
import type { ResourceDetail, Selection } from "../report/types.js";
import { NO_SELECTION } from "../report/types.js";
import type { RuleEditor, RulesController } from "../rules/controller.js";

export class OpenResource implements TableState {
  detail: ResourceDetail | null = null;
  selection: Selection;
  revealed: readonly string[] = [];
  rules: ParsedRules;
  readonly editor: RuleEditor;

  constructor(id: number, rules: RulesController) {
    this.selection = { ...NO_SELECTION, resource: id };
    this.rules = rules.context.analysis.rules;
    this.editor = rules.editorFor(this);
  }

  async select(change: Partial<Selection>): Promise<void> {
    const { analysis, host } = this.editor.context;
    if (analysis.isPending) return;

    const selection = { ...this.selection, ...change };
    this.selection = selection;
    try {
      const { detail, rules } = await analysis.query("select", selection, this.revealed);
      if (selection !== this.selection) return;

      this.detail = detail;
      this.rules = rules ?? this.rules;
      host.requestUpdate();
    } catch (error) {
      analysis.recoverFrom(error);
    }
  }

  reveal(paths: readonly string[]): void {
    this.revealed = paths;
    void this.select({});
  }
}
