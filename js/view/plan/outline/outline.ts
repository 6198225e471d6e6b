// Groups and orders the resources of a plan. The terminal, the comment and the page all show these groups.

import type { DiffRow } from "../../../generated/types.js";
import { happensTo, hasAction, isChanging, isRevision, isRoutine } from "../../../model/actions.js";
import { isNotableLoss } from "../../../model/impact.js";
import { labelOf } from "../../../model/labels.js";
import { type Lookup, lookupIn } from "../../../model/lookup.js";
import type { PlainPlan, PlanCause, Resource } from "../../../model/report.js";
import { isEditedRead } from "../../../model/rows.js";
import { actionRank } from "../../../model/verdict.js";
import { countBy, groupBy, type NonEmpty } from "../../../text/collections.js";
import { configuredPath } from "../../../text/names.js";
import { isDynamic } from "../../../tools/pulumi.js";
import { areNewAssets } from "../../template/assets.js";
import { symbolOf } from "../../values/attribute.js";
import { foldedRows } from "../../values/attributes.js";
import { dependentReader, hasOwnEdits } from "../change/dependents.js";
import { ANY_HOLDER, type Variant, variantReader } from "../change/members.js";
import { dataRisk, impactKey } from "../resource/impact.js";
import { mayWeaken, securityKey, securityRank } from "../resource/security.js";
import { collapse } from "./collapse.js";
import { isOnlyNamed } from "./components.js";
import { byGroupingKey } from "./grouping-keys.js";

/** One edit or several similar changes, and the resources that change as a result. A resource with several causes is in several groups. */
export interface ChangeGroup {
  roots: NonEmpty<Resource>;
  dependents: Resource[];
  /** The resources that continue renamed, shifted, revised or swapped roots, if they have no row of their own. */
  created: Resource[];
  /** The causes of the roots. Empty for dependents that have a group only to show their own edits. */
  causes: PlanCause[];
  /** Whether the group is one cause, which is its heading. */
  isEdit: boolean;
  lookup: Lookup;
  resourceOf(id: number): Resource | undefined;
}

export interface Outline {
  /** Most dangerous first. */
  destructive: ChangeGroup[];
  /** Changes to security settings first, then the largest. Includes the creations that may weaken security. */
  updates: ChangeGroup[];
  /** Creations, imports, moves, removals from state and deferred changes. */
  others: ChangeGroup[];
  /** Changes that any deployment may make, because a template reads a value that the cloud updates. */
  standing: ChangeGroup[];
  unchanged: Resource[];
}

/** Similar changes with up to this many distinct values get a group for each, and so their own advice. */
const MAX_SEPARATE = 3;

const MAX_REPEATED_VALUES = 8;

/** So many changes to one attribute are one edit, whatever their values are. */
const MAX_COMPARED = 50;

/** Up to this many dependents of a cause show their own edits in its cascade. More are grouped like other changes, as are those that weaken security. */
const MAX_EDITED_DEPENDENTS = 10;

export const groupOf = (root: Resource): ChangeGroup => ({
  roots: [root],
  dependents: [],
  created: [],
  causes: [],
  isEdit: false,
  lookup: () => undefined,
  resourceOf: () => undefined,
});

export const membersOf = ({ roots, dependents, created }: ChangeGroup): Resource[] => [
  ...roots,
  ...dependents,
  ...created,
];

/** By stack name, in input order. */
export function stackOutlines({ resources, causes }: PlainPlan): Map<string, Outline> {
  const stackOf = new Map(resources.filter(isChanging).map(({ id, stack }) => [id, stack]));
  const byStack = groupBy(causes, ({ forces: [first = -1] }) => stackOf.get(first));
  const stacks = [...groupBy(resources, ({ stack }) => stack)];
  return new Map(stacks.map(([name, all]) => [name, outlineOf(all, byStack.get(name) ?? [])]));
}

/** A cause of one resource adds a line to that resource's row, unless the row would not show the edit. */
const isEdit = ({ kind, forces }: PlanCause): boolean =>
  kind !== "resource" && (forces.length > 1 || kind !== "value");

