// What crosses between the page and its worker: plain data, and never more of a document than is shown.

import type {
  Action,
  AlignedElements,
  Diagnostic,
  Dialect,
  Family,
  Finding,
  Format,
  OldIs,
  ReplaceOrder,
  Resource,
  SharedOptions,
  ShownValue,
  Suggestion,
  Summary,
  TextPart,
  UnlistedKeys,
  UnlistedKind,
  ValueChange,
} from "whyreplace";
import type { Material } from "#package/normalizer/material.js";
import type { PairSummary } from "#package/text/pair-summary.js";
import type { TextStart } from "#package/text/strings.js";
import type { Excerpt } from "./excerpt.js";

/** The two documents. */
export const SIDES = ["old", "new"] as const;
export type Side = (typeof SIDES)[number];

/** Whose value a column shows: the third is the service's. */
export type Column = Side | "remote";

/** How many rows are shown at first, and how many more at a press. */
export const ROWS_STEP = 500;

/** A document as the page holds it: text that was typed or pasted, or a file that is read in the worker. */
export type Source = string | Blob;

/** What a comparison depends on besides the documents. */
export interface Settings extends SharedOptions {
  type?: string;
  rules: string;
  oldIs: OldIs;
  dialect: Dialect;
  reveal: readonly string[];
}

/** A part of a value, and how many characters were left out before and behind it. */
export interface Value extends ShownValue {
  before: number;
  more: number;
}

/** A finding as the table shows it, or a group of findings that are one difference. */
export interface Row extends Finding {
  old: Value | null;
  new: Value | null;
  remote: Value | null;
  /** How many differences the row stands for; of a finding, none. */
  members: number;
  /** How many of them are findings. */
  listed: number;
  /** Whether it is behind what happens, or changes anything that somebody cares about. */
  isTold: boolean;
}

/** What choices are about: a resource of a plan, or a pair, which has no address and perhaps no type. */
export interface Subject {
  type: string;
  address: string | null;
}

/** The rules as they are written, and what of them is about the resource that is shown. */
export interface RulesView {
  text: string;
  /** The types that they speak of. */
  types: string[];
  /** The type or address under which choices about the resource are written. */
  section: string;
  /** What the rules of that section say, by path. */
  words: ReadonlyMap<string, string[]>;
}

/** A part of the table. */
export interface Rows {
  rows: Row[];
  /** How many rows there are, those of open groups among them. */
  total: number;
}

/** What of a report is wanted: of a plan, whose table; of that, rows up to a number, and which groups are open, by path. */
export interface Shape {
  resource: number | null;
  shown: number;
  open: readonly string[];
}

/** A diagnostic with the lines that it speaks of. */
export interface Problem extends Diagnostic {
  excerpt: Excerpt | null;
}

/** What the page shows of one resource: the first rows, what forces a replacement before the others. */
export interface About extends Rows {
  resource: (Omit<Resource, "findings" | "groups"> & { order: ReplaceOrder | null }) | null;
  /** How many keys have no row, of each kind that can be listed. */
  unlisted: Record<UnlistedKind, number>;
  /** Whether what the service has is known too. */
  isThreeWay: boolean;
  /** Of a report that was made before, nothing: the rules that stand here are not those of it. */
  rulesView: RulesView | null;
  /** Where in the plan the resource stands. */
  section: PlanSection;
  /** What is told of a resource of a plan. */
  told: ToldChange | null;
}

/** What happens to a resource of a plan, in sentences; what they quote stands between backticks. */
export interface ToldChange {
  /** What happens, and why. */
  change: string;
  /** What that does to data. */
  stake: string;
  /** Whether anything really changes, where that is worth a sentence. */
  really: string;
}

/** The parts of a plan's report that have resources. */
export const SECTIONS = ["resources", "drift", "outputs"] as const;
export type PlanSection = (typeof SECTIONS)[number];

/** A resource as the list of a plan shows it. */
export interface Item {
  id: number;
  section: PlanSection;
  address: string;
  /** Set only if the plan has several stacks. */
  stack?: string;
  type: string;
  /** What the plan does; where it says nothing, what the values come to. */
  action: Action;
  /** Whether it may turn out to be less. */
  isPossible: boolean;
  /** The key of a deposed object: another one may have the same address. */
  deposed: string | null;
  /** How much of what it surely holds is at stake; 0 for nothing. */
  stake: number;
  /** Whether this run destroys it or deletes its data. */
  isLost: boolean;
  /** The properties that force a replacement. */
  replaces: string[];
  /** The reasons in the plan's own words. */
  reasons: string[];
  /** The address of the one at the root of the cascade that hits it. */
  causedBy: string | null;
  /** By the rules in force less would have to happen. */
  isSettled: boolean;
}

/** What the page shows of a report. */
export interface Answer extends About {
  format: Format;
  /** The resources of a plan; null for a pair, and when the text is no plan. */
  plan: PlanAnswer | null;
  /** What is said first of two documents; null for a plan, and where one of them cannot be read. */
  pair: PairAnswer | null;
  problems: Problem[];
}

