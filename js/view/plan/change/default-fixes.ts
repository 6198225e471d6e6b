// Chooses which of the primary fixes a report prints. The verbose report prints all fixes.

import { hasHandle, primaryAdviceOf } from "../../../bridge/source.js";
import type { DiffRow } from "../../../generated/types.js";
import { happensTo } from "../../../model/actions.js";
import type { Fix } from "../../../model/fix.js";
import { isAssumedLoss, isLost } from "../../../model/impact.js";
import type { Resource } from "../../../model/report.js";
import { isValuelessReplacement } from "../../../model/rows.js";
import type { ViewOptions } from "../../types.js";
import type { ChangeGroup } from "../outline/outline.js";
import { dataRisk } from "../resource/impact.js";

export interface FixOptions extends Pick<ViewOptions, "isQuestion"> {
  /** Whether the report has a note on how to get the values of its replacements. */
  hasFormatNote?: boolean;
}

export type AdvisedGroup = Pick<ChangeGroup, "roots" | "dependents">;

export const WHEN_LABELS = {
  recommended: "Fix",
  "if-unintended": "If unintended",
  "if-intended": "If intended",
} satisfies Record<Fix["when"], string>;

/** A review does not speculate: it prints a plain and complete undo, or none. */
function forReview(fix: Fix): Fix[] {
  const { reviewText, notable: _, ...rest } = fix;
  if (reviewText === undefined) return [fix];
  if (reviewText === "") return [];

  const snippets = reviewText === fix.summary ? fix.snippets : [];
  return [{ ...rest, kind: "keep", text: reviewText, summary: reviewText, cost: "", snippets }];
}

type FixRanking = Pick<Fix, "primary" | "when"> & { notable?: boolean };

/** In a review, an ordinary update or removal gets no advice on how to undo it. */
export function defaultFixes({ roots: [root], dependents }: AdvisedGroup, options: FixOptions): Fix[] {
  const { isQuestion } = options;
  const { action } = happensTo(root);
  const isLossyUpdate = action === "update" && (dataRisk(root) > 0 || isLost(root));
  const isRisky = action === "replace" || isLossyUpdate || dataRisk(root) > 0 || dependents.some(isLost);
  const isShown = ({ primary, when, notable }: FixRanking): boolean => {
    const isFromNewerRelease = !Object.hasOwn(WHEN_LABELS, when);
    const isRelevant = when !== "if-unintended" || notable || isQuestion || isRisky;
    return (primary || isFromNewerRelease) && isRelevant;
  };

  // If no advice would be shown, return before reading `fixes`, which words every fix. That costs far more
  // than choosing one, and most changes of a large plan show none.
  if (!isQuestion && !isRisky && hasHandle(root) && !primaryAdviceOf(root).some(isShown)) return [];

  const printed = (fixes: Fix[]) => fixes.filter((fix) => isShown(fix) && !isVerboseOnly(fix, root, options));
  if (!isQuestion) return printed(root.fixes.flatMap(forReview));

  // If an update may lose data, a question gets the plain undo of that loss, not a guess at its cause.
  return printed(root.fixes.flatMap((fix) => (isLossyUpdate && fix.reviewText ? forReview(fix) : fix)));
}

function isVerboseOnly(
  { kind, reviewText }: Fix,
  root: Resource,
  { hasFormatNote = false }: FixOptions,
): boolean {
  if (kind === "migrate") return isAssumedLoss(root.atStake);
  if (kind === "inspect") return hasFormatNote && isValuelessReplacement(root);

  const isGuess = kind === "review" && reviewText === "";
  return isGuess && root.rows.some((row) => row.forcesReplace && removesSecret(row));
}

/** That is usually an edit, such as a move to a write-only argument. */
function removesSecret(row: DiffRow): boolean {
  const isRemoved = row.new === null || row.new.type === "null";
  return isRemoved && Boolean(row.old?.masked);
}
