// The fix for a type mismatch in a plan. scripts/real-tools/terraform/mismatches/ records the scenarios with Terraform.

import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { brokenLaws } from "../../../scripts/real-tools/terraform/mismatches/laws.mjs";
import type { Recording } from "../../../scripts/real-tools/terraform/mismatches/run.mjs";
import { scenarioOf } from "../../../scripts/real-tools/terraform/mismatches/scenarios.mjs";
import { readPlan } from "../../support/corpus.js";

const recordings: Recording[] = JSON.parse(String(readPlan("real-tools/terraform-mismatches.json")));

describe.each(recordings)("scenario $seed, in a string: $isEncoded", ({ seed, isEncoded, plans, fixed }) => {
  const replan = (files: object) =>
    fixed.some((each) => isDeepStrictEqual(each, files)) ? null : "Terraform has not confirmed this edit";

  test.each(["saved", "text"] as const)("the report on the %s plan keeps every law", (form) => {
    expect(brokenLaws(review(plans[form], { facts }), scenarioOf(seed, isEncoded), replan)).toEqual([]);
  });
});
