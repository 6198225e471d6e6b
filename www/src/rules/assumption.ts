// Says if an update rests on differing keys that nobody has answered for, unless the verdict names them.

import type { RichText } from "#package/view/types.js";
import { assumptionInReport, mayAssumeSilently } from "../report/assumption.js";
import type { PairResult, ResourceDetail } from "../report/types.js";
import type { RuleEditor } from "./controller.js";
import { isAssumedMutable } from "./mutability.js";

/** May be empty. */
export function assumptionOf(rules: RuleEditor, pair: PairResult, detail: ResourceDetail): RichText {
  const { conclusion } = pair;
  if (rules.context.analysis.isSaved) return assumptionInReport(detail.resource, conclusion);
  if (!mayAssumeSilently(conclusion)) return [];

  const updated = detail.rows.items.filter((row) => row.effect?.kind === "update" && !row.isEngineKey);
  const { length } = updated.filter((row) => isAssumedMutable(rules, row));
  if (length === 0) return [];

  const subject = length === 1 ? "The key without an answer is" : "The keys without an answer are";
  return [`${subject} assumed to be mutable.`];
}

/** The same for an export. */
export function shownAssumption(rules: RuleEditor): RichText {
  const { result, detail } = rules.context.analysis;
  return result?.pair && detail ? assumptionOf(rules, result.pair, detail) : [];
}
