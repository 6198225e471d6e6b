// Words the fix for two documents: one line for each key.

import type { PairEdit, PairFix } from "../../generated/types.js";
import { groupBy } from "../../text/collections.js";
import { pluralize } from "../../text/strings.js";
import { limitOf } from "../limits.js";
import { code, enumerate, joinRich, MAX_NAMED, rich } from "../rich-text.js";
import type { PairFixSection, RichText, Truncated, VerdictOptions } from "../types.js";

/** The longest value that the fix quotes. */
const MAX_VALUE_LENGTH = 60;

export const keyText = (path: string): RichText => (path === "" ? ["the document"] : code(path));

export const keysText = (paths: readonly string[]): RichText => enumerate([...new Set(paths)], keyText);

export function fixSections(
  { edits, unavoidable, remaining }: PairFix,
  options: VerdictOptions,
): PairFixSection[] {
  const limit = limitOf("pairAttributes", options);
  const groups = [...groupBy(edits, ({ when }) => when)];
  const rest =
    remaining.length === 0
      ? []
      : rich`After that, ${keysText(remaining)} still ${remaining.length === 1 ? "differs" : "differ"}.`;
  const sections = groups.map(([when, own], index): PairFixSection => {
    const isMixed = own.some(({ forcesReplace }) => !forcesReplace);
    const line = (edit: PairEdit) =>
      rich`${editText(edit)}${isMixed && edit.forcesReplace ? " to avoid the replacement" : ""}`;
    const action = when === "recommended" ? "Edit" : "Revert";
    const sentence = options.surface === "page" ? conversionText(own) : null;
    const listed = sentence ? [] : own;
    return {
      label: when === "recommended" ? "Fix" : "If unintended",
      text: joinRich([
        sentence ?? rich`${action} ${pluralize(own.length, "key")} in New.`,
        index === groups.length - 1 ? rest : [],
      ]),
      edits: { items: listed.slice(0, limit).map(line), omitted: Math.max(0, listed.length - limit) },
    };
  });
  if (unavoidable.length === 0) return sections;
  const text = rich`${keysText(unavoidable)} can change only by replacement. If the resource holds data, create the new one beside it and migrate first.`;
  return [...sections, { label: "If intended", text, edits: { items: [], omitted: 0 } }];
}

export const editLines = ({ items, omitted }: Truncated<RichText>): RichText[] => [
  ...items,
  ...(omitted > 0 ? [[`… ${pluralize(omitted, "more edit")}`]] : []),
];

/** One sentence for a few edits that all convert to the same type. */
function conversionText(edits: readonly PairEdit[]): RichText | null {
  const type = edits[0]?.type;
  if (
    !type ||
    edits.length > MAX_NAMED ||
    edits.some((edit) => edit.kind !== "convert" || edit.type !== type)
  )
    return null;
  return rich`In New, write ${keysText(edits.map(({ path }) => path))} as ${edits.length === 1 ? `a ${type}` : `${type}s`}.`;
}

function editText({ path, kind, type, value }: PairEdit): RichText {
  const key = keyText(path);
  if (kind === "remove") return rich`Remove ${key}`;
  if (kind === "restore-secret") return rich`Copy ${key} from Old by hand: it is sensitive`;
  const text = value?.replace(/\s*\n\s*/g, " ");
  const quoted = text === undefined || text.length > MAX_VALUE_LENGTH ? null : code(text);
  if (kind === "convert")
    return rich`Write ${key} as a ${type ?? "string"}${quoted ? rich`: ${quoted}` : ""}`;
  return quoted ? rich`Set ${key} to ${quoted}` : rich`Copy ${key} from Old`;
}
