// The edits of a resource that changes because of another.

import { groupingKeys } from "../../../bridge/source.js";
import type { DiffRow } from "../../../generated/types.js";
import { isRevision } from "../../../model/actions.js";
import type { Lookup } from "../../../model/lookup.js";
import type { PlanCause, Resource } from "../../../model/report.js";
import { covers } from "../../../model/rows.js";
import { type JsonTree, jsonTree } from "../../../text/json-tree.js";
import { hasOwnSentences } from "../../template/access.js";
import type { ViewOptions } from "../../types.js";
import { type DiffView, diffOf } from "../../values/attributes.js";
import { isDocument } from "../../values/display.js";
import { type Substitution, substitutionOf } from "../../values/fold.js";

/** Returns a function that gives the diff of a dependent, without the rows that its links and the cause stand for. */
export function dependentReader(
  cause: PlanCause | undefined,
  lookup: Lookup,
  options: ViewOptions,
  newIds: readonly Substitution[] = [],
): (resource: Resource) => DiffView {
  const substitutions = [...substitutionOf(cause?.old, cause?.new), ...newIds];
  const diffs = new Map<string | Resource, DiffView>();
  return (resource) => {
    const links = resource.parents.flatMap(({ property }) => property ?? []);
    const edit = groupingKeys(resource)?.edit;
    const key = edit === undefined || hasOwnSentences(resource) ? resource : [edit, ...links].join();

    const diff =
      diffs.get(key) ??
      diffOf(resource, options, { isLinked: (row) => isLinked(row, resource, lookup), substitutions });
    diffs.set(key, diff);
    return diff;
  };
}

/** A link stands for a parent's own old value, but not for a document or the other elements of a list. */
function isLinked({ path, old }: DiffRow, resource: Resource, lookup: Lookup): boolean {
  const links = resource.parents.filter(({ property }) => property !== null && covers(property, path));
  if (links.length === 0 || isDocument(old)) return false;

  const isCollection = old?.type === "list" || old?.type === "map";
  const scalars = isCollection ? scalarsIn(old.text ?? "null") : [];
  if (scalars.length <= 1) return true;

  const supplied = links.flatMap(({ from }) => oldStringsOf(lookup(resource, from)));
  return scalars.every((scalar) => supplied.some((own) => scalar === own || scalar.startsWith(`${own}/`)));
}

/** The strings and numbers in JSON, without quotes. */
function scalarsIn(json: string): string[] {
  const walk = (tree: JsonTree): string[] =>
    typeof tree === "string"
      ? [tree.replace(/^"|"$/g, "")]
      : tree.members.flatMap(([, inner]) => walk(inner));
  return walk(jsonTree(json) ?? json).filter((scalar) => !["", "null"].includes(scalar));
}

function oldStringsOf(parent: Resource | undefined): string[] {
  if (parent === undefined) return [];

  const values = [...parent.rows.map(({ old }) => old), ...parent.values.map(({ value }) => value)];
  return values.flatMap((value) => (value?.type === "string" && value.text ? value.text.slice(1, -1) : []));
}

/** Whether a diff shows more than values that become unknown. */
export const hasOwnEdits = ({ attributes }: Pick<DiffView, "attributes">): boolean =>
  attributes.some(({ becomesUnknown }) => !becomesUnknown);

/** The logical IDs that new revisions replace in references. */
export function revisedIds(roots: readonly Resource[]): Substitution[] {
  return roots
    .filter(isRevision)
    .map(({ address, counterpart }) => ({ old: address, now: counterpart?.address ?? address }));
}
