// The answer to a small input when no advice explains a change: the input does not show why.

import { happensTo, isPast } from "../../../model/actions.js";
import type { Resource } from "../../../model/report.js";
import { issueSearch } from "../../../tools/issue-search.js";
import { code, joinRich, rich } from "../../rich-text.js";
import type { AdviceView } from "../../types.js";
import type { ChangeGroup } from "../outline/outline.js";

/** Whether the report says only that the resource's own attributes change. In a whole plan, advice for an intended change counts as an explanation. */
function isUnexplained({ roots: [root], causes }: ChangeGroup, isFragment: boolean): boolean {
  const { action } = happensTo(root);
  return (
    (action === "update" || action === "replace") &&
    !isPast(root) &&
    root.causedBy === null &&
    root.because.length > 0 &&
    root.because.every(
      ({ event, of, by }) => (event === null || event === "value-hidden") && of === null && by === "local",
    ) &&
    causes.every(({ kind }) => kind === "resource") &&
    root.fixes.every(({ when, primary }) => !primary || (isFragment && when === "if-intended"))
  );
}

/** Only the top-level name is searched for, because the keys below it can be user data. */
const attributeOf = ({ because }: Resource): string => /^\w*/.exec(because[0]?.path ?? "")?.[0] ?? "";

export function unexplainedAdvice(group: ChangeGroup, isFragment = false): AdviceView[] {
  if (!isUnexplained(group, isFragment)) return [];

  const [root] = group.roots;
  // A type that the address does not name is only inferred.
  const link = root.address.includes(root.type) ? issueSearch(root.type, attributeOf(root)) : null;
  const summary = ["The input does not show why it changes."];
  return [
    {
      kind: "find-cause",
      when: "if-unintended",
      label: "If you did not edit it",
      subject: null,
      recommended: false,
      repeated: false,
      summary,
      text: joinRich([summary, link === null ? [] : rich`Search the provider's issues: ${code(link)}`]),
      steps: [],
      snippets: [],
    },
  ];
}
