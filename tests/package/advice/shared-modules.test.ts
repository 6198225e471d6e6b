// Which call of a shared module the fix for a type mismatch names.

import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { type CallShape, modulePlan, named, naming } from "../../support/modules.js";

/** Two wrappers that each call one module `count` times. Only the calls in `unchanged` keep their type. */
function planOfWrappers(count: number, unchanged: string[]): string {
  const calls = Array.from({ length: count }, (_, index) => `m${index}`);
  const wrapper: CallShape = {
    source: "./wrapper",
    calls: Object.fromEntries(calls.map((call) => [call, { ...naming("local.title"), source: "../part" }])),
  };

  const resources = ["dev", "prod"].flatMap((stage) =>
    calls.map((call, index) => {
      const old = unchanged.includes(`${stage}.${call}`) ? index : String(index);
      return named(`module.${stage}.module.${call}.t.r`, old, index);
    }),
  );
  return modulePlan(resources, { calls: { dev: wrapper, prod: wrapper } });
}

/** The module that a resource's recommended fix names. */
function moduleInFix(plan: string, address: string): string | undefined {
  const fix = review(plan).resources.find((resource) => resource.address === address)?.fixes[0];

  expect(fix?.when).toBe("recommended");
  return fix?.text.match(/`(module\.[\w.]+)`/)?.[1];
}

// Above 100 instances, the core looks at only a few of them.
describe.each([4, 60])("with %i calls in each wrapper", (count) => {
  test.each([
    { unchanged: [], module: undefined },
    { unchanged: ["dev.m1"], module: "module.dev.module.m2" },
    { unchanged: ["dev.m1", "dev.m3"], module: "module.dev.module.m2" },
    { unchanged: ["prod.m2"], module: "module.dev" },
    { unchanged: ["dev.m0", "dev.m3", "prod.m1"], module: "module.dev" },
  ])("beside the unchanged $unchanged, the fix is at $module", ({ unchanged, module }) => {
    expect(moduleInFix(planOfWrappers(count, unchanged), "module.dev.module.m2.t.r")).toBe(module);
  });
});
