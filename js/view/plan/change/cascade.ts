// Builds the graph of a root cause and the resources that it affects.

import type { Link } from "../../../generated/types.js";
import { happensTo } from "../../../model/actions.js";
import type { Lookup } from "../../../model/lookup.js";
import type { Resource } from "../../../model/report.js";
import { groupBy, type NonEmpty, sumBy } from "../../../text/collections.js";
import { tableType } from "../../../text/names.js";
import { TOOL_ADVICE } from "../../../tools/index.js";
import { limitOf } from "../../limits.js";
import { rich } from "../../rich-text.js";
import type { AttributeView, CascadeEdge, CascadeNode, CascadeView, ResourceSet } from "../../types.js";
import type { DiffView } from "../../values/attributes.js";
import { totalFolded } from "../../values/folded.js";
import { collapse, MIN_COLLAPSED, resourceSet } from "../outline/collapse.js";
import type { ChangeOptions } from "../outline/options.js";
import type { ChangeGroup } from "../outline/outline.js";
import { mayLoseData, nameList, objectNameOf, resourceHeading } from "../resource/labels.js";
import { actionTotals } from "../summary/totals.js";
import { dependentReader, hasOwnEdits, revisedIds } from "./dependents.js";

interface Parent {
  resource: Resource;
  via: string;
  isDirect: boolean;
}

/** The resources that share a node, and their heading. */
interface NodeContents {
  resources: NonEmpty<Resource>;
  set: ResourceSet;
}

interface TreePosition {
  /** The node's index in the unabridged cascade. */
  index: number;
  depth: number;
}

/** The option that links a resource to another, in the word of its tool. */
export function linkText(kind: Link["kind"], { tool }: ChangeOptions): string {
  if (kind === "trigger") return TOOL_ADVICE[tool?.id ?? ""]?.triggerOption ?? "";
  return kind === "provider" ? kind : "";
}

/**
 * Builds the tree of the resources that a group affects. `root` represents all roots of the group. Returns null if
 * they affect nothing.
 */
export function cascadeView(
  group: ChangeGroup,
  root: ResourceSet,
  options: ChangeOptions,
): CascadeView | null {
  const { qualified = false, isElsewhere } = options;
  if (group.dependents.length === 0) return null;

  const byPlace = groupBy(group.dependents, (each) => (isElsewhere?.(each, false) ? "elsewhere" : "here"));
  const dependents = byPlace.get("here") ?? [];
  const elsewhere = byPlace.get("elsewhere") ?? [];

  const diffOf = dependentReader(group.causes[0], group.lookup, options, revisedIds(group.roots));
  const nodes = buildGraph({ ...group, dependents }, root, diffOf, options);

  const verb = dependents.length > 0 ? "Also affects" : "Affects";
  const cascade = {
    nodes,
    total: dependents.length,
    totals: totalsOf(dependents),
    omitted: 0,
    folded: totalFolded(dependents.flatMap((each) => diffOf(each).folded)),
    elsewhere:
      elsewhere.length === 0 ? [] : rich`${verb} ${nameList(elsewhere, qualified)}, listed separately.`,
  };
  return abridge(cascade, limitOf("nodes", {}));
}

/** Builds the nodes of the root, its dependents and their external parents. */
function buildGraph(
  group: ChangeGroup,
  root: ResourceSet,
  diffOf: (resource: Resource) => DiffView,
  options: ChangeOptions,
): CascadeNode[] {
  const { qualified = false } = options;
  const { roots, dependents } = group;
  const successors = group.isEdit ? [] : group.created;
  const members = new Set([...roots, ...successors, ...dependents]);
  const parents = new Map(dependents.map((each) => [each, parentsIn(group, members, each, options)]));
  const external = new Set(
    [...parents.values()].flat().flatMap(({ resource }) => (members.has(resource) ? [] : resource)),
  );

  const editsOf = (resource: Resource) => diffOf(resource).attributes;
  const sets: NodeContents[] = [
    { resources: [...roots, ...successors], set: root },
    ...collapseDependents(parents, editsOf, qualified),
    ...collapse([...external]).map((resources) => ({ resources, set: resourceSet(resources, qualified) })),
  ];
  const nodeOf = new Map(
    sets.flatMap(({ resources }, node) => resources.map((each) => [each, node] as const)),
  );

  return sets.map(({ resources, set }, node): CascadeNode => {
    const [first] = resources;
    const isDependent = parents.has(first);
    const attributes = isDependent ? editsOf(first) : [];
    const nodeParents = resources.flatMap((each) => parents.get(each) ?? []);
    return {
      ...set,
      ...(isDependent && set.destructive && objectNameOf(resources, attributes)),
      ...(isDependent && first.condition && { condition: first.condition }),
      edges: incomingEdges(node, nodeParents, nodeOf),
      depth: 0,
      isExternal: external.has(first),
      attributes,
    };
  });
}

