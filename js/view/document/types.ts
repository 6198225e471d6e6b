// The plan inspector's arrangement of the view model: a card for each cause, and a row for each resource.

import type { Resource } from "../../model/report.js";
import type { Truncated } from "../../text/collections.js";
import type { RiskStatement } from "../plan/summary/risk-statement.js";
import type {
  AdviceView,
  CascadeView,
  ChangeView,
  ResourceHeading,
  RichText,
  ShiftView,
  TraceView,
} from "../types.js";

export interface RiskListView {
  /** The resources that the title is about. */
  atRisk: Truncated<ResourceLink>;
  /** "No known data loss." May be empty. */
  assurance: RichText;
  /** The risks that the title does not state, worst first. */
  lines: RiskLabel[];
}

export interface ResourceLink {
  id: number;
  name: string;
}

/** A risk as a line below the title or in a row. */
export type RiskLabel = Pick<RiskStatement, "kind" | "text">;

export interface CardView {
  id: string;
  /** The index of its stack in the document. */
  stack: number;
  kind: CardKind;
  title: RichText;
  /** For example "15 to replace, 1 to destroy". May be empty. */
  totals: string;
  notes: RichText[];
  advice: AdviceView[];
  /** A dynamic resource whose `diff` the advice corrects. */
  faultyDiff: ResourceLink | null;
  graph: CascadeView | null;
  shifts: Truncated<ShiftView>;
  traces: Truncated<TraceView>;
  /** The tables of `cdk diff`, each as lines. */
  tables: string[][];
}

/** In the order of the document. */
export const CARD_KINDS = [
  "tables",
  "cause",
  "access",
  "other",
  "section",
  "standing",
  "declarations",
  "outputs",
  "drift",
  "traces",
  "reads",
  "unchanged",
] as const;

export type CardKind = (typeof CARD_KINDS)[number];

/** The contents of a long plan. A plan without modules has one section. */
export type ContentsView = Truncated<ContentsLine>;

export interface ContentsLine {
  /** A module, construct or component. Empty at the top level. */
  name: string;
  totals: string;
  /** The changed resources of each type. */
  types: { label: string; ids: number[] }[];
}

/** An attribute through which a resource depends on another. */
export interface LinkView {
  /** May be empty. */
  via: string;
  source: string;
  forcesReplacement: boolean;
  isPossible: boolean;
}

/** The changed lines of a resource. */
export interface RowChanges extends Pick<ChangeView, "attributes" | "folded" | "notes"> {
  links?: LinkView[];
}

export interface RowView extends ResourceHeading, RowChanges {
  /** The effect on data or identity. May be empty. */
  impact: RichText;
  /** Its other risks, worst first. */
  risks: RiskLabel[];
  /** Whether the replacement starts without the data of the old object. */
  isNotCopied: boolean;
  /** Whether the user's rules call for less than the planned action. */
  isEquivalentByRules: boolean;
  /** The level below its source; 0 if it has none in the card. */
  depth: number;
  /** Equal for the rows of a card that may share one. Null if the row must stand alone. */
  foldKey: number | null;
  /** Equal for the creations that may print their shared values once. */
  similarKey: number | null;
}

/** A resource's place in a card. Building a row reads findings, so it is put off until the row is needed. */
export interface RowSlot {
  resource: Resource;
  /** A `routine` row is left for later in a large plan, and a row `on-request` in any plan. */
  loading: "always" | "routine" | "on-request";
  build(): RowView;
}

/** A card, and more of its rows. A card that several groups share occurs once for each. */
export interface CardPart {
  card: CardView;
  slots: RowSlot[];
}
