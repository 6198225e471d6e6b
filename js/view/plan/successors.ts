// Compares a destroyed resource with the one that is created in its place.

import type { AttributeValue } from "../../generated/types.js";
import { happensTo } from "../../model/actions.js";
import type { PlanCause, Resource } from "../../model/report.js";
import { INSTANCE_KEY } from "../../text/names.js";
import type { AttributeView, ViewOptions } from "../types.js";
import { securityAt, valueRow } from "../values/attribute.js";
import { valueDiff } from "../values/display.js";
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

/** The values that differ, other than by the change of a key that `cause` describes, or by the `newIds` in a template's references. */
export function successorRows(
  old: Resource,
  created: Resource,
  cause: PlanCause,
  options: ViewOptions,
  newIds: ReadonlyMap<string, string>,
): AttributeView[] {
  const substitutions = cause.kind === "rename" ? [] : [[cause.old, cause.new], ...changedKeys(old, created)];
  const before = new Map(old.values.map((each) => [each.path, each]));
  const rows = created.values.flatMap((after): AttributeView[] => {
    const previous = before.get(after.path);
    if (after.origin === "computed" || (after.origin === "default" && previous?.origin !== "set")) return [];
    if (previous === undefined)
      return isZero(after) && !securityAt(created, after.path)?.mayWeaken
        ? []
        : [valueRow(after, true, options, created)];
    const withNewIds = previous.value.text?.replace(/(?<=\$\{)\w+/g, (id) => newIds.get(id) ?? id);
    if (withNewIds === after.value.text || isSame(previous, after, substitutions)) return [];
    return [
      {
        ...valueRow(after, true, options, created),
        symbol: "~",
        ...valueDiff(previous.value, after.value, options),
      },
    ];
  });
  // The input does not show the values of a created resource, or they have another schema.
  if (created.values.length === 0 || created.type !== old.type) return rows;
  return [...rows, ...removedValues(old, created).map((each) => valueRow(each, false, options))];
}

type Substitution = (string | null | undefined)[];

function changedKeys(old: Resource, created: Resource): Substitution[] {
  const [before = [], after = []] = [old, created].map(
    ({ address }) => address.match(new RegExp(INSTANCE_KEY, "g")) ?? [],
  );
  return before.map((key, index) => [key.slice(1, -1), after[index]?.slice(1, -1)]);
}

function isSame(
  { value: old }: AttributeValue,
  { value: now }: AttributeValue,
  substitutions: Substitution[],
): boolean {
  const [before, after] = [old, now].map(({ text, redactedText }) => text ?? redactedText);
  const turns = ([from, to]: Substitution) =>
    from?.startsWith('"') && before?.split(from.slice(1, -1)).join(to?.slice(1, -1)) === after;
  return before === after || substitutions.some(turns);
}

const isZero = ({ value }: AttributeValue): boolean => value.text === "0" || value.text === "false";

/** A value is not removed if it, or a block around it, is known after apply. */
function removedValues(old: Resource, created: Resource): AttributeValue[] {
  const present = new Set(created.values.map(({ path }) => path));
  const unknown = created.values.filter(({ origin }) => origin === "computed").map(({ path }) => path);
  const isKept = ({ path }: AttributeValue) =>
    path === "id" ||
    present.has(path) ||
    unknown.some((outer) => path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`));
  return old.values.filter((each) => each.origin === "set" && !isZero(each) && !isKept(each));
}
