// What a difference of two documents is, in words that need no lesson.

import type { UnlistedKind } from "whyreplace";
import { isCleared, labelOf } from "#package/text/labels.js";
import type { Row } from "../report/types.js";

/** How a row looks: as one value, as a change, as something that cannot be told, or as what does not count. */
export type Look = "same" | "changes" | "open" | "ignored";

export interface What {
  look: Look;
  says: string;
}

export const GLYPH = { same: "≈", changes: "≠", open: "?", ignored: "∅" } satisfies Record<Look, string>;

/** What a row is. */
export function whatIs(row: Row): What {
  // The row of the whole list has the diagnosis.
  if (row.group !== null) return { look: "ignored", says: "Differs by position" };
  const says = labelOf(row);
  if (row.class === "ignored") return { look: "ignored", says };
  if (isCleared(row)) return { look: "same", says };
  return { look: row.reallyChanges === "yes" ? "changes" : "open", says };
}

/** Keys that have no row of their own. */
export const PAIR_UNLISTED = {
  unchanged: "unchanged",
  ignored: "ignored by your rules",
  unmanaged: "only in Old, treated as computed",
} satisfies Record<UnlistedKind, string>;
