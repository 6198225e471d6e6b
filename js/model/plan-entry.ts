// The list in which a tool states its own plan.

import type { Action, OldIs } from "../generated/types.js";

/**
 * One resource in a tool's own plan. Pass a list of them to `review`.
 *
 * ```ts
 * const entry: PlanEntry = { address: "orders", type: "Database", action: "delete", stateful: true, old: { size: 20 } };
 * ```
 */
export interface PlanEntry {
  /** Names the resource in reports, gates and `dependsOn`. */
  address: string;
  /** Selects the rules. A type that is spelled as in Terraform, Pulumi or CloudFormation is also assessed for data loss. */
  type?: string | undefined;
  /** The planned action. Rules never change it. Without it, the rules decide. */
  action?: Action | "destroy" | "noop" | undefined;
  /** The paths that force the replacement, such as `disks[0].size`. Each covers everything below it. Omit it if the rules say so too. */
  replaces?: readonly string[] | undefined;
  /** Whether destroying the resource loses data. False does not override a type that is known to be stateful. */
  stateful?: boolean | undefined;
  /** True if the tool leaves the old object in place when it replaces or deletes the resource, or `"snapshot"` if it takes a final snapshot. */
  retain?: boolean | "snapshot" | undefined;
  /** The current properties. Omit them for a creation. */
  old?: object | null | undefined;
  /** The desired properties, with {@link unknown} for those that are known after apply. Omit them for a deletion. */
  new?: object | null | undefined;
  /** The service's current response, as for `diff`. `old` must be the last inputs. No report shows a value from it. Only a creation may have null. */
  live?: object | null | undefined;
  /** Its response after the last successful creation or update. Ignored without `live`. */
  liveAfterApply?: object | null | undefined;
  /** `"state"` if `old` came from the cloud API, so that top-level properties that `new` omits are not removed. */
  oldIs?: OldIs | undefined;
  /** The addresses of the resources from which its values come. */
  dependsOn?: readonly string[] | undefined;
}

/** Pulumi's sentinel, which the core reads as unknown in every JSON input. */
const UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

/**
 * Stands for a value of any type that is known only after apply. It never equals another value, and survives `JSON.stringify`.
 * A longer string that contains it keeps its known text, and counts as changed.
 *
 * ```js
 * compare({ network: "net-7be0" }, { network: unknown() }).verdict.certainty; // "possible"
 * ```
 */
export function unknown(): string {
  return UNKNOWN;
}
