// Selects the drift that a report lists. Drift that causes a change is shown with that change, and the rest is counted.

import type { Finding, Tool } from "../../generated/types.js";
import { hasAction, isPast } from "../../model/actions.js";
import type { PlainPlan, Resource } from "../../model/report.js";
import { addressKey } from "../../model/stacks.js";
import { emptyList, truncate } from "../../text/collections.js";
import { limitOf } from "../limits.js";
import type { ChangeView, Truncated } from "../types.js";
import { driftView } from "./change.js";
import { byGroupingKey } from "./grouping.js";
import type { ChangeOptions } from "./options.js";
import { mayWeaken, securityRank } from "./security.js";

type StackContents = Pick<PlainPlan, "resources" | "drift">;

export function driftRows(
  { drift, resources }: StackContents,
  options: ChangeOptions,
): Truncated<ChangeView> {
  if (drift.length === 0) return emptyList();

  const changing = new Map(resources.filter(hasAction).map((each) => [addressKey(each), each]));
  const isCause = (resource: Resource) =>
    changing.get(addressKey(resource))?.because.some(({ by, event }) => by !== "local" || event === "gone");
  const isRoutine = byGroupingKey("shape", isOnlyEmptied);
  const drifted = drift.filter(
    (resource) => hasAction(resource) && (options.verbose || !(isCause(resource) || isRoutine(resource))),
  );

  const remaining = drifted.filter((each) => !changing.has(addressKey(each)) || mayWeaken(each));
  const listed = options.verbose ? drifted : listedDrift({ drift: remaining, resources }, options.tool);
  const { items } = truncate(listed, limitOf("secondary", options), (each) => driftView(each, options));
  return { items, omitted: drifted.length - items.length };
}

/** Drift in security settings, worst first. If drift is what the input is about, the rest follows. */
export function listedDrift({ drift, resources }: StackContents, tool: Tool | undefined): Resource[] {
  // A tool that saves plans lists no resources in a refresh. Others list them as unchanged.
  const isRefresh = tool?.appliesPlan ? resources.length === 0 : !resources.some(hasAction);
  const listsAll = isRefresh || resources.some(isPast);
  return drift
    .filter((each) => hasAction(each) && (listsAll || each.securityChanges.length > 0))
    .sort((a, b) => securityRank([b]) - securityRank([a]));
}

const isEmptyValue = ({ cause }: Finding): boolean => cause === "empty" || cause === "null-missing";

/** A refresh routinely turns null into an empty value. That is how state records an object, and no drift. */
const isOnlyEmptied = (resource: Resource): boolean =>
  resource.reallyChanges !== "yes" && resource.findings.length > 0 && resource.findings.every(isEmptyValue);