/** The causes may refer to further resources, which are left out. */
export function outlineOf(resources: readonly Resource[], causes: readonly PlanCause[]): Outline {
  const index = indexPlan(resources, causes);
  const edits = index.causes
    .filter(isEdit)
    .map((cause) => buildGroup(index.find(cause.forces) as NonEmpty<Resource>, index, cause));
  const byCategory = categorize(resources, edits, index);

  const groups = (category: keyof Outline): ChangeGroup[] => [
    ...edits.filter((edit) => category === editCategory(edit)),
    ...similarGroups(byCategory.get(category) ?? [], index),
  ];
  return {
    destructive: sortByDanger(groups("destructive")),
    updates: securityFirst(groups("updates").sort((a, b) => sizeOf(b) - sizeOf(a))),
    others: groups("others").sort((a, b) => otherRank(a) - otherRank(b) || sizeOf(b) - sizeOf(a)),
    standing: groups("standing"),
    unchanged: byCategory.get("unchanged") ?? [],
  };
}

function editCategory(edit: ChangeGroup): keyof Outline {
  if (edit.roots.every(({ followsLatestValue }) => followsLatestValue)) return "standing";
  return membersOf(edit).some(isNotableLoss) ? "destructive" : "updates";
}

interface PlanIndex extends Pick<ChangeGroup, "lookup" | "resourceOf"> {
  /** The causes that directly change at least one of the resources. */
  causes: PlanCause[];
  /** The changed or read resources with these IDs, in ID order and without duplicates. */
  find(ids: readonly number[]): Resource[];
  /** Whether a cause other than an edit directly changes the resource. */
  hasOwnCause(resource: Resource): boolean;
  /** The causes that directly change the roots, other than edits. */
  causesOf(roots: readonly Resource[]): PlanCause[];
  /** The created half of a new revision or a swap, given the other. */
  successorOf(resource: Resource): Resource | undefined;
  /** The resources that are updated only to refer to the successor of a revision. */
  followersOf(resource: Resource): Resource[];
}

function indexPlan(resources: readonly Resource[], causes: readonly PlanCause[]): PlanIndex {
  const byId = new Map(
    resources
      .filter((each) => hasAction(each) || happensTo(each).action === "read")
      .map((each) => [each.id, each]),
  );

  const present = causes
    .filter(({ forces }) => forces.some((id) => byId.has(id)))
    .map((cause) => withoutEditedDependents(cause, byId));
  const rooted = present
    .filter((cause) => !isEdit(cause))
    .flatMap((cause) => cause.forces.map((id) => ({ id, cause })));
  const byRoot = groupBy(rooted, ({ id }) => id);

  const lookup = lookupIn(resources);
  const successorOf = (resource: Resource) => {
    const isRemoved = ["delete", "forget"].includes(happensTo(resource).action);
    return isRemoved && resource.counterpart ? lookup(resource, resource.counterpart.address) : undefined;
  };

  const causing = new Set(
    present.filter(({ affects }) => affects.length > 0).flatMap(({ forces }) => forces),
  );
  const bySource = groupBy(
    resources.filter(({ id }) => !causing.has(id)),
    soleSourceOf,
  );

  return {
    causes: present,
    lookup,
    successorOf,
    followersOf: (resource) => (isRevision(resource) && bySource.get(successorOf(resource)?.address)) || [],
    resourceOf: (id) => byId.get(id),
    find: (ids) => [...new Set(ids)].sort((a, b) => a - b).flatMap((id) => byId.get(id) ?? []),
    hasOwnCause: ({ id }) => byRoot.has(id),
    causesOf: (roots) => [
      ...new Set(roots.flatMap(({ id }) => byRoot.get(id)?.map(({ cause }) => cause) ?? [])),
    ],
  };
}

