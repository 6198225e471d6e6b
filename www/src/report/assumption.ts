// The assumption behind "an update is enough", for those who did not answer the page's questions themselves.
// The command line omits it, because it takes a rule file to be complete.

import type { Conclusion, PlainReport } from "whyreplace";
import { conclusionOf, hasReason } from "#package/model/conclusion.js";
import { withoutOpenKeys } from "#package/model/open-keys.js";
import type { ComparedResource } from "#package/model/report.js";
import { isPlan } from "#package/model/resources.js";
import { COMMENT_VIEW, renderMarkdown } from "#package/render/markdown/report.js";
import { ASSUMED_WITHOUT_RULE } from "#package/view/pair/explanation.js";
import { reportView } from "#package/view/report.js";
import type { RichText } from "#package/view/types.js";

/** Whether an outcome is an update, and the verdict does not state its assumption itself. */
export function mayAssumeSilently(conclusion: Conclusion): boolean {
  if (hasReason(conclusion, "assumed-mutable")) return false;

  const { expected, normalized } = withoutOpenKeys(conclusion);
  if (expected.verdict === "update-or-replace") return false;
  return expected.verdict === "update" || normalized.verdict === "update";
}

/** A report does not tell which keys have a rule, so its sentence is general. May be empty. */
export function assumptionInReport(
  resource: Pick<ComparedResource, "coverage" | "happens">,
  conclusion: Conclusion,
): RichText {
  const isStatedByTool = Boolean(resource.happens) || hasReason(conclusion, "dry-run");
  // A link with types only has no coverage, so it may rest on rules too.
  const mayRestOnRules = resource.coverage?.hasCostRules ?? true;
  return !isStatedByTool && mayRestOnRules && mayAssumeSilently(conclusion) ? ASSUMED_WITHOUT_RULE : [];
}

/** The comment that the page exports. For two documents, it states the `assumption`, or else the general one. */
export function exportedMarkdown(report: PlainReport, assumption?: RichText): string {
  const isPair = !isPlan(report) && report.objects === undefined;
  const stated = isPair ? (assumption ?? assumptionInReport(report, conclusionOf(report))) : undefined;
  return renderMarkdown(reportView(report, { ...COMMENT_VIEW, assumption: stated }), {});
}
