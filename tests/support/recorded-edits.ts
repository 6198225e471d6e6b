// The plans that Terraform made for the scenarios of tests/terraform/edits.mjs.

import { type Plan, review } from "whyreplace";
import { readPlan } from "./corpus.js";

const PLANS: Record<string, object | string> = JSON.parse(
  readPlan("real-tools/terraform-edits.json").toString(),
);

export const RECORDED_EDITS = "Terraform 1.11.4, recorded by scripts/real-tools/terraform/advice.mjs";

export function recordedEdit(name: string): Plan {
  if (!(name in PLANS)) throw new Error(`no recorded plan: ${name}`);
  const plan = PLANS[name];
  return review(typeof plan === "string" ? plan : JSON.stringify(plan));
}