/** The address of the one resource on which all changes of an update depend. Null if there is none. */
function soleSourceOf(resource: Resource): string | null | undefined {
  if (happensTo(resource).action !== "update" || mayWeaken(resource)) return null;

  const sources = new Set(resource.because.map(({ event, of }) => (event === null ? of : null)));
  return sources.size === 1 ? [...sources][0] : null;
}

/** The latest value does not explain a resource that the user's edit changes anyway. */
function withoutEditedDependents(cause: PlanCause, byId: ReadonlyMap<number, Resource>): PlanCause {
  const followsLatest = (id: number) => byId.get(id)?.followsLatestValue === true;
  return cause.forces.every(followsLatest)
    ? { ...cause, affects: cause.affects.filter(followsLatest) }
    : cause;
}

function buildGroup(roots: NonEmpty<Resource>, index: PlanIndex, edit?: PlanCause): ChangeGroup {
  const causes = edit ? [edit] : index.causesOf(roots);
  const rootSet = new Set(roots);
  const affected = index.find(causes.flatMap(({ affects }) => affects));
  const followers = edit ? [] : roots.flatMap(index.followersOf);
  const successors = edit
    ? index.find([...edit.creates, ...(edit.shifted ?? []).map(({ to }) => to)])
    : roots.flatMap((root) => index.successorOf(root) ?? []);

  return {
    lookup: index.lookup,
    resourceOf: index.resourceOf,
    roots,
    dependents: [...new Set([...affected, ...followers])].filter((each) => !rootSet.has(each)),
    created: successors.filter((each) => happensTo(each).action === "create"),
    causes,
    isEdit: edit !== undefined,
  };
}

/** A covered resource needs no group of its own, because an edit or a cascade shows it. */
type Category = keyof Outline | "covered";

function categorize(
  resources: readonly Resource[],
  edits: readonly ChangeGroup[],
  { causes, find, hasOwnCause, causesOf, successorOf, followersOf, lookup }: PlanIndex,
): Map<Category, Resource[]> {
  const separated = new Set(causes.flatMap((cause) => withOwnGroup(cause, find(cause.affects), lookup)));
  const inEdit = new Set(edits.flatMap(({ roots, created }) => [...roots, ...created]));
  const affected = new Set(causes.flatMap(({ affects }) => affects));
  const destroying = new Set(causes.filter(({ affects }) => find(affects).some(isNotableLoss)));

  const isCovered = (resource: Resource) => {
    const isInCascade = affected.has(resource.id) && !separated.has(resource);
    return (inEdit.has(resource) || isInCascade) && !hasOwnCause(resource);
  };
  const removed = resources.filter((each) => successorOf(each) !== undefined && !isCovered(each));
  const withRemoved = new Set(removed.flatMap((each) => [successorOf(each), ...followersOf(each)]));

  return groupBy(resources, (resource): Category => {
    if (isCovered(resource) || withRemoved.has(resource)) return "covered";
    if (resource.followsLatestValue) return "standing";

    const affectsOthers = () => causesOf([resource]).some(({ affects }) => affects.length > 0);
    if (hasAction(resource) && isOnlyNamed(resource) && !affectsOthers()) return "others";

    const isModified = isChanging(resource) || successorOf(resource) !== undefined;
    if (!isModified && !mayWeaken(resource)) return isListed(resource) ? "others" : "unchanged";

    const destroysOthers = causesOf([resource]).some((cause) => destroying.has(cause));
    return isNotableLoss(resource) || destroysOthers ? "destructive" : "updates";
  });
}

function similarGroups(resources: readonly Resource[], index: PlanIndex): ChangeGroup[] {
  const { causesOf } = index;

  // A resource with a successor gets its own group. One that an edited value changes is grouped only with
  // others of that edit, because its row names the edit.
  const keyOf = (resource: Resource) => {
    if (index.successorOf(resource)) return resource;

    const [first] = causesOf([resource]);
    return first?.kind === "value" ? first : similarityKey(resource);
  };

  // If the roots have dependents, keep only the instances of one resource together. A cascade that is shared
  // more widely would hide which root affects what.
  const separate = (roots: NonEmpty<Resource>): NonEmpty<Resource>[] =>
    roots.length > 1 && causesOf(roots).some(({ affects }) => affects.length > 0) ? collapse(roots) : [roots];

  return [...groupBy(resources, keyOf).values()]
    .flatMap(split)
    .flatMap(separate)
    .map((roots) => buildGroup(roots, index));
}

