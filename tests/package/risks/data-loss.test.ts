// Data loss through the packed package: the outcome under the last applied settings, and its wording.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Ending, Stake } from "whyreplace";
import * as whyreplace from "whyreplace";
import { impactText } from "#package/view/plan/resource/impact.js";
import { planView } from "#package/view/report.js";
import { plainText } from "#package/view/rich-text.js";
import { EXTERNAL_CORPUS, externalPath } from "../../support/corpus.js";
import { type Planned, planOf, REPLACE } from "../../support/plans.js";

type Settings = Readonly<Record<string, unknown>>;

/** A replace of a resource with some settings; the plan may change those, too. */
function replacedWith(type: string, settings: Settings, planned: Settings = {}): Planned {
  return {
    address: `${type}.main`,
    actions: REPLACE,
    before: JSON.stringify({ ...settings, size: 1 }),
    after: JSON.stringify({ ...settings, ...planned, size: 2 }),
    change: { replace_paths: '[["size"]]' },
  };
}

const deletedWith = (type: string, settings: Settings): Planned => ({
  ...replacedWith(type, settings),
  actions: ["delete"],
  after: "null",
  change: {},
});

const stakeOf = (plan: string): Stake | null | undefined => whyreplace.review(plan).resources[0]?.atStake;
const viewOf = (...resources: Planned[]) => planView(whyreplace.review(planOf(resources)));
const destructiveOf = (...resources: Planned[]) => viewOf(...resources).sections[0]?.destructive.items ?? [];

const DATABASE = { skip_final_snapshot: false, final_snapshot_identifier: null };

