// Ranks changes by their effect on security, so that those that weaken it are shown first.

import type { Resource } from "../../../model/report.js";

export const mayWeaken = ({ securityChanges }: Resource): boolean => securityChanges[0]?.mayWeaken ?? false;

/** 2 if a change may weaken security, 1 if it changes a security setting, and otherwise 0. */
export const securityRank = (resources: readonly Resource[]): number =>
  resources.some(mayWeaken) ? 2 : Number(resources.some(({ securityChanges }) => securityChanges.length > 0));

/** Changes share a row only if they weaken security in the same way. */
export const securityKey = (resource: Resource): string =>
  mayWeaken(resource)
    ? `!${[...new Set(resource.securityChanges.flatMap(({ grants }) => grants))].sort()}`
    : "";
