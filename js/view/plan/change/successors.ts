// Compares a destroyed resource with the one that is created in its place.

import type { DiffRow } from "../../../generated/types.js";
import { happensTo, isInTemplate, isRevision } from "../../../model/actions.js";
import type { PlanCause, Resource } from "../../../model/report.js";
import { covers, rowsBetweenValues } from "../../../model/rows.js";
import { groupBy } from "../../../text/collections.js";
import { INSTANCE_KEY } from "../../../text/names.js";
import { pluralize } from "../../../text/strings.js";
import { withoutLastKey } from "../../../tools/terraform-address.js";
import { limitOf } from "../../limits.js";
import type { AttributeView, DiffLine, ViewOptions } from "../../types.js";
import { attributeView, valueRow, withOneCondition } from "../../values/attribute.js";
import type { DiffView } from "../../values/attributes.js";
import {
  type FoldedRows,
  type Folding,
  foldRows,
  isUnknown,
  type Substitution,
  substitutionOf,
} from "../../values/fold.js";
import type { ChangeGroup } from "../outline/outline.js";

/** The attributes that can identify an object, best first. */
const IDENTIFYING = [/^(?:name|identifier|bucket)$/i, /^(?:function_name|Name)$/, /^id$/];

/** In a swap, an equal value of more lines is only counted. */
const MAX_UNCHANGED_LINES = 10;

/** The resource that is created in the place of a deleted one, after a rename or under a new key. */
function createdSuccessor(resource: Resource, { resourceOf }: ChangeGroup): Resource | undefined {
  const successor =
    happensTo(resource).action === "delete" ? resourceOf(resource.successor ?? -1) : undefined;
  return successor && happensTo(successor).action === "create" ? successor : undefined;
}

/** By the ID of each deleted resource of a group. */
export function successorsOf(group: ChangeGroup): Map<number, Resource | undefined> {
  const deleted = group.roots.filter((root) => happensTo(root).action === "delete");
  return new Map(deleted.map((root) => [root.id, createdSuccessor(root, group)]));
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
  successor: Resource,
  cause: PlanCause,
  options: ViewOptions,
  newIds: ReadonlyMap<string, string> = new Map(),
): DiffView {
  const rows = old.successorRows ?? rowsBetweenValues(old, successor);
  if (cause.kind === "key" && withoutLastKey(old.address) === withoutLastKey(successor.address))
    return counterpartDiff(old, successor, options);

  const references = new Set(rows.flatMap((row) => row.old?.text?.match(/(?<=\$\{)\w+/g) ?? []));
  const substitutions = [...references].map((id) => ({ old: `\${${id}`, now: `\${${newIds.get(id) ?? id}` }));
  if (cause.kind === "key")
    substitutions.push(...substitutionOf(cause.old, cause.new), ...changedKeys(old, successor));

  const { shown, folded } = foldSuccessorRows(rows, [old, successor], {
    limit: limitOf("attributes", options),
    substitutions,
  });
  return {
    attributes: withOneCondition(shown, (row) => attributeView(row, options, successor), options),
    folded,
  };
}

/**
 * Compares the halves of a new revision, of a swap, or two instances of one resource. The last two also list the values
 * that stay, because they show a creation.
 */
export function counterpartDiff(old: Resource, created: Resource, options: ViewOptions): DiffView {
  const byUse = groupBy(old.successorRows ?? rowsBetweenValues(old, created), isUnchangedValue);
  const { shown, folded } = foldSuccessorRows(byUse.get(false) ?? [], [old, created], {
    limit: Infinity,
    keepsOldValues: !isRevision(old),
  });

  // List the unknown values last. A created resource has many, which would bury the known differences.
  const ordered = [...shown.filter((row) => !isUnknown(row)), ...shown.filter(isUnknown)];

  // Format a row with an unknown new value verbosely, because its old value would otherwise be abbreviated.
  const changed = withOneCondition(
    ordered,
    (row) => attributeView(row, isUnknown(row) ? { ...options, verbose: true } : options, created),
    options,
  );
  const unchanged = (byUse.get(true) ?? []).map((row) => unchangedView(row, options));
  return { attributes: [...changed, ...unchanged], folded };
}

const isUnchangedValue = (row: DiffRow): boolean => row.kind === "update" && row.old === null;

/** An equal document is counted. A masked value is only new, because nothing shows that it is equal. */
function unchangedView(row: DiffRow, options: ViewOptions): AttributeView {
  const view = attributeView(row, options);
  const plain = { ...view, notable: false, note: [] };
  if (row.reallyChanges !== "no") return plain;
  if (view.lines === null || row.new?.type === "list") return { ...plain, symbol: "=", lines: null };

  const lines = view.lines.map((line): DiffLine => ({ ...line, op: "same" }));
  const count = { text: `(${pluralize(lines.length, "unchanged line")} hidden)`, changed: false };
  const isShown = lines.length <= MAX_UNCHANGED_LINES;
  return { ...plain, symbol: "=", lines: isShown ? lines : [{ op: "skip", spans: [count] }] };
}

function foldSuccessorRows(
  rows: readonly DiffRow[],
  [old, successor]: readonly [Resource, Resource],
  folding: Folding,
): FoldedRows {
  const isBookkeeping = ({ path }: DiffRow) => {
    const values = [...old.values, ...successor.values].filter((each) => covers(each.path, path));
    return values.length > 0 && values.every(({ origin }) => origin === "bookkeeping");
  };
  return foldRows(
    rows,
    { because: [], securityChanges: successor.securityChanges },
    { ...folding, isNewObject: true, ...(isInTemplate(old) && { isBookkeeping }) },
  );
}

function changedKeys(old: Resource, created: Resource): Substitution[] {
  const [before = [], after = []] = [old, created].map(({ address }) => address.match(INSTANCE_KEY) ?? []);
  return before.flatMap((key, index) => substitutionOf(key.slice(1, -1), after[index]?.slice(1, -1)));
}

/** The created half of a group that is one new revision or swap. */
export const counterpartIn = ({ created, isEdit }: ChangeGroup): Resource | undefined =>
  isEdit ? undefined : created[0];
