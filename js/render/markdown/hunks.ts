// Lays out a group of changes as the hunks of a diff.

import { sumBy } from "../../text/collections.js";
import { unlessEmpty } from "../../text/strings.js";
import {
  briefMembers,
  cascadeCaption,
  dataLossCaption,
  edgesCaption,
  foldedCaption,
  fullName,
  isNamedByTitle,
  keyLineCaption,
  keysCaption,
  nameCaption,
  revisionHalves,
  setName,
  soleDifference,
  treeOf,
} from "../../view/captions.js";
import { plainText } from "../../view/rich-text.js";
import type {
  CascadeView,
  ChangeView,
  EditView,
  KeyLine,
  MemberView,
  ResourceHeading,
  ResourceSet,
  RichText,
} from "../../view/types.js";
import { spanText } from "../../view/values/display.js";
import { attributesDiff, type DiffHunk, MAX_HUNK_LENGTH } from "./diff.js";
import { notableFolded } from "./omissions.js";

/** For example "replace aws_db_instance.main (data loss)". */
export function hunkTitle(heading: ResourceHeading, name: RichText): string {
  const remarks = [heading.unusualOrder, dataLossCaption(heading)].filter(Boolean).join(", ");
  const label = heading.isLabelNoun ? `${heading.label} of` : heading.label;
  const parts = [label, plainText(name), nameCaption(heading), remarks && `(${remarks})`];
  const title = parts.filter(Boolean).join(" ");
  return heading.routine ? `${title}: ${heading.routine}` : title;
}

export const commentLines = (...texts: string[]): string[] =>
  texts.filter(Boolean).map((text) => `# ${text}`);

const moreLines = (omitted: number): string[] => (omitted === 0 ? [] : [`# ... and ${omitted} more`]);

const keyLines = (set: ResourceSet, indentation = ""): string[] =>
  unlessEmpty(keysCaption(set)).map((keys) => `# ${indentation}Instances: ${keys}`);

const foldedLines = (change: Pick<ChangeView, "folded">): string[] =>
  commentLines(foldedCaption({ folded: notableFolded(change) }));

function prefixOf({ destructive, action }: ResourceHeading): string {
  if (destructive) return "-";
  return action === "create" ? "+" : "~";
}

/** The values of one resource, or of similar ones. */
export function similarHunks(change: ChangeView, title: string, remarks: readonly string[] = []): DiffHunk[] {
  const halves = revisionHalves(change).map(
    ({ action, label, name }) =>
      `${action === "create" ? "+" : "-"} ${label.padEnd("destroy".length)} ${name}`,
  );
  const shared = [...remarks, ...halves, ...attributesDiff(change.attributes)];
  const ofMembers = memberLines(change);
  const areDestroyed = isPlainDeletion(change);

  // If the members' lines are too long for one hunk, give each member its own:
  // the size limit cuts between hunks.
  if (sumBy(ofMembers, ({ length }) => length) > MAX_HUNK_LENGTH && soleDifference(change) === null) {
    const end = [...moreLines(change.members.omitted), ...foldedLines(change)];
    return [
      { title, lines: [...shared, ...end] },
      ...briefMembers(change).map((each) => memberHunk(each, areDestroyed)),
    ];
  }

  const members = isNamedByTitle(change) ? [] : change.members.items;
  const addresses = [...halves, ...members.map((member) => `#   ${plainText(setName(member))}`)];
  const lines = [...shared, ...ofMembers, ...foldedLines(change)];
  return [{ title, lines, resources: { count: change.count, addresses, areDestroyed } }];
}

const memberHunk = (member: MemberView, areDestroyed: boolean): DiffHunk => ({
  title: `${hunkTitle(member, setName(member))}, one of these`,
  lines: [...commentLines(plainText(member.note)), ...keyLines(member), ...attributesDiff(member.attributes)],
  resources: { count: member.count, addresses: [], areDestroyed },
});

/** Whether the values only describe what is destroyed. */
const isPlainDeletion = ({ action, successor, effects }: ChangeView): boolean =>
  action === "delete" && successor === undefined && !effects.mayWeaken;

function memberLines(change: ChangeView): string[] {
  const { items, omitted } = change.members;
  if (isNamedByTitle(change)) return items.flatMap((member) => keyLines(member));
  const sole = soleDifference(change);
  const lines = briefMembers(change).flatMap((member) => {
    const { attributes, note } = member;
    const name = plainText(setName(member));
    const values = [attributes[0]?.old, attributes[0]?.new].flatMap((value) =>
      value ? spanText(value.spans) : [],
    );
    if (sole) return [`${prefixOf(member)}   ${name}  ${values.join(" -> ")}`, ...keyLines(member, "    ")];
    const heading = `#   ${`${name} ${nameCaption(member)}`.trimEnd()}${note.length > 0 ? `: ${plainText(note)}` : ""}`;
    return [heading, ...keyLines(member, "    "), ...attributesDiff(attributes)];
  });
  return [...(sole ? attributesDiff([sole]) : ["# Resources:"]), ...lines, ...moreLines(omitted)];
}

