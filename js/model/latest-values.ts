// Tells the changes that any deployment may make from the user's edits.

import { happensTo } from "./actions.js";
import { isCleared } from "./labels.js";
import type { Resource } from "./report.js";

/** Whether a resource changes only because the cloud updates a value that its template reads, such as the latest image. */
export function onlyFollowsLatest(resource: Resource): boolean {
  if (!resource.followsLatestValue || followsEditToo(resource)) return false;
  return resource.rows.every((row) => row.new?.type === "unknown" || row.computed || isCleared(row));
}

/** If the latest value may replace a resource, a cause that forces nothing comes from an edit, as of its security group. */
function followsEditToo(resource: Resource): boolean {
  if (happensTo(resource).action !== "replace") return false;
  return resource.rows.some(
    (row) => !row.forcesReplace && resource.because.some(({ path }) => path === row.path),
  );
}
