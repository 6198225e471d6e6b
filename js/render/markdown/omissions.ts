// Chooses the attributes that a comment leaves out, and counts them in its footer.

import { sumBy } from "../../text/collections.js";
import { joined, pluralize } from "../../text/strings.js";
import { omissionCounts } from "../../view/captions.js";
import type { AttributeView, ChangeView, HiddenCount, SectionView } from "../../view/types.js";

/** These can hide a real change, so they are counted beside their resource. */
const NOTABLE: readonly HiddenCount["reason"][] = ["overflow", "sensitive", "equivalent", "ignored"];

export const changesOf = ({ destructive, updates, others }: SectionView): ChangeView[] => [
  ...destructive.items,
  ...updates.items,
  ...others.items,
];

export const notableHidden = ({ hidden }: ChangeView): HiddenCount[] =>
  hidden.filter(({ reason }) => NOTABLE.includes(reason));

const isMinor = ({ path, forcesReplacement, security, notable }: AttributeView): boolean =>
  /^(?:tags|tags_all|timeouts)\b/.test(path) && !forcesReplacement && !security && !notable;

/** Leaves out tags and timeouts if the resource has a more important change. Tags can identify a destroyed resource. */
function withoutMinor(change: ChangeView): ChangeView {
  const attributes = change.attributes.filter((row) => !isMinor(row));
  const hasMainChange = attributes.some((row) => row.new?.type !== "unknown");
  return hasMainChange && change.edit === null && change.action !== "delete"
    ? { ...change, attributes }
    : change;
}

export function abridgeSection(section: SectionView): SectionView {
  const abridge = ({ items, omitted }: SectionView["updates"]) => ({
    items: items.map(withoutMinor),
    omitted,
  });
  const { destructive, updates, others } = section;
  return {
    ...section,
    destructive: abridge(destructive),
    updates: abridge(updates),
    others: abridge(others),
  };
}

/** `shown` are the abridged `sections`. Empty if nothing is omitted. */
export function footer(
  sections: readonly SectionView[],
  shown: readonly SectionView[],
  verbose: boolean,
): string {
  const rowsIn = (all: readonly SectionView[]) =>
    sumBy(all.flatMap(changesOf), ({ attributes }) => attributes.length);
  const minor = rowsIn(sections) - rowsIn(shown);
  const hidden = sections
    .flatMap((section) => [...changesOf(section), ...section.drift.items])
    .flatMap((change) => change.hidden);
  const others = sumBy(hidden, ({ reason, count }) => (NOTABLE.includes(reason) ? 0 : count));
  const parts = [
    ...(minor === 0 ? [] : [pluralize(minor, "tag or timeout", "tags or timeouts")]),
    ...(others === 0 ? [] : [pluralize(others, "other attribute")]),
    ...omissionCounts(sections),
  ];
  if (parts.length === 0) return "";
  return `<sub>Not shown: ${joined(parts)}.${verbose ? "" : " Run whyreplace with `--verbose` for details."}</sub>`;
}
