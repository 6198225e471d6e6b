// Generated from src/schema/ by `UPDATE=1 cargo test`. Do not edit.

/**
 * What happens to a resource, weakest first.
 */
export type Action = "no-op" | "read" | "forget" | "import" | "create" | "update" | "replace" | "delete";

/**
 * What is done about one difference of a three-way comparison, weakest first.
 */
export type FieldAction = "skip" | "resize" | "update" | "update-id" | "recreate";

/**
 * Whether unknown or masked values leave the outcome open.
 */
export type Certainty = "past" | "definite" | "possible";

/**
 * What the input was read as.
 */
export type Format = "pair" | "pairs" | "pulumi-preview" | "pulumi-events" | "pulumi-export" | "pulumi-grpc-log" | "terraform-plan" | "databricks-plan" | "diff-log" | "refused";

/**
 * What happens to each resource of the input. Findings, suggestions and diagnostics are read apart from it.
 */
export type ReportFields = { 
/**
 * The version of these types: 1.
 */
schema: number, 
/**
 * What the input was read as.
 */
format: Format, 
/**
 * Whether both documents are the same text, byte for byte.
 */
identical: boolean, 
/**
 * Counts over the resources.
 */
summary: Summary, 
/**
 * The resources in the order of the input; of a pair of documents, one.
 */
resources: Array<ResourceFields>, 
/**
 * Resources that were changed outside the tool, as a plan lists them.
 */
drift: Array<ResourceFields>, 
/**
 * Outputs of the stack or the root module that change.
 */
outputs: Array<ResourceFields>, };

/**
 * Counts over the resources of a report.
 */
export type Summary = { 
/**
 * How many resources the report has.
 */
resources: number, 
/**
 * To how many the plan does what. A list of old and new values does nothing: then all are 0.
 */
happens: ActionCounts, 
/**
 * How many have which action by `verdict`.
 */
verdicts: ActionCounts, 
/**
 * Replacements by the plan (where it says nothing, by `plain`) that the verdict makes an update or nothing.
 */
spuriousReplaces: number, 
/**
 * Updates by the plan (where it says nothing, by `plain`) that the verdict makes nothing.
 */
spuriousUpdates: number, };

/**
 * How many resources have each action.
 */
export type ActionCounts = Record<Action, number>;

/**
 * What happens to a resource by its values.
 */
export type Outcome = { 
/**
 * The strongest action that the values allow: what happens if every unknown and masked value has changed.
 */
action: Action, 
/**
 * The weakest action that they allow: what happens if none of these values has changed.
 */
atLeast: Action, 
/**
 * "possible" where the two actions differ.
 */
certainty: Certainty, 
/**
 * Names of the top-level properties that force the replacement, sorted.
 */
replaces: Array<string>, };

/**
 * What happens to a resource with the rules in force: an outcome, and all that a provider's `DiffResult` says.
 */
export type VerdictFields = { 
/**
 * The strongest action that the values allow: what happens if every unknown and masked value has changed.
 */
action: Action, 
/**
 * The weakest action that they allow: what happens if none of these values has changed.
 */
atLeast: Action, 
/**
 * "possible" where the two actions differ.
 */
certainty: Certainty, 
/**
 * Names of the top-level properties that force the replacement, sorted.
 */
replaces: Array<string>, 
/**
 * Whether anything happens.
 */
changes: boolean, 
/**
 * Whether the old resource is deleted before the new one is created.
 */
deleteBeforeReplace: boolean, 
/**
 * Names of top-level properties whose values are known during a preview although an update is pending, sorted.
 */
stables: Array<string>, 
/**
 * Reasons that are no properties: `id`, `provider`, `trigger`, `taint`, `request`, `sensitivity`, `#initerror`, `replaceWith`,
 * `deletedWith`.
 */
reasons: Array<string>, 
/**
 * Whether the resource has another id after the update.
 */
changesId: boolean, };

/**
 * One entry of a detailed diff, as Pulumi's engine has it.
 */
export type PropertyDiff = { 
/**
 * The property path, as the engine writes it.
 */
path: string, 
/**
 * What changes, and whether that forces the replacement.
 */
kind: DiffKind, 
/**
 * Whether the old side is the old inputs, and not the old state.
 */
inputDiff: boolean, };

/**
 * The kinds of a detailed diff (upstream: `plugin.DiffKind`).
 */
