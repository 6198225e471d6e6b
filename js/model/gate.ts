// The options and the result of a gate.

import type { Action, Diagnostic } from "../generated/types.js";
import type { Resource } from "./report.js";

/** A kind of change that fails a gate. `destroy` is `delete` and `replace`. */
export type GateCondition = "replace" | "delete" | "destroy" | "update" | "data-loss" | "stateful" | "any";

/** An approved change, as in an allow file. */
export interface Approval {
  /** The exact address or URN. */
  address: string;
  action: Action;
  reason: string;
  /** The last valid day in UTC, as `YYYY-MM-DD`. */
  until: string;
  /** Required if several stacks plan this action for this address. */
  stack?: string | undefined;
  /**
   * Selects the deposed object with this key. Without it, the entry approves the current object if that
   * matches, and otherwise a deposed one that is the only match.
   */
  deposed?: string | undefined;
  /** Limits the entry to the object whose ARN, link, UID or ID has this digest. A failed gate prints it. */
  fingerprint?: string | undefined;
}

/** Options of `gate`. In a pattern, `*` matches any text. */
export interface GateOptions {
  /** At least one. */
  failOn: readonly GateCondition[];
  /** Gates only these types, addresses, constructs or Pulumi names, with their instances and contents. */
  only?: readonly string[] | undefined;
  /** Exempts these whole types or addresses. */
  except?: readonly string[] | undefined;
  allow?: readonly Approval[] | undefined;
}

/** Why a gate did not pass. */
export interface GateReason {
  /**
   * `matched` and `action` fail the gate: resources meet a condition, or the apply invokes an action that is not analyzed. With any other
   * code, the gate cannot decide.
   */
  code:
    | "matched"
    | "action"
    | "unreadable"
    | "saved-report"
    | "unsupported"
    | "incomplete"
    | "unknown-cost"
    | "unlisted-dependents"
    | "unchecked-update";
  message: string;
  /** The report's diagnostics that have the details. */
  diagnostics: Diagnostic[];
}

/** A pattern or an approval that has no effect, or an assumption. It does not change the result. */
export interface GateWarning {
  code: "unused-pattern" | "expired-approval" | "unused-approval" | "assumed-update" | "unapplied-rules";
  /** One sentence or two. The report's secrets are redacted. */
  message: string;
  /** The entry of `allow` that it is about. */
  approval?: Approval;
}

/** The result of `gate`. Only `passed` means that all input was read and that nothing that the gate names can happen. */
export interface GateResult {
  result: "passed" | "failed" | "undecided";
  /** The resources that meet a condition and are neither exempt nor approved, most destructive first. If the gate is undecided, there may be more. */
  resources: Resource[];
  /** Empty if the gate passed. */
  reasons: GateReason[];
  /** The resources that would fail the gate without `allow`. */
  approved: { resource: Resource; approval: Approval }[];
  /** The resources that would fail the gate without `except`. */
  exempted: Resource[];
  warnings: GateWarning[];
}
