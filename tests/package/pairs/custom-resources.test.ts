// Gates on custom resources: the edits for which an operator may delete data, and the kinds that hold none.

import { expect, test } from "vitest";
import { type GateCondition, gate, type Options, review } from "whyreplace";
import { asHook, horn, object, streams } from "../../support/manifests.js";

const custom = (type: string, spec: object) => {
  const [group, kind] = type.split(" ");
  return object(`${kind} main`, { apiVersion: `${group}/v1`, spec });
};

function edit(old: object, now: object, options: Options = {}, type = "db.example.com Cluster") {
  return streams([horn("low"), custom(type, old)], [horn("low"), custom(type, now)], options);
}

const resultOf = (report: ReturnType<typeof streams>, ...failOn: GateCondition[]) =>
  gate(report, { failOn }).result;

const values = (enabled: boolean, replicas: number) => ({
  helm: { values: `replicas: ${replicas}\npersistence:\n  enabled: ${enabled}\n` },
});

/** A list of names and values. */
const listOf = (named: object) => Object.entries(named).map(([name, value]) => ({ name, value }));
const parameters = (named: object) => ({ helm: { parameters: listOf(named) } });

test.each<[object, object]>([
  [{ config: { "log.retention.hours": 168 } }, { config: { "log.retention.hours": 1 } }],
  [{ set: { "image-cache.persistence.size": "2Gi" } }, { set: { "image-cache.persistence.size": "1Gi" } }],
  [parameters({ "db.persistence.enabled": "true" }), parameters({ "db.persistence.enabled": "false" })],
  [parameters({ a: "1", storageClass: "slow" }), parameters({ storageClass: "fast", a: "1" })],
  [parameters({ a: "1", "persistence.enabled": "true" }), parameters({ a: "1" })],
  [parameters({ a: "1" }), parameters({ a: "1", "persistence.enabled": "false" })],
  [parameters({ "persistence.enabled": "true" }), parameters({ "metrics.enabled": "true" })],
  [parameters({ "persistence.enabled": "true" }), { helm: {} }],
])("%j to %j is undecided, until the advised rule is added", (old, now) => {
  const { result, reasons } = gate(edit(old, now), { failOn: ["destroy", "stateful"] });
  const [, key = ""] = /an edit of `(.+?)`/.exec(reasons[0]?.message ?? "") ?? [];
  const advised = edit(old, now, { rules: { Cluster: { [key]: "mutable" } } });

  expect([result, resultOf(advised, "destroy", "stateful")]).toEqual(["undecided", "passed"]);
});

test.each([
  ["a container", "containers", "cpu", "passed"],
  ["a parameter", "parameters", "value", "undecided"],
])("under `keyed`, an edit of %s with a storage key as its name", (_, list, member, result) => {
  const rules = { Cluster: { [`spec.${list}`]: "keyed(name)", "spec.zone": "immutable" } };
  const side = (value: string) => ({ zone: "a", [list]: [{ name: "storage-init", [member]: value }] });
  expect(resultOf(edit(side("a"), side("b"), { rules }), "stateful")).toBe(result);
});

test("a rule for one parameter settles no other", () => {
  const rules = { Cluster: { 'spec.helm.parameters[name="storageClass"]': "mutable" } };
  const side = (value: string) => parameters({ storageClass: value, "persistence.claim": value });
  expect(resultOf(edit(side("a"), side("b"), { rules }), "stateful")).toBe("undecided");
});

test.each<[object, object]>([
  [{ storage: { type: "persistent-claim" } }, { storage: { type: "ephemeral" } }],
  [{ storage: { size: "20Gi" } }, { storage: { size: "10Gi" } }],
  [{ storage: { volumes: [{ id: 1 }] } }, { storage: { volumes: [{ id: 2 }] } }],
  [{ storageClassName: "slow" }, { storageClassName: "fast" }],
  [{ retention: "1y" }, { retention: "40w" }],
  [{ retention: "12" }, { retention: "30d" }],
  [{ retentionSize: "0" }, { retentionSize: "10GB" }],
  [{ config: { "retention.ms": -1 } }, { config: { "retention.ms": 1000 } }],
  [{ retention: "90d", size: 1 }, { size: 1 }],
  [{ dataVolumeClaimSpec: { mode: "a" } }, { dataVolumeClaimSpec: { mode: "b" } }],
  [{ nodes: [{ name: "a" }, { name: "b", volumeClaimTemplates: [] }] }, { nodes: [{ name: "a" }] }],
  [{ values: { persistence: { enabled: true } } }, { values: null }],
  [{ targetNamespace: "a" }, { targetNamespace: "b" }],
  [{ size: 1 }, { size: 1, releaseName: "b" }],
  [values(true, 1), values(false, 1)],
])("%j to %j is undecided", (old, now) => {
  expect(resultOf(edit(old, now), "stateful")).toBe("undecided");
  expect(resultOf(edit(old, now), "destroy")).toBe("undecided");
});

