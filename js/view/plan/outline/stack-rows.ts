// Builds the rows of one stack, up to the display limits.

import { happensTo, hasAction, isAvoidable } from "../../../model/actions.js";
import { listedDeclarations } from "../../../model/declarations.js";
import { isLost } from "../../../model/impact.js";
import { onlyFollowsLatest } from "../../../model/latest-values.js";
import type { PlainPlan, Resource } from "../../../model/report.js";
import { truncate } from "../../../text/collections.js";
import { limitOf } from "../../limits.js";
import type { AttributeView, ChangeView, SectionView, Truncated } from "../../types.js";
import { attributesOf } from "../../values/attributes.js";
import { groupView } from "../change/change.js";
import { editedDocuments, isDeferredDocument } from "../change/deferred-policies.js";
import { hasNotableTrace, traceLines } from "../change/trace.js";
import { displayName } from "../resource/labels.js";
import { mayWeaken } from "../resource/security.js";
import { componentLines, isOnlyNamed } from "./components.js";
import { driftRows } from "./drift.js";
import type { ChangeOptions } from "./options.js";
import { type ChangeGroup, groupOf, membersOf, type Outline } from "./outline.js";

export function sectionRows(
  {
    resources,
    drift,
    outputs,
    declarations = [],
  }: Pick<PlainPlan, "resources" | "drift" | "outputs" | "declarations">,
  outline: Outline,
  given: ChangeOptions,
): Omit<SectionView, "title" | "stack" | "headline"> {
  const options = { shownAdvice: new Map<string, Resource>(), ...given };
  const listed = limitOf("listed", options);
  const shownDeclarations = options.verbose ? declarations : listedDeclarations({ declarations });

  const hasRow = new Set([...outline.destructive, ...outline.updates].flatMap(({ roots }) => roots));
  const places = { hasRow, counted: new Set<Resource>(), shown: new Set<Resource>() };

  const documents = outline.unchanged.filter(isDeferredDocument);
  const shownDocuments = options.verbose ? documents : notableReads(outline, resources);

  // Show a standing change only in verbose output, or if the user also edited one of its resources. A note
  // already names standing changes, but not such edits.
  const isShown = (group: ChangeGroup) => options.verbose || !membersOf(group).every(onlyFollowsLatest);
  const updates = [...outline.updates, ...outline.standing.filter(isShown)];

  const isComponentGroup = (group: ChangeGroup) => !options.verbose && membersOf(group).every(isOnlyNamed);
  const components = outline.others.filter(isComponentGroup).flatMap(membersOf);
  const others = outline.others.filter((group) => !isComponentGroup(group));

  return {
    destructive: explain(outline.destructive, limitOf("changes", options), places, options),
    updates: explain(updates, limitOf("changes", options), places, options),
    others: explain([...others, ...shownDocuments.map(groupOf)], listed, places, options),
    components: componentLines(components),
    tables: tableLines(options),
    drift: driftRows({ drift, resources }, options),
    declarations: namedValueRows(shownDeclarations, options),
    cdkDeclarations: declarations.length - shownDeclarations.length,
    outputs: namedValueRows(outputs.filter(hasAction), options),
    traces: traceViews(resources, options),
    omittedDocuments: documents.length - shownDocuments.length,
    unchanged: options.tool?.countsUnchanged
      ? outline.unchanged.filter((each) => happensTo(each).action === "no-op").length
      : 0,
  };
}

/** The data sources that a report shows by default. Most deferred documents were not edited, so only those that may have been. */
export const notableReads = ({ unchanged }: Outline, resources: readonly Resource[]): Resource[] =>
  editedDocuments(unchanged.filter(isDeferredDocument), resources);

export const tableLines = ({ accessTables = [] }: ChangeOptions): string[][] =>
  accessTables.map((table) => table.split("\n"));

export function traceViews(resources: readonly Resource[], options: ChangeOptions): SectionView["traces"] {
  // The first few resources tell whether this is a provider log: it has calls for all,
  // and other inputs for none.
  const limit = limitOf("secondary", options);
  const isLog = resources.slice(0, limit).some(({ conversation }) => conversation.length > 0);

  return truncate(isLog ? resources.filter(hasNotableTrace) : [], limit, (resource) => ({
    name: displayName(resource, options.qualified ?? false),
    calls: traceLines(resource),
  }));
}

