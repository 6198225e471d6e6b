// Names the `Condition` of a template's resource: as a cause, as a value, or else in a note.

import type { AttributeValue } from "../../generated/types.js";
import { happensTo, hasEvent } from "../../model/actions.js";
import type { Resource } from "../../model/report.js";
import { code, rich } from "../rich-text.js";
import type { RichText } from "../types.js";

/** Why a condition adds or removes a resource, without a final period. */
export function conditionCause({ condition, previousCondition }: Resource): RichText {
  if (condition === undefined)
    return previousCondition
      ? rich`It existed only if ${code(previousCondition)}`
      : ["Its condition changed"];
  if (condition === previousCondition) return rich`Its condition ${code(condition)} changed`;

  const before = previousCondition ? rich`, instead of ${code(previousCondition)}` : "";
  return rich`It now exists only if ${code(condition)}${before}`;
}

/** The condition of a resource that only one template has. */
export function conditionValues(resource: Resource): AttributeValue[] {
  const name = resource.condition ?? resource.previousCondition;
  if (name === undefined || hasEvent(resource, "condition") || !listsValues(resource)) return [];

  const value = { type: "string", text: JSON.stringify(name), masked: null, range: null } as const;
  return [{ path: "Condition", value, origin: "set" }];
}

/** Empty if the resource has no condition, or its cause or values name it. */
export function conditionNote(resource: Resource): RichText {
  const { condition, previousCondition } = resource;
  const name = condition ?? previousCondition;
  if (name === undefined || hasEvent(resource, "condition") || listsValues(resource)) return [];

  return condition === previousCondition
    ? rich`It exists only if ${code(name)}.`
    : rich`${conditionCause(resource)}.`;
}

/** Whether the template still has the resource, so that its values are no part of the edit. */
export function mayBeTurnedOff(resource: Resource): boolean {
  const { action, certainty } = happensTo(resource);
  return resource.condition !== undefined && action === "delete" && certainty === "possible";
}

const listsValues = (resource: Resource): boolean =>
  ["create", "delete"].includes(happensTo(resource).action);
