// Compares the objects of a plan with the `Refreshing state... [id=…]` lines of a later log, which also name the unchanged
// objects that its text omits.
//
//   old plan          new log           evidence
//   t.db [id=1]       t.db [id=1]       it is kept
//   t.db [id=1]       t.db [id=2]       another stack, or it was replaced
//   t.db [id=1]                         it may have been destroyed

import { hasFingerprint, priorAttributes, realAddresses, refreshedObjects } from "../bridge/source.js";
import { happensTo } from "../model/actions.js";
import { isLost } from "../model/impact.js";
import type { PlainPlan, Resource } from "../model/report.js";
import { groupBy } from "../text/collections.js";

/** An object by its address in state, which both plans share. */
interface StateAddress {
  stack: string;
  address: string;
}

type RefreshedObject = StateAddress & { fingerprint: string; isMasked: boolean };
type OldObject = StateAddress & { hasLine: boolean; matches(refreshed: RefreshedObject): boolean };

export interface Refreshes {
  old: ReadonlyMap<string, readonly OldObject[]>;
  now: ReadonlyMap<string, readonly RefreshedObject[]>;
}

export function stateAddress(resource: Resource, plan: PlainPlan): string {
  const { address, previousAddress } = realAddresses(resource, plan);
  return previousAddress ?? address;
}

/** The text of a saved plan has no such lines, and neither has `-refresh=false`. */
export const hasRefreshLines = (plan: PlainPlan): boolean =>
  refreshedObjects(plan).some(({ length }) => length > 0);

/** Undefined unless the new plan has such lines. */
export function refreshesOf(old: PlainPlan, now: PlainPlan): Refreshes | undefined {
  const refreshed = refreshedIn(now);
  if (refreshed.length === 0) return undefined;

  const addressOf = ({ address }: StateAddress) => address;
  return { old: groupBy(objectsOf(old), addressOf), now: groupBy(refreshed, addressOf) };
}

/** Terraform refreshes a moved object under its new address, so this undoes the plan's moves. */
function refreshedIn(plan: PlainPlan): RefreshedObject[] {
  const moved = plan.resources.filter(({ previousAddress }) => previousAddress !== null);
  const origins = new Map(
    moved.map((resource) => {
      const { address, previousAddress } = realAddresses(resource, plan);
      return [`${resource.stack}\n${address}`, previousAddress];
    }),
  );

  const rows = refreshedObjects(plan);
  return plan.stacks.flatMap(({ name: stack }, index) =>
    (rows[index] ?? []).map(([address, fingerprint, isMasked]) => ({
      stack,
      address: origins.get(`${stack}\n${address}`) ?? address,
      fingerprint,
      isMasked,
    })),
  );
}

/** The objects that a plan refreshes, and the other existing ones that it lists. */
function objectsOf(plan: PlainPlan): OldObject[] {
  const refreshed = refreshedIn(plan).map(
    (object): OldObject => ({
      ...object,
      hasLine: true,
      matches: ({ fingerprint }) => fingerprint === object.fingerprint,
    }),
  );
  const hasLine = new Set(refreshed.map(({ stack, address }) => `${stack}\n${address}`));

  const existing = plan.resources.filter((each) => !["create", "read"].includes(happensTo(each).action));
  // An object that was deleted outside Terraform is planned for creation, but is still in state.
  const vanished = plan.drift.filter((each) => happensTo(each).action === "delete");
  const listed = [...existing, ...vanished].map(
    (resource): OldObject => ({
      stack: resource.stack,
      address: stateAddress(resource, plan),
      hasLine: false,
      matches: ({ fingerprint }) => mayHaveId(resource, plan, fingerprint),
    }),
  );
  return [...refreshed, ...listed.filter(({ stack, address }) => !hasLine.has(`${stack}\n${address}`))];
}

/**
 * Without an `id`, the address is enough. Only a loss is held to its ID, because a provider may rewrite one while
 * it refreshes, and a CI log may mask one. A deposed object shares its address with the current one.
 */
function mayHaveId(resource: Resource, plan: PlainPlan, fingerprint: string): boolean {
  if (!isLost(resource) || resource.deposed !== null) return true;

  // Terraform prints an `id` only if it is a string.
  const [id] = priorAttributes(plan, resource, ["id"]);
  const hasId = id != null && !/^(?:null|""|\d+)$/.test(id);
  return !hasId || hasFingerprint(resource, fingerprint) !== false;
}

/**
 * The objects at an address in each plan, including deposed ones. Concatenated plans may change order, so the stack
 * counts only if several have this address.
 */
function objectsAt({ old, now }: Refreshes, { stack, address }: StateAddress) {
  const [before, after] = [old.get(address) ?? [], now.get(address) ?? []];
  const isShared = [before, after].some((objects) =>
    objects.some((each) => each.stack !== objects[0]?.stack),
  );

  const isOfStack = (each: StateAddress) => !isShared || each.stack === stack;
  return { before: before.filter(isOfStack), after: after.filter(isOfStack) };
}

/** Whether the new log has another object at an address of the old plan. */
export const refreshOtherObjects = (refreshes: Refreshes): boolean =>
  refreshes.old.values().some((objects) => {
    // An ID that CI has masked can be compared only with another log's.
    const isOther = (refreshed: RefreshedObject) =>
      !objects.some(({ matches, hasLine }) => matches(refreshed) || (refreshed.isMasked && !hasLine));
    return objects.some((object) => objectsAt(refreshes, object).after.some(isOther));
  });

/** Whether only the new log has an object at this address, and `terraform state mv` cannot have put it there. */
export function isNewlyRefreshed(refreshes: Refreshes, place: StateAddress): boolean {
  const { before, after } = objectsAt(refreshes, place);
  if (before.length > 0 || after.length === 0) return false;

  const mayHaveMoved = (object: OldObject) =>
    objectsAt(refreshes, object).after.length === 0 && after.some(object.matches);
  return !refreshes.old.values().some((objects) => objects.some(mayHaveMoved));
}

/** Whether the new log has every object that the old plan had at this address. */
export function isStillRefreshed(refreshes: Refreshes, place: StateAddress): boolean {
  const { before, after } = objectsAt(refreshes, place);
  return before.every(({ matches }) => after.some(matches));
}