describe("of Terraform", () => {
  test.each<[resource: Planned, ending: Ending]>([
    [
      replacedWith("aws_db_instance", {
        ...DATABASE,
        skip_final_snapshot: true,
        delete_automated_backups: true,
      }),
      "deleted",
    ],
    [replacedWith("aws_db_instance", { ...DATABASE, final_snapshot_identifier: "last-1" }), "copy"],
    [replacedWith("aws_db_instance", DATABASE), "refused"],
    [replacedWith("aws_db_instance", { skip_final_snapshot: true, deletion_protection: true }), "refused"],
    [replacedWith("aws_s3_bucket", { force_destroy: false }), "refused-not-empty"],
    [deletedWith("aws_secretsmanager_secret", { recovery_window_in_days: 7 }), "recoverable"],
    [deletedWith("google_kms_crypto_key", { destroy_scheduled_duration: "86400s" }), "recoverable"],
    [deletedWith("aws_cloudwatch_log_group", { skip_destroy: true }), "kept"],
    [replacedWith("aws_lb", {}), "deleted"],
    [deletedWith("google_folder", { deletion_protection: false }), "refused-not-empty"],
  ])("$address", (resource, ending) => {
    expect(stakeOf(planOf([resource]))?.ending).toBe(ending);
    const [reviewed] = whyreplace.review(planOf([resource])).resources;
    expect(reviewed && plainText(impactText({ ...reviewed, happens: null }))).toMatchSnapshot();
  });

  test.each<[why: string, resource: Planned, ending: Ending]>([
    [
      "a snapshot that the same plan switches on is not made",
      replacedWith(
        "aws_db_instance",
        { ...DATABASE, skip_final_snapshot: true },
        { skip_final_snapshot: false, final_snapshot_identifier: "last" },
      ),
      "deleted",
    ],
    [
      "a bucket that the same plan lets be emptied is not emptied",
      replacedWith("aws_s3_bucket", { force_destroy: false }, { force_destroy: true }),
      "refused-not-empty",
    ],
    ["what is not known counts as the worst", replacedWith("aws_s3_bucket", {}), "deleted"],
    [
      "a replace takes the name, and so the way back",
      replacedWith("google_bigquery_dataset", { dataset_id: "logs", delete_contents_on_destroy: true }),
      "deleted",
    ],
    [
      "a replace under another name leaves it",
      replacedWith(
        "google_bigquery_dataset",
        { dataset_id: "logs", delete_contents_on_destroy: true },
        { dataset_id: "logs2", delete_contents_on_destroy: true },
      ),
      "recoverable",
    ],
    ["what nobody promises to bring back is deleted", replacedWith("azurerm_storage_account", {}), "deleted"],
    [
      "an update can delete, too",
      {
        ...replacedWith("mongodbatlas_cluster", { backup_enabled: true }, { backup_enabled: false }),
        actions: ["update"],
        change: {},
      },
      "deleted",
    ],
    [
      "what is replaced and only forgotten lives on",
      { ...replacedWith("aws_s3_bucket", { force_destroy: true }), actions: ["create", "forget"] },
      "kept",
    ],
  ])("%s", (_, resource, ending) => {
    expect(stakeOf(planOf([resource]))?.ending).toBe(ending);
  });

  test.each<[type: string, property: string, old: number, now: number, lost: string | undefined]>([
    ["aws_cloudwatch_log_group", "retention_in_days", 3653, 1, "data older than the new retention period"],
    ["aws_cloudwatch_log_group", "retention_in_days", 0, 7, "data older than the new retention period"],
    ["aws_cloudwatch_log_group", "retention_in_days", 7, 0, undefined],
    ["aws_cloudwatch_log_group", "retention_in_days", 1, 7, undefined],
    ["aws_db_instance", "backup_retention_period", 35, 0, "the automated backups"],
    ["aws_db_instance", "backup_retention_period", 35, 7, "backups older than the new retention period"],
    ["aws_db_instance", "backup_retention_period", 7, 35, undefined],
  ])("an update deletes data, too: %s, %s from %d to %d", (type, property, old, now, lost) => {
    const side = (value: number) => JSON.stringify({ [property]: value });
    const update: Planned = {
      address: `${type}.main`,
      actions: ["update"],
      before: side(old),
      after: side(now),
    };
    expect(stakeOf(planOf([update]))?.lost).toBe(lost);
  });

  test.each([
    ["the disk of a machine stays, and another one does not", true, "deleted"],
    ["the disk of a machine stays, and so does another one", false, "copy"],
  ])("%s", (_, isDeleted, ending) => {
    const disks = [{ delete_on_termination: false }, { delete_on_termination: isDeleted }];
    const settings = { root_block_device: [{ delete_on_termination: false }], ebs_block_device: disks };
    expect(stakeOf(planOf([deletedWith("aws_instance", settings)]))?.ending).toBe(ending);
  });

  test("a new resource that reuses the name prevents recovery", () => {
    const dataset = { dataset_id: "logs", location: "EU", delete_contents_on_destroy: true };
    const old = {
      ...deletedWith("google_bigquery_dataset", dataset),
      address: "google_bigquery_dataset.old",
    };
    const now = {
      address: "google_bigquery_dataset.now",
      actions: ["create"],
      after: JSON.stringify(dataset),
    };
    expect(stakeOf(planOf([old]))?.ending).toBe("recoverable");
    expect(stakeOf(planOf([old, now]))?.ending).toBe("deleted");
  });

  test.each([
    ["an update", { ...deletedWith("aws_s3_bucket", {}), actions: ["update"], after: "{}" }],
    ["a type that holds nothing", deletedWith("aws_route", {})],
    ["a type that is called like something of JavaScript", deletedWith("constructor:__proto__:Bucket", {})],
    ["what is only missed where another one takes its place", deletedWith("aws_lb", {})],
  ])("no data is lost with %s", (_, resource) => {
    expect(stakeOf(planOf([resource]))).toBeNull();
  });

  test("provider settings also apply to resources removed from the configuration", () => {
    const features = [
      { resource_group: [{ prevent_deletion_if_contains_resources: { constant_value: false } }] },
    ];
    const provider_config = { azurerm: { name: "azurerm", expressions: { features } } };
    const configuration = JSON.stringify({ provider_config, root_module: {} });
    const plan = planOf([deletedWith("azurerm_resource_group", {})], { configuration });
    expect(stakeOf(plan)?.ending).toBe("deleted");
  });

  test("the provider's own switches count", () => {
    const type = "azurerm_key_vault";
    const features = [{ key_vault: [{ purge_soft_delete_on_destroy: { constant_value: false } }] }];
    const configuration = JSON.stringify({
      provider_config: { azurerm: { name: "azurerm", expressions: { features } } },
      root_module: {
        resources: [{ address: `${type}.main`, provider_config_key: "azurerm", expressions: {} }],
      },
    });
    const resources = [deletedWith(type, { soft_delete_retention_days: 90 })];
    expect(stakeOf(planOf(resources))?.ending).toBe("deleted");
    expect(stakeOf(planOf(resources, { configuration }))).toMatchObject({ ending: "recoverable", days: 90 });
  });

  test("a secret is redacted", () => {
    const secret = replacedWith("aws_db_instance", { ...DATABASE, final_snapshot_identifier: "hunter2" });
    const change = { ...secret.change, before_sensitive: '{"final_snapshot_identifier": true}' };
    const report = whyreplace.review(planOf([{ ...secret, change }]));
    expect(report.resources[0]?.atStake).toMatchObject({ ending: "copy", snapshot: null });
    expect(JSON.stringify(report) + whyreplace.toMarkdown(report)).not.toMatch(/hunter/);
  });

  test("it is part of the plain data", () => {
    const plan = planOf([deletedWith("aws_s3_bucket", { force_destroy: true })]);
    const plain = JSON.parse(JSON.stringify(whyreplace.review(plan))) as unknown;
    expect(plain).toMatchObject({ resources: [{ atStake: { kind: "bucket", ending: "deleted" } }] });
  });
});

