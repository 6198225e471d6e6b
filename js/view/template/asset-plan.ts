// Recognizes a deployment in which everything follows from new CDK assets.

import { happensTo, hasAction, isInTemplate, isRevision } from "../../model/actions.js";
import { listedDeclarations } from "../../model/declarations.js";
import { onlyFollowsLatest } from "../../model/latest-values.js";
import { lookupIn } from "../../model/lookup.js";
import type { PlainPlan, Resource } from "../../model/report.js";
import { pluralize } from "../../text/strings.js";
import { dependentReader, hasOwnEdits, revisedIds } from "../plan/change/dependents.js";
import { counterpartDiff } from "../plan/change/successors.js";
import type { OutlinedStack } from "../plan/outline/stacks.js";
import type { RichText } from "../types.js";
import { isUnknown } from "../values/fold.js";
import { areNewAssets } from "./assets.js";

/** For example "Only assets change, in 2 resources". Empty if anything else does. */
export function assetsHeadline(report: PlainPlan, stacks: readonly OutlinedStack[]): RichText {
  if (changesStackItself(report) || listedDeclarations(report).length > 0) return [];

  let count = 0;
  for (const stack of stacks) {
    const own = countNewAssets(stack);
    if (own === null) return [];
    count += own;
  }
  return count === 0 ? [] : [`Only assets change, in ${pluralize(count, "resource")}`];
}

/** Whether a parameter, an export or a stack setting changes. */
function changesStackItself({ diagnostics, stacks }: PlainPlan): boolean {
  const hasOtherCause = diagnostics.some(
    ({ code }) => code === "prediction-cause" || code === "deployment-risk",
  );
  return hasOtherCause || stacks.some(({ removedProtections = [] }) => removedProtections.length > 0);
}

/** The number of resources with a new asset. Null if a change does not follow from one. */
function countNewAssets({ resources, outputs, outline }: OutlinedStack): number | null {
  const changes = resources.filter((each) => hasAction(each) && !onlyFollowsLatest(each));
  if (!changes.every(isInPlace) || outline.others.length > 0) return null;
  if (!outputs.filter(hasAction).every((output) => output.rows.every(isUnknown))) return null;

  const diffOf = dependentReader(undefined, lookupIn(resources), {}, revisedIds(changes));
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

const isInPlace = (resource: Resource): boolean =>
  isInTemplate(resource) && (isRevision(resource) || happensTo(resource).action === "update");

const hasDiff = (resource: Resource): boolean => ["update", "replace"].includes(happensTo(resource).action);

/** Whether a version publishes one of the `owners`, and differs in nothing else. */
function isRevisionOf(old: Resource, created: Resource, owners: readonly Resource[]): boolean {
  const references = new Set(created.values.map(({ value }) => value.text));
  const hasOwner = owners.some(({ address }) => references.has(`"\${${address}}"`));
  return hasOwner && counterpartDiff(old, created, {}).attributes.every(({ kind }) => kind === "new-asset");
}
