// Early releases set `followsLatestValue` only on the resources that read the value, and not on their dependents.

import { happensTo } from "../model/actions.js";
import { isLost } from "../model/impact.js";
import type { PlainPlan, Resource } from "../model/report.js";

export function withStandingRisks(plan: PlainPlan): PlainPlan {
  const marked = (each: Resource) => (isStanding(each) ? { ...each, followsLatestValue: true } : each);
  return { ...plan, resources: plan.resources.map(marked) };
}

/** Whether a loss is only possible, and its every cause is `latest-value`. */
function isStanding(resource: Resource): boolean {
  if (!isLost(resource) || happensTo(resource).certainty !== "possible") return false;
  return resource.because.length > 0 && resource.because.every(({ event }) => event === "latest-value");
}
