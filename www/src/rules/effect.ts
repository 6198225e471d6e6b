// Describes what an edit to the rules did to a plan's resource. Two documents need no message, because their verdict is visible.

import { isLess, outcomeText } from "#package/model/verdict.js";
import type { ResourceDetail } from "../report/types.js";

export function effectText(before: ResourceDetail, after: ResourceDetail): string {
  const { happens, verdict } = after.resource;
  if (happens === null || happens.certainty === "past") {
    const [old, now] = [before, after].map(({ resource }) => outcomeText(resource.verdict));
    return old === now ? `Rules changed: still ${now}` : `Rules changed: ${old} → ${now}`;
  }

  if (isLess(verdict.action, happens.action))
    return `Marked as equivalent. The plan still ${happens.action}s this resource.`;
  return "Rules changed. The planned actions are not affected.";
}
