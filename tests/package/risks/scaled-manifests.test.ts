// A StatefulSet inside `kubernetes_manifest` that loses pods, and their volume claims with them.

import { expect, test } from "vitest";
import { compare, gate, review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { object } from "../../support/manifests.js";
import { planOf, updated } from "../../support/plans.js";

const statefulSet = (spec: object, kind = "StatefulSet") =>
  object(`${kind} mill`, {
    apiVersion: "apps/v1",
    spec: {
      persistentVolumeClaimRetentionPolicy: { whenScaled: "Delete" },
      template: {},
      volumeClaimTemplates: [{ metadata: { name: "data" } }],
      ...spec,
    },
  });

const managed = (spec: object, kind?: string) => ({ manifest: statefulSet(spec, kind) });

const planned = (old: object, now: object, change: Record<string, string> = {}) =>
  planOf([{ ...updated("kubernetes_manifest.mill", JSON.stringify(old), JSON.stringify(now)), change }]);

const resultOf = (plan: string) => gate(review(plan), { failOn: ["stateful"] }).result;

test.each<[string, old: object, now: object, result: string]>([
  ["fewer replicas", { replicas: 3 }, { replicas: 1 }, "failed"],
  ["the default of one replica", { replicas: 3 }, {}, "failed"],
  ["a later first ordinal", { replicas: 3 }, { replicas: 3, ordinals: { start: 1 } }, "failed"],
  ["more replicas", { replicas: 1 }, { replicas: 3 }, "passed"],
  ["another edit", { replicas: 3 }, { replicas: 3, minReadySeconds: 5 }, "passed"],
  ["retained claims", { replicas: 3 }, { replicas: 1, persistentVolumeClaimRetentionPolicy: {} }, "passed"],
  [
    "no claims",
    { replicas: 3, volumeClaimTemplates: [] },
    { replicas: 1, volumeClaimTemplates: [] },
    "passed",
  ],
])("%s", (_, old, now, result) => {
  expect(resultOf(planned(managed(old), managed(now)))).toBe(result);
});

test("another kind loses nothing", () => {
  const [old = {}, now = {}] = [3, 1].map((replicas) => managed({ replicas }, "Deployment"));
  expect(resultOf(planned(old, now))).toBe("passed");
});

test("the cluster may have more replicas than the old manifest", () => {
  const old = { ...managed({}), object: statefulSet({ replicas: 5 }) };
  const now = { ...managed({ replicas: 2 }), object: statefulSet({ replicas: 2 }) };
  expect(resultOf(planned(old, now))).toBe("failed");
});

test("a sensitive manifest counts as the worst case", () => {
  const marks = { before_sensitive: '{"manifest": true}', after_sensitive: '{"manifest": true}' };
  expect(resultOf(planned(managed({ replicas: 3 }), managed({ replicas: 1 }), marks))).toBe("failed");
});

test.each([
  [5, "passed"],
  [1, "failed"],
])("beside a sensitive manifest, the object decides: from 3 to %i replicas", (replicas, result) => {
  const marks = { before_sensitive: '{"manifest": true}', after_sensitive: '{"manifest": true}' };
  const both = (spec: object) => ({ ...managed(spec), object: statefulSet(spec) });
  expect(resultOf(planned(both({ replicas: 3 }), both({ replicas }), marks))).toBe(result);
});

test("plan text that shows the policy need not show the kind", () => {
  const text = `Terraform will perform the following actions:

  # kubernetes_manifest.mill will be updated in-place
  ~ resource "kubernetes_manifest" "mill" {
      ~ manifest = {
          ~ spec       = {
              ~ persistentVolumeClaimRetentionPolicy = {
                  ~ whenScaled = "Retain" -> "Delete"
                }
              ~ replicas                             = 3 -> 1
                # (2 unchanged attributes hidden)
            }
            # (3 unchanged attributes hidden)
        }
    }

Plan: 0 to add, 1 to change, 0 to destroy.
`;
  expect(resultOf(text)).toBe("failed");
});

test("two documents of that type fail too", () => {
  const report = compare(managed({ replicas: 3 }), managed({ replicas: 1 }), {
    type: "kubernetes_manifest",
    facts,
  });
  expect(gate(report, { failOn: ["stateful"] }).result).toBe("failed");
});
