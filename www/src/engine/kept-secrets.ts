// Remembers the secrets that a plan inherits from the previous one, so that they stay redacted when the user returns to it.

import { comparePlans, type Plan } from "whyreplace";
import { withSecretsOf } from "#package/lazy/reports.js";
import { areComparable } from "#package/model/compared-plans.js";

/** For each stack, the last plan that inherited secrets. */
const kept = new Set<Plan>();

const keptFor = (plan: Plan): Plan[] => [...kept].filter((each) => areComparable(comparePlans(each, plan)));

/** Takes ownership of `plan`. */
export function inheritSecrets(plan: Plan, earlier: Plan): Plan {
  const masked = withSecretsOf(plan, earlier);
  if (masked !== plan) plan.dispose();
  return masked;
}

/** Takes ownership of `plan`. */
export const withKeptSecrets = (plan: Plan): Plan => keptFor(plan).reduce(inheritSecrets, plan);

export function forgetSecrets(): void {
  for (const plan of kept) plan.dispose();
  kept.clear();
}

/** `plan` must already have the kept secrets of its stack. */
export function keepSecrets(plan: Plan, previous: Plan): void {
  const masked = withSecretsOf(plan, previous);
  if (masked === plan) return;
  for (const older of keptFor(plan)) {
    kept.delete(older);
    older.dispose();
  }
  kept.add(masked);
}
