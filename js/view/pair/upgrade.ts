// Whether the API server rejects an upgrade from one stream of manifests to another, and what to do then.

import type { Conclusion } from "../../generated/types.js";
import { conclusionOf, hasReason, mayLoseData } from "../../model/conclusion.js";
import { isStreamObject, objectsOf } from "../../model/line-diff.js";
import type { PlainComparison } from "../../model/report.js";
import { code, joinRich, rich } from "../rich-text.js";
import type { RichText } from "../types.js";

const KEEP_VALUES = "Set the changed immutable fields back to their old values";
const DELETE_FIRST = "first delete the objects that have them, which can cause downtime and data loss";
const MIGRATE = "create new objects with the new values, and migrate the data";

const ORPHAN = rich`${code("kubectl delete --cascade=orphan")}, which keeps its pods and claims`;

const IN_CLAIM_TEMPLATES = /^spec\.volumeClaimTemplates\b/;
/** A whole template, or its name. The pods then mount other claims. */
const CLAIM_IDENTITY = /^spec\.volumeClaimTemplates(\[[^\]]*\](\.metadata\.name)?)?$/;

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

  const losesData = replaced.some(mayLoseData);
  if (!losesData && replaced.every(editsOnlyClaimTemplates))
    return rich`${KEEP_VALUES}, or first delete the StatefulSet with ${ORPHAN}. ${claimsText(replaced)}`;
  return joinRich([rich`${KEEP_VALUES}, or ${losesData ? MIGRATE : DELETE_FIRST}.`, orphanAdvice(replaced)]);
}

/** How to recreate those StatefulSets whose successors would adopt their pods. */
export function orphanAdvice(replaced: readonly Conclusion[]): RichText {
  const adopting = replaced.filter(editsOnlyClaimTemplates);
  if (adopting.length === 0) return [];

  const which = replaced.length === 1 ? "the StatefulSet" : "a StatefulSet with only new claim templates";
  return rich`To recreate ${which}, delete it with ${ORPHAN}. ${claimsText(adopting)}`;
}

const editsOnlyClaimTemplates = ({ expected: { paths } }: Conclusion): boolean =>
  paths.length > 0 && paths.every((path) => IN_CLAIM_TEMPLATES.test(path));

function claimsText(replaced: readonly Conclusion[]): string {
  const mayMountOthers = replaced.some(({ expected }) =>
    expected.paths.some((path) => CLAIM_IDENTITY.test(path)),
  );
  return mayMountOthers
    ? "The pods then restart without the data of any renamed or removed template."
    : "Existing claims do not change.";
}
