// Describes an insertion into a list: each new element whole, and one line for each element that only shifts.

import type { InsertedElement } from "../../../generated/types.js";
import type { PlanCause, Resource } from "../../../model/report.js";
import { groupBy, truncate } from "../../../text/collections.js";
import { INSTANCE_KEY } from "../../../text/names.js";
import { limitOf } from "../../limits.js";
import type { AttributeView, ShiftView, Truncated, ViewOptions } from "../../types.js";
import { valueRow } from "../../values/attribute.js";
import { diffOf } from "../../values/attributes.js";
import { spanText } from "../../values/display.js";
import { foldedCounts } from "../../values/folded.js";
import type { Variant } from "../change/members.js";
import { successorDiff } from "../change/successors.js";
import type { ChangeGroup } from "../outline/outline.js";
import { displayName } from "../resource/labels.js";

export function insertedVariant(element: InsertedElement, options: ViewOptions): Variant {
  const written = element.values.filter(({ origin }) => origin === "set");
  const attributes = written.map((value) => valueRow(value, true, options, element));
  return {
    attributes,
    folded: foldedCounts(
      groupBy(element.values, ({ origin }) => (origin === "set" ? null : origin)),
      0,
    ),
    note: ["New element:"],
    key: `inserted ${element.resource}`,
  };
}

/** The elements that are edited as they shift. The diffs of their indexes compare them with other elements. */
export function editedShifts(
  cause: PlanCause,
  { roots }: ChangeGroup,
  options: ViewOptions,
): Truncated<ShiftView> {
  const shifts = roots
    .filter(({ successorRows }) => successorRows !== null)
    .map((from) => ({
      from: displayName(from, false),
      to: "its new index",
      value: "",
      attributes: successorDiff(from, from, cause, options).attributes,
    }))
    .filter(({ attributes }) => attributes.length > 0);
  return truncate(shifts, limitOf("shifts", options), (shift) => shift);
}

/** Lists the elements that move to a new index, such as `[1]` to `[2]`, each with a value that identifies it. */
export function shiftViews(
  cause: PlanCause,
  { resourceOf }: ChangeGroup,
  options: ViewOptions,
): Truncated<ShiftView> {
  const { shifted = [], path } = cause;
  const pairs = shifted.flatMap((element) => {
    const [from, to] = [resourceOf(element.from), resourceOf(element.to)];
    return from && to ? { from, to } : [];
  });

  const keys = new RegExp(INSTANCE_KEY, "g");
  const isOneList = groupBy(pairs, ({ from }) => from.address.replace(keys, "")).size === 1;
  const indexOf = ({ address }: Resource) => address.match(keys)?.join("") ?? "";

  return truncate(pairs, limitOf("related", options), ({ from, to }) => {
    const row = identifyingRow(from, path, options);
    return {
      from: isOneList ? indexOf(from) : displayName(from, false),
      to: indexOf(to),
      attributes: successorDiff(from, to, cause, options).attributes,
      value: row ? `${row.path} = ${spanText(row.old?.spans ?? [])}` : "",
    };
  });
}

/** The row whose old value best identifies a shifted element. */
function identifyingRow(
  from: Resource,
  path: string | null,
  options: ViewOptions,
): AttributeView | undefined {
  const rows = diffOf(from, options).attributes.filter(({ old }) => old !== null && !old.placeholder);
  return (
    rows.find((each) => /^(?:name|description)$/.test(each.path)) ??
    rows.find((each) => each.path === path) ??
    rows[0]
  );
}
