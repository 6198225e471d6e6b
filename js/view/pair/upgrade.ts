// Whether the API server rejects an upgrade from one stream of manifests to another, and what to do then.

import type { Conclusion } from "../../generated/types.js";
import { conclusionOf, hasReason, mayLoseData } from "../../model/conclusion.js";
import { isStreamObject, objectsOf } from "../../model/line-diff.js";
import type { PlainComparison } from "../../model/report.js";
import { rich } from "../rich-text.js";
import type { RichText } from "../types.js";

const KEEP_VALUES = "Set the changed immutable fields back to their old values";
const DELETE_FIRST = "first delete the objects that have them, which can cause downtime and data loss";
const MIGRATE = "create new objects with the new values, and migrate the data";

/** A hook of a stream that Helm deletes and creates again, instead of updating it. */
export const isRecreatedHook = (conclusion: Conclusion): boolean =>
  isStreamObject(conclusion) && hasReason(conclusion, "helm-hook");

/** Whether the API server rejects an object of a stream, under Helm as under kubectl. */
export function stopsUpgrade(conclusion: Conclusion): boolean {
  if (!isStreamObject(conclusion)) return false;
  if (conclusion.expected.verdict === "rejected") return true;
  return updatesImmutableField(conclusion) && !hasReason(conclusion, "stays-headless");
}

function updatesImmutableField(conclusion: Conclusion): boolean {
  const isCreatedAgain = isRecreatedHook(conclusion) || hasReason(conclusion, "other-object");
  return conclusion.expected.action === "replace" && !isCreatedAgain && !hasReason(conclusion, "by-rule");
}

export const rejectionsIn = (whole: PlainComparison): Conclusion[] =>
  objectsOf(whole)
    .map(({ report }) => conclusionOf(report))
    .filter(stopsUpgrade);

/** One sentence for all changed immutable fields. A rejected type has its own fix, below its object. */
export function upgradeAdvice(whole: PlainComparison): RichText {
  const conclusions = objectsOf(whole).map(({ report }) => conclusionOf(report));
  const replaced = conclusions.filter((each) => isStreamObject(each) && updatesImmutableField(each));
  if (replaced.length === 0) return [];
  return rich`${KEEP_VALUES}, or ${replaced.some(mayLoseData) ? MIGRATE : DELETE_FIRST}.`;
}