/** Merges the parents of a node's resources into one edge from each other node. */
function incomingEdges(
  node: number,
  parents: readonly Parent[],
  nodeOf: ReadonlyMap<Resource, number>,
): CascadeEdge[] {
  const links = groupBy(parents, ({ resource }) => nodeOf.get(resource) ?? 0);
  links.delete(node);

  return [...links].map(([from, all]) => ({
    from,
    via: [...new Set(all.map(({ via }) => via).filter(Boolean))].join(", "),
    isDirect: all.some(({ isDirect }) => isDirect),
  }));
}

/** Whether a dependent depends on another. */
export const isDeep = ({ nodes }: CascadeView): boolean =>
  nodes.some(({ edges }) => edges.some(({ from }) => (nodes[from]?.depth ?? 0) > 0));

const totalsOf = (resources: readonly Resource[]): string[] =>
  actionTotals(resources).map(({ text }) => text);

/** A dependent without a parent in the group is attached to the root. */
function parentsIn(
  { roots, lookup }: ChangeGroup,
  members: ReadonlySet<Resource>,
  resource: Resource,
  options: ChangeOptions,
): Parent[] {
  const parents = resource.parents.flatMap(({ from, property, kind }) =>
    throughReads(lookup(resource, from), lookup).map((parent) => ({
      resource: parent,
      via: property ?? linkText(kind, options),
      isDirect: parent === lookup(resource, from),
    })),
  );

  if (parents.some((parent) => members.has(parent.resource))) return parents;
  const via = resource.because.find(({ of }) => of !== null)?.path ?? "";
  return [{ resource: roots[0], via, isDirect: false }, ...parents];
}

/** A data source is not a change, so its parents take its place. */
export function throughReads(parent: Resource | undefined, lookup: Lookup): Resource[] {
  const all = new Set(parent && [parent]);
  const isRead = (resource: Resource) => happensTo(resource).action === "read";
  for (const resource of all) {
    for (const { from } of isRead(resource) ? resource.parents : [])
      all.add(lookup(resource, from) ?? resource);
  }
  return [...all].filter((resource) => !isRead(resource));
}

/** Collapses instances, and then many stateless leaves of one type that have the same parents. */
function collapseDependents(
  parents: ReadonlyMap<Resource, Parent[]>,
  editsOf: (resource: Resource) => AttributeView[],
  qualified: boolean,
): NodeContents[] {
  const withChildren = new Set([...parents.values()].flat().map(({ resource }) => resource));

  // Collapse instances only if their own rows and those of their parents are equal. Parents with different
  // rows get separate lines, so their dependents cannot share one.
  const rowsOf = (resource: Resource) => (parents.has(resource) ? JSON.stringify(editsOf(resource)) : "[]");
  const keyOf = (resource: Resource) => {
    const ofParents = new Set(parents.get(resource)?.map((parent) => rowsOf(parent.resource)));
    ofParents.delete("[]");
    return [resource.condition, rowsOf(resource), ...[...ofParents].sort()].join();
  };

  // Do not collapse resources that depend on each other, even if their names differ only in a number.
  const sets = collapse([...parents.keys()]).flatMap((all) => {
    const members = new Set(all);
    const isChain = all.some((each) => parents.get(each)?.some(({ resource }) => members.has(resource)));
    return isChain ? all.map((each): NonEmpty<Resource> => [each]) : [...groupBy(all, keyOf).values()];
  });

  const siblings = groupBy(sets, ([resource, ...others]) => {
    const heading = resourceHeading(resource);
    const isNotable = mayLoseData(heading) || editsOf(resource).length > 0 || heading.logicalId !== undefined;
    const staysApart = others.length > 0 || withChildren.has(resource) || isNotable;
    // Use the resource itself as the key, so that it is grouped with no other.
    if (staysApart) return resource;
    return JSON.stringify([
      resource.type,
      resource.condition,
      heading.label,
      heading.symbol,
      parents.get(resource)?.map((each) => [each.resource.id, each.via]),
    ]);
  });

  return [...siblings.values()].flatMap((all) => {
    if (all.length < MIN_COLLAPSED)
      return all.map((resources) => ({ resources, set: resourceSet(resources, qualified) }));
    const resources = all.flat() as NonEmpty<Resource>;
    return [{ resources, set: siblingSet(resources, qualified) }];
  });
}

