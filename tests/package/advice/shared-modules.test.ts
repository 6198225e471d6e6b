// Which call of a shared module the fix for a type mismatch names.

import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { type CallShape, literal, modulePlan, named, naming } from "../../support/modules.js";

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

describe.each([1, 120])("with a literal in a shared wrapper, beside %i unchanged instances", (count) => {
  const part = { ...naming(literal(83)), source: "../part" };
  const wrapper: CallShape = { source: "./wrapper", calls: { web: part } };
  const calls = { dev: wrapper, prod: wrapper, direct: { ...part, source: "./part" } };
  const direct = Array.from({ length: count }, (_, index) => named(`module.direct[${index}].t.r`, 83, 83));

  test.each([
    { prod: "83", module: "module.dev.module.web" },
    { prod: 84, module: "module.dev.module.web" },
    { prod: 83, module: "module.dev" },
  ])("if the wrapper's other call had $prod, the fix is at $module", ({ prod, module }) => {
    const resources = [
      named("module.dev.module.web.t.r", "83", 83),
      named("module.prod.module.web.t.r", prod, 83),
      ...direct,
    ];

    expect(moduleInFix(modulePlan(resources, { calls }), "module.dev.module.web.t.r")).toBe(module);
  });
});