export interface PairAnswer extends PairSummary {
  /** How many suggested rules have evidence. */
  supportedRules: number;
  spellings: readonly ValueChange[];
}

/** What the page shows of a whole plan. */
export interface PlanAnswer {
  summary: Summary;
  items: Item[];
  /** What it comes to, sentence by sentence. */
  opening: string[];
  /** What became of the losses of the plan that was here before, if it is one of the same things. */
  progress: string | null;
}

/** What can be taken along. */
export const TAKEAWAYS = ["markdown", "rules", "report"] as const;
export type Takeaway = (typeof TAKEAWAYS)[number];

/** A text to take along: its start, how many characters follow, and all of it. */
export interface TakeawayText extends TextStart {
  whole: Blob;
}

/** The first of several, and how many more there are. */
export interface First<Of> {
  shown: Of[];
  more: number;
}

/** A part of two texts; where it is long, its start and its end. */
export interface Stretch extends TextStart, Pick<TextPart, "op"> {
  end: string;
}

/** What is found when a difference is looked into. */
export interface Inside {
  /** Both values as the words that settle it see them; null where each is compared as it is written. */
  canonical: { old: TextStart | null; new: TextStart | null; isSame: boolean } | null;
  /** What became of the old text. */
  text: First<Stretch>;
  /** What differs in the document that it holds or, in a list, once elements are matched. */
  inner: First<Row>;
  /** How elements of a list belong together, where they do not stand where they stood. */
  alignment: First<AlignedElements>;
  /** How many elements stand where they stood. */
  staying: number;
}

/** What is said of a resource in the list of a plan. */
export interface Why {
  /** Why it changes, as the second half of a sentence. */
  because: string;
  /** Whether it changes although nothing that anybody cares about does. */
  isAvoidable: boolean;
}

/** A rule file, of this tool or another one, as a rule set. */
export interface LoadedRuleFile {
  name: string;
  rules: string;
  problems: Diagnostic[];
  /**
   * How many rules for how many types are about what is here, and how many types are left out, which nothing here has. Nothing
   * is taken of a file with errors.
   */
  taken: { rules: number; types: number; others: number } | null;
}

/** What the worker answers to. */
export interface Methods {
  /** Starts the core. */
  start(module: WebAssembly.Module): void;
  compare(documents: Record<Side, Source>, settings: Settings, shape: Shape): Answer;
  /** Whether a document is a plan, or something else that is known and is no single resource. */
  isPlan(source: Source): boolean;
  review(plan: Source, settings: Settings, shape: Shape): Answer;
  /** Another resource of the plan. */
  choose(shape: Shape): About;
  /** For each of some resources of the plan why its sides differ, and what is suggested. */
  explain(resources: readonly number[]): Map<number, Why>;
  /** Decides again about the documents of the last report. */
  decide(settings: Settings, shape: Shape): Answer;
  /** The rows from a number on. */
  rows(from: number, shape: Shape): Rows;
  /** The report as a text; of rules, those that would settle what is certain or likely. Nothing is revealed in it. */
  take(what: Takeaway): TakeawayText;
  /** What is suggested for the resource that is shown, as far as it is sure enough. */
  suggestions(): Suggestion[];
  /** What a normaliser is written from: the rules in force and, if wanted, those that are certain or likely. */
  material(isSuggested: boolean): Material;
  /** What is found when a row is looked into: that of a finding or, with `isGroup`, that of its list. */
  inside(finding: number, isGroup: boolean): Inside | null;
  /** Keys of the resource that are counted and have no row, from a number on. */
  keys(which: UnlistedKind, from: number): UnlistedKeys;
  /** Rule files as rule sets; `here` is each type and address that something has, if that is known. */
  ruleFiles(files: readonly File[], here: readonly string[] | undefined): LoadedRuleFile[];
  /** The rules with other words of some families at a path. */
  setWords(
    rules: string,
    about: Subject,
    path: string,
    words: readonly string[],
    families: readonly Family[],
  ): RulesView;
  /** The rules with suggestions accepted. */
  accept(rules: string, about: Subject, accepted: readonly Suggestion[]): RulesView;
  /** The rules with other rule sets behind them, all or those of some types. */
  mergeRules(
    rules: string,
    about: Subject,
    others: readonly string[],
    types: readonly string[] | undefined,
  ): RulesView;
  /** A value at the length of `most` characters. */
  value(finding: number, column: Column, most: number): Value | null;
}

export type Method = keyof Methods;
/** What changes the rules. */
export type Edit = "setWords" | "accept" | "mergeRules";
export type Arguments<M extends Method> = Parameters<Methods[M]>;
export type Result<M extends Method> = ReturnType<Methods[M]>;

export type Call = { [M in Method]: { id: number; method: M; args: Arguments<M> } }[Method];
export type Reply = { id: number; result: Result<Method> } | { id: number; error: string };
