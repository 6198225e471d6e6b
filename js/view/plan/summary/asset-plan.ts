// Recognizes a deployment in which everything follows from new CDK assets.

import { happensTo, hasAction, isInTemplate, isRevision } from "../../../model/actions.js";
import type { Resource } from "../../../model/report.js";
import { rowsOf } from "../../../model/rows.js";
import { pluralize } from "../../../text/strings.js";
import type { RichText } from "../../types.js";
import { areNewAssets, NEW_ASSET } from "../../values/assets.js";
import { isUnknown } from "../../values/fold.js";
import { dependentReader, hasOwnEdits, revisedIds } from "../change/dependents.js";
import { counterpartDiff } from "../change/successors.js";
import type { OutlinedStack } from "../outline/stacks.js";

/** For example "Only assets change, in 2 resources". Empty if anything else does. */
export function assetsHeadline(stacks: readonly OutlinedStack[]): RichText {
  let count = 0;
  for (const stack of stacks) {
    const own = countNewAssets(stack);
    if (own === null) return [];
    count += own;
  }
  return count === 0 ? [] : [`Only assets change, in ${pluralize(count, "resource")}`];
}

/** The number of resources with a new asset. Null if a change does not follow from one. */
function countNewAssets({ resources, outputs, outline }: OutlinedStack): number | null {
  const changes = resources.filter((each) => hasAction(each) && !each.followsLatestValue);
  if (!changes.every(isRoutine) || outline.others.length > 0) return null;
  if (!outputs.filter(hasAction).every((output) => rowsOf(output).every(isUnknown))) return null;

  const diffOf = dependentReader(undefined, {}, revisedIds(changes));
  const withAssets: Resource[] = [];
  for (const resource of changes.filter(hasDiff)) {
    const edits = diffOf(resource).attributes.filter((row) => hasOwnEdits({ attributes: [row] }));
    if (areNewAssets(edits)) withAssets.push(resource);
    else if (edits.length > 0 || resource.parents.length === 0) return null;
  }

  const revisions = outline.updates.filter(({ created }) => created.length > 0);
  const follows = revisions.every(
    ({ roots: [old], created: [created] }) => created && isRevisionOf(old, created, withAssets),
  );
  return follows ? withAssets.length : null;
}

const isRoutine = (resource: Resource): boolean =>
  isInTemplate(resource) && (isRevision(resource) || happensTo(resource).action === "update");

const hasDiff = (resource: Resource): boolean => ["update", "replace"].includes(happensTo(resource).action);

/** Whether a version publishes one of the `owners`, and differs in nothing else. */
function isRevisionOf(old: Resource, created: Resource, owners: readonly Resource[]): boolean {
  const references = new Set(created.values.map(({ value }) => value.text));
  const hasOwner = owners.some(({ address }) => references.has(`"\${${address}}"`));
  return hasOwner && counterpartDiff(old, created, {}).attributes.every(({ label }) => label === NEW_ASSET);
}
