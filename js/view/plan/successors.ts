// Compares a destroyed resource with the one that is created in its place.

import { happensTo } from "../../model/actions.js";
import type { PlanCause, Resource } from "../../model/report.js";
import { rowsBetweenValues } from "../../model/rows.js";
import { INSTANCE_KEY } from "../../text/names.js";
import { limitOf } from "../limits.js";
import type { AttributeView, ViewOptions } from "../types.js";
import { attributeView, valueRow } from "../values/attribute.js";
import type { DiffView } from "../values/attributes.js";
import { foldRows, type Substitution, substitutionOf } from "../values/fold.js";
import type { ChangeGroup } from "./outline.js";

/** The attributes that can identify an object, best first. */
const IDENTIFYING = [/^(?:name|identifier|bucket)$/i, /^(?:function_name|Name)$/, /^id$/];

/** By the ID of each deleted resource of a cause. */
export function successorsOf(
  { forces, creates }: PlanCause,
  { resourceOf }: ChangeGroup,
): Map<number, Resource | undefined> {
  const deleted = forces
    .flatMap((id) => resourceOf(id) ?? [])
    .filter((each) => happensTo(each).action === "delete");
  return new Map(deleted.map(({ id }, index) => [id, resourceOf(creates[index] ?? -1)]));
}

/** One value that identifies a destroyed resource, or all of them for a grant or a firewall rule without a name. */
export function identifyingRows(
  resource: Resource,
  options: ViewOptions,
  path: string | null = null,
): AttributeView[] {
  const values = resource.values.filter(({ origin }) => origin === "set");
  const [name] = IDENTIFYING.flatMap((pattern) => values.filter((each) => pattern.test(each.path)));
  const isSetting = resource.securityChanges.length > 0 && (name?.path ?? "id") === "id";
  const shown = values.filter((each) => each === name || each.path === path || isSetting);
  return shown.map((each) => valueRow(each, false, options));
}

/** Folds the rows that only repeat the change of a key, or the `newIds` in a template's references. */
export function successorDiff(
  old: Resource,
  successor: Resource | undefined,
  cause: PlanCause,
  options: ViewOptions,
  newIds: ReadonlyMap<string, string> = new Map(),
): DiffView {
  if (successor === undefined) return { attributes: [], hidden: [] };

  const rows = old.successorRows ?? rowsBetweenValues(old, successor);
  const references = new Set(rows.flatMap((row) => row.old?.text?.match(/(?<=\$\{)\w+/g) ?? []));
  const substitutions = [...references].map((id) => ({ old: `\${${id}`, now: `\${${newIds.get(id) ?? id}` }));
  if (cause.kind === "key")
    substitutions.push(...substitutionOf(cause.old, cause.new), ...changedKeys(old, successor));

  const folding = { limit: limitOf("attributes", options), isNewObject: true, substitutions };
  const { shown, hidden } = foldRows(
    rows,
    { because: [], securityChanges: successor.securityChanges },
    folding,
  );
  return { attributes: shown.map((row) => attributeView(row, options, successor)), hidden };
}

function changedKeys(old: Resource, created: Resource): Substitution[] {
  const [before = [], after = []] = [old, created].map(({ address }) => address.match(INSTANCE_KEY) ?? []);
  return before.flatMap((key, index) => substitutionOf(key.slice(1, -1), after[index]?.slice(1, -1)));
}