describe("of Pulumi", () => {
  const planned = (type: string, op: "replace" | "delete", inputs: Settings, options: Settings = {}) => {
    const urn = `urn:pulumi:dev::shop::${type}::main`;
    const state = (size: number) => ({ urn, type, custom: true, inputs: { ...inputs, size }, ...options });
    const newState = op === "delete" ? {} : { newState: state(2), replaceReasons: ["size"] };
    return JSON.stringify({ steps: [{ op, urn, oldState: state(1), ...newState }] });
  };
  const database = "aws:rds/instance:Instance";
  const skipped = { skipFinalSnapshot: true };

  test.each<[plan: string, ending: Ending]>([
    [planned(database, "replace", skipped), "deleted"],
    [planned(database, "replace", { skipFinalSnapshot: false, finalSnapshotIdentifier: "last" }), "copy"],
    // The engine reports no refusal, as under `--ignore-protect`.
    [planned(database, "delete", skipped, { protect: true }), "deleted"],
    [planned(database, "replace", skipped, { protect: true }), "deleted"],
    [planned(database, "replace", skipped, { retainOnDelete: true }), "kept"],
    [planned("aws:s3/bucketV2:BucketV2", "delete", { forceDestroy: false }), "refused-not-empty"],
    [planned("azure-native:storage/v20230101:StorageAccount", "delete", {}), "deleted"],
  ])("%s", (plan, ending) => {
    expect(stakeOf(plan)?.ending).toBe(ending);
  });

  test("a retained resource is only removed from state", () => {
    const [resource] = whyreplace.review(
      planned(database, "delete", skipped, { retainOnDelete: true }),
    ).resources;
    expect([resource?.happens?.action, resource?.atStake?.ending]).toEqual(["forget", "kept"]);
  });
});

