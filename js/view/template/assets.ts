// Shortens the row of a new CDK asset.

import type { DiffRow } from "../../generated/types.js";
import type { AttributeView, ValueView } from "../types.js";

const SHOWN_DIGITS = 8;

/** The values and the label of a row that the core marks as an asset. Its values differ in one hash. */
export function assetChange(
  row: DiffRow,
): Pick<AttributeView, "old" | "new" | "lines" | "label" | "kind" | "notable"> {
  const [before = [], after = []] = [row.old, row.new].map((side) => side?.text?.match(/[\da-f]{64}/g) ?? []);
  const index = before.findIndex((hash, position) => hash !== after[position]);
  return {
    old: shortHash(before[index]),
    new: shortHash(after[index]),
    lines: null,
    label: "New asset",
    kind: "new-asset",
    notable: true,
  };
}

const shortHash = (hash = ""): ValueView => ({
  type: "string",
  placeholder: false,
  spans: [{ text: `${hash.slice(0, SHOWN_DIGITS)}…`, changed: true }],
});

export const areNewAssets = (rows: readonly AttributeView[]): boolean =>
  rows.length > 0 && rows.every(({ kind }) => kind === "new-asset");
