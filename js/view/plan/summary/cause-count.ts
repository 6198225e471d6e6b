// States how many causes explain the replacements and deletions of a plan.

import type { Because } from "../../../generated/types.js";
import { happensTo, isPast } from "../../../model/actions.js";
import type { PlanCause, Resource } from "../../../model/report.js";
import { pluralize } from "../../../text/strings.js";
import { variantReader } from "../change/members.js";
import { collapse } from "../outline/collapse.js";
import { type ChangeGroup, membersOf, type Outline } from "../outline/outline.js";

/** For example "3 causes explain 27 replacements". Empty unless there are fewer causes than replacements. */
export function causesHeadline(outlines: readonly Outline[]): string {
  const groups = outlines.flatMap(({ destructive }) => destructive);
  const causes = groups.filter(
    (group) => group.isEdit || (isKnownCause(group) && membersOf(group).some(isCounted)),
  );

  const countedIn = (all: ChangeGroup[]) => [...new Set(all.flatMap(membersOf))].filter(isCounted);
  const count = new Set(causes.flatMap(causeKeys)).size;
  const explained = countedIn(causes);
  const all = countedIn(groups);
  if (count >= explained.length) return "";

  const limit = explained.some((each) => happensTo(each).certainty === "possible") ? "up to " : "";
  const share = explained.length < all.length ? `${explained.length} of ` : "";
  const noun = all.some(isDeleted) ? "destructive changes" : "replacements";
  return `${pluralize(count, "cause explains", "causes explain")} ${limit}${share}${all.length} ${noun}`;
}

/** No edit explains a replacement that any deployment may make. */
const isCounted = (resource: Resource): boolean =>
  (isReplaced(resource) || isDeleted(resource)) && !resource.followsLatestValue;

const isDeleted = (resource: Resource): boolean =>
  happensTo(resource).action === "delete" && !isPast(resource);

const isReplaced = (resource: Resource): boolean =>
  happensTo(resource).action === "replace" && !isPast(resource);

/** Equal changes that share a row count once. Different values in different resources are separate edits. */
function causeKeys({ roots, causes }: ChangeGroup): unknown[] {
  const [root] = roots;
  if (causes.some(({ kind }) => kind !== "resource")) return causes.map((cause) => editKey(cause, root));
  if (isDeleted(root)) return causes;

  const variantOf = variantReader({});
  return roots.some((each) => each !== root && variantOf(each).key !== variantOf(root).key)
    ? collapse(roots)
    : [root];
}

/** The instances of a module that one smaller `count` removes each have a heading, but are one edit. */
function editKey(cause: PlanCause, { stack }: Resource): unknown {
  const call = cause.kind === "module-removal" ? cause.old?.match(/^(.+)\[\d+\]$/s)?.[1] : undefined;
  return call === undefined ? cause : `${stack}\n${call}`;
}

/** An unknown value is only a symptom of a cause that the input does not show. */
function isKnownCause({ causes, roots: [root] }: ChangeGroup): boolean {
  const isUnknown = ({ path, event }: Because) =>
    event === null &&
    root.reallyChanges === "unknown" &&
    root.findings.some((finding) => finding.path === path && finding.class === "unknown");
  return (
    causes.length > 0 && !root.because.some(({ probable }) => probable) && !root.because.every(isUnknown)
  );
}
