// Generated from the core by `UPDATE=1 cargo test`. Do not edit.

import type { EqualityKind, Family, Format, Impact, ReallyChanges, Stack, Stake, SummaryFields } from "./types.js";

/**
 * The part of a resource's analysis that a report reads for every change. `Fields` has the values of `FIELDS_TOGETHER`.
 */
export type AnalysisRow<Fields> = [ReallyChanges, GroupingKeys | null, Fields];

/**
 * Two documents, each in a syntax that a comparison reads.
 */
export type BothSides = { 
/**
 * The old document.
 */
old: string, 
/**
 * The new document.
 */
new: string, 
/**
 * The resource type, if the input states one.
 */
type: string | null, 
/**
 * Whether the old side is known to hold inputs, as in a custom resource event.
 */
hasOldInputs: boolean, 
/**
 * Whether the input has other text, which may hold a further change or an error.
 */
isExcerpt: boolean, };

export type DiffArguments = { 
/**
 * The state, as indented JSON.
 */
old: string, 
/**
 * The new inputs, likewise.
 */
new: string, 
/**
 * The paths of the inputs that force replacement, and for which the state holds another value.
 */
immutable: Array<string>, };

export type GeneratorRule = { path: string, 
/**
 * The copy of a rule for an unwrapped document lacks the steps of the wrapper, which `path` has.
 */
steps: Array<PatternStep>, terms: Array<GeneratorTerm>, 
/**
 * Whether it is not the user's, but comes from provider facts or ignores a field that Kubernetes sets.
 */
isFallback: boolean, };

export type GeneratorRules = { 
/**
 * In each family of keywords, the first rule that ends at a path wins.
 */
rules: Array<GeneratorRule>, 
/**
 * The provider and version whose facts are among the rules.
 */
factSource: string | null, ignoreChanges: Array<OptionPattern>, replaceOnChanges: Array<OptionPattern>, wrappers: Wrappers, };

export type GeneratorTerm = { name: string, family: Family, kind: EqualityKind | null, 
/**
 * Each is JSON text.
 */
arguments: Array<string>, 
/**
 * The keyword's source text.
 */
written: string, };

/**
 * Keys for grouping the changes of a plan. They are valid only within one report, and are not stored.
 */
export type GroupingKeys = { 
/**
 * Equal for changes to the same attributes, with the same assessments.
 */
shape: string, 
/**
 * Equal only if the old and new values, their masking and the paths of folded attributes are equal too.
 */
edit: string, 
/**
 * One for each known value that differs.
 */
values: Array<ValueSketch>, };

/**
 * The new identity, and the old one if that differs.
 */
export type Identities = [ObjectName] | [ObjectName, ObjectName];

/**
 * The distinct impacts of some resources, and each resource's index among them. Null means no impact.
 */
export type ImpactRows = [Array<[Impact, Stake | null] | null>, Array<number>];

/**
 * A resource's ID, address and number of unchanged attributes, and the index of the template with its other fields.
 */
export type InstanceRow = [number, string, number, number];

export type ObjectName = { kind: string, 
/**
 * Such as `ConfigMap yard/horn`.
 */
title: string, };

export type OptionPattern = { path: string, 
/**
 * Null if the path is invalid.
 */
steps: Array<PatternStep> | null, };

export type PairKeys = { 
/**
 * The type that the documents themselves state.
 */
statedType: string | null, 
/**
 * Whether the user's rules or options can force replacement, so that the keys without a cost are mutable.
 */
hasForcingRules: boolean, 
/**
 * Whether keys of Old were renamed or moved, apart from unwrapping.
 */
hasConvertedKeys: boolean, 
/**
 * The key under which both documents have the resource. If there is one, `keys` also has its members.
 */
wrapper: string, keys: Array<TopLevelKey>, };

/**
 * The schema version, whether the documents are identical, and their resource. There is none if either is unreadable.
 */
export type PairReportRow = [number, boolean, PairResource | null];

/**
 * The resource as JSON or, if it is unchanged, only its type and its number of attributes.
 */
export type PairResource = string | [string, number];

export type PairedObject = { identities: Identities, 
/**
 * Whether two identities cannot be those of one object. Only lone manifests are paired even so.
 */
isOtherObject: boolean, changesHook: boolean, 
/**
 * Its index in the report's `objects`, if it differs.
 */
index: number | null, };

export type PatternStep = `.${string}` | number | "[*]" | "*" | "[?]" | "?";

/**
 * The schema version, the format, the totals, the stacks, the templates, and `SectionRows` as JSON. A template is a
 * resource as JSON, and whether that is unchanged.
 */
export type PlanRow = [number, Format, SummaryFields, Array<Stack>, Array<[string, boolean]>, string];

/**
 * The planned resources, the drift, the outputs and the declarations.
 */
export type SectionRows = [Array<InstanceRow>, Array<InstanceRow>, Array<InstanceRow>, Array<InstanceRow>];

/**
 * Its names are not redacted, so they are only for matching.
 */
export type StreamPairing = { 
/**
 * Why the streams pass no gate.
 */
obstacle: string | null, 
/**
 * Includes the unchanged objects. Empty if the streams are compared as lists.
 */
objects: Array<PairedObject>, 
/**
 * Whether the report is that of its one object.
 */
isLone: boolean, 
/**
 * Whether that object's Old was read from a cluster, which fills in its namespace.
 */
isLive: boolean, };

export type TopLevelKey = { path: string, isInOld: boolean, isInNew: boolean, isUnchanged: boolean, 
/**
 * An unchanged scalar as JSON, unless it is masked or long.
 */
value: string | null, 
/**
 * The cost keyword of the user's rule that applies.
 */
cost: string | null, 
/**
 * The number of elements or members in New. Null for a scalar, and if even that is sensitive.
 */
size: number | null, isList: boolean, 
/**
 * The members by which the elements of both lists can be matched.
 */
matchKeys: Array<string>, 
/**
 * The members of an object, or of a list's elements, in which the documents do not differ.
 */
unchanged: Array<UnchangedMember>, };

export type UnchangedMember = { 
/**
 * The path for a rule: `config.region`, or `listeners[*].port`.
 */
path: string, 
/**
 * A scalar as JSON, unless it is masked or long, or is in a list.
 */
value: string | null, };

/**
 * Enough of a difference to compare it with those of other resources, without building its finding.
 */
export type ValueSketch = { path: string, 
/**
 * Equal if both displayed values are.
 */
key: string, 
/**
 * The start of the new value, or else of the old one. Empty if it is redacted.
 */
text: string, };

/**
 * The path to the resource in each document. It is empty if that document is not wrapped.
 */
export type Wrappers = { 
/**
 * In New.
 */
inputs: Array<PatternStep>, 
/**
 * In Old.
 */
response: Array<PatternStep>, 
/**
 * Whether all keys beside a wrapper belong to the resource, and not only those that both documents have.
 */
isMerged: boolean, };
