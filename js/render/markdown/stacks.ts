// The overview of several stacks, and the stacks that share a section.

import { groupBy, type NonEmpty } from "../../text/collections.js";
import { stackRank } from "../../view/plan/outline/stacks.js";
import { joinRich, rich } from "../../view/rich-text.js";
import type { GateView, SectionView } from "../../view/types.js";
import { bold, inline, tableHeader, tableRow } from "./escape.js";
import { type MarkdownBlock, paragraph } from "./layout.js";
import { sectionParts } from "./section.js";
import { STOP, symbolOf } from "./title.js";

const isIn = (names: readonly string[] | undefined, { stack }: SectionView): boolean =>
  stack !== null && (names ?? []).includes(stack.name);

/** Groups the changed stacks that show the same text and have the same gate result, worst first. */
export function sharedSections(sections: readonly SectionView[], gate?: GateView): NonEmpty<SectionView>[] {
  const keyOf = (section: SectionView) => {
    const { stack, headline, destructive, updates, others } = section;
    // Group no stack with unread or omitted changes: they may differ even if the text is the same.
    if (!stack?.isComplete || destructive.omitted + updates.omitted + others.omitted > 0) return section;
    const text = sectionParts(section, []).flatMap(({ blocks }) => blocks.map(({ rows }) => rows));
    const result = [isIn(gate?.stacks.failed, section), isIn(gate?.stacks.excepted, section)];
    return JSON.stringify([headline, stack.risk.label, result, text]);
  };
  const rankOf = (section: SectionView) => stackRank(section, isIn(gate?.stacks.failed, section));

  const changed = sections.filter(({ stack }) => !stack?.isUnchanged);
  changed.sort((a, b) => rankOf(a) - rankOf(b));
  return [...groupBy(changed, keyOf).values()];
}

export function overviewBlocks(
  sections: readonly SectionView[],
  groups: readonly NonEmpty<SectionView>[],
  gate?: GateView,
): MarkdownBlock[] {
  const unchanged = sections.filter(({ stack }) => stack?.isUnchanged).map(({ title }) => title);
  return [
    {
      kind: "table row",
      open: tableHeader(["Stack", "Plan", "Risk"]),
      rows: groups.flatMap((group) => group.flatMap((section) => stackRow(section, group[0], gate))),
    },
    paragraph("note", unchanged.length === 0 ? "" : inline(rich`No changes: ${joinRich(unchanged, ", ")}.`)),
  ];
}

function stackRow(section: SectionView, first: SectionView, gate?: GateView): string[] {
  if (section.stack === null) return [];
  const { risk } = section.stack;
  const fails = isIn(gate?.stacks.failed, section);
  const label = [risk.label + (fails ? "; fails the gate" : "")];
  const plan = section === first ? [section.headline] : rich`Same as ${first.title}`;
  const isSevere = fails || symbolOf(risk) === STOP;
  return [
    tableRow([inline(section.title), inline(plan), isSevere ? `${STOP} ${bold(label)}` : inline(label)]),
  ];
}
