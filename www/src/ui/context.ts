import type { LitElement } from "lit";
import type { Analysis, AnalysisHost } from "../engine/analysis.js";
import type { Inputs } from "../engine/inputs.js";
import type { TableState } from "../engine/table-state.js";
import type { WhyReplaceElement } from "../public.js";
import type { Announcer } from "./announcer.js";
import type { Navigation } from "./navigation.js";

type Host = LitElement &
  AnalysisHost &
  Pick<WhyReplaceElement, "readonly" | "compact" | "shareBase"> & {
    ownsPage: boolean;
    linksByFragment: boolean;
    edits: ReadonlyMap<string, unknown>;
    editInputs(inputs: Partial<Inputs>): void;
    discardEdits(): void;
  };

/** The element and the services that all features use. */
export interface Context {
  host: Host;
  analysis: Analysis;
  /** The table of two documents or, inside an open row of a plan, that row's table. */
  table: TableState;
  navigation: Navigation;
  announcer: Announcer;
  /** Expands the editors of two documents, if they are collapsed. */
  openEditors(): void;
}