function editMemberHunks(change: ChangeView, moves: EditView["moves"]): DiffHunk[] {
  const { members, attributes, count } = change;
  const hasMoves = moves.items.length > 0;
  const isSingle = members.items.length === 1;
  // If one member covers all the resources, the line above the diff names it, so its hunk may omit the title.
  const isSubject = members.items[0]?.count === count;

  return briefMembers(change).flatMap((member) => {
    const rows = isSingle ? [...member.attributes, ...attributes] : member.attributes;
    const isCoveredByMoves = hasMoves && moves.omitted === 0 && rows.length + attributes.length === 0;
    if (isCoveredByMoves) return [];

    const title =
      hasMoves && rows.length > 0
        ? `also changes in ${plainText(setName(member))}`
        : hunkTitle(member, setName(member));
    return {
      title: isSubject && !hasMoves && member.objectName === undefined ? "" : title,
      lines: [...commentLines(plainText(member.note)), ...keyLines(member), ...attributesDiff(rows)],
      resources: { count: member.count, addresses: [], areDestroyed: isPlainDeletion(change) },
    };
  });
}

/** The diff of an edit: its moves, its members and their shared attributes, and the created and shifted elements. */
export function editHunks(change: ChangeView, { kind, moves, shifts, created }: EditView): DiffHunk[] {
  const { members, attributes } = change;
  const hasMoves = moves.items.length > 0;
  const isSingle = members.items.length === 1;
  const memberHunks = editMemberHunks(change, moves);

  const areAlike =
    memberHunks.every(({ lines }) => lines.length === 0) &&
    members.omitted + shifts.items.length + created.items.length === 0 &&
    members.items.every((member) => member.objectName === undefined);
  if (change.effects.namesAll && areAlike && !hasMoves)
    return hunkOf("", [...attributesDiff(attributes), ...foldedLines(change)]);

  const moveLines = moves.items.flatMap(({ from, to }) => [`- ${from}`, `+ ${to}`]);
  const shiftLines = shifts.items.flatMap((shift) => [
    `  ${shift.from} -> ${shift.to}  ${shift.value}`,
    ...attributesDiff(shift.attributes),
  ]);
  const createdLines = created.items.map((each) => `+ ${hunkTitle(each, [fullName(each)])}`);
  const unlisted = hasMoves || members.items.length === 0 ? 0 : members.omitted;

  return [
    { title: "", lines: [...moveLines, ...moreLines(moves.omitted)] },
    ...memberHunks,
    ...hunkOf("in each of these", isSingle ? [] : attributesDiff(attributes)),
    { title: "", lines: [...moreLines(unlisted), ...foldedLines(change)] },
    ...hunkOf(kind === "key" ? "under the new key" : "under the new name", [
      ...createdLines,
      ...moreLines(created.omitted),
    ]),
    ...hunkOf("existing elements at a new index", [...shiftLines, ...moreLines(shifts.omitted)]),
  ];
}

/** The size limit cuts between hunks, so a long list takes several. */
const MAX_KEY_LINES = 40;

export function keyLineHunks(all: readonly KeyLine[]): DiffHunk[] {
  const hunks: DiffHunk[] = [];
  for (let start = 0; start < all.length; start += MAX_KEY_LINES) {
    const lines = all.slice(start, start + MAX_KEY_LINES).map(keyLineCaption);
    const resources = { count: lines.length, addresses: lines, areDestroyed: false };
    hunks.push({ title: "update (values not shown)", lines, resources });
  }
  return hunks;
}

export const hunkOf = (title: string, lines: readonly string[]): DiffHunk[] =>
  lines.length === 0 ? [] : [{ title, lines }];

export function cascadeHunks(cascade: CascadeView): DiffHunk[] {
  const tree = treeOf(cascade);
  const lines = tree.items.flatMap((node) => {
    const indentation = "  ".repeat(node.depth - 1);
    return [
      `${prefixOf(node)} ${indentation}${hunkTitle(node, setName(node))} ${plainText(edgesCaption(node, cascade))}`,
      ...keyLines(node, `${indentation}  `),
      ...attributesDiff(node.attributes).map((line) => `${line[0]} ${indentation} ${line.slice(1)}`),
    ];
  });
  return hunkOf(cascadeCaption(cascade).toLowerCase(), [
    ...lines,
    ...moreLines(tree.omitted),
    ...foldedLines(cascade),
  ]);
}
