// Kubernetes cases that a recording cannot show: near misses of defaults, and Pulumi's provider.

import { describe, expect, test } from "vitest";
import { compare, resourceTypes, review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

type Fields = Record<string, unknown>;

const action = (old: Fields, now: Fields, options = {}) =>
  compare(old, now, { facts, ...options }).verdict.action;
const object = (apiVersion: string, kind: string, fields: Fields) => ({
  apiVersion,
  kind,
  metadata: { name: "web" },
  ...fields,
});
const service = (port: Fields) => object("v1", "Service", { spec: { ports: [{ port: 80, ...port }] } });

describe.each([
  ["v1", "ConfigMap"],
  ["example.com/v1", "Widget"],
])("the metadata of %s %s", (apiVersion, kind) => {
  const side = (metadata: Fields) => object(apiVersion, kind, { metadata: { name: "web", ...metadata } });
  const helm = { "meta.helm.sh/release-name": "shop" };
  const managedBy = { "app.kubernetes.io/managed-by": "Helm" };
  const protection = "kubernetes.io/pvc-protection";
  const ownerReferences = [{ kind: "Shop", name: "a", controller: true }];
  const applied = {
    "kubectl.kubernetes.io/last-applied-configuration": JSON.stringify(side({ ownerReferences })),
  };

  test.each<[Fields, Fields, string]>([
    [{ namespace: "a" }, {}, "no-op"],
    [{ namespace: "a" }, { namespace: "b" }, "replace"],
    [{ annotations: helm, labels: managedBy }, {}, "no-op"],
    [{ labels: managedBy }, {}, "update"],
    [{ annotations: { ...helm, owner: "a" } }, {}, "update"],
    [{ annotations: helm }, { annotations: { "meta.helm.sh/release-name": "other" } }, "update"],
    [{ annotations: { "argocd.argoproj.io/sync-wave": "1" } }, {}, "update"],
    [{ finalizers: [protection, "example.com/a"] }, { finalizers: ["example.com/a"] }, "no-op"],
    [{ finalizers: [protection, "example.com/a"] }, { finalizers: [protection] }, "update"],
    [{ finalizers: ["example.com/a", protection] }, {}, "update"],
    [{ finalizers: [protection] }, { finalizers: ["example.com/a"] }, "update"],
    [{ uid: "1", ownerReferences }, {}, "no-op"],
    [{ ownerReferences }, {}, "update"],
    [{ uid: "1", ownerReferences, annotations: applied }, {}, "update"],
    [{ name: "web-x7k2p", generateName: "web-" }, { name: undefined, generateName: "web-" }, "no-op"],
  ])("from %j to %j is a %s", (old, now, expected) => {
    expect(action(side(old), side(now))).toBe(expected);
  });
});

test("a custom resource gets no defaults from a built-in kind of the same name", () => {
  const side = (port: Fields) => ({ ...service(port), apiVersion: "serving.knative.dev/v1" });
  expect(action(side({ targetPort: 80 }), side({}))).toBe("update");
});

test("a default in one of three documents does not hide another value", () => {
  const drift = (old: Fields, remote: Fields) =>
    action(service(old), service({}), { remote: service(remote) });
  expect([drift({}, { targetPort: 80 }), drift({ targetPort: 80 }, { targetPort: 8080 })]).toEqual([
    "no-op",
    "update",
  ]);
});

test("an omitted storage class is undecided only if Old is live", () => {
  const claim = (spec: Fields) => object("v1", "PersistentVolumeClaim", { spec });
  const written = claim({ storageClassName: "ssd" });
  expect(action(written, claim({}))).toBe("replace");

  const live = { ...written, metadata: { ...written.metadata, uid: "u-1", resourceVersion: "7" } };
  const { verdict, coverage } = compare(live, claim({}), { facts });
  expect([verdict.action, coverage?.conditional]).toEqual(["update", ["spec.storageClassName"]]);
});

describe("Pulumi's provider", () => {
  const entry = (type: string, inputs: Fields) => ({ type: `kubernetes:${type}`, inputs });
  const image = (name: string) => ({ spec: { containers: [{ name: "app", image: name }] } });

  test.each<[string, string, Fields, Fields, pulumi: string, server: string]>([
    ["v1", "ConfigMap", { data: { a: "1" } }, { data: { a: "2" } }, "replace", "update"],
    ["v1", "Secret", { data: { a: "MQ==" } }, { data: { a: "Mg==" } }, "replace", "update"],
    ["v1", "Pod", image("app:1"), image("app:2"), "replace", "update"],
    ["batch/v1", "Job", { spec: { parallelism: 1 } }, { spec: { parallelism: 2 } }, "replace", "update"],
    ["apps/v1", "Deployment", { spec: { replicas: 1 } }, { spec: {} }, "update", "no-op"],
    [
      "storage.k8s.io/v1",
      "StorageClass",
      { reclaimPolicy: "Delete" },
      { reclaimPolicy: "Retain" },
      "update",
      "replace",
    ],
  ])("%s %s from %j to %j", (apiVersion, kind, old, now, pulumi, server) => {
    const type = `${apiVersion === "v1" ? "core/v1" : apiVersion}:${kind}`;
    const [before, after] = [object(apiVersion, kind, old), object(apiVersion, kind, now)];
    expect(action(entry(type, before), entry(type, after))).toBe(pulumi);
    expect(action(before, after, { type: `kubernetes:${type}` })).toBe(server);
  });

  test("also decides for an export entry against bare inputs", () => {
    const inputs = (a: string) => object("v1", "ConfigMap", { data: { a } });
    expect(action(entry("core/v1:ConfigMap", inputs("1")), inputs("2"))).toBe("replace");
  });

  test("is named as the source", () => {
    const side = (a: string) => ({ type: "kubernetes:core/v1:ConfigMap", properties: { data: { a } } });
    expect(compare(side("1"), side("2"), { facts }).coverage).toMatchObject({
      type: "kubernetes:core/v1:ConfigMap",
      source: "pulumi-kubernetes 4.34.2",
      isManifest: false,
    });
  });

  test("keeps a name that it generated", () => {
    const named = (annotations: Fields) =>
      entry("core/v1:ConfigMap", { kind: "ConfigMap", metadata: { name: "web-1a2b3c4d", annotations } });
    const program = entry("core/v1:ConfigMap", { metadata: {} });
    expect([action(named({ "pulumi.com/autonamed": "true" }), program), action(named({}), program)]).toEqual([
      "no-op",
      "replace",
    ]);
  });

  test("is not said to update in place what a plan replaces by its rules", () => {
    const urn = "urn:pulumi:dev::shop::kubernetes:batch/v1:Job::seed";
    const state = (parallelism: number) => ({
      urn,
      custom: true,
      ...entry("batch/v1:Job", { spec: { parallelism } }),
    });
    const step = {
      op: "replace",
      urn,
      oldState: state(1),
      newState: state(2),
      replaceReasons: ["spec.parallelism"],
    };
    const [resource] = review(JSON.stringify({ steps: [step] }), { facts }).resources;
    expect(new Set(resource?.fixes.map(({ when }) => when))).toEqual(new Set(["if-unintended"]));
  });

  test("adds no types to the list", () => {
    expect(resourceTypes(facts).filter((type) => type.endsWith(":core:ConfigMap"))).toEqual([
      "kubernetes:core:ConfigMap",
    ]);
  });
});
