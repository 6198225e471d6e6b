// Shows a new revision, a new upload or a swap as one comparison.

import { isDeclared, isRevision, isRoutine } from "../../../model/actions.js";
import type { Resource } from "../../../model/report.js";
import { fullName } from "../../captions.js";
import { code } from "../../rich-text.js";
import type { ChangeView, ResourceHeading, RichText } from "../../types.js";
import type { ChangeOptions } from "../outline/options.js";
import type { ChangeGroup } from "../outline/outline.js";
import { resourceHeading, revisionLabel } from "../resource/labels.js";
import { counterpartDiff, counterpartIn } from "./successors.js";

/** Adapts the view of a group that is not an edit. Other groups than revisions and swaps keep theirs. */
export function withCounterpart(view: ChangeView, group: ChangeGroup, options: ChangeOptions): ChangeView {
  const [root] = group.roots;
  const created = counterpartIn(group);
  if (created === undefined || root.counterpart === null)
    return isRoutine(root) ? asRoutine(view, root) : view;

  const successor = {
    relation: root.counterpart.relation,
    old: resourceHeading(root, options.qualified),
    new: resourceHeading(created, options.qualified),
  };
  const compared = { ...view, ...counterpartDiff(root, created, options), successor };
  if (!isRevision(root)) return compared;

  return {
    ...asRoutine(compared, root),
    title: code(seriesName(successor.old)),
    cause: [],
    label: revisionLabel(root),
    isLabelNoun: true,
    symbol: "+/-",
  };
}

/** Deploying code needs no explanation, data sentence or undo. */
function asRoutine(view: ChangeView, root: Resource): ChangeView {
  return {
    ...view,
    causeIsInDiff: view.causeIsInDiff || view.action !== "replace",
    impact: [],
    notes: [...view.notes, ...fateNotes(root)],
    advice: view.advice.filter(({ recommended }) => recommended),
  };
}

/** CloudFormation always deletes the old revision during its cleanup, unless a note says that it is retained. */
function fateNotes(resource: Resource): RichText[] {
  const fate = resource.counterpart?.fate;
  if (fate === undefined || isDeclared(resource)) return [];
  return [[`The old ${isRevision(resource) ? "revision" : "object"} is ${fate}.`]];
}

/** The name that both revisions have: their construct, or their logical ID without its hash. */
function seriesName({ logicalId, ...heading }: ResourceHeading): string {
  return fullName(
    logicalId === undefined ? { ...heading, name: heading.name.replace(/[\da-f]+$/, "*") } : heading,
  );
}
