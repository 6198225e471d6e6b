// Predicates over `resource.impact`, which the core computes for a plan.

import type { Impact, Stake } from "../generated/types.js";
import { hasNoCloudObject, isRoutine } from "./actions.js";
import type { Resource } from "./report.js";

export const NO_IMPACT: Impact = /* @__PURE__ */ Object.freeze({
  destruction: "never",
  dataLoss: "no",
  unknownType: false,
});

/** Whether an object is destroyed in this run. */
export const isDestroyed = ({ impact }: Resource): boolean => impact.destruction === "now";

/** Whether this run destroys an object, or deletes data in an update. */
export const isLost = (resource: Resource): boolean =>
  isDestroyed(resource) ||
  (resource.deferred === null && resource.impact.dataLoss !== "no" && resource.atStake !== null);

/** Whether reports warn of the loss. A superseded revision or upload is destroyed too, but that is routine. Gates do not rely on this. */
export const isNotableLoss = (resource: Resource): boolean =>
  isLost(resource) && !isRoutine(resource) && !hasNoCloudObject(resource);

/** Whether data loss cannot be ruled out because the type is unknown. */
export const isUnknownLoss = ({ impact }: Resource): boolean =>
  impact.unknownType && impact.dataLoss !== "no";

/** Whether the unknown type is the only reason to suspect data loss. */
export const lacksImpactFacts = (resource: Resource): boolean =>
  resource.impact.unknownType && resource.impact.dataLoss === "possible" && resource.atStake === null;

/** Whether the resource ends up with the data that the user wants, although it counts as destroyed. Gates do not rely on this. */
export const keepsData = (stake: Stake | null): boolean =>
  stake?.caveat === "edited" || stake?.caveat === "reattached" || stake?.caveat === "in-place";

/** Whether data is deleted only if a hidden block or setting says so. A retained object can have this caveat too. */
export const isAssumedLoss = (stake: Stake | null): boolean =>
  stake?.caveat === "assumed" && stake.ending === "deleted";

/** Whether the action deletes stored data without a backup, if it happens. */
export const deletesData = ({ impact, atStake }: Resource): boolean =>
  impact.dataLoss === "yes" ||
  (impact.dataLoss === "possible" && atStake?.holdsData === "surely" && atStake.ending === "deleted");

/** Returns a conservative impact for a resource that the core did not assess. Its type counts as unknown. */
export function assumedImpact({
  happens,
  verdict,
  deferred,
}: Pick<Resource, "happens" | "verdict" | "deferred">): Impact {
  const { action } = happens ?? verdict;
  const destroys = (action === "replace" || action === "delete") && !happens?.reasons.includes("forget");
  const timing = deferred ? "deferred" : "now";
  return {
    destruction: destroys ? timing : "never",
    dataLoss: destroys || action === "update" ? "possible" : "no",
    unknownType: destroys,
  };
}