export type DiffKind = "add" | "add-replace" | "delete" | "delete-replace" | "update" | "update-replace";

/**
 * What happens to one resource. Its findings are read by its `id`.
 */
export type ResourceFields = { 
/**
 * Unique in the report, over resources, drift and outputs.
 */
id: number, 
/**
 * Its address or URN; empty for a pair of documents.
 */
address: string, 
/**
 * Its type; for a pair, that of the options.
 */
type: string, 
/**
 * Its address before this plan, if it is moved.
 */
previousAddress: string | null, 
/**
 * The key of a deposed object: an old one that is still to be deleted.
 */
deposed: string | null, 
/**
 * Why the plan defers the resource.
 */
deferred: string | null, 
/**
 * What the plan does to it. Of a pair, what the engine makes of the provider's response to `Diff`, if that is given.
 */
happens: Happens | null, 
/**
 * The outcome without equality rules: what a provider answers that compares values as they are written.
 */
plain: Outcome, 
/**
 * The outcome with all rules in force.
 */
verdict: VerdictFields, 
/**
 * How many differences of each class it has.
 */
counts: Counts, 
/**
 * The resource at the root of the cascade that reaches this one.
 */
causedBy: CausedBy | null, 
/**
 * What an update would send to the service, if there is one.
 */
updateBody: UpdateBody | null, };

/**
 * What a plan does to a resource: a fact that no rule changes.
 */
export type Happens = { action: Action, 
/**
 * The order of the replacement, if the plan shows it.
 */
order: ReplaceOrder | null, 
/**
 * "possible" where values that are not known yet may make it less.
 */
certainty: Certainty, 
/**
 * The reasons, as the plan words them.
 */
reasons: Array<string>, };

/**
 * What the engine asks a provider about a resource.
 */
export type ProviderMethod = "check" | "diff" | "create" | "update" | "read" | "delete";

/**
 * How a call of a provider ended.
 */
export type CallEnd = "answered" | "failed" | "open";

/**
 * One call of a resource's provider, as a log of Pulumi has it.
 */
export type ProviderCall = { method: ProviderMethod, end: CallEnd, 
/**
 * Whether `create` or `update` was only to say what it would return.
 */
preview: boolean, 
/**
 * Whether the provider was told what there is so far. For a replacement `check` is asked a second time without that.
 */
hasOld: boolean, 
/**
 * The properties that `check` refused.
 */
refused: Array<string>, 
/**
 * The paths of `ignoreChanges` that were sent.
 */
ignoreChanges: Array<string>, 
/**
 * What the engine makes of the answer to `diff`; of `read`, a deletion if the service does not have it any more.
 */
happens: Happens | null, 
/**
 * Where that answer and the values disagree, in a sentence each.
 */
disagreements: Array<string>, 
/**
 * What differs between what the provider got and what it gave; of `diff`, between what it got of old and new.
 */
changes: Array<ValueChange>, };

/**
 * A value that is another one than before.
 */
export type ValueChange = { 
/**
 * The property path.
 */
path: string, kind: ChangeKind, old: ShownValue | null, new: ShownValue | null, };

/**
 * Why something happens to a resource: a property that changes, or an event.
 */
export type Because = { 
/**
 * The path of the property; null for an event.
 */
path: string | null, event: Event | null, 
/**
 * The resource at the root, where it is another one: the value is taken from it. With `other-name`, a property.
 */
of: string | null, 
/**
 * Who changed it: the program, somebody outside, or both.
 */
by: ChangedBy, };

/**
 * Why something happens to a resource, where that is no property.
 */
export type Event = "new" | "gone" | "removed" | "repetition" | "deposed" | "count-index" | "each-key" | "destroy" | "taint" | "request" | "trigger" | "sensitivity" | "provider" | "dependency" | "incomplete" | "moved" | "renamed" | "rival" | "each-run" | "other-name" | "unreturned" | "read-late" | "shifted";

/**
 * A step that a reader can take about a change.
 */
export type FixFields = { kind: FixKind, 
/**
 * The resource that it is about: of a cascade, the root.
 */
address: string, type: string, 
/**
 * Its name in the program.
 */
name: string, 
/**
 * The modules around it, or the types of its parents; empty for none.
 */
module: string, 
/**
 * Another resource that it names, or what gives a property its value.
 */
other: string | null, 
/**
 * How sure it is that it fits; "certain" but for objects that are only likely the same.
 */
grade: Grade, 
/**
 * The properties that it is about.
 */
properties: Array<FixedProperty>, 
/**
 * The addresses that it changes, in this order. Of a list with more than 100 items none are listed.
 */
moves: Array<AddressMove>, };

