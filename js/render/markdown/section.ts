// The changes of one stack in a comment: its causes, and then one diff of everything else.

import { groupBy } from "../../text/collections.js";
import {
  ACCESS_TITLE,
  DECLARATIONS_TITLE,
  headingOf,
  needsHeading,
  remarksOf,
  TABLES_TITLE,
} from "../../view/captions.js";
import { TRACE_TITLE } from "../../view/plan/change/trace.js";
import { code, joinRich, plainText } from "../../view/rich-text.js";
import type { AttributeView, ChangeView, RichText, SectionView } from "../../view/types.js";
import { causeBlocks } from "./cause.js";
import { attributesDiff, type DiffHunk, diffBlock } from "./diff.js";
import { inline, listItem } from "./escape.js";
import { cascadeHunks, commentLines, hunkOf, hunkTitle, keyLineHunks, similarHunks } from "./hunks.js";
import { type MarkdownBlock, paragraph } from "./layout.js";
import { changesOf } from "./omissions.js";
import { tableBlock } from "./tables.js";

/** A heading and its content. */
export interface CommentPart {
  blocks: MarkdownBlock[];
  /** The IDs of the resources that it covers. */
  resources: readonly number[];
}

/**
 * Splits a section into parts of a comment: the changes that get a heading, the other changes, and declarations,
 * drift and traces. `place` names the stacks, and may be empty.
 */
export function sectionParts(section: SectionView, place: RichText): CommentPart[] {
  const destructive = new Set(section.destructive.items);
  const isCause = (change: ChangeView) => destructive.has(change) || needsHeading(change);
  const causes = changesOf(section).filter(isCause);
  const ordinary = changesOf(section).filter((change) => !isCause(change));
  const access = ordinary.filter(({ changesAccess }) => changesAccess);
  const others = ordinary.filter(({ changesAccess }) => !changesAccess);

  const heading = (title: string) => `### ${inline(joinRich([place, [title]], ": "))}`;
  const traces = section.traces.items.map(
    ({ name, calls }) => `${inline(code(name))}\n\n${calls.map(listItem).join("")}\n`,
  );
  const declarations = diffBlock("routine change", hunkOf("", attributesDiff(section.declarations.items)));
  const drift = diffBlock("routine change", section.drift.items.flatMap(changeHunks));

  return [
    ...causeParts(causes, place),
    tablePart(section.tables, heading(TABLES_TITLE)),
    ordinaryPart(access, [], heading(ACCESS_TITLE)),
    ordinaryPart(
      others,
      section.outputs.items,
      heading(causes.length + access.length + section.tables.length > 0 ? "Other changes" : "Changes"),
    ),
    {
      blocks: [
        {
          kind: "note",
          rows: section.components.map((text) => `${inline(joinRich([place, text], ": "))}\n\n`),
        },
        { ...declarations, open: `${heading(DECLARATIONS_TITLE)}\n\n${declarations.open}` },
        { ...drift, open: `${heading("Drift")}\n\n${drift.open}` },
        { kind: "note", open: `${heading(TRACE_TITLE)}\n\n`, rows: traces },
      ],
      resources: [],
    },
  ];
}

function tablePart(tables: SectionView["tables"], heading: string): CommentPart {
  if (tables.length === 0) return { blocks: [], resources: [] };

  const parent = paragraph("heading", heading);
  return { blocks: [parent, ...tables.map((lines) => tableBlock(lines, parent))], resources: [] };
}

/** Plain removals share one heading. */
function causeParts(causes: readonly ChangeView[], place: RichText): CommentPart[] {
  const keyOf = (change: ChangeView) =>
    change.action === "delete" && change.edit === null ? plainText(headingOf(change)) : change;
  return [...groupBy(causes, keyOf).values()].flatMap((group) =>
    group.map((change, index) => ({
      blocks: causeBlocks(change, place, index > 0),
      resources: change.effects.resources,
    })),
  );
}

function ordinaryPart(
  changes: readonly ChangeView[],
  outputs: readonly AttributeView[],
  heading: string,
): CommentPart {
  const weakening = changes.filter(({ effects }) => effects.mayWeaken).flatMap(changeHunks);
  const routine = [
    ...changes.filter(({ effects, keyLines }) => !effects.mayWeaken && !keyLines).flatMap(changeHunks),
    ...keyLineHunks(changes.flatMap(({ keyLines = [] }) => keyLines)),
    ...hunkOf("outputs", attributesDiff(outputs)),
  ];
  if (weakening.length + routine.length === 0) return { blocks: [], resources: [] };

  const parent = { ...paragraph("heading", heading), isCritical: weakening.length > 0 };
  return {
    blocks: [
      parent,
      { ...diffBlock("diff", weakening), isCritical: true, parent },
      { ...diffBlock("routine change", routine), parent },
    ],
    resources: changes.flatMap(({ effects }) => effects.resources),
  };
}

function changeHunks(change: ChangeView): DiffHunk[] {
  const { cascade, title } = change;
  const remarks = commentLines(...[...remarksOf(change, new Set()), cascade?.elsewhere ?? []].map(plainText));
  return [
    ...similarHunks(change, hunkTitle(change, title), remarks),
    ...(cascade ? cascadeHunks(cascade) : []),
  ];
}
