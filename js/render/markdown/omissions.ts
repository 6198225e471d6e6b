// Counts what a comment leaves out.

import { sumBy } from "../../text/collections.js";
import { joined, pluralize } from "../../text/strings.js";
import { omissionCounts } from "../../view/captions.js";
import type { ChangeView, FoldedCount, SectionView } from "../../view/types.js";
import { totalFolded } from "../../view/values/folded.js";

/** These can hide a real change, so they are counted beside their resource. */
const NOTABLE: readonly FoldedCount["reason"][] = ["overflow", "sensitive", "equivalent", "ignored"];

export const changesOf = ({ destructive, updates, others }: SectionView): ChangeView[] => [
  ...destructive.items,
  ...updates.items,
  ...others.items,
];

export const notableFolded = ({ folded }: Pick<ChangeView, "folded">): FoldedCount[] =>
  folded.filter(({ reason }) => NOTABLE.includes(reason));

/** Empty if nothing is omitted. */
export function footer(sections: readonly SectionView[], verboseHint: string | undefined): string {
  const changes = sections.flatMap((section) => [...changesOf(section), ...section.drift.items]);
  const folded = totalFolded(
    changes.flatMap((change) => [...change.folded, ...(change.cascade?.folded ?? [])]),
  );
  const minor = folded.filter(({ reason }) => !NOTABLE.includes(reason));

  const parts = omissionCounts(sections);
  if (minor.length > 0) {
    const attributes = pluralize(
      sumBy(minor, ({ count }) => count),
      "attribute",
    );
    parts.unshift(`${attributes} (${minor.map(({ text }) => text).join(", ")})`);
  }
  if (parts.length === 0) return "";
  return `<sub>Not shown: ${joined(parts)}.${verboseHint ? ` ${verboseHint}` : ""}</sub>`;
}
