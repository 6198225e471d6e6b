// The edits of a resource that changes because of another.

import { groupingKeys } from "../../../bridge/source.js";
import { isRevision } from "../../../model/actions.js";
import type { PlanCause, Resource } from "../../../model/report.js";
import { hasOwnSentences } from "../../template/access.js";
import type { ViewOptions } from "../../types.js";
import { type DiffView, diffOf } from "../../values/attributes.js";
import { type Substitution, substitutionOf } from "../../values/fold.js";

/** Returns a function that gives the diff of a dependent, without the rows that its links and the cause stand for. */
export function dependentReader(
  cause: PlanCause | undefined,
  options: ViewOptions,
  newIds: readonly Substitution[] = [],
): (resource: Resource) => DiffView {
  const substitutions = [...substitutionOf(cause?.old, cause?.new), ...newIds];
  const diffs = new Map<string | Resource, DiffView>();
  return (resource) => {
    const links = resource.parents.flatMap(({ property }) => property ?? []);
    const edit = groupingKeys(resource)?.edit;
    const key = edit === undefined || hasOwnSentences(resource) ? resource : [edit, ...links].join();

    const diff = diffs.get(key) ?? diffOf(resource, options, { links, substitutions });
    diffs.set(key, diff);
    return diff;
  };
}

/** Whether a diff shows more than the names of values that become unknown. */
export const hasOwnEdits = ({ attributes }: Pick<DiffView, "attributes">): boolean =>
  attributes.some(({ kind }) => kind !== "unknown-names");

/** The logical IDs that new revisions replace in references. */
export function revisedIds(roots: readonly Resource[]): Substitution[] {
  return roots
    .filter(isRevision)
    .map(({ address, counterpart }) => ({ old: address, now: counterpart?.address ?? address }));
}
