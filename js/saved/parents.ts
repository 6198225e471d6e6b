// Releases before 0.3.0 store no `parents`, but the chain from a root to each resource that it affects.

import { lookupIn } from "../model/lookup.js";
import type { PlainPlan, Resource } from "../model/report.js";

export function withParents(plan: PlainPlan): PlainPlan {
  const lookup = lookupIn(plan.resources);
  const complete = (resource: Resource): Resource => {
    const { address, causedBy, parents } = resource;
    if (parents.length > 0 || !causedBy) return resource;

    const affected = lookup(resource, causedBy.address)?.affects.listed.find(
      (each) => each.address === address,
    );
    return { ...resource, parents: affected?.via?.slice(-1) ?? [] };
  };
  return { ...plan, resources: plan.resources.map(complete) };
}
