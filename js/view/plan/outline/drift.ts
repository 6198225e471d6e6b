// Selects the drift that a report lists. Drift that causes a change is shown with that change, and drift that a change overwrites is listed.
// Other drift is listed only for security settings.

import type { Finding, Tool } from "../../../generated/types.js";
import { hasAction, isPast, modifiesObject } from "../../../model/actions.js";
import type { PlainPlan, Resource } from "../../../model/report.js";
import { covers } from "../../../model/rows.js";
import { addressKey } from "../../../model/stacks.js";
import { truncate } from "../../../text/collections.js";
import { limitOf } from "../../limits.js";
import type { ChangeView, Truncated } from "../../types.js";
import { driftView } from "../change/change.js";
import { mayWeaken, securityRank } from "../resource/security.js";
import { byGroupingKey } from "./grouping-keys.js";
import type { ChangeOptions } from "./options.js";

type StackContents = Pick<PlainPlan, "resources" | "drift">;

export interface DriftSelection {
  listed: Resource[];
  /** Drift that a report only counts. */
  counted: Resource[];
  /** Drift that causes a change, and is shown with it. */
  causing: Resource[];
}

export function driftRows(contents: StackContents, options: ChangeOptions): Truncated<ChangeView> {
  const { listed, counted } = selectDrift(contents, options);
  const rows = truncate(listed, limitOf("secondary", options), (each) => driftView(each, options));
  return { ...rows, omitted: rows.omitted + counted.length };
}

const changesByAddress = (resources: readonly Resource[]): Map<string, Resource> =>
  new Map(resources.filter(hasAction).map((each) => [addressKey(each), each]));

/** The drift that causes a change, and the other drift that is not routine. It reads no rows. */
export function notableDrift({ drift, resources }: StackContents): Record<"causing" | "others", Resource[]> {
  const drifted = drift.filter(hasAction);
  const changing = changesByAddress(drifted.length === 0 ? [] : resources);
  const isCause = (resource: Resource) =>
    changing.get(addressKey(resource))?.because.some(({ by, event }) => by !== "local" || event === "gone");
  const isRoutine = byGroupingKey("shape", isOnlyEmptied);
  return {
    causing: drifted.filter(isCause),
    others: drifted.filter((each) => !isCause(each) && !isRoutine(each)),
  };
}

export function selectDrift({ drift, resources }: StackContents, options: ChangeOptions): DriftSelection {
  const drifted = drift.filter(hasAction);
  if (options.verbose || drifted.length === 0) return { listed: drifted, counted: [], causing: [] };

  const changing = changesByAddress(resources);
  const { causing, others } = notableDrift({ drift, resources });
  const remaining = others.filter((each) => !changing.has(addressKey(each)) || mayWeaken(each));
  const overwritten = others.filter((each) => isOverwritten(each, changing.get(addressKey(each))));
  const listed = new Set([...listedDrift({ drift: remaining, resources }, options.tool), ...overwritten]);
  return {
    listed: [...listed],
    counted: others.filter((each) => !listed.has(each)),
    causing,
  };
}

/** Whether the planned change sets an attribute that has drifted. */
function isOverwritten(drift: Resource, change: Resource | undefined): boolean {
  if (change === undefined || !modifiesObject(change)) return false;

  const pathsOf = (resource: Resource) =>
    resource.rows.flatMap((row) => (row.computed || isEmptyValue(row) ? [] : (row.within ?? row.path)));
  const planned = pathsOf(change);
  return pathsOf(drift).some((path) => planned.some((other) => covers(path, other) || covers(other, path)));
}

/** Drift in security settings, worst first. If drift is what the input is about, the rest follows. */
export function listedDrift({ drift, resources }: StackContents, tool: Tool | undefined): Resource[] {
  // Recognize a refresh: a tool that saves plans then lists no resources, and others list them as unchanged.
  const isRefresh = tool?.appliesPlan ? resources.length === 0 : !resources.some(hasAction);
  const listsAll = isRefresh || resources.some(isPast);
  return drift
    .filter((each) => hasAction(each) && (listsAll || each.securityChanges.length > 0))
    .sort((a, b) => securityRank([b]) - securityRank([a]));
}

const isEmptyValue = ({ cause }: Pick<Finding, "cause">): boolean =>
  cause === "empty" || cause === "null-missing";

/** A refresh routinely turns null into an empty value. That is how state records an object, and no drift. */
const isOnlyEmptied = (resource: Resource): boolean =>
  resource.reallyChanges !== "yes" && resource.findings.length > 0 && resource.findings.every(isEmptyValue);
