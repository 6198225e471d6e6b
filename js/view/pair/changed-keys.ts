// Sorts the differing keys by how they differ, and words each kind as a count and as a sentence.

import type { Cause, DiffRow } from "../../generated/types.js";
import { type Difference, diagnosisOf, onlySideOf } from "../../model/differences.js";
import { isCleared, isTypeMismatch, type LabelFields } from "../../model/labels.js";
import { rowsByDifference } from "../../model/rows.js";
import { groupBy } from "../../text/collections.js";
import { withWildcards } from "../../text/path-syntax.js";
import { pluralize } from "../../text/strings.js";
import { rich } from "../rich-text.js";
import type { RichText } from "../types.js";
import { isDocument } from "../values/display.js";
import { keysText } from "./fix.js";

interface KindWording {
  noun: readonly [one: string, many: string];
  predicate: readonly [one: string, many: string];
}

/** Gravest first. */
const WORDING = {
  changed: { noun: ["changed value", "changed values"], predicate: ["changes", "change"] },
  old: { noun: ["removed key", "removed keys"], predicate: ["is removed", "are removed"] },
  new: { noun: ["key only in New", "keys only in New"], predicate: ["is only in New", "are only in New"] },
  possible: { noun: ["possible change", "possible changes"], predicate: ["may change", "may change"] },
  mismatch: {
    noun: ["type mismatch", "type mismatches"],
    predicate: ["differs only in type", "differ only in type"],
  },
  likelyMismatch: {
    noun: ["likely type mismatch", "likely type mismatches"],
    predicate: ["likely differs only in type", "likely differ only in type"],
  },
  equivalent: {
    noun: ["equivalent value", "equivalent values"],
    predicate: ["is equivalent", "are equivalent"],
  },
  likely: {
    noun: ["likely equivalent value", "likely equivalent values"],
    predicate: ["is likely equivalent", "are likely equivalent"],
  },
} satisfies Record<string, KindWording>;

type Kind = keyof typeof WORDING;

/** Completes "differs only in …". */
const ASPECT: Partial<Record<Cause, string>> = {
  order: "order",
  "keyed-order": "order",
  case: "letter case",
  whitespace: "whitespace",
  "line-end": "line endings",
  "end-mark": "a trailing slash or dot",
  layout: "formatting or order",
};

interface DifferingKey {
  name: string;
  kind: Kind;
  cause: Cause;
}

/** The keys that differ in one way. */
export interface KeyGroup {
  /** For example "2 type mismatches". */
  count: string;
  /** For example "`port` and `tls` differ only in type." */
  sentence: RichText;
}

/** Gravest first. `rows` are those of the whole resource. */
export function keyGroups(differences: readonly Difference[], rows: readonly DiffRow[]): KeyGroup[] {
  const rowsOf = rowsByDifference(rows, differences);
  const keys = differences.flatMap((each) => keysOf(each, rowsOf.get(each) ?? []));
  const byKind = groupBy(keys, ({ kind }) => kind);

  return (Object.keys(WORDING) as Kind[]).flatMap((kind) => {
    const members = byKind.get(kind);
    return members ? keyGroup(kind, members, byKind.size === 1) : [];
  });
}

/** A list or a JSON string is one key, and each type mismatch inside it another. If it is the whole document, its rows count. */
function keysOf(difference: Difference, rows: readonly DiffRow[]): DifferingKey[] {
  const diagnosis = diagnosisOf(difference);
  const own = {
    name: difference.path,
    kind: kindOf(diagnosis, onlySideOf(difference)),
    cause: diagnosis.cause,
  };

  const innerRows = rows.filter(({ within, path }) => within !== undefined && path !== difference.path);
  const inner = innerRows.map((row) => ({ name: row.label, kind: kindOf(row), cause: row.cause }));
  if (difference.path === "" && inner.length > 0) return inner;

  const mismatches = inner.filter(({ kind }) => kind === "mismatch" || kind === "likelyMismatch");
  const hasNothingElse = mismatches.length > 0 && mismatches.length === rows.length && isCleared(diagnosis);
  return hasNothingElse ? mismatches : [own, ...mismatches];
}

function kindOf(diagnosis: LabelFields, onlySide?: "old" | "new"): Kind {
  if (!isCleared(diagnosis)) return onlySide ?? (diagnosis.reallyChanges === "yes" ? "changed" : "possible");

  const isCertain = diagnosis.reallyChanges === "no";
  if (isTypeMismatch(diagnosis)) return isCertain ? "mismatch" : "likelyMismatch";
  return isCertain ? "equivalent" : "likely";
}

function keyGroup(kind: Kind, keys: readonly DifferingKey[], isOnlyGroup: boolean): KeyGroup {
  const { noun, predicate } = wordingOf(kind, keys, isOnlyGroup);
  const names = keys.map(({ name }) => name);

  // The sentence names a key of several list elements once.
  const isSingular = new Set(names.map(withWildcards)).size === 1;
  return {
    count: pluralize(keys.length, ...noun),
    sentence: rich`${keysText(names)} ${predicate[isSingular ? 0 : 1]}.`,
  };
}

/** Possible changes are described more exactly if they all differ in one aspect. */
function wordingOf(kind: Kind, keys: readonly DifferingKey[], isOnlyGroup: boolean): KindWording {
  const [aspect, ...others] = new Set(keys.map(({ cause }) => ASPECT[cause]));
  if (kind !== "possible" || aspect === undefined || others.length > 0) return WORDING[kind];

  const how = isOnlyGroup ? `only in ${aspect}, which may matter` : `in ${aspect}`;
  return {
    noun: [`difference in ${aspect}`, `differences in ${aspect}`],
    predicate: [`differs ${how}`, `differ ${how}`],
  };
}

/** Whether each document is one string that holds JSON, as in a drift result. */
export function isOneJsonString([first]: readonly Difference[]): boolean {
  const sides = [first?.finding?.old, first?.finding?.new];
  return first?.path === "" && sides.every((side) => side?.type === "string" && isDocument(side));
}

/** If each document is one JSON string, the difference has no path, and its rows have the keys inside. */
export function keyNames(paths: readonly string[], rows: readonly DiffRow[]): readonly string[] {
  const inside = paths.includes("") ? rows.filter(({ within }) => within === "") : [];
  return inside.length > 0 ? inside.map(({ label }) => label) : paths;
}
