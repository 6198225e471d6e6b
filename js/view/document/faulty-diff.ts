// Finds the dynamic resources that the page can open as two documents, from which it generates their `diff`.

import { diffArgumentsOf, primaryAdviceOf, usableSource } from "../../bridge/source.js";
import type { Situation } from "../../generated/types.js";
import type { Resource } from "../../model/report.js";
import { isDynamic } from "../../tools/pulumi.js";
import { displayName } from "../plan/resource/labels.js";
import type { ResourceLink } from "./types.js";

/** A security setting that only the state has is no fault of `diff`: someone may have added it by hand. */
function correctsDiff(situation: Situation): boolean {
  if (situation.name !== "OwnDiff") return ["Unreturned", "RequestedOrOutput"].includes(situation.name);

  const { rewritten, otherValues, unreturned, outputs, equal, hasCode } = situation;
  return (
    hasCode ||
    [rewritten, otherValues, unreturned, outputs, equal].some((properties) => properties.length > 0)
  );
}

/** Null unless the advice is to correct the resource's `diff`, and the input has both of its arguments. */
export function faultyDiffOf(resource: Resource): ResourceLink | null {
  if (!isDynamic(resource.type) || usableSource(resource) === undefined) return null;

  // Skip the advice that a dependent inherits from its root, which is about another resource's `diff`.
  const own = primaryAdviceOf(resource).filter((advice) => advice.resource.address === resource.address);
  const isFaulty = own.some(({ situation }) => correctsDiff(situation));
  if (!isFaulty || diffArgumentsOf(resource) === null) return null;

  return { id: resource.id, name: displayName(resource, false) };
}
