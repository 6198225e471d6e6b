// Names the keys on which an update rests, although nobody has called them mutable.
//
//   fifo is assumed to be mutable. If it is immutable, its type mismatch replaces the resource.

import type { Conclusion } from "../../generated/types.js";
import { assumedMutable } from "../../model/conclusion.js";
import { isSettledByTrial } from "../../model/effects.js";
import { isTypeMismatch } from "../../model/labels.js";
import { enumerate, joinRich, MAX_NAMED, rich } from "../rich-text.js";
import type { RichText } from "../types.js";
import { keyNames, keyText } from "./key-names.js";
import type { PairRow } from "./rows.js";

export const ASSUMED_WITHOUT_RULE: RichText = ["A key without a rule is assumed to be mutable."];

/** Empty if no key is assumed to be mutable. */
export function assumedText(conclusion: Conclusion, rows: readonly PairRow[]): RichText {
  const assumed = assumedMutable(conclusion);
  const own = rows.filter(({ source, open }) => !open && assumed.has(source.path));
  if (own.length === 0) return [];

  // The mismatches come first, so that they are among the named keys.
  const mismatched = own.filter(isMereMismatch);
  const keys = namesOf([...mismatched, ...own]);
  return joinRich([
    rich`${firstNames(keys)} ${keys.length === 1 ? "is" : "are"} assumed to be mutable.`,
    mismatchText(namesOf(mismatched), keys.length),
  ]);
}

const namesOf = (rows: readonly PairRow[]): string[] => keyNames(rows.map(({ source }) => source.path));

/** An edited value would replace the resource in any type. */
const isMereMismatch = ({ row }: PairRow): boolean =>
  isTypeMismatch(row) && row.reallyChanges !== "yes" && !isSettledByTrial(row);

function mismatchText(mismatched: readonly string[], keyCount: number): RichText {
  if (mismatched.length === 0) return [];
  if (keyCount === 1) return ["If it is immutable, its type mismatch replaces the resource."];

  const isAll = mismatched.length === keyCount;
  const subject = isAll ? ["one of them"] : firstNames(mismatched, "or");
  return rich`If ${subject} is immutable, its type mismatch replaces the resource.`;
}

function firstNames(keys: readonly string[], conjunction: "and" | "or" = "and"): RichText {
  const names = keys.slice(0, MAX_NAMED).map(keyText);
  if (keys.length > MAX_NAMED)
    names.push(conjunction === "or" ? ["another such key"] : rich`${keys.length - MAX_NAMED} more`);
  return enumerate(names, (name) => name, { conjunction });
}
