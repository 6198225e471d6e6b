// Truncates the details of a finding for an open row.

import type { FindingDetail, TextPart } from "whyreplace";
import { startOf } from "#package/text/strings.js";
import type { Truncated } from "#package/view/types.js";
import { findingRow } from "./rows.js";
import type { RowDetail } from "./types.js";

const MAX_TEXT_LENGTH = 2000;
const CONTEXT_LENGTH = 60;
const MAX_ITEMS = 200;

/** For a group, `canonical` and `text` describe only its first finding, so they are dropped. */
export function rowDetail({ canonical, text, inner, alignment }: FindingDetail, isGroup: boolean): RowDetail {
  const start = (text: string | null) => (text === null ? null : startOf(text, MAX_TEXT_LENGTH));
  const moved = (alignment ?? []).filter((item) => item.old !== item.new);
  const forms = isGroup ? null : canonical;
  return {
    canonical: forms && { old: start(forms.old), new: start(forms.new), isSame: forms.old === forms.new },
    text: firstItems(isGroup ? [] : (text ?? []).map(omitMiddle)),
    inner: firstItems(inner.map((finding) => findingRow(finding))),
    moved: firstItems(moved),
    unmoved: (alignment?.length ?? 0) - moved.length,
  };
}

function firstItems<Item>(all: Item[]): Truncated<Item> {
  return { items: all.slice(0, MAX_ITEMS), omitted: Math.max(0, all.length - MAX_ITEMS) };
}

function omitMiddle({ op, text }: TextPart): RowDetail["text"]["items"][number] {
  const limit = op === "same" ? CONTEXT_LENGTH : MAX_TEXT_LENGTH;
  if (text.length <= 2 * limit) return { op, text, more: 0, end: "" };
  const end = text.slice(-limit).replace(/^[\uDC00-\uDFFF]/, "");
  return { op, ...startOf(text.slice(0, -end.length), limit), end };
}
