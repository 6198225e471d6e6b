// Recognizes a row in which only the hash of a CDK asset differs.

import type { DiffRow } from "../../generated/types.js";
import type { AttributeView, ValueView } from "../types.js";

/** An object key such as `HASH.zip`, or an image tag in an asset repository. A bare hash or a digest can be anything. */
const ASSET_HASH =
  /(?<=["/])[\da-f]{64}(?=\.\w+")|(?<=(?:container-assets-[^":]*(?:::[^":]*)*|aws-cdk\/assets):)[\da-f]{64}(?=")/;

const SHOWN_DIGITS = 8;

export const NEW_ASSET = "New asset";

/** The values and the label of a row whose only change is an asset hash. */
export function assetChange(
  row: DiffRow,
): Pick<AttributeView, "old" | "new" | "lines" | "label" | "notable"> | null {
  // A nested template can change any resource.
  if (row.class !== "real" || row.path === "TemplateURL") return null;

  const [before, after] = [row.old?.text ?? "", row.new?.text ?? ""];
  const [oldHash, newHash] = [before, after].map((text) => ASSET_HASH.exec(text)?.[0]);
  if (oldHash === undefined || newHash === undefined || before.replace(oldHash, newHash) !== after)
    return null;
  if (oldHash.startsWith(newHash.slice(0, SHOWN_DIGITS))) return null;

  return { old: shortHash(oldHash), new: shortHash(newHash), lines: null, label: NEW_ASSET, notable: true };
}

const shortHash = (hash: string): ValueView => ({
  type: "string",
  placeholder: false,
  spans: [{ text: `${hash.slice(0, SHOWN_DIGITS)}…`, changed: true }],
});

export const areNewAssets = (rows: readonly AttributeView[]): boolean =>
  rows.length > 0 && rows.every(({ label }) => label === NEW_ASSET);
