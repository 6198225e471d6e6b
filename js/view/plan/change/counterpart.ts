// Shows a new revision or a swap as one comparison.

import { isRevision } from "../../../model/actions.js";
import { fullName } from "../../captions.js";
import { code } from "../../rich-text.js";
import type { ChangeView, ResourceHeading } from "../../types.js";
import type { ChangeOptions } from "../outline/options.js";
import type { ChangeGroup } from "../outline/outline.js";
import { resourceHeading, revisionLabel } from "../resource/labels.js";
import { counterpartDiff, counterpartIn } from "./successors.js";

/** Adapts the view of a group that is not an edit. Other groups than revisions and swaps keep theirs. */
export function withCounterpart(view: ChangeView, group: ChangeGroup, options: ChangeOptions): ChangeView {
  const [root] = group.roots;
  const created = counterpartIn(group);
  if (created === undefined || root.counterpart === null) return isRevision(root) ? asRoutine(view) : view;

  const successor = {
    relation: root.counterpart.relation,
    old: resourceHeading(root, options.qualified),
    new: resourceHeading(created, options.qualified),
  };
  const compared = { ...view, ...counterpartDiff(root, created, options), successor };
  if (!isRevision(root)) return compared;

  return {
    ...asRoutine(compared),
    title: code(seriesName(successor.old)),
    cause: [],
    label: revisionLabel(root),
    symbol: "+/-",
  };
}

/** Publishing a revision needs no explanation or undo. */
const asRoutine = (view: ChangeView): ChangeView => ({
  ...view,
  causeIsInDiff: view.causeIsInDiff || view.action !== "replace",
  advice: view.advice.filter(({ recommended }) => recommended),
});

/** The name that both revisions have: their construct, or their logical ID without its hash. */
function seriesName({ logicalId, ...heading }: ResourceHeading): string {
  return fullName(
    logicalId === undefined ? { ...heading, name: heading.name.replace(/[\da-f]+$/, "*") } : heading,
  );
}