test.each<[kind: string, action: string, expected: string | undefined]>([
  ["catalogs", "recreate", "all tables and their rows"],
  ["jobs", "delete", undefined],
])("of a bundle: %s", (kind, action, expected) => {
  const entry = { action, changes: { root: { action, old: "a", new: "b", remote: "a" } } };
  const plan = { plan_version: 2, cli_version: "1.0.0", plan: { [`resources.${kind}.main`]: entry } };
  const report = whyreplace.review(JSON.stringify(plan));
  expect(report.resources[0]?.atStake?.lost).toBe(expected);
});

describe("in a plan with more", () => {
  const others = ["a", "b", "c", "d"].map((name) => ({
    ...replacedWith("null_resource", {}),
    address: `null_resource.${name}`,
    before: `{"${name}": 1}`,
    after: `{"${name}": 2}`,
    change: { replace_paths: `[["${name}"]]` },
  }));
  const tables = ["a", "b", "c"].map((name) => ({
    ...replacedWith("aws_dynamodb_table", {}),
    address: `aws_dynamodb_table.${name}`,
  }));

  test("stateful resources come first", () => {
    expect(destructiveOf(...others, deletedWith("aws_s3_bucket", { force_destroy: true }))[0]).toMatchObject({
      name: "aws_s3_bucket.main",
      dataLoss: "yes",
    });
  });

  test("a stateful dependent is marked in its cascade, and gets its own advice", () => {
    const subnet = replacedWith("aws_subnet", {});
    const follower = {
      ...replacedWith("aws_dynamodb_table", {}),
      before: '{"of": "s-1"}',
      after: "{}",
      change: { replace_paths: '[["of"]]', after_unknown: '{"of": true}' },
    };
    const expressions = { of: { references: ["aws_subnet.main.id", "aws_subnet.main"] } };
    const resources = [{ address: follower.address, expressions }];
    const configuration = JSON.stringify({ root_module: { resources } });
    const { sections } = planView(whyreplace.review(planOf([subnet, follower], { configuration })));
    expect(sections[0]?.destructive.items).toMatchObject([
      {
        name: subnet.address,
        cascade: { nodes: [{ name: subnet.address }, { name: follower.address, dataLoss: "yes" }] },
        advice: [{ label: "If unintended" }, { label: "If intended", subject: follower.address }],
      },
    ]);
  });

  test("a rename is only a suggestion if just the values match", () => {
    const settings = '{"class": "db.t3.large", "engine": "postgres15", "size": 100}';
    const [old, made] = [
      { address: "aws_db_instance.old", actions: ["delete"], before: settings },
      { address: "aws_db_instance.made", actions: ["create"], after: settings },
    ];
    expect(destructiveOf(old, made)[0]?.cause).toContain(" was likely renamed to ");
  });

  test("the steps that preserve data appear once for similar resources", () => {
    const many = tables.map((table, index) => ({ ...table, after: `{"size": ${index + 5}}` }));
    const advice = destructiveOf(...many).flatMap((change) => change.advice);
    expect(advice.filter(({ label, repeated }) => label === "If intended" && !repeated)).toHaveLength(1);
  });
});

test.each<[type: string, isStateless: boolean]>([
  ["terraform_data", true],
  ["aws_iam_role", true],
  ["kubernetes_manifest", false],
  ["store_db", false],
])("%s is classified: %s", (type, isStateless) => {
  expect(viewOf(replacedWith(type, {})).summary.alerts.some(({ kind }) => kind === "stateless")).toBe(
    isStateless,
  );
});

