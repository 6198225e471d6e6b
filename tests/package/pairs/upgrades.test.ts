// The order, advice and folding of a report on two files of manifests. tests/cli/cases has their wording.

import { describe, expect, test } from "vitest";
import { facts } from "whyreplace/provider-facts";
import { comparePasted } from "#package/api/pasted.js";
import { pairView } from "#package/view/pair/index.js";
import { objectLayout } from "#package/view/pair/stream.js";
import { rejectionsIn } from "#package/view/pair/upgrade.js";
import { annotated } from "../../support/manifests.js";

const API_VERSIONS: Record<string, string> = {
  Job: "batch/v1",
  Role: "rbac.authorization.k8s.io/v1",
  ValidatingWebhookConfiguration: "admissionregistration.k8s.io/v1",
  CustomResourceDefinition: "apiextensions.k8s.io/v1",
  Kiln: "pottery.example/v1",
};

function object(title: string, fields: object = {}, annotations?: object) {
  const [kind = "", name] = title.split(" ");
  return { apiVersion: API_VERSIONS[kind] ?? "v1", kind, metadata: { name, annotations }, ...fields };
}

function upgrade(old: object[], now: object[]) {
  const same = object("ConfigMap same");
  return comparePasted(JSON.stringify([same, ...old]), JSON.stringify([same, ...now]), { facts });
}

const service = (clusterIP: string) => object("Service door", { spec: { clusterIP } });
const settings = (level: string, name = "env") => object(`ConfigMap ${name}`, { data: { level } });
const pod = (spec: object) => ({ spec: { containers: [{ name: "main", image: "kiln" }], ...spec } });
const hook = (restartPolicy: string) =>
  object("Job migrate", { spec: { template: pod({ restartPolicy }) } }, { "helm.sh/hook": "pre-upgrade" });
const definition = (schema: object) =>
  object("CustomResourceDefinition kilns.pottery.example", {
    spec: { versions: [{ name: "v1", schema: { openAPIV3Schema: { type: "object", ...schema } } }] },
  });

test("objects follow in the order of their consequences, and definitions are last among equals", () => {
  const removed = [object("Service gone"), object("PersistentVolumeClaim disk")];
  const report = upgrade(
    [definition({}), settings("low"), hook("Never"), service("10.0.0.1"), ...removed],
    [
      object("Service new"),
      definition({ maxProperties: 9 }),
      settings("high"),
      hook("OnFailure"),
      service("None"),
    ],
  );

  expect(objectLayout(report, {}).objects.map(({ name }) => name)).toEqual([
    "PersistentVolumeClaim disk",
    "Service door",
    "Service gone",
    "Job migrate",
    "ConfigMap env",
    "CustomResourceDefinition kilns.pottery.example",
    "Service new",
  ]);
});

const keptHook = (restartPolicy: string) =>
  annotated(hook(restartPolicy), {
    "helm.sh/hook": "pre-upgrade",
    "helm.sh/hook-delete-policy": "hook-failed",
  });

test.each<[string, object, object, boolean]>([
  ["an immutable field", service("10.0.0.1"), service("None"), true],
  ["a wrong type", settings("1"), object("ConfigMap env", { data: { level: 2 } }), true],
  ["a hook", hook("Never"), hook("OnFailure"), false],
  ["a hook that stays after success", keptHook("Never"), keptHook("OnFailure"), true],
  ["a rename", settings("1", "a"), settings("1", "b"), false],
])("whether %s rejects the upgrade", (_, old, now, isRejected) => {
  expect(pairView(upgrade([old], [now]), {}).isRejected).toBe(isRejected);
});

