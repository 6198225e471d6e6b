// Groups and orders the resources of a plan while analyzing as few of them as possible.

import { happensTo, hasAction, modifiesObject } from "../actions.js";
import type { Because } from "../generated/types.js";
import { isLost } from "../impact.js";
import type { PlainPlan, Resource } from "../report.js";
import { addressKey } from "../stacks.js";
import { actionRank } from "../text/verdict.js";
import { areEqual, groupBy, groupRunsBy, sumBy } from "./collections.js";
import { dataRisk, impactKey, sharesImpact } from "./impact.js";

/** A change and the resources that change only because of it. */
export interface Cascade {
  root: Resource;
  dependents: Resource[];
}

/** Cascades whose roots have the same type, action, cause and impact. */
export type CascadeGroup = [Cascade, ...Cascade[]];

export interface Outline {
  destructive: CascadeGroup[];
  updates: CascadeGroup[];
  /** Creations, imports, moves, removals from state and deferred changes. */
  others: Resource[];
  unchanged: Resource[];
}

/** Updates whose causes are read for grouping. Later ones stay in plan order, far below what a report shows. */
const MAX_GROUPED_UPDATES = 1_000;

export function outlineOf(resources: readonly Resource[]): Outline {
  const byCategory = groupBy(resources, categoryOf);
  const changes = byCategory.get("changes") ?? [];
  const ungrouped = new Set(changes.filter((resource) => !isLost(resource)).slice(MAX_GROUPED_UPDATES));
  const causesOf = sampledCauses(changes.filter(isLost));
  const cascades = cascadesOf(
    changes.filter((resource) => !ungrouped.has(resource)),
    causesOf,
  );
  const groups = similarCascades(cascades, causesOf);
  return {
    destructive: sortByDanger(groups.filter(([first]) => isDestructive(first))),
    updates: [
      ...groups.filter(([first]) => !isDestructive(first)),
      ...[...ungrouped].map((root): CascadeGroup => [{ root, dependents: [] }]),
    ],
    others: (byCategory.get("others") ?? []).sort((a, b) => otherRank(a) - otherRank(b)),
    unchanged: byCategory.get("unchanged") ?? [],
  };
}

/** Returns every resource in display order: by stack, and then most dangerous first. */
export function orderedResources({ resources }: Pick<PlainPlan, "resources">): Resource[] {
  return [...groupBy(resources, ({ stack }) => stack).values()].flatMap((stack) => {
    const { destructive, updates, others, unchanged } = outlineOf(stack);
    return [...[...destructive, ...updates].flatMap(membersOf), ...others, ...unchanged];
  });
}

export const membersOf = (group: readonly Cascade[]): Resource[] => [
  ...group.map(({ root }) => root),
  ...group.flatMap(({ dependents }) => dependents),
];

export const sizeOf = (group: readonly Cascade[]): number =>
  sumBy(group, ({ dependents }) => 1 + dependents.length);

function categoryOf(resource: Resource): "changes" | "others" | "unchanged" {
  if (resource.deferred !== null) return "others";
  if (modifiesObject(resource)) return "changes";
  return hasAction(resource) || resource.previousAddress !== null ? "others" : "unchanged";
}

const OTHER_ORDER = ["forget", "import", "create", "no-op"];

const otherRank = (resource: Resource): number =>
  resource.deferred === null ? OTHER_ORDER.indexOf(happensTo(resource).action) : -1;

type CauseLookup = (resource: Resource) => readonly Because[];

const SAMPLE_SIZE = 100;

/**
 * Reading `because` analyzes the resource. If many resources have the same type, action, forcing attributes and counts, and
 * a sample of them has identical causes, the rest are grouped with the sample unread.
 */
