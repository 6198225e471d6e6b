// The result of `comparePlans`.

import type { Diagnostic } from "../generated/types.js";
import type { PlanCause, Resource } from "./report.js";

/**
 * How a destructive change differs between two plans.
 *
 * - `new`: only the new plan destroys the resource, or it loses data in an update instead of being destroyed.
 * - `now-deleted`, `now-replaced`: both plans destroy it, with different actions.
 * - `open`: the new plan is inconclusive.
 * - `gone`: the resource is no longer destroyed, and loses no data in an update.
 * - `same`: both plans have the same action.
 */
export type Fate = "new" | "now-deleted" | "now-replaced" | "same" | "open" | "gone";

/** Whether the two plans can be compared at all. */
export const areComparable = ({ obstacle }: ComparedPlans): boolean =>
  obstacle === null || obstacle === "incomplete" || obstacle === "applied";

/** A resource that at least one of two plans replaces or deletes, or whose update in the old plan loses data. */
export interface Loss {
  readonly fate: Fate;
  /** The resource in the old plan; null if it is absent. */
  readonly old: Resource | null;
  /** The same object in the new plan, where it may have another address. */
  readonly new: Resource | null;
}

/**
 * Why a plan comparison is inconclusive. `applied` means that the old input is the log of an apply, or that a
 * resource that it creates now exists. No other apply can be detected. `no-overlap` means that the plans have no
 * resource in common, but one of them lists only its changes.
 */
export type Obstacle = "refused" | "other-tool" | "other-stack" | "no-overlap" | "incomplete" | "applied";

/** The differences between two plans, as plain data. Resources are shared with the input reports. */
export interface ComparedPlans {
  /** The report schema version, currently 2. */
  readonly schema: number;
  /** Null if the plans are fully comparable. Otherwise, the lists may be incomplete. */
  readonly obstacle: Obstacle | null;
  /** Everything that either plan destroys and the old plan's updates that lose data, in the order of the new plan. */
  readonly losses: Loss[];
  /** Resources with additional changes in the new plan that destroy no object. */
  readonly newChanges: Resource[];
  /** The causes of the new plan. */
  readonly causes: PlanCause[];
  /** Diagnostics for the new plan (`"new"`) and the rules, and read errors for the old plan (`"old"`). */
  readonly diagnostics: Diagnostic[];
}