/** Groups can overlap, but each resource has one row. */
interface Places {
  /** The roots of all groups. */
  hasRow: ReadonlySet<Resource>;
  /** The resources that are shown or counted as omitted. */
  counted: Set<Resource>;
  /** The resources whose row the report has so far. */
  shown: Set<Resource>;
}

/** Builds the views of the groups that fit the limit, and counts the resources of the rest. */
function explain(
  groups: readonly ChangeGroup[],
  limit: number,
  { hasRow, counted, shown }: Places,
  options: ChangeOptions,
): Truncated<ChangeView> {
  if (options.verbose)
    return { items: groups.flatMap((group) => explainEachMember(group, counted, options)), omitted: 0 };

  const isElsewhere = (resource: Resource, isRoot: boolean) =>
    shown.has(resource) || (!isRoot && hasRow.has(resource));
  const items: ChangeView[] = [];
  for (const group of selectGroups(groups, limit)) {
    items.push(groupView(group, { ...options, isElsewhere }));

    for (const root of group.roots) shown.add(root);
    for (const dependent of group.dependents) if (!hasRow.has(dependent)) shown.add(dependent);
    claimMembers(group, counted);
  }

  let omitted = 0;
  for (const group of groups) omitted += claimMembers(group, counted).length;
  return { items, omitted };
}

/** The verbose report has one view for each resource. */
function explainEachMember(group: ChangeGroup, claimed: Set<Resource>, options: ChangeOptions): ChangeView[] {
  const roots = new Set(group.roots);
  const rootCauses = group.isEdit || roots.size === 1 ? group.causes : [];

  return claimMembers(group, claimed).map((member) =>
    groupView({ ...groupOf(member), causes: roots.has(member) ? rootCauses : [] }, options),
  );
}

function selectGroups(groups: readonly ChangeGroup[], limit: number): Set<ChangeGroup> {
  // Avoidable destructions have a limit of their own, so that other changes cannot crowd them out.
  const notable = groups.filter(({ roots: [root] }) => isLost(root) && isAvoidable(root));
  const weakening = groups.filter(({ roots, created }) => [...roots, ...created].some(mayWeaken));
  return new Set([...groups.slice(0, limit), ...weakening, ...notable.slice(0, limit)]);
}

/** Returns the members that no earlier group has claimed, and claims them. */
function claimMembers(group: ChangeGroup, claimed: Set<Resource>): Resource[] {
  const unclaimed: Resource[] = [];
  for (const member of membersOf(group)) {
    if (claimed.has(member)) continue;
    claimed.add(member);
    unclaimed.push(member);
  }
  return unclaimed;
}

function namedValueRows(values: readonly Resource[], options: ChangeOptions): Truncated<AttributeView> {
  const { items, omitted } = truncate(values, limitOf("listed", options), (each) =>
    outputViews(each, options),
  );
  return { items: items.flat(), omitted };
}

/** The rows of an output or a declaration. Their paths start with its name. */
export function outputViews(output: Resource, options: ChangeOptions): AttributeView[] {
  const name = displayName(output, false);
  const { action } = happensTo(output);
  const { attributes, folded } = attributesOf(output, options, { showsAll: true });
  const rows = attributes.map((row) => ({
    ...row,
    ...(action === "create" && row.symbol === "+" && { old: null }),
    ...(action === "delete" && row.symbol === "-" && { new: null }),
    path: name + (/^(?:\[|$)/.test(row.path) ? "" : ".") + row.path,
  }));
  if (rows.length > 0 && folded.length === 0) return rows;

  const label = folded.map(({ text }) => text).join(", ");
  return [
    ...rows,
    {
      path: name,
      symbol: outputSymbol(output),
      old: null,
      new: null,
      lines: null,
      forcesReplacement: false,
      label,
      notable: label !== "",
      note: [],
    },
  ];
}

function outputSymbol(output: Resource): AttributeView["symbol"] {
  const { action } = happensTo(output);
  if (action === "create") return "+";
  return action === "delete" ? "-" : "~";
}