/** Names a set of leaves after their type. */
function siblingSet(resources: NonEmpty<Resource>, qualified: boolean): ResourceSet {
  const keys = resources
    .slice(0, limitOf("related", {}))
    .map((each) => resourceHeading(each, qualified).name);
  const { type: _, ...heading } = resourceHeading(resources[0], qualified);
  return { ...heading, name: tableType(resources[0].type), count: resources.length, keys };
}

/**
 * Keeps up to `limit` nodes: the root, those that lose data or have edits, and then the nearest. They are ordered as a tree, in which a
 * node's first edge comes from its parent, and are followed by the external nodes.
 */
export function abridge(cascade: CascadeView, limit: number): CascadeView {
  const { nodes } = cascade;
  const parentOf = breadthFirst(nodes);
  const rankOf = (index: number) => importanceOf(nodes[index] as CascadeNode);
  const inTree = [...parentOf.keys()].sort((a, b) => rankOf(b) - rankOf(a)).slice(0, limit - 1);
  // Nodes are identified by index, and the root is 0.
  const kept = new Set([0, ...inTree]);

  const keptParentOf = (node: number): number => {
    let parent = parentOf.get(node) ?? 0;
    while (!kept.has(parent)) parent = parentOf.get(parent) ?? 0;
    return parent;
  };
  const children = groupBy(
    inTree.sort((a, b) => a - b),
    keptParentOf,
  );

  const sources = new Set(inTree.flatMap((node) => nodes[node]?.edges.map(({ from }) => from) ?? []));
  const external = [...sources].filter((node) => nodes[node]?.isExternal).slice(0, limit - kept.size);
  const order = [...preorder(children, 0, 0), ...external.map((index) => ({ index, depth: 0 }))];

  const newIndexes = new Map(order.map(({ index }, newIndex) => [index, newIndex]));
  const shown = order.map(({ index, depth }): CascadeNode => {
    const node = nodes[index] as CascadeNode;
    return { ...node, depth, edges: depth === 0 ? [] : keptEdges(node, keptParentOf(index), newIndexes) };
  });

  return {
    ...cascade,
    nodes: shown,
    omitted: cascade.total - sumBy(shown, ({ count, depth }) => (depth > 0 ? count : 0)),
  };
}

/** Each criterion outweighs all those after it. */
function importanceOf(node: CascadeNode): number {
  return 4 * Number(mayLoseData(node)) + 2 * Number(hasOwnEdits(node)) + Number(node.destructive);
}

/** Lists a subtree, each node before its children. */
function preorder(children: ReadonlyMap<number, number[]>, index: number, depth: number): TreePosition[] {
  const descendants = (children.get(index) ?? []).flatMap((child) => preorder(children, child, depth + 1));
  return [{ index, depth }, ...descendants];
}

/** Renumbers the edges from kept nodes. The edge from `parent` comes first, and is added if there is none. */
function keptEdges(
  node: CascadeNode,
  parent: number,
  newIndexes: ReadonlyMap<number, number>,
): CascadeEdge[] {
  const treeEdge: CascadeEdge = node.edges.find(({ from }) => from === parent) ?? {
    from: parent,
    via: node.edges[0]?.via ?? "",
    isDirect: false,
  };
  const others = node.edges.filter((edge) => edge !== treeEdge && newIndexes.has(edge.from));

  return [treeEdge, ...others].map((edge) => ({ ...edge, from: newIndexes.get(edge.from) ?? 0 }));
}

/** Maps each dependent to its parent on a shortest path from the root, nearest first. A cycle is attached to the root. */
function breadthFirst(nodes: readonly CascadeNode[]): Map<number, number> {
  const edges = nodes.flatMap((node, to) => node.edges.map(({ from }) => ({ from, to })));
  const outgoing = groupBy(edges, ({ from }) => from);

  const parentOf = new Map([[0, 0]]);
  for (const node of parentOf.keys()) {
    for (const { to } of outgoing.get(node) ?? []) if (!parentOf.has(to)) parentOf.set(to, node);
  }

  for (const [index, { isExternal }] of nodes.entries())
    if (!isExternal && !parentOf.has(index)) parentOf.set(index, 0);

  parentOf.delete(0);
  return parentOf;
}
