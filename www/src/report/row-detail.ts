// Truncates the details of a finding for an open row.

import type { FindingDetail, TextPart } from "whyreplace";
import { truncate } from "#package/text/collections.js";
import { startOf } from "#package/text/strings.js";
import { spanText } from "#package/view/values/display.js";
import { elide, limitedSpans } from "#package/view/values/text-diff.js";
import { findingRow } from "./rows.js";
import type { RowDetail } from "./types.js";

const MAX_TEXT_LENGTH = 2000;
const CONTEXT_LENGTH = 60;
const MAX_ITEMS = 200;

/** For a group, `canonical` and `text` describe only its first finding, so they are dropped. */
export function rowDetail(
  { canonical, text, inner, alignment, keywords = [] }: FindingDetail,
  isOfGroup: boolean,
): RowDetail {
  const start = (text: string | null) => (text === null ? null : startOf(text, MAX_TEXT_LENGTH));
  const moved = (alignment ?? []).filter((item) => item.old !== item.new);
  const forms = isOfGroup ? null : canonical;
  return {
    isOfGroup,
    keywords,
    canonical: forms && { old: start(forms.old), new: start(forms.new), isSame: forms.old === forms.new },
    text: truncate(isOfGroup ? [] : (text ?? []), MAX_ITEMS, shorten),
    inner: truncate(inner, MAX_ITEMS, findingRow),
    moved: truncate(moved, MAX_ITEMS, (item) => item),
    unmoved: (alignment?.length ?? 0) - moved.length,
  };
}

const shorten = ({ op, text }: TextPart): TextPart => ({
  op,
  text: op === "same" ? elide(text, CONTEXT_LENGTH) : spanText(limitedSpans(text, {})),
});
