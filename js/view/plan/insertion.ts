// Describes an insertion into a list: each new element whole, and one line for each element that only shifts.

import type { InsertedElement } from "../../generated/types.js";
import type { PlanCause, Resource } from "../../model/report.js";
import { groupBy, truncate } from "../../text/collections.js";
import { INSTANCE_KEY } from "../../text/names.js";
import { limitOf } from "../limits.js";
import type { ShiftView, Truncated, ViewOptions } from "../types.js";
import { valueRow } from "../values/attribute.js";
import { diffOf } from "../values/attributes.js";
import { spanText } from "../values/display.js";
import { displayName } from "./heading.js";
import type { Variant } from "./members.js";
import type { ChangeGroup } from "./outline.js";

export function insertedVariant(element: InsertedElement, options: ViewOptions): Variant {
  const written = element.values.filter(({ origin }) => origin === "set");
  const attributes = written.map((value) => valueRow(value, true, options, element));
  return { attributes, hidden: [], note: ["New element:"], key: `inserted ${element.resource}` };
}

export function shiftViews(
  { shifted = [], path }: PlanCause,
  { resourceOf }: ChangeGroup,
  options: ViewOptions,
): Truncated<ShiftView> {
  const pairs = shifted.flatMap((element) => {
    const [from, to] = [resourceOf(element.from), resourceOf(element.to)];
    return from && to ? { from, to } : [];
  });
  const keys = new RegExp(INSTANCE_KEY, "g");
  const isOneList = groupBy(pairs, ({ from }) => from.address.replace(keys, "")).size === 1;
  const indexOf = ({ address }: Resource) => address.match(keys)?.join("") ?? "";
  return truncate(pairs, limitOf("related", options), ({ from, to }) => {
    const rows = diffOf(from, options).attributes.filter(({ old }) => old !== null && !old.placeholder);
    const row =
      rows.find((each) => /^(?:name|description)$/.test(each.path)) ??
      rows.find((each) => each.path === path) ??
      rows[0];
    return {
      from: isOneList ? indexOf(from) : displayName(from, false),
      to: indexOf(to),
      value: row ? `${row.path} = ${spanText(row.old?.spans ?? [])}` : "",
    };
  });
}