function withOwnGroup(cause: PlanCause, dependents: readonly Resource[], lookup: Lookup): Resource[] {
  const diffOf = dependentReader(cause, lookup, {});
  const edited =
    dependents.length > MAX_EDITED_DEPENDENTS ? dependents.filter((each) => hasOwnEdits(diffOf(each))) : [];
  return [...(edited.length > MAX_EDITED_DEPENDENTS ? edited : []), ...dependents.filter(mayWeaken)];
}

/** Whether a report lists the resource as a change. */
export const isListed = (resource: Resource): boolean =>
  resource.deferred !== null ||
  hasAction(resource) ||
  resource.previousAddress !== null ||
  isEditedRead(resource);

/** Reads no findings. */
function similarityKey(resource: Resource): string {
  const { stack, previousAddress, deferred, because, reallyChanges } = resource;
  const { action, certainty, order, reasons } = happensTo(resource);
  const causes = because.map(({ path, event, of, by, probable }) => {
    const other = event === "renamed" || event === "shifted" ? "" : of;
    return [configuredPath(path), event, other, by, probable].join("\t");
  });
  const fields = [stack, scopeOf(resource), action, certainty, order, reasons, deferred, reallyChanges];
  return [
    ...fields,
    previousAddress === null,
    isRoutine(resource),
    resource.condition,
    resource.previousCondition,
    resource.counterpart?.fate,
    isOnlyNamed(resource),
    impactKey(resource),
    securityKey(resource),
    // Separate dynamic resources by their fix: equal rows may come from an edit in one,
    // and the state in another.
    isDynamic(resource.type) && dynamicFixKey(resource),
    ...new Set(causes),
  ].join("\n");
}

/** If no input differs, the fix names keys of the state that no row shows, so its whole text must agree. */
function dynamicFixKey({ because, fixes: [fix] }: Resource): string | undefined {
  const hasEqualInputs = because.some(({ event }) => event === "no-input-change");
  return hasEqualInputs ? fix?.text : fix?.kind;
}

/** Advice depends on the type, and ordinary updates need none. */
function scopeOf(resource: Resource): string {
  if (happensTo(resource).action !== "update") return resource.type;

  const editsTags = resource.because.every(({ path, by }) => by === "local" && TAGS.test(path ?? ""));
  return resource.reallyChanges === "yes" || editsTags ? "" : resource.type;
}

/** One edit to a provider's default tags changes these attributes in every type. */
const TAGS = /^tags(?:_all|All)?\b/;

