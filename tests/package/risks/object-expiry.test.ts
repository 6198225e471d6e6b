// Expiring a bucket's current objects sooner, or for the first time, is data loss. For previous versions, it is a possible loss.

import { describe, expect, test } from "vitest";
import { gate, type Plan, review, reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

const CONFIGURATION = "aws_s3_bucket_lifecycle_configuration";

function change(address: string, actions: string, before: object | null, after: object | null, unknown = {}) {
  const [type] = address.split(".");
  return { address, type, change: { actions: actions.split(" "), before, after, after_unknown: unknown } };
}

const planOf = (...resource_changes: object[]) =>
  review(JSON.stringify({ format_version: "1.2", resource_changes }));

const losesData = (plan: Plan) => gate(plan, { failOn: ["data-loss"] }).result !== "passed";

const edit = (type: string, property: string, old: object[], now: object[]) =>
  planOf(change(`${type}.a`, "update", { [property]: old }, { [property]: now }));

const s3 = (days: number | null, prefix = "", rest = {}) => ({
  id: "expire",
  status: "Enabled",
  filter: [{ prefix }],
  expiration: days === null ? [] : [{ days, date: null, expired_object_delete_marker: false }],
  ...rest,
});
const tagged = (tags: object) => s3(30, "", { filter: [{ and: [{ tags }] }] });
const dated = (date: string) => s3(0, "", { expiration: [{ days: 0, date }] });

type Row = [about: string, old: object[], now: object[], isLoss: boolean];

test.each<Row>([
  ["a shorter period", [s3(90)], [s3(30)], true],
  ["a longer period", [s3(30)], [s3(90)], false],
  ["a first expiry", [s3(null)], [s3(3650)], true],
  ["a removed rule", [s3(30, "a/"), s3(90, "b/")], [s3(90, "b/")], false],
  [
    "reordered and renamed rules",
    [s3(30, "a/"), s3(90, "b/")],
    [s3(90, "b/", { id: "b" }), s3(30, "a/")],
    false,
  ],
  ["swapped periods", [s3(30, "a/"), s3(90, "b/")], [s3(90, "a/"), s3(30, "b/")], true],
  ["a rule for another prefix", [s3(30, "a/")], [s3(30, "a/"), s3(90, "b/")], true],
  ["a rule that an old one covers", [s3(30)], [s3(30), s3(90, "b/")], false],
  ["a wider prefix", [s3(30, "logs/web/")], [s3(30, "logs/")], true],
  ["no prefix", [s3(30, "logs/")], [s3(30)], true],
  ["a narrower prefix", [s3(30, "logs/")], [s3(30, "logs/web/")], false],
  ["a prefix that moves into the filter", [s3(30, "", { prefix: "a/" })], [s3(30, "a/")], false],
  ["a further tag", [tagged({ a: "1" })], [tagged({ a: "1", b: "2" })], false],
  ["a removed tag", [tagged({ a: "1", b: "2" })], [tagged({ a: "1" })], true],
  ["an enabled rule", [s3(30, "", { status: "Disabled" })], [s3(30)], true],
  ["a disabled rule", [s3(90)], [s3(30, "", { status: "Disabled" })], false],
  ["an earlier date", [dated("2030-01-01T00:00:00Z")], [dated("2028-01-01T00:00:00Z")], true],
  ["a later date", [dated("2028-01-01T00:00:00Z")], [dated("2030-01-01T00:00:00Z")], false],
  [
    "delete markers",
    [],
    [s3(0, "", { expiration: [{ days: 0, expired_object_delete_marker: true }] })],
    false,
  ],
  [
    "previous versions",
    [],
    [s3(null, "", { noncurrent_version_expiration: [{ noncurrent_days: 7 }] })],
    false,
  ],
  [
    "uploads",
    [],
    [s3(null, "", { abort_incomplete_multipart_upload: [{ days_after_initiation: 1 }] })],
    false,
  ],
  ["a storage class", [], [s3(null, "", { transition: [{ days: 30, storage_class: "GLACIER" }] })], false],
])("S3: %s", (_, old, now, isLoss) => {
  expect(losesData(edit(CONFIGURATION, "rule", old, now))).toBe(isLoss);
});

const gcs = (condition: object, type = "Delete") => ({
  action: [{ type, storage_class: "" }],
  condition: [{ age: 0, with_state: "ANY", num_newer_versions: 0, send_age_if_zero: false, ...condition }],
});

test.each<Row>([
  ["a lower age", [gcs({ age: 90 })], [gcs({ age: 30 })], true],
  ["a higher age", [gcs({ age: 30 })], [gcs({ age: 90 })], false],
  ["a first rule", [], [gcs({ age: 90 })], true],
  ["another action", [gcs({ age: 30 }, "SetStorageClass")], [gcs({ age: 30 })], true],
  ["a storage class", [gcs({ age: 90 }, "SetStorageClass")], [gcs({ age: 30 }, "SetStorageClass")], false],
  ["uploads", [], [gcs({ age: 1 }, "AbortIncompleteMultipartUpload")], false],
  ["archived objects", [], [gcs({ age: 1, with_state: "ARCHIVED" })], false],
  ["newer versions", [], [gcs({ num_newer_versions: 3 })], false],
  ["noncurrent days", [], [gcs({ days_since_noncurrent_time: 3 })], false],
  ["live objects too", [gcs({ age: 9, with_state: "ARCHIVED" })], [gcs({ age: 9 })], true],
  ["a further prefix", [gcs({ matches_prefix: ["a"] })], [gcs({ matches_prefix: ["a", "b"] })], true],
  ["a further suffix", [gcs({ matches_suffix: ["a"] })], [gcs({ matches_suffix: ["a", "b"] })], true],
  ["one suffix less", [gcs({ matches_suffix: ["a", "b"] })], [gcs({ matches_suffix: ["a"] })], false],
])("Cloud Storage: %s", (_, old, now, isLoss) => {
  expect(losesData(edit("google_storage_bucket", "lifecycle_rule", old, now))).toBe(isLoss);
});

const azure = (days: number, enabled = true) => ({
  enabled,
  filters: [{ blob_types: ["blockBlob"] }],
  actions: [
    {
      base_blob: [{ delete_after_days_since_modification_greater_than: days }],
      version: [{ delete_after_days_since_creation: Math.abs(days) }],
    },
  ],
});
const r2 = (max_age: number, enabled = true) => ({
  enabled,
  conditions: { prefix: "" },
  delete_objects_transition: { condition: { type: "Age", max_age } },
});

describe.each([
  ["azurerm_storage_management_policy", "rule", azure],
  ["cloudflare_r2_bucket_lifecycle", "rules", r2],
])("%s", (type, property, rule) => {
  test.each<Row>([
    ["sooner", [rule(90)], [rule(30)], true],
    ["later", [rule(30)], [rule(90)], false],
    ["disabled", [], [rule(30, false)], false],
  ])("%s", (_, old, now, isLoss) => expect(losesData(edit(type, property, old, now))).toBe(isLoss));
});

test.each([
  [-1, false],
  [0, true],
])("Azure's period of %d", (days, isLoss) => {
  expect(losesData(edit("azurerm_storage_management_policy", "rule", [], [azure(days)]))).toBe(isLoss);
});

/** The grade of the first resource, which must not fail the gate. */
function versionLoss(plan: Plan) {
  expect(losesData(plan)).toBe(false);
  return plan.resources[0]?.impact.dataLoss === "possible";
}

const bucketTemplate = (rule: object, environment = "prod") =>
  JSON.stringify({
    Parameters: { Stage: { Type: "String" }, Status: { Type: "String" } },
    Conditions: { IsProd: { "Fn::Equals": [{ Ref: "Stage" }, environment] } },
    Resources: {
      Logs: { Type: "AWS::S3::Bucket", Properties: { LifecycleConfiguration: { Rules: [rule] } } },
    },
  });
const templateEdit = (old: object, now: object, environment?: string) =>
  reviewTemplates(bucketTemplate(old), bucketTemplate(now, environment), { schemas });

describe("previous versions", () => {
  const versions = (days: number, kept: number | null = null, prefix = "") =>
    s3(null, prefix, {
      noncurrent_version_expiration: [{ noncurrent_days: days, newer_noncurrent_versions: kept }],
    });

  test.each<Row>([
    ["sooner", [versions(365)], [versions(1)], true],
    ["later", [versions(1)], [versions(365)], false],
    ["for the first time", [s3(30)], [s3(30), versions(90)], true],
    ["never", [versions(7)], [], false],
    ["fewer kept", [versions(7, 10)], [versions(7, 2)], true],
    ["more kept", [versions(7, 2)], [versions(7, 10)], false],
    ["a wider prefix", [versions(7, null, "a/")], [versions(7)], true],
    ["a disabled rule", [versions(365)], [{ ...versions(1), status: "Disabled" }], false],
  ])("S3: %s", (_, old, now, isLoss) => {
    expect(versionLoss(edit(CONFIGURATION, "rule", old, now))).toBe(isLoss);
  });

  test.each<[string, string, (days: number) => object]>([
    ["aws_s3_bucket", "lifecycle_rule", (days) => ({ noncurrent_version_expiration: [{ days }] })],
    [
      "digitalocean_spaces_bucket",
      "lifecycle_rule",
      (days) => ({ noncurrent_version_expiration: [{ days }] }),
    ],
    ["google_storage_bucket", "lifecycle_rule", (days) => gcs({ days_since_noncurrent_time: days })],
    ["google_storage_bucket", "lifecycle_rule", (count) => gcs({ num_newer_versions: count })],
    ["google_storage_bucket", "lifecycle_rule", (age) => gcs({ age, with_state: "ARCHIVED" })],
    [
      "azurerm_storage_management_policy",
      "rule",
      (days) => ({ actions: [{ version: [{ delete_after_days_since_creation: days }] }] }),
    ],
    [
      "azurerm_storage_management_policy",
      "rule",
      (days) => ({ actions: [{ snapshot: [{ delete_after_days_since_creation_greater_than: days }] }] }),
    ],
  ])("%s %#", (type, property, rule) => {
    const loss = (old: number, now: number) => versionLoss(edit(type, property, [rule(old)], [rule(now)]));
    expect([loss(365, 1), loss(1, 365)]).toEqual([true, false]);
  });

  test.each<Row>([
    ["no longer only live objects", [gcs({ age: 9, with_state: "LIVE" })], [gcs({ age: 9 })], true],
    ["only archived objects", [gcs({ age: 9 })], [gcs({ age: 9, with_state: "ARCHIVED" })], false],
    ["a storage class", [], [gcs({ num_newer_versions: 1 }, "SetStorageClass")], false],
    [
      "a later cutoff",
      [gcs({ noncurrent_time_before: "2020-01-01" })],
      [gcs({ noncurrent_time_before: "2025-01-01" })],
      true,
    ],
  ])("Cloud Storage: %s", (_, old, now, isLoss) => {
    expect(versionLoss(edit("google_storage_bucket", "lifecycle_rule", old, now))).toBe(isLoss);
  });

  test.each([
    [1, true],
    [365, false],
  ])("a template that respells 365 days as %d", (NoncurrentDays, isLoss) => {
    const old = { Status: "Enabled", NoncurrentVersionExpirationInDays: 365 };
    const now = { Status: "Enabled", NoncurrentVersionExpiration: { NoncurrentDays } };
    expect(versionLoss(templateEdit(old, now))).toBe(isLoss);
  });

  test("a new policy for an existing bucket", () => {
    const created = change(`${CONFIGURATION}.a`, "create", null, { bucket: "logs", rule: [versions(7)] });
    const bucket = change("aws_s3_bucket.a", "create", null, { bucket: "logs" });
    expect([versionLoss(planOf(created)), versionLoss(planOf(created, bucket))]).toEqual([true, false]);
  });

  test.each([
    ["~", "noncurrent_days = 365 -> 1", true],
    ["~", "noncurrent_days = 1 -> 365", false],
    ["~", "newer_noncurrent_versions = 10 -> 2", true],
    ["-", "noncurrent_days = 7 -> null\n              - newer_noncurrent_versions = 3 -> null", false],
  ])("plan text with %s %s", (sign, lines, isLoss) => {
    const plan = review(`Terraform will perform the following actions:
  # ${CONFIGURATION}.a will be updated in-place
  ~ resource "${CONFIGURATION}" "a" {
      ~ rule {
            id = "a"
          ${sign} noncurrent_version_expiration {
              ${sign} ${lines}
            }
            # (2 unchanged blocks hidden)
        }
    }
Plan: 0 to add, 1 to change, 0 to destroy.`);
    expect(versionLoss(plan)).toBe(isLoss);
  });
});

describe("a status that is an expression", () => {
  const offInProd = { "Fn::If": ["IsProd", "Disabled", "Enabled"] };
  const rule = (Status: unknown, ExpirationInDays = 7) => ({ Status, ExpirationInDays });

  test.each<[string, object, object, boolean]>([
    ["becomes Enabled", rule(offInProd), rule("Enabled"), true],
    ["swaps its branches", rule(offInProd), rule({ "Fn::If": ["IsProd", "Enabled", "Disabled"] }), true],
    ["was a parameter", rule({ Ref: "Status" }), rule("Enabled"), true],
    ["becomes Disabled", rule(offInProd), rule("Disabled"), false],
    ["was Enabled", rule("Enabled"), rule(offInProd), false],
    ["stays, with a longer period", rule(offInProd), rule(offInProd, 30), false],
  ])("%s", (_, old, now, isLoss) => expect(losesData(templateEdit(old, now))).toBe(isLoss));

  test("has a condition that is edited", () => {
    expect(losesData(templateEdit(rule(offInProd), rule(offInProd), "live"))).toBe(true);
  });
});

describe("a policy of its own", () => {
  const policy = (days: number, bucket = "logs") => ({ bucket, rule: [s3(days)] });
  const created = change(`${CONFIGURATION}.a`, "create", null, policy(30));
  const forNewBucket = change(`${CONFIGURATION}.a`, "create", null, { rule: [s3(30)] }, { bucket: true });
  const destroyed = (days: number) => change(`${CONFIGURATION}.old`, "delete", policy(days), null);
  const replaced = (now: object) => change(`${CONFIGURATION}.a`, "delete create", policy(30), now);
  const newBucket = (bucket: string) => change("aws_s3_bucket.a", "create", null, { bucket });
  const withInlineRule = (days: number) => {
    const values = {
      bucket: "logs",
      lifecycle_rule: [{ enabled: true, prefix: "", expiration: [{ days }] }],
    };
    return change("aws_s3_bucket.a", "no-op", values, values);
  };
  const ofAccount = change(
    "azurerm_storage_management_policy.a",
    "create",
    null,
    { rule: [azure(30)] },
    { storage_account_id: true },
  );

  test.each<[string, object[], boolean]>([
    ["for an existing bucket", [created], true],
    ["for a new bucket", [created, newBucket("logs")], false],
    ["for a new bucket of unknown name", [forNewBucket, newBucket("logs")], false],
    ["beside another new bucket", [created, newBucket("other")], true],
    ["that moves", [created, destroyed(30)], false],
    ["that moves and expires sooner", [created, destroyed(90)], true],
    ["that takes over an inline rule", [created, withInlineRule(30)], false],
    ["that shortens an inline rule", [created, withInlineRule(90)], true],
    ["that is replaced", [replaced(policy(30))], false],
    ["that is replaced and expires sooner", [replaced(policy(7))], true],
    ["that switches to an existing bucket", [replaced(policy(30, "other"))], true],
    ["that switches to a new bucket", [replaced(policy(30, "other")), newBucket("other")], false],
    ["for an unknown storage account", [ofAccount], true],
    [
      "for a new storage account",
      [ofAccount, change("azurerm_storage_account.a", "create", null, {})],
      false,
    ],
  ])("%s", (_, changes, isLoss) => expect(losesData(planOf(...changes))).toBe(isLoss));
});

test("an unknown period is the worst case", () => {
  const unknown = { rule: [{ expiration: [{ days: true }] }] };
  const after = { rule: [s3(0, "", { expiration: [{}] })] };
  const plan = planOf(change(`${CONFIGURATION}.a`, "update", { rule: [s3(90)] }, after, unknown));
  expect(plan.resources[0]?.atStake?.note).toContain("worst case");
});

describe("plan text", () => {
  const rule = (id: string, ...lines: string[]) =>
    ["~ rule {", `      id = "${id}"`, ...lines.map((line) => `    ${line}`), "  }"].map(
      (line) => `      ${line}`,
    );
  const period = (block: string, days: string) => [`~ ${block} {`, `    ~ days = ${days}`, "  }"];
  const HIDDEN = "  # (2 unchanged blocks hidden)";
  const text = (...rules: string[][]) =>
    [
      "Terraform will perform the following actions:",
      `  # ${CONFIGURATION}.a will be updated in-place`,
      `  ~ resource "${CONFIGURATION}" "a" {`,
      ...rules.flat(),
      "    }",
      "Plan: 0 to add, 1 to change, 0 to destroy.",
    ].join("\n");

  test.each<[string, string[][], boolean]>([
    ["a longer period", [rule("a", ...period("expiration", "30 -> 90"), HIDDEN)], false],
    ["an earlier transition", [rule("a", ...period("transition", "90 -> 30"), HIDDEN)], false],
    [
      "an enabled rule that may expire objects",
      [rule("a", '~ status = "Disabled" -> "Enabled"', HIDDEN)],
      true,
    ],
    ["a disabled rule", [rule("a", '~ status = "Enabled" -> "Disabled"', HIDDEN)], false],
    [
      "a shorter period beside a rule with another hidden prefix",
      [
        rule("a", ...period("expiration", "90 -> 30"), HIDDEN),
        rule("b", ...period("expiration", "7 -> 14"), HIDDEN),
      ],
      true,
    ],
  ])("%s", (_, rules, isLoss) => {
    expect(gate(review(text(...rules)), { failOn: ["data-loss"] }).result).toBe(isLoss ? "failed" : "passed");
  });
});

describe("Pulumi", () => {
  test.each<[string, (days: number) => object]>([
    ["aws:s3/bucket:Bucket", (days) => ({ lifecycleRules: [{ enabled: true, expiration: { days } }] })],
    [
      "aws:s3/bucketV2:BucketV2",
      (days) => ({ lifecycleRules: [{ enabled: true, expirations: [{ days }] }] }),
    ],
    [
      "aws:s3/bucketLifecycleConfigurationV2:BucketLifecycleConfigurationV2",
      (days) => ({ rules: [{ status: "Enabled", expiration: { days } }] }),
    ],
    ["aws-native:s3:Bucket", (days) => ({ lifecycleConfiguration: { rules: [{ expirationInDays: days }] } })],
    [
      "gcp:storage/bucket:Bucket",
      (age) => ({ lifecycleRules: [{ action: { type: "Delete" }, condition: { age } }] }),
    ],
    [
      "azure:storage/managementPolicy:ManagementPolicy",
      (days) => ({ rules: [{ actions: { baseBlob: { deleteAfterDaysSinceCreationGreaterThan: days } } }] }),
    ],
    [
      "azure-native:storage:ManagementPolicy",
      (days) => ({
        policy: {
          rules: [
            { definition: { actions: { baseBlob: { delete: { daysAfterCreationGreaterThan: days } } } } },
          ],
        },
      }),
    ],
    [
      "cloudflare:index/r2BucketLifecycle:R2BucketLifecycle",
      (maxAge) => ({ rules: [{ deleteObjectsTransition: { condition: { maxAge } } }] }),
    ],
  ])("%s", (type, inputsFor) => {
    const urn = `urn:pulumi:dev::shop::${type}::a`;
    const state = (days: number) => ({ urn, type, custom: true, inputs: inputsFor(days) });
    const update = (old: number, now: number) =>
      review(JSON.stringify({ steps: [{ op: "update", urn, oldState: state(old), newState: state(now) }] }));
    expect([losesData(update(90, 30)), losesData(update(30, 90))]).toEqual([true, false]);
  });

  const bucketUpdate = (old: object, now: object, changed: string) => {
    const type = "aws:s3/bucket:Bucket";
    const urn = `urn:pulumi:dev::shop::${type}::a`;
    const state = (rule: object) => ({ urn, type, custom: true, inputs: { lifecycleRules: [rule] } });
    const step = { op: "update", urn, oldState: state(old), newState: state(now), diffReasons: [changed] };
    return review(JSON.stringify({ steps: [step] }));
  };

  test.each([
    ["tags", false],
    ["lifecycleRules", true],
  ])("a secret prefix, if the preview lists %s as changed", (changed, isLoss) => {
    const rule = { enabled: true, prefix: "[secret]", expiration: { days: 30 } };
    expect(losesData(bucketUpdate(rule, rule, changed))).toBe(isLoss);
  });

  test("the bridge's list of defaults is no setting", () => {
    const markers = { expiration: { expiredObjectDeleteMarker: true, __defaults: ["days"] } };
    expect(losesData(bucketUpdate({}, markers, "lifecycleRules"))).toBe(false);
  });

  const POLICY = " +  aws:s3:BucketLifecycleConfiguration logs create";
  test.each([
    [[" ~  aws:s3:Bucket logs update [diff: ~lifecycleRules]"], "~ 1 to update", "failed"],
    [[" ~  aws:s3:Bucket logs update [diff: -lifecycleRules]"], "~ 1 to update", "passed"],
    [[" ~  aws:s3:Bucket logs update [diff: ~tags]"], "~ 1 to update", "passed"],
    [[POLICY], "+ 1 to create", "failed"],
    [[POLICY, " +  aws:s3:Bucket logs create"], "+ 2 to create", "passed"],
    [[POLICY.replace(" logs", "V2 logs"), " +  aws:s3:BucketV2 logs create"], "+ 2 to create", "passed"],
  ])("rows without values: %j", (rows, totals, result) => {
    const plan = review(`Previewing update (dev):\n${rows.join("\n")}\nResources:\n    ${totals}\n`);
    expect(gate(plan, { failOn: ["data-loss"] }).result).toBe(result);
  });
});
