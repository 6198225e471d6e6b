// The fix in the user's provider: which keys to normalize, and how that is worded. Other keys decide whether it is
// enough, never whether it is offered.

import type { Conclusion, PairFix, Prediction } from "../../generated/types.js";
import { type Difference, supportedSuggestions } from "../../model/differences.js";
import { isCleared } from "../../model/labels.js";
import { withoutOpenKeys } from "../../model/open-keys.js";
import { ancestorsOf, coveredBy, withWildcards } from "../../text/path-syntax.js";
import { joinRich, rich } from "../rich-text.js";
import type { PairHint, RichText, VerdictOptions } from "../types.js";
import { hintList } from "./hints.js";
import { keysText, pathsOf } from "./key-names.js";
import { REPLACED_IF_REMOVED, type Remedy, STILL_REPLACED } from "./remainder.js";
import type { PairDiff, PairRow } from "./rows.js";

export interface Normalizing {
  /** Whether the user can normalize, and no replacement is left afterward. */
  isEnough: boolean;
  /** The paths of the core's fix that it makes equal. An edit of these is only a workaround. */
  noise: ReadonlySet<string>;
  /** The keys to normalize, with wildcards. */
  patterns: ReadonlySet<string>;
  /** Whether the user's own rules already normalize all of them. */
  hasAllRules: boolean;
  /** The sentence on a replacement that it leaves. May be empty. */
  remainder: RichText;
}

const NOT_OFFERED: Normalizing = {
  isEnough: false,
  noise: new Set(),
  patterns: new Set(),
  hasAllRules: false,
  remainder: [],
};

export function normalizingOf(
  conclusion: Conclusion,
  { differences, rows }: PairDiff,
  { isForUser, hasInvalidRules }: VerdictOptions,
): Normalizing {
  const { fix, tool, normalized } = conclusion;

  // If a known tool does the comparing, the user cannot change how.
  if (tool !== null) return NOT_OFFERED;

  // If a replacement is left, advise only a provider's author, and only if valid rules blame a key for it.
  const isEnough = withoutOpenKeys(conclusion).normalized.action !== "replace";
  const blamesKey = !hasInvalidRules && normalized.paths.length > 0;
  if (!isEnough && (isForUser || !blamesKey)) return NOT_OFFERED;

  // If a key itself still forces replacement, leave its rule to the hints.
  const stillForcing = new Set(isEnough ? [] : normalized.paths);
  const suggested = supportedSuggestions(differences.filter(({ path }) => !stillForcing.has(path)));
  const noise = fix ? normalizablePaths(fix, normalized, rows) : [];

  const ifRemoved = normalized.action === "replace" ? REPLACED_IF_REMOVED : [];
  return {
    isEnough,
    noise: new Set(noise),
    patterns: new Set([...noise, ...pathsOf(suggested)].map(withWildcards)),
    hasAllRules: suggested.length === 0 && areSettledByRules(noise, differences),
    remainder: isEnough ? ifRemoved : STILL_REPLACED,
  };
}

/** The paths of the fix that normalizing makes equal, whether or not they have an edit. */
function normalizablePaths(fix: PairFix, normalized: Prediction, rows: readonly PairRow[]): string[] {
  // Skip an edit that is not recommended if it undoes a forcing change or is inside a string. Its value still
  // differs after normalizing, although `normalized` may list it at another path. Skip the edits inside it too.
  const reverts = fix.edits.filter(
    (edit) => edit.when !== "recommended" && (edit.forcesReplace || edit.inner),
  );
  const isReverted = coveredBy(pathsOf(reverts));
  const edited = pathsOf(fix.edits).filter((path) => !isReverted(path));

  const stillDiffering = differingPaths(normalized, rows);
  return [...fix.unavoidable, ...edited].filter((path) => !stillDiffering.has(path));
}

/** The paths whose values still differ after normalizing. */
function differingPaths({ action, paths }: Prediction, rows: readonly PairRow[]): Set<string> {
  const differing = new Set(paths);

  // A replacement lists only the paths that force it, so take the others from the rows.
  if (action === "replace") {
    const uncleared = rows.map(({ row }) => row).filter((row) => !isCleared(row));
    const all = [...paths, ...pathsOf(uncleared)].flatMap((path) => [path, ...ancestorsOf(path)]);
    for (const path of all) differing.add(path);
  }

  // If an inner row shows equivalent values, count its path as equal even if a finding there still differs.
  // That finding may pair other list elements than the row does.
  for (const { row } of rows) if (row.within !== undefined && isCleared(row)) differing.delete(row.path);
  return differing;
}

/** Whether the user's own rules make the values at all these paths equal. */
function areSettledByRules(paths: readonly string[], differences: readonly Difference[]): boolean {
  const isInside = coveredBy(paths);
  const findings = differences.flatMap((each) => each.findings).filter(({ path }) => isInside(path));
  return findings.length > 0 && findings.every(({ settledBy }) => settledBy?.kind === "rule");
}

/** Names each key once, and not the keys inside it. An edited key needs its conversion too, but still differs. */
export function normalizeSection(
  { patterns, hasAllRules, remainder }: Normalizing,
  rules: readonly PairHint[],
  options: VerdictOptions,
): Remedy[] {
  const keys = [...patterns].filter((pattern) => !ancestorsOf(pattern).some((outer) => patterns.has(outer)));
  if (keys.length === 0) return [];

  const text = hasAllRules ? alreadyNormalizedText(keys, options) : normalizeText(keys, rules);
  const edits = hintList(hasAllRules ? [] : rules, options);
  return [{ label: "Fix", text, edits, isInProvider: true, remainder }];
}

/** A rule does not change the provider, so the fix is not done yet. */
function alreadyNormalizedText(keys: readonly string[], { gated }: VerdictOptions): RichText {
  return joinRich([
    rich`Your rules already normalize ${keysText(keys)}.`,
    ["This fix is complete once the provider does the same."],
    gated ? ["The gate assumes that it does."] : [],
  ]);
}

/** The rules name their own keys, so the sentence that refers to them names none. */
function normalizeText(keys: readonly string[], rules: readonly PairHint[]): RichText {
  if (rules.length === 0) return rich`Normalize ${keysText(keys)} on both sides in the provider.`;

  const ruled = new Set(rules.map(({ pattern }) => pattern));
  const others = keys.filter((key) => !ruled.has(key));
  return joinRich([
    rich`Normalize both sides in the provider, as ${rules.length === 1 ? "this rule does" : "these rules do"}.`,
    others.length > 0 ? rich`Also normalize ${keysText(others)}.` : [],
  ]);
}