/** The rows inside a list or document depend on its values, so only its path counts. */
function rowShape(row: DiffRow): string {
  const outer = (row.within ?? row.path).replace(/\[\d.*/s, "");

  // `"80"` to `80` and `81` to `"81"` need opposite conversions, so they must not share one fix.
  const oldType = row.cause === "type" ? row.old?.type : "";
  return outer === row.path && row.within === undefined
    ? [symbolOf(row), outer, labelOf(row), row.evidence !== null, oldType].join()
    : [outer, oldType].join();
}

/** Separates changes to different attributes, and the values of a group that has only a few. */
function split(similar: NonEmpty<Resource>): NonEmpty<Resource>[] {
  if (similar.length === 1) return [similar];

  const shapeOf = byGroupingKey("shape", (resource) =>
    [...new Set(foldedRows(resource, {}).shown.map(rowShape))].join("\n"),
  );
  const hasDiff = ["update", "replace"].includes(happensTo(similar[0]).action);
  const byShape = hasDiff ? [...groupBy(similar, shapeOf).values()] : [similar];

  const variantOf = variantReader({ holders: ANY_HOLDER });
  return byShape.flatMap((roots) => splitByValues(roots, variantOf));
}

function splitByValues(
  roots: NonEmpty<Resource>,
  variantOf: (resource: Resource) => Variant,
): NonEmpty<Resource>[] {
  if (roots.length === 1) return [roots];

  const seen = new Set<string>();
  for (const root of roots) {
    seen.add(variantOf(root).key);
    if (seen.size > MAX_SEPARATE)
      return areUnrelated(roots, variantOf) ? splitByType(roots, variantOf) : [roots];
  }

  const areAssets = roots.every((root) => areNewAssets(variantOf(root).attributes));
  const isOneEdit = seen.size === 1 || haveOneEdit(roots, variantOf);
  if (isOneEdit || areAssets || areLongCreations(roots, variantOf)) return [roots];
  return [...groupBy(roots, (root) => variantOf(root).key).values()];
}

/** Whether instances of one resource differ only in old values that they give up, such as their IP addresses. */
function haveOneEdit(roots: NonEmpty<Resource>, variantOf: (resource: Resource) => Variant): boolean {
  if (happensTo(roots[0]).action !== "replace" || collapse(roots).length > 1) return false;

  const editOf = (root: Resource) =>
    JSON.stringify(variantOf(root).attributes.filter((row) => row.forcesReplacement || !row.becomesUnknown));
  return new Set(roots.map(editOf)).size === 1;
}

/** Whether resources of several types have nothing in common but the names of their changed attributes. */
function areUnrelated(roots: NonEmpty<Resource>, variantOf: (resource: Resource) => Variant): boolean {
  if (roots.length > MAX_COMPARED || roots.every(({ type }) => type === roots[0].type)) return false;

  const rows = roots.flatMap((root) => variantOf(root).attributes.map((row) => JSON.stringify(row)));
  return new Set(rows).size === rows.length;
}

const splitByType = (
  roots: NonEmpty<Resource>,
  variantOf: (resource: Resource) => Variant,
): NonEmpty<Resource>[] =>
  [...groupBy(roots, ({ type }) => type).values()].flatMap((same) => splitByValues(same, variantOf));

/** Creations need no advice of their own, so they stay together if that saves repeating many values. */
function areLongCreations(roots: NonEmpty<Resource>, variantOf: (resource: Resource) => Variant): boolean {
  if (happensTo(roots[0]).action !== "create" || roots.length > MAX_SEPARATE) return false;
  const uses = countBy(roots.flatMap((root) => variantOf(root).attributes.map((row) => JSON.stringify(row))));
  return [...uses.values()].filter((count) => count === roots.length).length > MAX_REPEATED_VALUES;
}

const sizeOf = ({ roots, dependents }: ChangeGroup): number => roots.length + dependents.length;

const securityFirst = (groups: readonly ChangeGroup[]): ChangeGroup[] =>
  groups
    .map((group) => ({ group, rank: securityRank([...group.roots, ...group.created]) }))
    .sort((a, b) => b.rank - a.rank)
    .map(({ group }) => group);

const OTHER_ORDER = ["forget", "import", "create", "no-op"];

const otherRank = ({ roots: [root] }: ChangeGroup): number =>
  root.deferred === null ? OTHER_ORDER.indexOf(happensTo(root).action) : -1;

function sortByDanger(groups: readonly ChangeGroup[]): ChangeGroup[] {
  const riskOf = (resource: Resource) => 2 * dataRisk(resource) + Number(resource.impact.dataLoss !== "no");
  const ranked = groups.map((group) => ({
    group,
    risk: membersOf(group).reduce((risk, each) => Math.max(risk, riskOf(each)), 0),
    weakens: Number(group.roots.some(mayWeaken)),
    action: actionRank(happensTo(group.roots[0]).action),
  }));
  return ranked
    .sort(
      (a, b) =>
        b.risk - a.risk || b.weakens - a.weakens || sizeOf(b.group) - sizeOf(a.group) || b.action - a.action,
    )
    .map(({ group }) => group);
}