/**
 * What a step does about a change.
 */
export type FixKind = "move" | "renumber" | "adopt" | "keep" | "in-place" | "read-early" | "rename" | "return" | "yield" | "ignore" | "untaint" | "plan-again" | "trigger" | "forget" | "forget-instance" | "finish" | "protect";

/**
 * A property that a step is about.
 */
export type FixedProperty = { 
/**
 * The blocks around it in the configuration, the outermost first.
 */
blocks: Array<string>, name: string, 
/**
 * What is recorded, as JSON; null where that is not known, or secret.
 */
recorded: string | null, };

/**
 * An object that is to have another address.
 */
export type AddressMove = { from: string, to: string, };

/**
 * Whether anything changes that somebody cares about, the least first.
 */
export type ReallyChanges = "no" | "probably-not" | "unknown" | "yes";

/**
 * The order of a replacement.
 */
export type ReplaceOrder = "create-first" | "delete-first";

/**
 * What happens to a resource once suggestions are accepted. Without suggestions it is the verdict.
 */
export type SuggestedOutcomes = { 
/**
 * With all certain suggestions.
 */
certain: Outcome, 
/**
 * With all certain and likely suggestions.
 */
likely: Outcome, };

/**
 * How many differences of each class a resource has. Of one that is created or deleted, each property counts as real.
 */
export type Counts = { 
/**
 * Findings that really differ.
 */
real: number, 
/**
 * Findings whose two sides are the same value, by a rule or without one.
 */
spurious: number, 
/**
 * Findings with a value that is known only after the apply.
 */
unknown: number, 
/**
 * Findings with a value that cannot be seen.
 */
masked: number, 
/**
 * Differences that a scope rule, an option or an override leaves out.
 */
ignored: number, 
/**
 * Top-level keys of the state that the program does not set.
 */
unmanaged: number, 
/**
 * Values that are the same on both sides; a list or map that is the same as a whole counts once.
 */
unchanged: number, 
/**
 * Values that are the same and written in another way: `42` and `42.0`, `"A"` and `"\u0041"`.
 */
spelling: number, };

/**
 * The resources that change because of another one.
 */
export type Affects = { 
/**
 * How many there are.
 */
total: number, 
/**
 * There are more than that: a plan has so many dependencies that they were not all followed.
 */
hasMore: boolean, 
/**
 * The first of those that are at most 8 links away, strongest action first and nearest first. Together they have at most 300 links.
 */
listed: Array<Affected>, };

/**
 * A resource that changes because of another one.
 */
export type Affected = { address: string, 
/**
 * What happens to it.
 */
action: Action, 
/**
 * The links that lead to it, at most the last 8.
 */
via: Array<Link>, };

/**
 * One link of a cascade.
 */
export type Link = { 
/**
 * The address of the resource that is used.
 */
from: string, 
/**
 * The property that uses it, if known.
 */
property: string | null, kind: LinkKind, };

/**
 * What ties one resource to another.
 */
export type LinkKind = "property" | "dependency" | "provider" | "reference" | "trigger";

/**
 * The resource and property at the root of a cascade.
 */
export type CausedBy = { address: string, 
/**
 * The property of it that forces the replacement, if known.
 */
property: string | null, };

/**
 * What an update would send to the service.
 */
export type UpdateBody = { 
/**
 * Property paths that it sets.
 */
set: Array<string>, 
/**
 * Property paths that it clears.
 */
unset: Array<string>, 
/**
 * Property paths that change and that it does not send.
 */
withheld: Array<string>, };

/**
 * A top-level property that needs something done.
 */
export type ChangedPropertyFields = { 
/**
 * Its name.
 */
property: string, 
/**
 * Its value as JSON; null if there is none, and if it is masked.
 */
oldValue: string | null, 
/**
 * The same of the new side.
 */
newValue: string | null, action: PropertyAction, 
/**
 * Whether the values are withheld as sensitive. If so, a missing `newValue` does not mean that the property was removed.
 */
masked: boolean, };

/**
 * What is to be done about a property.
 */
