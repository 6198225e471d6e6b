// Derives the impact of a resource that was stored without one.

import type { Impact } from "../generated/types.js";
import { assumedImpact } from "../model/impact.js";
import type { Resource } from "../model/report.js";

export function storedImpact(resource: Resource): Impact {
  const { atStake } = resource;
  const assumed = assumedImpact(resource);
  if (!atStake) return assumed;

  // Do not count a safeguard as safe, because earlier releases trusted some that providers override. Only a
  // resource that is kept, or that holds no data, loses none.
  const { destruction } = assumed;
  const isSafe = atStake.holdsData === "no" || atStake.ending === "kept";
  if (isSafe) return { destruction, dataLoss: "no", unknownType: false };

  const isCertain = atStake.holdsData === "surely" && atStake.ending === "deleted";
  return { destruction, dataLoss: isCertain ? "yes" : "possible", unknownType: false };
}
