// Generated from the core by `UPDATE=1 cargo test`. Do not edit.

import type { PlanFields } from "./types.js";

/** The fields that the core returns in one row, in order. */
export const FIELDS_TOGETHER = ["because", "parents", "avoidedByMoves", "securityChanges", "counterpart", "followsLatestValue", "isComponent"] as const;

/** The fields that the core returns one at a time, by position. */
export const SEPARATE_FIELDS = ["isDefaultProvider", "objectName", "values", "successor", "successorRows", "accessHolders", "statementChanges", "conversation"] as const;

/** Assigns the values that a resource has if there is nothing to report. */
export function withDefaultFields<Target extends object>(target: Target): Target & PlanFields {
  const fields = target as Target & PlanFields;
  fields.because = [];
  fields.parents = [];
  fields.avoidedByMoves = false;
  fields.securityChanges = [];
  fields.counterpart = null;
  fields.followsLatestValue = false;
  fields.isComponent = false;
  fields.isDefaultProvider = false;
  fields.objectName = null;
  fields.values = [];
  fields.successor = null;
  fields.successorRows = null;
  fields.accessHolders = [];
  fields.statementChanges = [];
  fields.conversation = [];
  return fields;
}