export type PropertyAction = "add" | "update" | "delete" | "replace";

/**
 * One step of a property path: a key, a position, or the members by which an element is known: `{ name: "PORT" }`.
 */
export type PathStep = string | number | { [member: string]: string | number | boolean | null };

/**
 * One path at which the two sides differ or cannot be compared.
 */
export type Finding = { 
/**
 * Unique in the report; details are read by it.
 */
id: number, 
/**
 * The property path: `containers[name="web"].image` names an element by its key where a rule says that it has one.
 */
path: string, 
/**
 * The same path step by step: `["containers", { name: "web" }, "image"]`.
 */
steps: Array<PathStep>, 
/**
 * Whether the value is added, deleted or updated.
 */
kind: ChangeKind, old: ShownValue | null, new: ShownValue | null, 
/**
 * What the service has now, in a three-way comparison.
 */
remote: ShownValue | null, 
/**
 * Who changed it, in a three-way comparison.
 */
side: ChangedBy, 
/**
 * Whether it is a real difference, a spurious one, or open.
 */
class: Classification, 
/**
 * Why it differs.
 */
cause: Cause, 
/**
 * Whether this is a real change. A suggested rule without evidence makes it "unknown".
 */
reallyChanges: ReallyChanges, 
/**
 * Why the values are likely equivalent, or why a difference that resembles noise matters.
 */
evidence: Evidence | null, 
/**
 * What is done about it, in a three-way comparison.
 */
action: FieldAction | null, 
/**
 * Why, in a three-way comparison.
 */
reason: string | null, 
/**
 * Whether it forces the replacement.
 */
forcesReplace: boolean, 
/**
 * Whether the value is unknown only because something else changes the resource: then it is no cause of the change.
 */
consequence: boolean, 
/**
 * Why it does not count, if it does not.
 */
settledBy: Settlement | null, 
/**
 * The format of the text that the path leads into: JSON in a string, say.
 */
embedded: Embedded | null, 
/**
 * One sentence for a person.
 */
message: string, 
/**
 * The `id` of the group that explains it.
 */
group: number | null, 
/**
 * The weakest rule that would settle it, or its group.
 */
suggestion: Suggestion | null, };

/**
 * Which sides have a value.
 */
export type ChangeKind = "add" | "delete" | "update" | "move";

/**
 * Who changed a value, in a three-way comparison; `local` in any other.
 */
export type ChangedBy = "local" | "remote" | "both";

/**
 * What a difference is.
 */
export type Classification = "real" | "spurious" | "unknown" | "masked" | "ignored";

/**
 * Why two sides differ.
 */
export type Cause = "type" | "null-missing" | "empty" | "default" | "backend-filled" | "write-only" | "order" | "keyed-order" | "case" | "whitespace" | "line-end" | "end-mark" | "layout" | "real-in-noise" | "one-or-many" | "quantity" | "network" | "identity" | "encoding" | "unicode" | "reference" | "bookkeeping" | "undeclared" | "schema-added" | "secret-mark" | "masked" | "unknown" | "asset" | "precision" | "contract" | "real";

/**
 * The basis for a finding's `reallyChanges`.
 */
export type Evidence = { 
/**
 * One sentence. It never quotes the input.
 */
reason: string, 
/**
 * The URL that the provider knowledge base cites; null if the values identify their own format.
 */
source: string | null, };

/**
 * Why a finding does not count.
 */
export type Settlement = { kind: SettledBy, 
/**
 * The rule as `PATTERN: WORDS`, or a sentence.
 */
text: string, };

/**
 * What says that a finding does not count.
 */
export type SettledBy = "rule" | "built-in" | "scope" | "option";

/**
 * The notation of an embedded document.
 */
export type Embedded = "json" | "yaml" | "xml" | "base64" | "url";

/**
 * Where a list element stood and stands.
 */
export type MovedElement = { 
/**
 * The old path.
 */
from: string, 
/**
 * The new path.
 */
to: string, 
/**
 * The members that identify it.
 */
matchedBy: Array<string>, };

/**
 * A list or map in which many findings are one difference: elements that stand in another order, say.
 */
