// Decides what the short answer to a pasted fragment leaves out. Its reader knows that the input is partial, so one
// note says so, and the totals and headings that only repeat the paste are omitted:
//
//     ~ disk[0].zone = "north-1" -> "north-2"  # forces replacement
//     If unintended: Set zone = "north-1" in disk.
//
//   note: incomplete plan: changes may be missing, and paths may be nested.

import type { Diagnostic } from "../../../generated/types.js";
import { happensTo, isText } from "../../../model/actions.js";
import type { Fix } from "../../../model/fix.js";
import type { PlainPlan, Resource } from "../../../model/report.js";
import { UNKNOWN_ADDRESS } from "../../../text/names.js";
import { capitalize } from "../../../text/strings.js";
import { RELATIVE_PATHS } from "../../../tools/terraform.js";
import { diagnosticMessage } from "../../diagnostics.js";
import type { QuietForm, ViewOptions } from "../../types.js";
import { actionTerms } from "../resource/labels.js";
import type { Risks } from "./risks.js";
import { headlineTotals } from "./totals.js";

export const UNNAMED_TITLE = "Pasted lines";

// A report has one code for every kind of incomplete text, so only the messages tell these kinds apart.
const CONTRADICTION = /the summary (?:has|counts)|the closing line counts|the log applies|were not read/;
const BETTER_INPUT = /`cdk\.out`|`cdk diff --strict`|`--security-only`/;
const ASSUMED_UPDATE = /may be a replacement/;

const isUnnamed = ({ address }: Resource): boolean => address === UNKNOWN_ADDRESS;

/** Whether a resource gets `UNNAMED_TITLE`. The page cannot omit a heading, as the terminal does. */
export const isPastedLines = (resource: Resource, { quiet, surface }: ViewOptions): boolean =>
  quiet !== undefined && surface === "page" && isUnnamed(resource);

/** The quiet form of a report that is shown as a fragment. */
export function quietForm(report: PlainPlan): QuietForm {
  const [first, ...others] = [...report.resources, ...report.drift];
  const action = soleAction(report);
  const isAlone = first !== undefined && others.length === 0;

  // In JSON, no row needs to be marked with the action, so keep the heading that names it.
  return { action, omitsHeading: isText(report) && action !== null && isAlone && isUnnamed(first) };
}

/** For example "Replacement". Null unless the totals count one resource and nothing else. */
function soleAction(report: PlainPlan): string | null {
  const [total, ...others] = headlineTotals(report.resources);
  if (total === undefined || total.count > 1 || others.length > 0 || total.kind === "defer") return null;
  if (total.kind === "update" && mayHideReplacement(report)) return "Update or replacement";

  const { noun } = actionTerms(total.kind);
  const isPossible = report.resources.some((each) => happensTo(each).certainty === "possible");
  return capitalize(isPossible ? `possible ${noun}` : noun);
}

/** Whether lines with neither a heading nor a marker were read as an update. */
function mayHideReplacement(report: PlainPlan): boolean {
  const isUnnamedUpdate = (each: Resource) => isUnnamed(each) && happensTo(each).action === "update";
  if (isText(report) && report.resources.some(isUnnamedUpdate)) return true;

  return report.diagnostics.some(
    (each) => each.code === "plan-fragment" && ASSUMED_UPDATE.test(diagnosticMessage(each)),
  );
}

/**
 * Merges a report's notes on why it is incomplete into one. It gives a reason only if the user can act on it, or the
 * page's heading says "Incomplete input".
 */
export function incompletenessNote(
  notes: Readonly<[Diagnostic, ...Diagnostic[]]>,
  report: PlainPlan,
  { surface }: ViewOptions,
): Diagnostic {
  const hasRelativePaths = isText(report) && report.resources.some(isUnnamed);

  const noteWith = (...patterns: RegExp[]) =>
    notes.find((each) => patterns.some((pattern) => pattern.test(diagnosticMessage(each))));
  const needsReason = surface === "page" && soleAction(report) === null;
  const reason = needsReason ? (noteWith(ASSUMED_UPDATE) ?? notes[0]) : undefined;

  const kept = noteWith(CONTRADICTION, BETTER_INPUT) ?? reason;
  if (kept) return hasRelativePaths ? { ...kept, notes: [...kept.notes, "Paths may be nested."] } : kept;

  const subject = report.resources.length === 1 ? "this" : "an update";
  const doubt = mayHideReplacement(report) ? `${subject} may be a replacement` : "changes may be missing";
  const message = `incomplete plan: ${doubt}${hasRelativePaths ? ", and paths may be nested" : ""}`;

  const { source: _, ...first } = notes[0];
  return { ...first, message, notes: [], range: null };
}

/** The note says once that paths may be nested. */
export const withoutPathCaveat = (fix: Fix): Fix => ({
  ...fix,
  cost: fix.cost.replace(RELATIVE_PATHS, "").trim(),
});

/** Without a type, it goes without saying that the resource may be stateful. Known risks to data all stay. */
export function withoutUntyped(risks: Risks): Risks {
  const isWorthSaying = (each: Resource) => each.type !== "" || happensTo(each).action === "update";
  const [first, ...others] = (risks.get("unknown") ?? []).filter(isWorthSaying);

  const remaining = new Map(risks);
  if (first === undefined) remaining.delete("unknown");
  else remaining.set("unknown", [first, ...others]);
  return remaining;
}
