// Compares two logs by their `Refreshing state... [id=…]` lines, which also name the unchanged objects that a plan's text omits.
//
//   old log           new log           evidence
//   t.db [id=1]       t.db [id=1]       it is kept
//   t.db [id=1]       t.db [id=2]       another stack, or it was replaced
//   t.db [id=1]                         it may have been destroyed

import { hasFingerprint, realAddresses, refreshedObjects } from "../bridge/source.js";
import type { PlainPlan, Resource } from "../model/report.js";
import { groupBy } from "../text/collections.js";

/** An object by its address in state, which both plans share. */
interface StateAddress {
  stack: string;
  address: string;
}

type RefreshedObject = StateAddress & { fingerprint: string };

type ByAddress = ReadonlyMap<string, readonly RefreshedObject[]>;

export interface Refreshes {
  old: ByAddress;
  now: ByAddress;
}

/** Undefined unless both plans have such lines. The text of a saved plan has none, and neither has `-refresh=false`. */
export function refreshesOf(oldPlan: PlainPlan, newPlan: PlainPlan): Refreshes | undefined {
  const [old, now] = [byAddress(oldPlan), byAddress(newPlan)];
  return old.size > 0 && now.size > 0 ? { old, now } : undefined;
}

/** Terraform refreshes a moved object under its new address, so this undoes the plan's moves. */
function byAddress(plan: PlainPlan): ByAddress {
  const moved = plan.resources.filter(({ previousAddress }) => previousAddress !== null);
  const origins = new Map(
    moved.map((resource) => {
      const { address, previousAddress } = realAddresses(resource, plan);
      return [`${resource.stack}\n${address}`, previousAddress];
    }),
  );

  const rows = refreshedObjects(plan);
  const objects = plan.stacks.flatMap(({ name: stack }, index) =>
    (rows[index] ?? []).map(([address, fingerprint]) => ({
      stack,
      address: origins.get(`${stack}\n${address}`) ?? address,
      fingerprint,
    })),
  );
  return groupBy(objects, ({ address }) => address);
}

/**
 * The fingerprints in each log, including those of deposed objects. Concatenated plans may change order, so the stack
 * counts only if several have this address.
 */
function fingerprintsAt({ old, now }: Refreshes, { stack, address }: StateAddress): [string[], string[]] {
  const [before, after] = [old.get(address) ?? [], now.get(address) ?? []];
  const isShared = [before, after].some((objects) =>
    objects.some((each) => each.stack !== objects[0]?.stack),
  );

  const ofStack = (objects: readonly RefreshedObject[]) =>
    objects.filter((each) => !isShared || each.stack === stack).map(({ fingerprint }) => fingerprint);
  return [ofStack(before), ofStack(after)];
}

/** Whether the new log has another object at an address of the old one. */
export const refreshOtherObjects = (refreshes: Refreshes): boolean =>
  refreshes.old.values().some((objects) => {
    const known = new Set(objects.map(({ fingerprint }) => fingerprint));
    return objects.some((object) => fingerprintsAt(refreshes, object)[1].some((each) => !known.has(each)));
  });

/** Whether only the new log has an object at this address, and `terraform state mv` cannot have put it there. */
export function isNewlyRefreshed(refreshes: Refreshes, place: StateAddress): boolean {
  const [before, after] = fingerprintsAt(refreshes, place);
  if (before.length > 0 || after.length === 0) return false;

  const mayHaveMoved = (object: RefreshedObject) =>
    after.includes(object.fingerprint) && fingerprintsAt(refreshes, object)[1].length === 0;
  return !refreshes.old.values().some((objects) => objects.some(mayHaveMoved));
}

/** Whether the new log has the object of a resource in the old plan. `address` is its address in state. */
export function isStillRefreshed(refreshes: Refreshes, resource: Resource, address: string): boolean {
  const [before, after] = fingerprintsAt(refreshes, { stack: resource.stack, address });
  // If the start of the old log is cut off, the resource itself may show its ID.
  if (before.length === 0) return after.some((each) => hasFingerprint(resource, each));
  return before.every((each) => after.includes(each));
}
