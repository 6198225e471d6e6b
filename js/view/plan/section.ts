// Builds the rows of one stack, up to the display limits.

import { happensTo, hasAction, isAvoidable } from "../../model/actions.js";
import { isLost } from "../../model/impact.js";
import type { PlainPlan, Resource } from "../../model/report.js";
import { truncate } from "../../text/collections.js";
import { limitOf } from "../limits.js";
import type { AttributeView, ChangeView, SectionView, Truncated } from "../types.js";
import { attributesOf } from "../values/attributes.js";
import { groupView } from "./change.js";
import { driftRows } from "./drift.js";
import { displayName } from "./heading.js";
import type { ChangeOptions } from "./options.js";
import { type ChangeGroup, groupOf, membersOf, type Outline } from "./outline.js";
import { mayWeaken } from "./security.js";
import { hasNotableTrace, traceLines } from "./trace.js";

export function sectionRows(
  { resources, drift, outputs }: Pick<PlainPlan, "resources" | "drift" | "outputs">,
  outline: Outline,
  given: ChangeOptions,
): Omit<SectionView, "title" | "stack" | "headline"> {
  const options = { shownAdvice: new Map<string, string>(), ...given };
  const hasRow = new Set([...outline.destructive, ...outline.updates].flatMap(({ roots }) => roots));
  const listed = limitOf("listed", options);
  const outputRows = truncate(outputs.filter(hasAction), listed, (output) => outputViews(output, options));
  const places = { hasRow, counted: new Set<Resource>(), shown: new Set<Resource>() };
  return {
    destructive: explain(outline.destructive, limitOf("changes", options), places, options),
    updates: explain(outline.updates, limitOf("changes", options), places, options),
    others: explain(
      [...outline.others, ...shownDocuments(outline, options).map(groupOf)],
      listed,
      places,
      options,
    ),
    drift: driftRows({ drift, resources }, options),
    outputs: { ...outputRows, items: outputRows.items.flat() },
    traces: traceViews(resources, options),
    unchanged: options.tool?.countsUnchanged
      ? outline.unchanged.filter((each) => happensTo(each).action === "no-op").length
      : 0,
  };
}

export function traceViews(resources: readonly Resource[], options: ChangeOptions): SectionView["traces"] {
  // A provider log has calls for every resource, and other inputs have none.
  const limit = limitOf("secondary", options);
  const isLog = resources.slice(0, limit).some(({ conversation }) => conversation.length > 0);

  return truncate(isLog ? resources.filter(hasNotableTrace) : [], limit, (resource) => ({
    name: displayName(resource, options.qualified ?? false),
    calls: traceLines(resource),
  }));
}

/** Whether a policy document is read during apply. Its known statements are all that a plan shows of the new policy. */
export const isDeferredDocument = (resource: Resource): boolean =>
  happensTo(resource).action === "read" && resource.values.length > 0;

/** A report has room for the statements of a few documents. A `depends_on` defers documents that nobody edited. */
function shownDocuments({ unchanged }: Outline, options: ChangeOptions): Resource[] {
  const documents = unchanged.filter(isDeferredDocument);
  if (options.verbose) return documents;

  const withUnknowns = documents.filter((each) =>
    happensTo(each).reasons.includes("read_because_config_unknown"),
  );
  return withUnknowns.length <= limitOf("documents", options) ? withUnknowns : [];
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

function explain(
  groups: readonly ChangeGroup[],
  limit: number,
  { hasRow, counted, shown }: Places,
  options: ChangeOptions,
): Truncated<ChangeView> {
  const count = (group: ChangeGroup) =>
    membersOf(group).filter((resource) => !counted.has(resource) && counted.add(resource));
  if (options.verbose) {
    const items = groups.flatMap((group) => {
      const roots = new Set(group.roots);
      const causesOf = (each: Resource) =>
        roots.has(each) && (group.isEdit || roots.size === 1) ? group.causes : [];
      return count(group).map((each) => groupView({ ...groupOf(each), causes: causesOf(each) }, options));
    });
    return { items, omitted: 0 };
  }
  // Avoidable destructions have a limit of their own, so that other changes cannot crowd them out.
  const notable = groups.filter(({ roots: [root] }) => isLost(root) && isAvoidable(root));
  const isElsewhere = (resource: Resource, isRoot: boolean) =>
    shown.has(resource) || (!isRoot && hasRow.has(resource));
  const weakening = groups.filter(({ roots }) => roots.some(mayWeaken));
  const items = [...new Set([...groups.slice(0, limit), ...weakening, ...notable.slice(0, limit)])].map(
    (group) => {
      const view = groupView(group, { ...options, isElsewhere });
      for (const each of [...group.roots, ...group.dependents.filter((each) => !hasRow.has(each))])
        shown.add(each);
      count(group);
      return view;
    },
  );
  return { items, omitted: groups.flatMap(count).length };
}

export function outputViews(output: Resource, options: ChangeOptions): AttributeView[] {
  const name = displayName(output, false);
  const { attributes, hidden } = attributesOf(output, options, { showsAll: true });
  const rows = attributes.map((row) => ({
    ...row,
    path: name + (/^(?:\[|$)/.test(row.path) ? "" : ".") + row.path,
  }));
  if (rows.length > 0 && hidden.length === 0) return rows;
  const { action } = happensTo(output);
  const symbol = action === "create" ? "+" : action === "delete" ? "-" : "~";
  const label = hidden.map(({ text }) => text).join(", ");
  return [
    ...rows,
    {
      path: name,
      symbol,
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