function sampledCauses(resources: readonly Resource[]): CauseLookup {
  const assumed = new Map<Resource, readonly Because[]>();
  const buckets = groupRunsBy(
    resources,
    ({ stack, type, happens, plain, causedBy, counts }) =>
      JSON.stringify([stack, type, happens, plain.replaces, causedBy, counts.real, counts.unknown]),
    (a, b) =>
      haveSameAction(a, b) &&
      areEqual(a.plain.replaces, b.plain.replaces) &&
      a.causedBy === b.causedBy &&
      a.counts.real === b.counts.real &&
      a.counts.unknown === b.counts.unknown,
  );
  for (const bucket of buckets.values()) {
    const sample = new Set(bucket.slice(0, SAMPLE_SIZE).map(({ because }) => JSON.stringify(because)));
    if (sample.size === 1) for (const resource of bucket) assumed.set(resource, bucket[0].because);
  }
  return (resource) => assumed.get(resource) ?? resource.because;
}

/** Returns the address of the resource that is the only cause of this change. */
function soleCause(because: readonly Because[]): string | null {
  const source = because[0]?.of ?? null;
  return because.every(({ of, event }) => of === source && (event === null || event === "dependency"))
    ? source
    : null;
}

const MAX_INSPECTED_DEPENDENTS = 200;

const hasOwnChanges = (resource: Resource): boolean =>
  resource.counts.real > 0 &&
  happensTo(resource).action === "replace" &&
  resource.findings.some(
    (finding) =>
      finding.class === "real" &&
      finding.reallyChanges === "yes" &&
      !finding.forcesReplace &&
      !finding.consequence,
  );

/** A dependent keeps its own row if it is stateful, is part of a cycle, or has changes of its own. */
function cascadesOf(changes: readonly Resource[], causesOf: CauseLookup): Cascade[] {
  const all = changes.map((root): Cascade => ({ root, dependents: [] }));
  const sources = new Set(changes.map((resource) => soleCause(causesOf(resource))));
  const roots = new Map(
    all
      .filter(({ root }) => sources.has(root.address))
      .filter(({ root }) => root.deposed === null && soleCause(causesOf(root)) === null)
      .map((cascade) => [addressKey(cascade.root), cascade]),
  );
  let budget = MAX_INSPECTED_DEPENDENTS;
  return all.filter(({ root: resource }) => {
    const cause = dataRisk(resource) === 0 ? soleCause(causesOf(resource)) : null;
    const parent = cause === null ? undefined : roots.get(addressKey(resource, cause));
    if (parent === undefined || (budget-- > 0 && hasOwnChanges(resource))) return true;
    parent.dependents.push(resource);
    return false;
  });
}

const isDestructive = ({ root, dependents }: Cascade): boolean => isLost(root) || dependents.some(isLost);

/** Whether the plan states the same action for two resources of one type and stack. */
const haveSameAction = (a: Resource, b: Resource): boolean =>
  a.stack === b.stack &&
  a.type === b.type &&
  a.happens !== null &&
  a.happens.action === b.happens?.action &&
  a.happens.order === b.happens.order &&
  a.happens.certainty === b.happens.certainty &&
  areEqual(a.happens.reasons, b.happens.reasons);

function similarCascades(cascades: readonly Cascade[], causesOf: CauseLookup): CascadeGroup[] {
  const groups = groupRunsBy(
    cascades,
    (cascade) => similarityKey(cascade, causesOf(cascade.root)),
    (a, b) =>
      causesOf(a.root) === causesOf(b.root) &&
      haveSameAction(a.root, b.root) &&
      a.root.previousAddress === b.root.previousAddress &&
      isDestructive(a) === isDestructive(b) &&
      sharesImpact(a.root, b.root),
  );
  return [...groups.values()];
}

function similarityKey(cascade: Cascade, because: readonly Because[]): string {
  const { root } = cascade;
  const { stack, type, previousAddress } = root;
  return (
    JSON.stringify([stack, type, happensTo(root), because, previousAddress, isDestructive(cascade)]) +
    impactKey(root)
  );
}

function sortByDanger(groups: readonly CascadeGroup[]): CascadeGroup[] {
  const ranked = groups.map((group) => {
    const [{ root }] = group;
    const risk = 2 * dataRisk(root) + Number(root.impact.dataLoss !== "no");
    return { group, risk, size: sizeOf(group), action: actionRank(happensTo(root).action) };
  });
  return ranked
    .sort((a, b) => b.risk - a.risk || b.size - a.size || b.action - a.action)
    .map(({ group }) => group);
}
