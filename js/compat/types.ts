// Types for the deprecated names of the first 0.1.0. Only return types carry the deprecated fields, so code that constructs a
// `Resource` or `Finding` does not have to supply them.

import type * as schema from "../generated/types.js";
import type { Options, PlanOptions } from "../model/options.js";
import type { Comparison, PlainComparison, PlainPlan, Plan, Resource } from "../model/report.js";

/** @deprecated Use `AlignedElements`. */
export type Aligned = schema.AlignedElements;
/** @deprecated Use `CanonicalValues`. */
export type Canonical = schema.CanonicalValues;
/** @deprecated Use `Classification`. */
export type Class = schema.Classification;
/** @deprecated Use `FindingDetail`. */
export type Detail = schema.FindingDetail;
/** @deprecated Use `DetectedFormat`. */
export type Detected = schema.DetectedFormat;
/** @deprecated Use `UnlistedKey`. */
export type Key = schema.UnlistedKey;
/** @deprecated Use `UnlistedKeys`. */
export type Keys = schema.UnlistedKeys;
/** @deprecated Use `ChangeKind`. */
export type Kind = schema.ChangeKind;
/** @deprecated Use `ThreeWayPolicy`. */
export type Ladder = schema.ThreeWayPolicy;
/** @deprecated Use `MaskReason`. */
export type Masked = schema.MaskReason;
/** @deprecated Use `MovedElement`. */
export type Moved = schema.MovedElement;
/** @deprecated Use `OldIs`. */
export type Olds = schema.OldIs;
/** @deprecated Use `ReplaceOrder`. */
export type Order = schema.ReplaceOrder;
/** @deprecated Use `Suggestion`. */
export type Proposal = schema.Suggestion;
/** @deprecated Use `SuggestedOutcomes`. */
export type Proposed = schema.SuggestedOutcomes;
/** @deprecated Use `UnlistedKind`. */
export type Quiet = schema.UnlistedKind;
/** @deprecated Use `ShownValue`. */
export type Shown = schema.ShownValue;
/** @deprecated Use `ValueType`. */
export type ShownType = schema.ValueType;
/** @deprecated Use `ChangedBy`. */
export type Side = schema.ChangedBy;
/** @deprecated Use `Happens`. */
export type Stated = schema.Happens;
/** @deprecated Use `WordDescription`. */
export type Word = schema.WordDescription;
/** @deprecated Use `ActionCounts`. */
export type ActionCount = { action: schema.Action; count: number };
/** @deprecated Use `Comparison` or `Plan`. */
export type Report = AliasedComparison | AliasedPlan;

/** Deprecated fields of a finding or group. */
export interface FindingAliases {
  /** @deprecated Use `suggestion`. */
  proposal: schema.Suggestion | null;
  /** Always null on a finding; read it from the finding's group. */
  moved: schema.MovedElement | null;
}

/** Deprecated fields of a resource. */
export interface ResourceAliases {
  /** @deprecated Use `plain`. */
  raw: schema.Outcome;
  /** @deprecated Use `happens`. */
  stated: schema.Happens | null;
  /** @deprecated Use `suggested`. */
  proposed: schema.SuggestedOutcomes;
}

/** A {@link Resource} with its deprecated fields. */
export interface AliasedResource extends Resource, ResourceAliases {
  readonly findings: (schema.Finding & FindingAliases)[];
  readonly groups: (schema.Group & FindingAliases)[];
  readonly affects: schema.Affects &
    ArrayLike<schema.Affected> &
    Iterable<schema.Affected> &
    Pick<
      schema.Affected[],
      "every" | "filter" | "find" | "flatMap" | "forEach" | "map" | "reduce" | "slice" | "some"
    >;
}

/** A summary with its deprecated fields. */
export interface AliasedSummary extends schema.Summary {
  /** @deprecated Use `happens`. */
  stated: ActionCount[];
  /** @deprecated Use `verdicts`. */
  decided: ActionCount[];
  /** @deprecated Always 0. */
  omitted: number;
}

/** A {@link Plan} with its deprecated fields. */
export interface AliasedPlan extends Plan {
  /** @deprecated Always false. */
  readonly identical: boolean;
  readonly summary: AliasedSummary;
  readonly resources: AliasedResource[];
  readonly drift: AliasedResource[];
  readonly outputs: AliasedResource[];
  readonly declarations?: AliasedResource[];
  decide(options?: PlanOptions): AliasedPlan;
  toJSON(): Pick<AliasedPlan, keyof PlainPlan | "identical">;
}

/** Deprecated fields of a comparison. */
export interface ComparisonAliases {
  /** @deprecated Read `verdict`, `findings` and the other fields from the comparison itself. */
  readonly resources: AliasedResource[];
  /** @deprecated Use `plain` and `verdict`. */
  readonly summary: AliasedSummary;
  /** @deprecated Always empty. */
  readonly drift: AliasedResource[];
  /** @deprecated Always empty. */
  readonly outputs: AliasedResource[];
}

/** A {@link Comparison} with its deprecated fields. */
export interface AliasedComparison extends Comparison, ComparisonAliases {
  /** @deprecated Omit the resource ID. */
  keys(resource: number, which: schema.UnlistedKind, from?: number): schema.UnlistedKeys;
  keys(which: schema.UnlistedKind, from?: number): schema.UnlistedKeys;
  decide(options?: Options): AliasedComparison;
  toJSON(): PlainComparison & ComparisonAliases;
}
