// Tells the changes that any deployment may make from the user's edits.

import { isCleared } from "./labels.js";
import type { Resource } from "./report.js";

/** Whether a resource changes only because the cloud updates a value that its template reads, such as the latest image. */
export function onlyFollowsLatest(resource: Resource): boolean {
  if (!resource.followsLatestValue) return false;
  return resource.rows.every((row) => row.new?.type === "unknown" || row.computed || isCleared(row));
}
