// A stack that leaves a CDK app is reported as deleted, because a renamed one starts empty. No deployment deletes it, though.

import type { Stack } from "../../../generated/types.js";
import type { Resource } from "../../../model/report.js";
import { code, enumerate, rich } from "../../rich-text.js";
import type { RichText } from "../../types.js";

export const isInRemovedStack = (resource: Resource, stacks: readonly Stack[]): boolean =>
  stacks.some(({ name, isRemoved }) => isRemoved && name === resource.stack);

/** One sentence, or none. A nested stack goes with its parent. */
export function removedStackNotes(stacks: readonly Stack[]): RichText[] {
  const removed = stacks.filter(({ isRemoved }) => isRemoved);
  const roots = removed.filter(({ name }) => !removed.some((parent) => name.startsWith(`${parent.name}/`)));
  if (roots.length === 0) return [];

  const names = enumerate(roots, ({ name, displayName }) => code(displayName ?? name));
  const noun = roots.length === 1 ? "stack" : "stacks";
  return [
    rich`${code("cdk deploy")} leaves the removed ${noun} ${names} in place. The changes apply only if you delete the ${noun}.`,
  ];
}
