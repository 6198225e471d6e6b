// Two documents as a provider sees them if it applies the rules, as one that calls `diff()` does. For
// `"6"` against `6`, under the rule `["integer", "immutable"]`:
//
//                  As written             With the rules applied
//   Row's effect   Forces replacement     No change
//   Banner         Spurious replacement   No changes
//
// The core gives the second outcome only as `verdict`, so the rows' effects are derived here.

import type { Conclusion, DiffRow, Prediction, RowEffect } from "#package/generated/types.js";
import { conclusionOf, isRespelled, isUnaligned } from "#package/model/conclusion.js";
import { changesNothing, isMarked } from "#package/model/effects.js";
import { isOfObject, isStream } from "#package/model/line-diff.js";
import type { PlainReport, Resource } from "#package/model/report.js";
import { isPlan, isUnwrapped } from "#package/model/resources.js";
import { type PairRow, pairDiff } from "#package/view/pair/rows.js";
import type { PairResult } from "./types.js";

export interface AppliedPair {
  /** The resource whose expected outcome and rows follow its `verdict`. */
  resource: Resource;
  /** The fields of the result that do not derive from that resource. */
  overrides: Pick<PairResult, "appliedConclusion" | "fix" | "basis">;
}

const BASIS = "Based on a provider that applies the rules.";

const NO_CHANGE: RowEffect = { verdict: "no-change", certainty: "definite" };

/** Undefined if the rules do not decide the outcome, or if the rows cannot show it. */
export function withAppliedRules(written: Resource, report: PlainReport): AppliedPair | undefined {
  if (isPlan(report) || !isDecidedByRules(written, report)) return undefined;

  const rows = written.rows.map(withAppliedEffect);
  const changing = pairDiff(withFields(written, { rows })).rows.filter(isChanging);
  const conclusion = conclusionFrom(changing, written);

  // If a row has no effect, or the rows lead to another action than the core's, show the pair as written.
  const hasEffects = changing.every(({ row }) => row.effect !== undefined);
  if (!hasEffects || conclusion.expected.action !== written.verdict.action) return undefined;

  return {
    resource: withFields(written, { rows, conclusion }),
    overrides: { appliedConclusion: conclusion, fix: [], basis: BASIS },
  };
}

/** A known tool reads no rules, and a provider's response or the live state decides before them. */
function isDecidedByRules(resource: Resource, report: PlainReport): boolean {
  const conclusion = conclusionOf(resource);
  const isOnePair = !isStream(report) && !isOfObject(conclusion);
  const hasOneShape = !isUnwrapped(report) && !isUnaligned(conclusion) && !isRespelled(conclusion);
  const hasKnownTool = Boolean(conclusion.tool ?? conclusion.inferred ?? conclusion.candidates);
  const hasResponse = Boolean(resource.happens);
  const hasLiveState = resource.findings.some(({ action }) => action !== null);

  return isOnePair && hasOneShape && !hasKnownTool && !hasResponse && !hasLiveState;
}

/** A row's `effect` disregards the equality rules, unlike its `class` and `forcesReplace`. */
function withAppliedEffect(row: DiffRow): DiffRow {
  if (row.class === "spurious") return { ...row, effect: NO_CHANGE };
  if (row.effect === undefined) return row;

  // A real change can force replacement as written only, as in a list that the rules match by key.
  const isForcingOnlyAsWritten = isMarked(row) && !row.forcesReplace;
  return isForcingOnlyAsWritten
    ? { ...row, effect: { verdict: "update", certainty: row.effect.certainty } }
    : row;
}

const isChanging = ({ row, source }: PairRow): boolean =>
  row.class !== "ignored" && source.class !== "ignored" && !changesNothing(row);

/** Replaces the outcomes as written. There is no fix, because the remedy is a rule. */
function conclusionFrom(changing: readonly PairRow[], written: Resource): Conclusion {
  const conclusion = {
    ...conclusionOf(written),
    expected: predictionOf(changing),
    withRules: null,
    fix: null,
  };
  const { expected, open } = conclusion;

  // Take the mildest action from the verdict, unless it counts an open key as certainly removed. Its own
  // certainty would depend on whether the report was computed with provider facts.
  const { atLeast } = written.verdict;
  const certainty = atLeast === expected.action ? "definite" : "possible";
  if (open === undefined) return { ...conclusion, expected: { ...expected, atLeast, certainty } };

  const settled = changing.filter((each) => each.open === undefined);
  return { ...conclusion, open: { ...open, expected: predictionOf(settled) } };
}

/** The outcome of rows that all change something. */
function predictionOf(rows: readonly PairRow[]): Prediction {
  const forcing = rows.filter(({ row }) => isMarked(row));
  const causes = forcing.length > 0 ? forcing : rows;
  const action = actionOf(rows);
  const atLeast = actionOf(rows.filter(({ row }) => row.effect?.certainty === "definite"));

  const effects = causes.flatMap(({ row }) => row.effect ?? []);
  const { verdict } = effects.find(({ certainty }) => certainty === "definite") ?? effects[0] ?? NO_CHANGE;
  return {
    verdict,
    action,
    atLeast,
    certainty: action === atLeast ? "definite" : "possible",
    paths: [...new Set(causes.map(({ source }) => source.path))],
    isAssumed: false,
  };
}

function actionOf(rows: readonly PairRow[]): Prediction["action"] {
  if (rows.some(({ row }) => isMarked(row))) return "replace";
  return rows.length > 0 ? "update" : "no-op";
}

/** Unlike a spread, this leaves the resource's lazy fields unread. */
const withFields = (resource: Resource, fields: Partial<Resource>): Resource =>
  Object.create(resource, Object.getOwnPropertyDescriptors(fields));
