// Reads one resource's findings on behalf of all that the core gave the same grouping key.

import { groupingKeys } from "../../../bridge/source.js";
import type { Resource } from "../../../model/report.js";

/** Memoizes a function of a resource's diff by its grouping key. */
export function byGroupingKey<Result>(
  kind: "shape" | "edit",
  read: (resource: Resource) => Result,
): (resource: Resource) => Result {
  const results = new Map<string | Resource, Result>();
  return (resource) => {
    const key = groupingKeys(resource)?.[kind] ?? resource;
    if (!results.has(key)) results.set(key, read(resource));
    return results.get(key) as Result;
  };
}
