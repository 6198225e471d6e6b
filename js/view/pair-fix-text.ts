// Words the fix for two documents. Unlike other lists, its edits are never abbreviated: a partial fix would not work.

import { capitalize } from "../text/strings.js";
import { groupBy } from "./collections.js";
import type { PairEdit, PairFix } from "./pair-fix.js";
import { code, enumerate, joinRich, rich } from "./rich-text.js";
import type { RichText } from "./types.js";

/** The longest value that the fix quotes. */
const MAX_VALUE_LENGTH = 60;
/** With more edits than this in one sentence, the fix refers to the rows. */
const MAX_EDITS = 12;

export const keyText = (path: string): RichText => (path === "" ? ["the document"] : code(path));

export function fixText({ forcing, reverts, others, remaining, action }: PairFix): RichText {
  const sentence = (items: readonly unknown[], text: () => RichText) => (items.length === 0 ? [] : [text()]);
  const unintended = reverts.length === 1 ? "this change is" : "these changes are";
  const sentences = [
    ...sentence(forcing, () => rich`${instructions(forcing, "that force replacement")}.`),
    ...sentence(
      reverts,
      () => rich`if ${unintended} unintended, ${instructions(reverts, "that force replacement")}.`,
    ),
    ...sentence(
      remaining.forcing,
      () =>
        rich`${enumerate(remaining.forcing, keyText)} can change only by replacement. If the resource holds data, create the new one beside it and migrate first.`,
    ),
  ];
  const purpose =
    sentences.length === 0 ? "" : action === "no-op" ? "to remove the remaining update, " : "also ";
  sentences.push(
    ...sentence(others, () => rich`${purpose}${instructions(others, "with equivalent values")}.`),
  );
  if (forcing.length + reverts.length + others.length > 0) {
    const verb = remaining.others.length === 1 ? "differs" : "differ";
    sentences.push(
      ...sentence(
        remaining.others,
        () => rich`after that, ${enumerate(remaining.others, keyText)} still ${verb}.`,
      ),
    );
  }
  return joinRich(sentences.map((text, index) => (index === 0 ? text : capitalized(text))));
}

const capitalized = ([first = "", ...rest]: RichText): RichText => [
  typeof first === "string" ? capitalize(first) : first,
  ...rest,
];

/** For example "pass `a` and `b` as strings and `c` as `"x"`, and omit `d`". */
function instructions(edits: readonly PairEdit[], which: string): RichText {
  if (edits.length > MAX_EDITS) return rich`pass the ${edits.length} keys ${which} exactly as Old has them`;
  const omitted = edits.filter(({ old }) => old === null);
  const passed = edits.filter(({ old }) => old !== null);
  const targets = [...groupBy(passed, (edit) => JSON.stringify(targetOf(edit, 1))).values()].map(
    (same) => rich`${keysOf(same)} as ${targetOf(same[0], same.length)}`,
  );
  return joinRich(
    [
      passed.length === 0 ? [] : rich`pass ${series(targets, ", and ")}`,
      omitted.length === 0 ? [] : rich`omit ${keysOf(omitted)}`,
    ],
    ", and ",
  );
}

const series = (items: readonly RichText[], conjunction: string): RichText =>
  joinRich([joinRich(items.slice(0, -1), ", "), items.at(-1) ?? []], conjunction);

const keysOf = (edits: readonly PairEdit[]): RichText =>
  series(
    edits.map(({ path }) => keyText(path)),
    " and ",
  );

function targetOf({ old, isConversion }: PairEdit, count: number): RichText {
  if (isConversion) return [count === 1 ? `a ${old?.type}` : `${old?.type}s`];
  const text = old?.masked === null ? old.text?.replace(/\s*\n\s*/g, " ") : undefined;
  return text === undefined || text.length > MAX_VALUE_LENGTH ? ["in Old"] : code(text);
}
