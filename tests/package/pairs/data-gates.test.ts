// Gates on manifests and typed documents without rules. The verdicts on claims, definitions and scaling are those of
// Kubernetes 1.34.

import { describe, expect, test } from "vitest";
import { type Comparison, compare, compareManifests, type GateCondition, gate, review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { crane, horn, object } from "../../support/manifests.js";
import { terraformPlan } from "../../support/run-cli.js";

const EXIT_CODES = { passed: 0, failed: 1, undecided: 2 };
const GATES: GateCondition[] = ["destroy", "stateful", "data-loss"];

/** The exit codes of `GATES`. */
const codesOf = (report: Comparison) =>
  GATES.map((each) => EXIT_CODES[gate(report, { failOn: [each] }).result]).join("");

const account = object("ServiceAccount miller");
const upgrade = (old: object[], now: object[]) =>
  compareManifests([account, ...old], [account, ...now], { facts });

const claim = (storage: string, status?: object) =>
  object("PersistentVolumeClaim silo", { spec: { resources: { requests: { storage } } }, status });

const statefulSet = (spec: object, policy?: object) =>
  object("StatefulSet mill", {
    apiVersion: "apps/v1",
    spec: { serviceName: "mill", persistentVolumeClaimRetentionPolicy: policy, ...spec },
  });

const definition = (names: string[], stored: string, status?: object) =>
  object("CustomResourceDefinition wheels.example.com", {
    apiVersion: "apiextensions.k8s.io/v1",
    spec: { versions: names.map((name) => ({ name, served: true, storage: name === stored })) },
    status,
  });

const betaDefinition = (spec: object) =>
  object("CustomResourceDefinition wheels.example.com", { apiVersion: "apiextensions.k8s.io/v1beta1", spec });

/** The warning of the first object that a report lists, or of its only one. */
function warningOf(report: Comparison) {
  const { conclusion } = report.objects?.[0]?.report ?? report;
  return conclusion?.reasons.find(({ kind }) => kind === "stored-data")?.detail;
}

const ofGroup = (title: string, group: string, fields: object) =>
  object(title, { apiVersion: `${group}/v1`, ...fields });

const zones = (group: string): [object, object] => [
  ofGroup("Disk silo", group, { spec: { zone: "a" } }),
  ofGroup("Disk silo", group, { spec: { zone: "b" } }),
];

describe("a removed object", () => {
  test.each<[string, object, string]>([
    ["a ConfigMap", horn("a"), "100"],
    ["a Deployment", crane("a"), "100"],
    ["a claim", claim("1Gi"), "111"],
    [
      "a volume",
      object("PersistentVolume silo", { spec: { persistentVolumeReclaimPolicy: "Retain" } }),
      "111",
    ],
    ["a Namespace", object("Namespace yard"), "111"],
    ["a definition", definition(["v1"], "v1"), "111"],
    ["a custom resource", ofGroup("Wheel north", "example.com", {}), "111"],
    ["a StatefulSet that keeps its claims", statefulSet({}), "110"],
    ["a StatefulSet with a policy for scaling", statefulSet({}, { whenScaled: "Delete" }), "110"],
    ["a StatefulSet that deletes its claims", statefulSet({}, { whenDeleted: "Delete" }), "111"],
  ])("%s", (_, removed, codes) => {
    expect(codesOf(upgrade([removed], []))).toBe(codes);
  });
});

describe("an edited manifest", () => {
  const bound = { phase: "Bound", capacity: { storage: "50Gi" } };
  const scaled = (spec: object) => statefulSet(spec, { whenScaled: "Delete" });
  const both = ["v1alpha1", "v1"];

  test.each<[string, object, object, string, string]>([
    ["a ConfigMap", horn("a"), horn("b"), "likely-update", "000"],
    ["a selector", crane("a"), crane("b"), "replace", "100"],

    ["a custom resource", ...zones("example.com"), "likely-update", "000"],
    ["a resource of Config Connector", ...zones("compute.cnrm.cloud.google.com"), "update-or-replace", "222"],
    ["a resource of Crossplane", ...zones("ec2.aws.upbound.io"), "update-or-replace", "222"],

    ["a claim that shrinks", claim("50Gi"), claim("20Gi"), "replace", "111"],
    ["a claim that shrinks by its unit", claim("50Gi"), claim("50G"), "replace", "111"],
    ["a claim that grows", claim("50Gi"), claim("1Ti"), "likely-update", "000"],
    ["a claim in another unit", claim("50Gi"), claim("51200Mi"), "no-change", "000"],
    ["a size that is no quantity", claim("50Gi"), claim("SIZE"), "update-or-replace", "222"],
    ["a pending claim that grows", claim("50Gi", { phase: "Pending" }), claim("60Gi"), "replace", "111"],
    ["a lowered expansion", claim("100Gi", bound), claim("80Gi"), "likely-update", "000"],
    ["an expansion that is undone", claim("100Gi", bound), claim("50Gi"), "replace", "111"],

    [
      "a dropped storage version",
      definition(["v1alpha1"], "v1alpha1"),
      definition(["v1"], "v1"),
      "replace",
      "111",
    ],
    [
      "a new storage version",
      definition(["v1alpha1"], "v1alpha1"),
      definition(both, "v1"),
      "likely-update",
      "000",
    ],
    [
      "a dropped version that may be stored",
      definition(both, "v1"),
      definition(["v1"], "v1"),
      "update-or-replace",
      "222",
    ],
    [
      "a dropped version that is stored",
      definition(both, "v1", { storedVersions: both }),
      definition(["v1"], "v1"),
      "replace",
      "111",
    ],
    [
      "a dropped version that is not stored",
      definition(both, "v1", { storedVersions: ["v1"] }),
      definition(["v1"], "v1"),
      "likely-update",
      "000",
    ],

    [
      "the only version in v1beta1",
      betaDefinition({ version: "v1" }),
      betaDefinition({ version: "v2" }),
      "replace",
      "111",
    ],
    [
      "a list of versions that gives way to another version",
      betaDefinition({ versions: [{ name: "v1", storage: true }] }),
      betaDefinition({ version: "v2" }),
      "replace",
      "111",
    ],
    [
      "an only version that a list drops",
      betaDefinition({ version: "v1" }),
      betaDefinition({ versions: [{ name: "v2", storage: true }] }),
      "replace",
      "111",
    ],
    [
      "an only version that a list keeps",
      betaDefinition({ version: "v1" }),
      betaDefinition({ version: "v2", versions: [{ name: "v2", storage: true }, { name: "v1" }] }),
      "likely-update",
      "000",
    ],

    [
      "a scale-down that deletes claims",
      scaled({ replicas: 3 }),
      scaled({ replicas: 2 }),
      "likely-update",
      "011",
    ],
    ["a scale-down to the default", scaled({ replicas: 3 }), scaled({}), "likely-update", "011"],
    ["a scale-down to zero", scaled({}), scaled({ replicas: 0 }), "likely-update", "011"],
    [
      "a scale-down with a new policy",
      statefulSet({ replicas: 3 }),
      scaled({ replicas: 2 }),
      "likely-update",
      "011",
    ],
    [
      "a later first ordinal",
      scaled({ replicas: 3 }),
      scaled({ replicas: 3, ordinals: { start: 1 } }),
      "likely-update",
      "011",
    ],
    [
      "a scale-down that omits the policy",
      scaled({ replicas: 3 }),
      statefulSet({ replicas: 2 }),
      "likely-update",
      "011",
    ],
    [
      "a scale-down in a replacement",
      scaled({ replicas: 3 }),
      scaled({ replicas: 2, serviceName: "pond" }),
      "replace",
      "111",
    ],
    [
      "a scale-down under another name",
      scaled({ replicas: 3 }),
      { ...scaled({ replicas: 2 }), metadata: { name: "pond" } },
      "replace",
      "110",
    ],
    ["a replacement that keeps the pods", scaled({}), scaled({ serviceName: "pond" }), "replace", "110"],
    ["a scale-up", scaled({ replicas: 2 }), scaled({ replicas: 10 }), "likely-update", "000"],
    [
      "a scale-down that keeps claims",
      statefulSet({ replicas: 3 }),
      statefulSet({ replicas: 2 }),
      "likely-update",
      "000",
    ],
  ])("%s", (_, old, now, verdict, codes) => {
    const report = compareManifests(old, now, { facts });

    expect([report.conclusion.expected.verdict, codesOf(report)]).toEqual([verdict, codes]);
  });

  test.each([
    ["Wheel north", "example.com", "likely-update"],
    ["HTTPRoute north", "gateway.networking.k8s.io", "likely-update"],
    ["Deployment north", "extensions", "likely-update"],
    ["CSIDriver north", "storage.k8s.io", "update-or-replace"],
  ])("the spec of %s in %s", (title, group, verdict) => {
    const [old, now] = [true, false].map((attachRequired) =>
      ofGroup(title, group, { spec: { attachRequired } }),
    );

    expect(compare(old ?? null, now ?? null, { facts }).conclusion.expected.verdict).toBe(verdict);
  });

  test.each([
    ["PersistentVolumeClaim", "pre-install,pre-upgrade", undefined, undefined, "011"],
    ["Namespace", "pre-upgrade", undefined, undefined, "011"],
    ["PersistentVolumeClaim", "pre-upgrade", "hook-failed", "before-hook-creation", "011"],
    ["PersistentVolumeClaim", "pre-upgrade", "hook-succeeded", "hook-succeeded", "000"],
    ["PersistentVolumeClaim", "pre-install", undefined, undefined, "000"],
    ["ConfigMap", "pre-upgrade", undefined, undefined, "000"],
  ])("a %s as a %s hook, with the policy %s and then %s", (kind, events, oldPolicy, newPolicy, codes) => {
    const hook = (chart: string, policy: string | undefined) => {
      const annotations = { chart, "helm.sh/hook": events, "helm.sh/hook-delete-policy": policy };
      return { apiVersion: "v1", kind, metadata: { name: "silo", annotations } };
    };

    expect(codesOf(upgrade([hook("a", oldPolicy)], [hook("b", newPolicy)]))).toBe(codes);
  });

  describe("an unchanged hook", () => {
    const hook = (kind: string, apiVersion: string, events: string, policy?: string) => {
      const annotations = { "helm.sh/hook": events, "helm.sh/hook-delete-policy": policy };
      return { apiVersion, kind, metadata: { name: "silo", annotations } };
    };
    const lossy = hook("PersistentVolumeClaim", "v1", "pre-upgrade");

    test.each<[string, object, string]>([
      ["a claim", lossy, "011"],
      ["a Namespace", hook("Namespace", "v1", "pre-install,post-upgrade"), "011"],
      ["a custom resource", hook("Wheel", "example.com/v1", "pre-upgrade"), "011"],
      ["a claim that is only installed", hook("PersistentVolumeClaim", "v1", "pre-install"), "000"],
      ["a temporary claim", hook("PersistentVolumeClaim", "v1", "pre-upgrade", "hook-succeeded"), "000"],
      ["a definition", hook("CustomResourceDefinition", "apiextensions.k8s.io/v1", "pre-upgrade"), "000"],
      ["a Job", hook("Job", "batch/v1", "pre-upgrade"), "000"],
    ])("%s", (_, same, codes) => {
      for (const report of [upgrade([same], [same]), compareManifests(same, same, { facts })])
        expect([codesOf(report), warningOf(report) !== undefined]).toEqual([codes, codes !== "000"]);
    });

    test.each(["update", "any"] as const)("passes a gate on %s", (condition) => {
      expect(gate(upgrade([lossy], [lossy]), { failOn: [condition] }).result).toBe("passed");
    });

    test("is approved as an update", () => {
      const allow = [
        {
          address: "PersistentVolumeClaim silo",
          action: "update" as const,
          reason: "A cache",
          until: "2999-01-01",
        },
      ];

      expect(gate(upgrade([lossy], [lossy]), { failOn: ["data-loss"], allow }).result).toBe("passed");
    });
  });

  test("a replacement warns of deleted claims only with a scale-down", () => {
    const warnings = [2, 3].map((replicas) =>
      warningOf(upgrade([scaled({ replicas: 3 })], [scaled({ replicas, serviceName: "pond" })])),
    );

    expect(warnings).toEqual(["the volume claims of the pods that it removes", undefined]);
  });

  test("a scale-down that deletes claims gets a warning, also in a plan", () => {
    const [object] = upgrade([scaled({ replicas: 3 })], [scaled({ replicas: 2 })]).objects ?? [];
    expect(object?.report.conclusion?.reasons.map(({ kind }) => kind)).toContain("stored-data");

    const values = (replicas: string) => ({
      spec: [{ replicas, persistent_volume_claim_retention_policy: [{ when_scaled: "Delete" }] }],
    });
    const change = { actions: ["update"], before: values("3"), after: values("2") };
    const plan = review(terraformPlan({ "kubernetes_stateful_set_v1.mill": change }));
    expect(plan.resources[0]?.impact.dataLoss).toBe("yes");
  });
});

describe("two typed documents", () => {
  const logs = (days: number) => ({ name: "audit", retention_in_days: days });
  const wrapped = (days: number) => ({ Type: "AWS::Logs::LogGroup", Properties: { RetentionInDays: days } });
  const inState = (days: number) => ({ type: "aws_cloudwatch_log_group", values: logs(days) });

  test.each<[string, string | undefined, object, object, string]>([
    ["a shorter retention", "aws_cloudwatch_log_group", logs(365), logs(7), "011"],
    ["a longer retention", "aws_cloudwatch_log_group", logs(7), logs(365), "000"],
    ["a shorter retention in a template", undefined, wrapped(365), wrapped(7), "011"],
    ["a longer retention in a template", undefined, wrapped(7), wrapped(365), "000"],
    ["a shorter retention in a state", undefined, inState(365), inState(7), "011"],
    ["a replaced disk", "aws_ebs_volume", { availability_zone: "a" }, { availability_zone: "b" }, "111"],
    ["a replaced subnet", "aws_subnet", { vpc_id: "a" }, { vpc_id: "b" }, "100"],
    [
      "a replaced database with a final snapshot",
      "aws_db_instance",
      { availability_zone: "a", skip_final_snapshot: false, final_snapshot_identifier: "last" },
      { availability_zone: "b", skip_final_snapshot: false, final_snapshot_identifier: "last" },
      "111",
    ],
    [
      "an omitted setting that the service keeps",
      "aws_db_instance",
      { instance_class: "a", backup_retention_period: 7 },
      { instance_class: "b" },
      "000",
    ],
    ["a nested stack", "AWS::CloudFormation::Stack", { TemplateURL: "a" }, { TemplateURL: "b" }, "222"],
    ["an unlisted key of a disk", "aws_ebs_volume", { color: "a" }, { color: "b" }, "222"],
    ["an unlisted key of a subnet", "aws_subnet", { color: "a" }, { color: "b" }, "200"],
  ])("%s", (_, type, old, now, codes) => {
    expect(codesOf(compare(old, now, { facts, type }))).toBe(codes);
  });

  describe("a Kubernetes object in Pulumi", () => {
    const CLAIM = "core/v1:PersistentVolumeClaim";
    const DEFINITION = "apiextensions.k8s.io/v1:CustomResourceDefinition";
    const inPulumi = (kind: string, old: object, now: object) =>
      compare(
        { type: `kubernetes:${kind}`, inputs: old },
        { type: `kubernetes:${kind}`, inputs: now },
        { facts },
      );

    test.each<[string, string, object, object, string]>([
      ["a claim that shrinks", CLAIM, claim("50Gi"), claim("20Gi"), "222"],
      ["a claim that grows", CLAIM, claim("50Gi"), claim("1Ti"), "000"],
      ["a claim in another unit", CLAIM, claim("50Gi"), claim("51200Mi"), "000"],
      ["a dropped version", DEFINITION, definition(["v1"], "v1"), definition(["v2"], "v2"), "222"],
      ["an added version", DEFINITION, definition(["v1"], "v1"), definition(["v1", "v2"], "v2"), "000"],
    ])("%s", (_, kind, old, now, codes) => {
      expect(codesOf(inPulumi(kind, old, now))).toBe(codes);
    });

    test("a replaced claim gets a warning", () => {
      const report = inPulumi(
        CLAIM,
        { spec: { storageClassName: "a" } },
        { spec: { storageClassName: "b" } },
      );

      expect([codesOf(report), warningOf(report)]).toEqual(["111", "everything on the disk"]);
    });
  });

  test("a replaced lifecycle policy loses data if the new one expires objects", () => {
    const options = { facts, type: "aws_s3_bucket_lifecycle_configuration" };
    const policy = (bucket: string, status: string) => ({
      bucket,
      rule: [{ id: "old", status, expiration: [{ days: 30 }] }],
    });
    const news = [policy("b", "Enabled"), policy("b", "Disabled"), null];

    expect(news.map((now) => codesOf(compare(policy("a", "Enabled"), now, options)))).toEqual([
      "111",
      "100",
      "100",
    ]);
  });

  test("a wrapper without its type is opened too", () => {
    const options = { facts, type: "aws_cloudwatch_log_group", rules: {} };
    const [long, short] = [{ attributes: logs(365) }, { attributes: logs(7) }];

    expect([compare(long, short, options), compare(short, long, options)].map(codesOf)).toEqual([
      "011",
      "000",
    ]);
  });

  test("drift that an update reverts can lose data too", () => {
    const options = { facts, type: "aws_cloudwatch_log_group", remote: logs(365) };

    expect(codesOf(compare(logs(7), logs(7), options))).toBe("011");
  });
});

describe("compareManifests", () => {
  const text = (...manifests: object[]) => manifests.map((each) => `---\n${JSON.stringify(each)}\n`).join("");

  test("pairs the objects of two files, and compare points to it", () => {
    const [old, now] = [text(horn("a"), crane("a")), text(crane("b"), horn("a"))];

    const report = compareManifests(old, now, { facts });
    expect(gate(report, { failOn: ["destroy"] }).resources.map(({ address }) => address)).toEqual([
      "Deployment crane",
    ]);
    expect(compare(old, now).diagnostics.flatMap(({ notes }) => notes)).toContainEqual(
      expect.stringContaining("compareManifests()"),
    );
  });

  test.each([
    ["an abbreviated file", "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: horn\n  ...\ndata: {}\n"],
    ["members without braces", '"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "horn"}'],
    ["an error message", "Error: release not found\n"],
    ["an empty file", ""],
  ])("refuses %s", (_, input) => {
    const report = compareManifests(input, input, { facts });

    expect([report.format, codesOf(report)]).toEqual(["refused", "222"]);
  });

  test("throws for an option that describes one resource", () => {
    // @ts-expect-error
    expect(() => compareManifests("[]", "[]", { type: "Deployment" })).toThrow(/unknown option "type"/);
  });
});