describe("added objects", () => {
  const bulk = settings("x ".repeat(500), "bulk");
  const container = (securityContext: object) => pod({ containers: [{ name: "main", securityContext }] });
  const foldsFirst = (added: object[], options = {}) =>
    [...objectLayout(upgrade([], added), options).values.values()][0]?.isFolded;

  test("fold only if they are long together, and never if verbose", () => {
    expect(foldsFirst([settings("low")])).toBe(false);
    expect(foldsFirst([settings("low"), bulk])).toBe(true);
    expect(foldsFirst([settings("low"), bulk], { verbose: true })).toBe(false);
  });

  test.each<[string, object, boolean]>([
    ["Role reader", { rules: [] }, false],
    ["ValidatingWebhookConfiguration guard", { webhooks: [] }, false],
    ["Service exposed", { spec: { type: "NodePort" } }, false],
    ["Service internal", { spec: { type: "ClusterIP" } }, true],
    ["Pod privileged", container({ privileged: true }), false],
    ["Pod unprivileged", container({ privileged: false }), true],
    ["Pod capable", container({ capabilities: { add: ["NET_ADMIN"] } }), false],
    ["Pod incapable", container({ capabilities: { add: [], drop: ["ALL"] } }), true],
    ["Pod mounting", pod({ volumes: [{ name: "root", hostPath: { path: "/" } }] }), false],
    ["Kiln on-host", { spec: { workers: [pod({ hostNetwork: true })] } }, false],
    ["CustomResourceDefinition describing", { spec: { properties: { hostPath: { type: "object" } } } }, true],
  ])("whether %s folds", (title, fields, isFolded) => {
    expect(foldsFirst([object(title, fields), bulk])).toBe(isFolded);
  });
});

describe("a schema", () => {
  const fields = (properties: object) => ({ properties: { id: { type: "string" }, ...properties } });
  const list = (more: object = {}) => fields({ ports: { type: "array", items: fields({}), ...more } });
  const text = { type: "string" };

  test.each<[string, object, object, number]>([
    ["a new field", fields({}), fields({ color: text }), 1],
    ["a new field of list items", list(), list({ items: fields({ "a.b": text }) }), 1],
    ["a description", list({ description: "Old." }), list({ description: "New." }), 1],
    ["the default list type", list(), list({ "x-kubernetes-list-type": "atomic" }), 1],
    ["another list type", list(), list({ "x-kubernetes-list-type": "set" }), 0],
    ["a removed field named description", fields({ description: text }), fields({}), 0],
    [
      "a limit on a field named properties",
      fields({ properties: text }),
      fields({ properties: { ...text, maxLength: 3 } }),
      0,
    ],
    ["a description in a default", { default: { description: "a" } }, { default: { description: "b" } }, 0],
  ])("whether %s is only counted", (_, old, now, count) => {
    const report = upgrade([definition(old)], [definition(now)]);

    expect(objectLayout(report, {}).schemaDetails.size).toBe(count);
    expect(objectLayout(report, { verbose: true }).schemaDetails.size).toBe(0);
  });
});

test.each([
  ["env-5t9h7c2m4b", { level: "low" }],
  ["other-5t9h7c2m4b", null],
  ["env-production", null],
])("the old data of a generated ConfigMap that is now named %s", (name, old) => {
  const { objects, values } = objectLayout(
    upgrade([settings("low", "env-24dk68fg9c")], [settings("high", name)]),
    {},
  );
  const data = objects
    .flatMap((each) => values.get(each)?.rows ?? [])
    .find((row) => row.path === "data" && row.new);

  expect(objects.map(({ report }) => report.verdict.action)).toEqual(["delete", "create"]);
  expect(JSON.parse(data?.old?.text ?? "null")).toEqual(old);
});

test.each([
  [{}, false],
  [{ clusterIP: "" }, false],
  [{ clusterIP: null, type: "ClusterIP" }, false],
  [{ type: "NodePort" }, true],
  [{ clusterIP: "", type: "LoadBalancer" }, true],
  [{ clusterIP: "10.96.0.20" }, true],
])("a headless Service whose spec becomes %j is rejected: %s", (spec, isRejected) => {
  const report = upgrade([service("None")], [object("Service door", { spec })]);
  const conclusion = report.objects?.[0]?.report.conclusion;

  expect(conclusion?.expected.action).toBe("replace");
  expect(conclusion?.reasons.some(({ kind }) => kind === "stays-headless")).toBe(!isRejected);
  expect(rejectionsIn(report).length > 0).toBe(isRejected);
});