describe("consumers of the impact", () => {
  const retention = (days: number): Planned => ({
    address: "aws_cloudwatch_log_group.main",
    actions: ["update"],
    before: '{"retention_in_days": 365}',
    after: `{"retention_in_days": ${days}}`,
  });

  test("the report names an unknown type", () => {
    expect(viewOf(deletedWith("aws_future_store", {})).summary).toMatchObject({
      alerts: [],
      remarks: [expect.arrayContaining([{ code: "aws_future_store" }])],
    });
  });

  test("the report mentions a deferred loss", () => {
    const [resource_change] = JSON.parse(planOf([deletedWith("aws_ebs_volume", {})])).resource_changes;
    const deferred_changes = [{ reason: "deferred_prereq", resource_change }];
    const report = whyreplace.review({ format_version: "1.2", resource_changes: [], deferred_changes });
    expect(report.resources[0]?.impact).toEqual({
      destruction: "deferred",
      dataLoss: "yes",
      unknownType: false,
    });
    expect(planView(report).summary.alerts).toMatchObject([{ kind: "data-loss" }]);
  });

  test("the summary keeps a data loss among many updates", () => {
    const others = Array.from({ length: 100 }, (_, index) => ({
      ...retention(1),
      address: `aws_route.r${index}`,
    }));
    expect(viewOf(...others, retention(1)).summary.dataLoss.yes).toBe(1);
  });

  test("plan comparison lists an update that starts to lose data", () => {
    const review = (days: number) => whyreplace.review(planOf([retention(days)]));
    expect(whyreplace.comparePlans(review(400), review(1)).newChanges).toHaveLength(1);
    expect(whyreplace.comparePlans(review(1), review(1)).newChanges).toHaveLength(0);
  });

  test("a stored report without an impact is not called harmless", () => {
    const stored = JSON.parse(JSON.stringify(whyreplace.review(planOf([deletedWith("aws_route", {})]))));
    delete stored.resources[0].impact;
    expect(whyreplace.toText(stored)).toContain("unknown whether aws_route is stateful");
  });
});

if (EXTERNAL_CORPUS !== undefined) {
  test("third-party plans", () => {
    const texts = ["terraform", "terraform-aws"].flatMap((folder) =>
      readdirSync(externalPath(folder), { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile())
        .map((entry) => readFileSync(join(entry.parentPath, entry.name)).toString("latin1")),
    );
    const stakes = [...new Set(texts)].map((text) => {
      const report = whyreplace.review(Buffer.from(text, "latin1"));
      const found = report.resources.flatMap(({ atStake }) => atStake ?? []);
      report.dispose();
      return found.filter(({ holdsData }) => holdsData !== "no");
    });
    const all = stakes.flat();
    const sure = all.filter(({ holdsData }) => holdsData === "surely");
    const count = (ending: Ending) => sure.filter((stake) => stake.ending === ending).length;
    expect([all.length, stakes.filter((found) => found.length > 0).length, sure.length]).toEqual([
      44, 38, 21,
    ]);
    // Four of them omit the deciding setting: two databases, a bucket and a secret may be deleted with their contents.
    expect([count("deleted"), count("refused-not-empty"), count("recoverable")]).toEqual([16, 5, 0]);
  });
}

test("plan text does not assume another provider's deletion policy", () => {
  const text = `  # aws_secretsmanager_secret_version.a must be replaced
-/+ resource "aws_secretsmanager_secret_version" "a" {
      ~ secret_string = (sensitive value) # forces replacement
        # (2 unchanged attributes hidden)
    }`;
  expect(whyreplace.review(text).resources[0]?.atStake?.ending).toBe("kept");
});

test("a missing backup setting is called the worst case", () => {
  const noteOf = (settings: Settings) => stakeOf(planOf([deletedWith("aws_db_instance", settings)]))?.note;
  expect(noteOf({})).toMatchInlineSnapshot(
    `"This is the worst case: the input does not show all backup and protection settings"`,
  );
  expect(
    noteOf({ ...DATABASE, skip_final_snapshot: true, delete_automated_backups: true }),
  ).toMatchInlineSnapshot(`null`);
});

test("the action `replace` destroys the resource", () => {
  const resource = { ...replacedWith("aws_ebs_volume", { final_snapshot: false }), actions: ["replace"] };
  expect(whyreplace.review(planOf([resource])).resources).toMatchObject([
    { happens: { action: "replace" }, impact: { dataLoss: "yes" } },
  ]);
});