export type Group = { 
/**
 * Unique among the groups of the resource.
 */
id: number, 
/**
 * The property path of the list or map.
 */
path: string, 
/**
 * Why it differs.
 */
cause: Cause, 
/**
 * Whether this is a real change. A suggested rule without evidence makes it "unknown".
 */
reallyChanges: ReallyChanges, 
/**
 * Why the values are likely equivalent, or why a difference that resembles noise matters.
 */
evidence: Evidence | null, 
/**
 * The whole old list or map; null if either side exceeds 2,000 bytes.
 */
old: ShownValue | null, 
/**
 * The whole new list or map, with the same limit.
 */
new: ShownValue | null, 
/**
 * One sentence for a person.
 */
message: string, 
/**
 * The ids of its findings, of more than a hundred the first.
 */
findings: Array<number>, 
/**
 * How many differences it stands for.
 */
total: number, 
/**
 * Whether one of its findings forces the replacement.
 */
forcesReplace: boolean, 
/**
 * The element that moved, if only one did.
 */
moved: MovedElement | null, 
/**
 * Members that identify the elements of the list, the best choice first; the suggested rule uses the first.
 */
keys: Array<Array<string>>, 
/**
 * The weakest rule that would settle it.
 */
suggestion: Suggestion | null, };

/**
 * The expensive views of a finding, made when they are asked for. Of masked values there are none.
 */
export type FindingDetail = { 
/**
 * Both values as the words that settle it see them.
 */
canonical: CanonicalValues | null, 
/**
 * The old and the new text as one sequence of parts.
 */
text: Array<TextPart> | null, 
/**
 * What differs inside it: in the document that a text holds or, for a list of a group, once its elements are matched.
 */
inner: Array<Finding>, 
/**
 * Which elements of the list belong together; for a part of a group, those of the group's list.
 */
alignment: Array<AlignedElements> | null, };

/**
 * Two values in canonical form, as JSON; null for none.
 */
export type CanonicalValues = { 
/**
 * The old one.
 */
old: string | null, 
/**
 * The new one.
 */
new: string | null, };

/**
 * A part of an old or new text, or of both.
 */
export type TextPart = { 
/**
 * Which of the texts has it.
 */
op: TextOp, text: string, };

/**
 * Which of two texts has a part.
 */
export type TextOp = "same" | "delete" | "insert";

/**
 * Elements of two lists that belong together, or one that belongs to none.
 */
export type AlignedElements = { 
/**
 * The position in the old list.
 */
old: number | null, 
/**
 * The position in the new list.
 */
new: number | null, 
/**
 * The members that identify the two; none if whole values were compared.
 */
matchedBy: Array<string>, };

/**
 * The weakest rule that would settle a finding or group.
 */
export type Suggestion = { 
/**
 * How sure it is that nothing real is hidden.
 */
grade: Grade, 
/**
 * The path pattern that the rule is for.
 */
path: string, 
/**
 * The words of the rule.
 */
rule: Array<string>, 
/**
 * The fact under which the rule is right, for the user to confirm; null if it is always right.
 */
sameIf: string | null, 
/**
 * Further rules for what is inside, which are part of the suggestion.
 */
inside: Array<InnerRule>, 
/**
 * How many findings still differ with it.
 */
left: number, 
/**
 * What happens to the resource with this suggestion and all before it accepted; null if finding out would take too long.
 */
outcome: Outcome | null, };

/**
 * A rule for something inside what a suggestion is about.
 */
export type InnerRule = { 
/**
 * The path pattern that the rule is for.
 */
path: string, 
/**
 * The words of the rule.
 */
rule: Array<string>, 
/**
 * The fact under which the rule is right, for the user to confirm; null if it is always right.
 */
sameIf: string | null, };

/**
 * How sure a suggestion is.
 */
export type Grade = "certain" | "likely" | "ask";

/**
 * Which keys to list that are counted and are no findings.
 */
export type UnlistedKind = "unchanged" | "unmanaged" | "ignored";

/**
 * Some of the keys that are counted and are no findings.
 */
export type UnlistedKeys = { 
/**
 * How many there are.
 */
total: number, 
/**
 * The keys from the requested number on, at most 500.
 */
keys: Array<UnlistedKey>, };

/**
 * A key that is counted and is no finding. Its values are not shown.
 */
export type UnlistedKey = { path: string, 
/**
 * The type of the old value.
 */
old: ValueType | null, 
/**
 * The type of the new value.
 */
new: ValueType | null, };

/**
 * A value as it is shown.
 */
