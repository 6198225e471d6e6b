// The state of one table of differences. Two documents have one table, and a plan has one in each open row.

import type { ResourceDetail, Selection } from "../report/types.js";
import type { ParsedRules } from "./rule-edits.js";

export interface TableState {
  /** Null until it is loaded. */
  readonly detail: ResourceDetail | null;
  readonly selection: Selection;
  /** The paths whose sensitive values are shown. */
  readonly revealed: readonly string[];
  /** The user's rules, as they apply to this resource. */
  rules: ParsedRules;
  /** Opens or closes parts of the table. */
  select(change: Partial<Selection>): Promise<void>;
  reveal(paths: readonly string[]): void;
}
