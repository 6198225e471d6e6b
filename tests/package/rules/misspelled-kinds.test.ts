// A name that nearly matches a manifest's kind turns off no rule that forces replacement or hides a value.

import { describe, expect, test } from "vitest";
import { gate, type RuleSet, toText, toTypeScript } from "whyreplace";
import { crane, horn, streams } from "../../support/manifests.js";

const PAUSED = { "spec.paused": "immutable" };
const OTHER_KIND = { Service: { "spec.type": "immutable" } };

const pausing = (paused: boolean) => crane("a", { paused });

describe.each([
  ["a lone manifest", pausing(false), pausing(true)],
  ["a stream", [horn("a"), pausing(false)], [horn("b"), pausing(true)]],
])("in %s", (_, old, now) => {
  const resultUnder = (rules: RuleSet) =>
    gate(streams(old, now, { rules: { ...rules, ...OTHER_KIND } }), { failOn: ["replace"] }).result;

  test.each([
    "Deployments",
    "Deploymnet",
    "Deployment.apps",
    "deployments.v1.apps",
    "apps/v1/Deployment",
    "apps/v1:Deployment",
    "kubernetes:app/v1:Deployment",
    "kubernetes:apps/v1:Deploymen",
  ])("a forcing rule under %s fails the gate", (name) => {
    expect(resultUnder({ [name]: PAUSED })).toBe("failed");
  });

  test.each<[string, RuleSet]>([
    ["an absent kind", { StatefulSet: PAUSED }],
    ["a longer kind", { DeploymentConfig: PAUSED }],
    ["the same kind of another group", { "kubernetes:example.com/v1:Deployment": PAUSED }],
    ["another tool's type", { "aws:apigateway/deployment:Deployment": PAUSED }],
    [
      "a similar kind beside the right name",
      { Deploymens: PAUSED, Deployment: { "spec.selector": "immutable" } },
    ],
    ["an unchanged key", { Deployments: { "spec.selector": "immutable" } }],
    [
      "a key that the right name calls mutable",
      { Deployments: PAUSED, Deployment: { "spec.paused": "mutable" } },
    ],
  ])("a forcing rule for %s stops no gate", (_, rules) => {
    expect(resultUnder(rules)).toBe("passed");
  });

  test("a rule that would excuse a change does not apply", () => {
    expect(resultUnder({ Deployments: { "spec.paused": "ignore" }, "*": PAUSED })).toBe("failed");
  });
});

test("a secret stays hidden, and the warning names the kind", () => {
  const rules = { ConfigMaps: { "data.level": "secret" }, ...OTHER_KIND };
  const report = streams([horn("loud-1"), crane("a")], [horn("loud-2"), crane("a")], { rules });

  expect(toText(report) + JSON.stringify(report)).not.toContain("loud-");
  expect(JSON.stringify(report.diagnostics)).toContain("Did you mean `ConfigMap` for `ConfigMaps`?");
});

test("generated code has the rule", () => {
  const comparison = streams(pausing(false), pausing(true));
  const generated = (name: string) => toTypeScript({ [name]: PAUSED, ...OTHER_KIND }, comparison);
  expect(generated("Deployments")).toBe(generated("Deployment"));
});
