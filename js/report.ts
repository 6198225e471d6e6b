// What `compare` and `review` answer.

import type { Fix } from "./fixes/fix.js";
import type {
  Affects,
  Because,
  ChangedPropertyFields,
  Diagnostic,
  Finding,
  FindingDetail,
  Format,
  Group,
  Impact,
  PropertyDiff,
  ProviderCall,
  ReallyChanges,
  ResourceFields,
  Stack,
  Stake,
  SuggestedOutcomes,
  Summary,
  UnlistedKeys,
  UnlistedKind,
  ValueChange,
  VerdictFields,
} from "./generated/types.js";
import type { Options, PlanOptions } from "./options.js";

/** The decision with the rules in force. The detailed diff is decoded when first read. */
export interface Verdict extends VerdictFields {
  /** One entry per changed place, at positional engine paths. */
  readonly detailedDiff: PropertyDiff[];
}

/** One resource of a plan. Its findings and suggestions are made when first read. */
export interface Resource extends ResourceFields {
  /** A display name such as `[plan-2] db.main`. Present only if the report has several stacks. */
  readonly qualifiedAddress?: string;
  readonly verdict: Verdict;
  /** Why that happens: what weighs most comes first. */
  readonly because: Because[];
  /** Whether the change destroys the object or loses data. */
  readonly impact: Impact;
  /** What its replacement or deletion does to data, or to what others know it by; null where nothing is at stake. */
  readonly atStake: Stake | null;
  /** What can be done about it, the smallest step first, ready to copy. Of what is new or stays there is none. */
  readonly fixes: Fix[];
  /** What the engine and its provider said to each other, in order; only the log of `PULUMI_DEBUG_GRPC` has that. */
  readonly conversation: ProviderCall[];
  /** Whether anything changes that somebody cares about: the same value may be written in another way. */
  readonly reallyChanges: ReallyChanges;
  /** With suggestions accepted. */
  readonly suggested: SuggestedOutcomes;
  /** Every place at which the sides differ or cannot be compared. */
  readonly findings: Finding[];
  /** Who else is hit because of this one, and through which links. */
  readonly affects: Affects;
  /** The lists and maps in which many findings are one difference: a list in another order, say. */
  readonly groups: Group[];
}

/** What a resource has only in a plan. */
export type PlaceInPlan =
  | "id"
  | "stack"
  | "address"
  | "qualifiedAddress"
  | "previousAddress"
  | "deposed"
  | "deferred"
  | "because"
  | "impact"
  | "atStake"
  | "fixes"
  | "conversation"
  | "causedBy"
  | "affects";

/** What the values of a resource come to. */
export type ComparedResource = Omit<Resource, PlaceInPlan>;

/** What is said of the two documents of one resource, as plain data. */
export interface PlainComparison extends ComparedResource {
  /** The version of these types: 1. */
  readonly schema: number;
  /** `"refused"` if a document cannot be read: then the verdict is open, and the diagnostics say why. */
  readonly format: "pair" | "refused";
  /** Whether both documents are the same text, byte for byte. */
  readonly identical: boolean;
  /** The first 100 equal values that differ only in notation, such as `2.0` and `2`. Absent if `counts.spelling` is 0. */
  readonly spellings?: ValueChange[];
  /** What is to be said of the documents, the rules and the options. */
  readonly diagnostics: Diagnostic[];
}

/** What is said of the resources of a plan, as plain data. */
export interface PlainPlan {
  /** The version of these types: 1. */
  readonly schema: number;
  /** What the text was read as; `"refused"` if it is no plan: then the diagnostics say which command gives one. */
  readonly format: Exclude<Format, "pair">;
  readonly summary: Summary;
  /** At least one, unless the input was refused. */
  readonly stacks: Stack[];
  /** In the order of the plan. */
  readonly resources: Resource[];
  /** Resources that were changed outside the tool, as the plan lists them. */
  readonly drift: Resource[];
  /** Outputs of the stack or the root module that change. */
  readonly outputs: Resource[];
  /** What is to be said of the plan and the rules. */
  readonly diagnostics: Diagnostic[];
}

/** An answer as plain data, findings included: of a plan each resource has its own. */
export type PlainReport = PlainComparison | (PlainPlan & { readonly findings?: never });

/** A top-level property that needs something done. */
export interface ChangedProperty extends Pick<ChangedPropertyFields, "property" | "action"> {
  /**
   * As `JSON.parse` reads it, but that a number which JavaScript would round is its text. Left out where the old side has none, and
   * where it is masked.
   */
  readonly oldValue?: unknown;
  /** The same of the new side. */
  readonly newValue?: unknown;
  /** Set if the values are withheld as sensitive. A missing `newValue` then does not mean that the property was removed. */
  readonly masked?: true;
}

/** What `using` ends, where TypeScript knows of it. */
export type Disposed = SymbolConstructor extends { readonly dispose: infer Name extends symbol }
  ? { [Key in Name]: () => void }
  : Record<never, never>;

/** One resource: what its two documents come to. Findings, suggestions and diagnostics are made when first read. */
export interface Comparison extends PlainComparison, Disposed {
  /**
   * The top-level properties that need something done by the rules in force, or may where a value is unknown or masked, for a planner of
   * your own. Their values are whole, as the documents have them: what is ignored inside of one is there too. Of a resource that is
   * created or deleted as a whole there are none. They are no part of the plain data, and an error where a document cannot be read.
   */
  readonly changedProperties: ChangedProperty[];
  /** The expensive views of a finding, by its id: canonical forms, text diff, what is inside. Null if there is none. */
  detail(finding: number): FindingDetail | null;
  /** Keys that are counted and are no findings, from a number on, at most 500 at a time. Of three sides there are none. */
  keys(which: UnlistedKind, from?: number): UnlistedKeys;
  /** Decides about the same documents again, with these options in place of the earlier ones. Nothing is read again. */
  decide(options?: Options): Comparison;
  /** All of it as plain data. */
  toJSON(): PlainComparison;
  /** Frees what it holds in the module. Findings that were read stay; others can no longer be. */
  dispose(): void;
}

/** A plan: what happens to each of its resources. Findings, suggestions and diagnostics are made when first read. */
export interface Plan extends PlainPlan, Disposed {
  /** The expensive views of a finding, by its id: canonical forms, text diff, what is inside. Null if there is none. */
  detail(finding: number): FindingDetail | null;
  /** Keys of a resource, by its id, that are counted and are no findings, from a number on, at most 500 at a time. */
  keys(resource: number, which: UnlistedKind, from?: number): UnlistedKeys;
  /** All transitive dependents of a resource, by its ID, whether or not they change: the scope of a targeted update. Lists the nearest 10,000. */
  dependents(resource: number): Affects;
  /** Decides about the same plan again, with these options in place of the earlier ones. Nothing is read again. */
  decide(options?: PlanOptions): Plan;
  /** All of it as plain data. */
  toJSON(): PlainPlan;
  /** Frees what it holds in the module. Findings that were read stay; others can no longer be. */
  dispose(): void;
}

/** What `compare` or `review` answers. */
export type Report = Comparison | Plan;