export type ShownValue = { 
/**
 * Its type; for a secret, the type of the value inside if that is known.
 */
type: ValueType, 
/**
 * The value as it is written in the input; null if it is masked.
 */
text: string | null, 
/**
 * Why it is masked, if it is. Masking by name hides the value here and does not change how it is compared.
 */
masked: MaskReason | null, 
/**
 * Where it stands in the input.
 */
range: Range | null, };

/**
 * The types of values.
 */
export type ValueType = "null" | "boolean" | "number" | "string" | "list" | "map" | "asset" | "archive" | "secret" | "unknown" | "output" | "reference";

/**
 * Why a value is masked.
 */
export type MaskReason = "declared" | "guessed";

/**
 * A problem or remark about an input.
 */
export type Diagnostic = { 
/**
 * A stable name for this kind of problem.
 */
code: string, severity: Severity, 
/**
 * One sentence; it never quotes a value.
 */
message: string, 
/**
 * The input that it is about.
 */
document: Input, 
/**
 * Where in that input, if it is about a place.
 */
range: Range | null, 
/**
 * Further sentences.
 */
notes: Array<string>, };

/**
 * How much a diagnostic matters.
 */
export type Severity = "error" | "warning" | "note";

/**
 * An input of a call.
 */
export type Input = "old" | "new" | "remote" | "plan" | "rules" | "provider-diff" | "update-outputs";

/**
 * A stretch of an input; the end is exclusive.
 */
export type Range = { 
/**
 * Its start.
 */
start: Position, 
/**
 * Its end.
 */
end: Position, };

/**
 * A place in an input.
 */
export type Position = { 
/**
 * UTF-16 code units before it, a byte order mark included, so that `text.slice(offset)` works.
 */
offset: number, 
/**
 * From 1. Lines end with CR, LF or CRLF.
 */
line: number, 
/**
 * UTF-16 code units since the start of the line, from 1; a byte order mark does not count.
 */
column: number, };

/**
 * What a text is, found out without reading all of it.
 */
export type DetectedFormat = { 
/**
 * The format; `refused` if it is none that can be read.
 */
format: Format, confidence: Confidence, 
/**
 * If it cannot be read: what it is, and what to run instead. Empty otherwise.
 */
hint: string, };

/**
 * How sure it is what a text is.
 */
export type Confidence = "certain" | "likely" | "none";

/**
 * One word of the rule language.
 */
export type WordDescription = { 
/**
 * The word as it is written in a rule.
 */
name: string, family: Family, 
/**
 * How an equality word compares; null for other words.
 */
kind: EqualityKind | null, 
/**
 * What may stand in brackets after it; empty where nothing may.
 */
arguments: string, 
/**
 * Whether it can be written without brackets.
 */
standsAlone: boolean, 
/**
 * What the word says, in one sentence.
 */
meaning: string, 
/**
 * When it is safe, in one sentence.
 */
safe: string, 
/**
 * When it would hide a real change, in one sentence.
 */
unsafeWhen: string, 
/**
 * Whose definition it is; empty where it is our own.
 */
source: string, 
/**
 * The word as it is written in the examples.
 */
written: string, 
/**
 * Two values that it calls equal, as JSON; an empty text is a missing value.
 */
equal: [string, string] | null, 
/**
 * Two values that it does not call equal.
 */
different: [string, string] | null, };

/**
 * The families of words; for each the most specific pattern is found separately.
 */
export type Family = "cost" | "scope" | "flag" | "equality";

/**
 * The two kinds of equality.
 */
export type EqualityKind = "canonical" | "relation";

/**
 * What equal means without rules.
 */
export type Dialect = "json" | "pulumi";

/**
 * Which rules decide about a difference of three sides, and in which order: those of Databricks' command line.
 */
export type ThreeWayPolicy = "latest" | "earlier";

/**
 * The user's own decision about the differences at a path, for where no rule says it.
 */
export type Override = { 
/**
 * The property path; it covers what lies below.
 */
path: string, 
/**
 * What is to be done.
 */
action: FieldAction, 
/**
 * Why; an override without a reason is not used.
 */
reason: string, };

/**
 * What `old` is.
 */
export type OldIs = "inputs" | "state";

/**
 * Limits of a comparison.
 */
export type LimitOptions = { 
/**
 * The most lists and maps inside one another; default 10,000.
 */
depth: number | null, 
/**
 * The largest document, in bytes; default 512 MiB.
 */
bytes: number | null, };
