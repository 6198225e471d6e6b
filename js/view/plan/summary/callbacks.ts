// A Pulumi preview skips an `apply()` callback whose value is unknown, and lists the resources that it would create as deleted.

import { happensTo, hasEvent, isPast } from "../../../model/actions.js";
import type { Resource } from "../../../model/report.js";
import { isPulumiResource } from "../../../text/names.js";

export const CALLBACK_CAVEAT =
  "A preview can also list a resource as deleted because the program creates it inside `apply()`. The update then keeps it.";

/** Whether a stack has a deletion that is only previewed, and a change that can make a value unknown. */
export function maySkipCallback(changes: readonly Resource[]): boolean {
  const isPreviewedDeletion = (resource: Resource) => {
    const { action, reasons } = happensTo(resource);
    return action === "delete" && !isPast(resource) && !reasons.includes("applied");
  };
  const hasNewOutputs = (resource: Resource) =>
    !resource.isDefaultProvider && ["create", "update", "replace"].includes(happensTo(resource).action);

  const ofPulumi = changes.filter(isPulumiResource);
  const changing = new Set(ofPulumi.filter(hasNewOutputs).map(({ stack }) => stack));
  return ofPulumi.some(
    (each) => changing.has(each.stack) && isPreviewedDeletion(each) && hasEvent(each, "removed"),
  );
}