test.each<[object, object]>([
  [{ storage: { size: "900Mi" } }, { storage: { size: "1Gi" } }],
  [{ storage: { size: "1024Mi" } }, { storage: { size: "1Gi" } }],
  [{ retentionSize: "10GB" }, { retentionSize: "1TB" }],
  [{ retention: "10d" }, { retention: "2w" }],
  [{ retention: "30m" }, { retention: "1h" }],
  [{ retention: { keepLast: 7 } }, { retention: { keepLast: 30 } }],
  [{ storageNodes: { image: { tag: "b" } } }, { storageNodes: { image: { tag: "a" } } }],
  [{ storage: { version: "1.0" } }, { storage: { version: "1.1" } }],
  [{ size: 1 }, { size: 1, resources: { cpu: 1 } }],
  [values(true, 1), values(true, 2)],
  [{ config: { "log.retention.hours": 24 } }, { config: { "log.retention.hours": 168 } }],
  [{ limits: { "ephemeral-storage": "2Gi" } }, { limits: { "ephemeral-storage": "1Gi" } }],
  [parameters({ "persistence.size": "8" }), parameters({ "persistence.size": "16" })],
  [parameters({ "storage.image.tag": "b" }), parameters({ "storage.image.tag": "a" })],
  [parameters({ a: "1", storageClass: "slow" }), parameters({ storageClass: "slow", b: "2", a: "2" })],
  [{ env: listOf({ STORAGE_URL: "a" }) }, { env: listOf({ STORAGE_URL: "b" }) }],
  [{ size: 1 }, { size: 1, nodeSelector: { "node.storage.example.com/ssd": "true" } }],
  [{ size: 1 }, { size: 1, extraEnvVars: listOf({ RETENTION: "1d" }) }],
])("%j to %j passes", (old, now) => {
  expect(resultOf(edit(old, now), "destroy", "stateful")).toBe("passed");
});

test.each<[object, string]>([
  [{ "spec.values.persistence": "mutable" }, "passed"],
  [{ "spec.values.persistence.enabled": "mutable" }, "passed"],
  [{ "spec.*.persistence": "mutable" }, "passed"],
  [{ "spec.values.persistence": "ignore" }, "passed"],
  [{ "spec.values.persistence": "immutable" }, "failed"],
  [{ spec: "mutable" }, "undecided"],
  [{ "spec.values": "mutable" }, "undecided"],
  [{ "spec.values.*": "mutable" }, "undecided"],
  [{ "spec.size": "immutable" }, "undecided"],
  [{}, "undecided"],
])("under the rules %j, a loss of persistence is %s", (rules, result) => {
  const spec = (enabled: boolean) => ({ size: 1, values: { persistence: { enabled } } });
  const report = edit(spec(true), spec(false), { rules: JSON.stringify({ Cluster: rules }) });

  expect(resultOf(report, "stateful")).toBe(result);
});

test("a rule for the spec of a cloud resource does not decide its storage", () => {
  const options = { rules: '{"*": {"spec": "mutable"}}' };
  const disk = (old: object, now: object) => edit(old, now, options, "sql.services.k8s.aws Instance");

  expect(resultOf(disk({ tier: "a" }, { tier: "b" }), "destroy")).toBe("passed");
  expect(resultOf(disk({ storageType: "a" }, { storageType: "b" }), "destroy")).toBe("undecided");
});

test("an approval passes an edit of storage", () => {
  const allow = [
    { address: "Cluster main", action: "update" as const, reason: "Planned", until: "2099-01-01" },
  ];
  const report = edit({ retention: "90d" }, { retention: "10d" });

  expect(gate(report, { failOn: ["destroy", "stateful"], allow }).result).toBe("passed");
});

const REMOVALS: [string, object, string][] = [
  ["monitoring.coreos.com PrometheusRule", { groups: [] }, "passed"],
  ["monitoring.coreos.com ServiceMonitor", { endpoints: [] }, "passed"],
  ["networking.istio.io VirtualService", { hosts: ["a"] }, "passed"],
  ["external-secrets.io ExternalSecret", { data: [] }, "passed"],
  [
    "external-secrets.io ExternalSecret",
    { data: [{ sourceRef: { generatorRef: { name: "a" } } }] },
    "failed",
  ],
  ["cert-manager.io Certificate", { isCA: false }, "passed"],
  ["cert-manager.io Certificate", { isCA: true }, "failed"],
  ["db.example.com ServiceMonitor", { endpoints: [] }, "failed"],
];

test.each(REMOVALS)("the loss of a %s with %j: %s", (type, spec, result) => {
  const manifest = custom(type, spec);
  const hook = [horn("low"), asHook(manifest)];
  const change = { actions: ["delete"], before: { manifest }, after: null };
  const plan = review({
    format_version: "1.2",
    resource_changes: [{ address: "kubernetes_manifest.a", type: "kubernetes_manifest", change }],
  });

  expect(resultOf(streams([horn("low"), manifest], [horn("low")]), "stateful")).toBe(result);
  expect(resultOf(streams(hook, hook), "stateful")).toBe(result);
  expect(gate(plan, { failOn: ["stateful"] }).result).toBe(result);
});

test.each([
  ["a reordered set", ["b", "a"], "undecided"],
  ["an edited set", ["a", "c"], "passed"],
])("`update` beneath a replacement for %s", (_, zones, result) => {
  const rules = { Cluster: { "spec.zones": ["set", "immutable"] } };
  const report = edit({ zones: ["a", "b"], replicas: 1 }, { zones, replicas: 2 }, { rules });
  expect([report.verdict.action, resultOf(report, "update")]).toEqual(["replace", result]);
});
