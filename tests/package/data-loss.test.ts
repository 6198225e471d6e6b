// What a plan does to data, through the packed package: which ending it has by the settings of the last apply, and how that is told.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Ending, Stake } from "whyreplace";
import { answer, holding } from "../../www/src/report/presenter.js";
import { loadedPackage } from "../support/packed.js";
import { type Planned, planOf, REPLACE } from "../support/plans.js";

const whyreplace = await loadedPackage();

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
const opening = (...resources: Planned[]) =>
  whyreplace.toMarkdown(whyreplace.review(planOf(resources))).split("\n")[0];

const DATABASE = { skip_final_snapshot: false, final_snapshot_identifier: null };

describe("of Terraform", () => {
  test.each<[resource: Planned, ending: Ending, told: string]>([
    [
      replacedWith("aws_db_instance", { ...DATABASE, skip_final_snapshot: true }),
      "deleted",
      "This deletes all data, users and settings. No copy is made.",
    ],
    [
      replacedWith("aws_db_instance", { ...DATABASE, final_snapshot_identifier: "last-1" }),
      "copy",
      "A last snapshot is made: `last-1`.",
    ],
    [
      replacedWith("aws_db_instance", DATABASE),
      "refused",
      "The apply will stop here: the last snapshot has no name.",
    ],
    [
      replacedWith("aws_db_instance", { skip_final_snapshot: true, deletion_protection: true }),
      "refused",
      "The apply will stop here: it is protected.",
    ],
    [
      replacedWith("aws_s3_bucket", { force_destroy: false }),
      "refused-not-empty",
      "The apply will stop here unless it is empty. Emptying it deletes all objects, old versions too.",
    ],
    [
      deletedWith("aws_secretsmanager_secret", { recovery_window_in_days: 7 }),
      "recoverable",
      "It can be brought back for 7 days.",
    ],
    [
      deletedWith("google_kms_crypto_key", { destroy_scheduled_duration: "86400s" }),
      "recoverable",
      "It can be brought back for 1 day; until then nothing can read what was encrypted with it.",
    ],
    [
      deletedWith("aws_cloudwatch_log_group", { skip_destroy: true }),
      "kept",
      "It stays at the service: only the state forgets it.",
    ],
    [replacedWith("aws_lb", {}), "deleted", "This changes its DNS name or address."],
  ])("%o", (resource, ending, told) => {
    expect(stakeOf(planOf([resource]))?.ending).toBe(ending);
    expect(opening(resource)).toContain(`. ${told}`);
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
    ["aws_cloudwatch_log_group", "retention_in_days", 3653, 1, "what is older than the new time"],
    ["aws_cloudwatch_log_group", "retention_in_days", 0, 7, "what is older than the new time"],
    ["aws_cloudwatch_log_group", "retention_in_days", 7, 0, undefined],
    ["aws_cloudwatch_log_group", "retention_in_days", 1, 7, undefined],
    ["aws_db_instance", "backup_retention_period", 35, 0, "the automated backups"],
    ["aws_db_instance", "backup_retention_period", 35, 7, undefined],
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

  test("what takes its name under another address ends the way back, too", () => {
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
  ])("nothing is at stake with %s", (_, resource) => {
    expect(stakeOf(planOf([resource]))).toBeNull();
  });

  test("the provider's switches count for what is no longer in the code, too", () => {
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

  test("a secret is not told", () => {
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
    [planned(database, "delete", skipped, { protect: true }), "refused"],
    // The preview plans it all the same.
    [planned(database, "replace", skipped, { protect: true }), "refused"],
    [planned(database, "replace", skipped, { retainOnDelete: true }), "kept"],
    [planned("aws:s3/bucketV2:BucketV2", "delete", { forceDestroy: false }), "refused-not-empty"],
    [planned("azure-native:storage/v20230101:StorageAccount", "delete", {}), "deleted"],
  ])("%s", (plan, ending) => {
    expect(stakeOf(plan)?.ending).toBe(ending);
  });

  test("what is retained is only forgotten", () => {
    const [resource] = whyreplace.review(
      planned(database, "delete", skipped, { retainOnDelete: true }),
    ).resources;
    expect([resource?.happens?.action, resource?.atStake]).toEqual(["forget", null]);
  });
});

test.each<[kind: string, action: string, expected: string | undefined]>([
  ["catalogs", "recreate", "all rows"],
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

  test("what holds data comes first, and the rest is counted", () => {
    expect(opening(...others, deletedWith("aws_s3_bucket", { force_destroy: true }))).toBe(
      "`aws_s3_bucket.main` will be destroyed, and the plan does not say why. This deletes all objects, old versions too. No copy is made. 4 others will be destroyed and created again.",
    );
  });

  test("what holds data is named, and not only what it follows", () => {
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
    const text = whyreplace.toMarkdown(whyreplace.review(planOf([subnet, follower], { configuration })));
    expect(text).toMatch(
      /^`aws_dynamodb_table\.main` .* `of` comes from `aws_subnet\.main`\. This deletes all rows\./,
    );
  });

  test("that a new object is the former one is a question where only their values are alike", () => {
    const settings = '{"class": "db.t3.large", "engine": "postgres15", "size": 100}';
    const [old, made] = [
      { address: "aws_db_instance.old", actions: ["delete"], before: settings },
      { address: "aws_db_instance.made", actions: ["create"], after: settings },
    ];
    expect(opening(old, made)).toMatch(
      /because it looks renamed to .* This is avoidable if it was renamed\./,
    );
  });

  test("the safe order is told in steps for few, and once for many", () => {
    const markdown = (resources: Planned[]) => whyreplace.toMarkdown(whyreplace.review(planOf(resources)));
    expect(markdown([replacedWith("aws_dynamodb_table", {})])).toContain(
      "  - To replace without losing data: Export the table, or copy it under another name. ",
    );
    const many = tables.map((table, index) => ({ ...table, after: `{"size": ${index + 5}}` }));
    expect(markdown(many).match(/To replace without losing data/g)).toHaveLength(1);
  });
});

test.each<[type: string, told: boolean]>([
  ["terraform_data", true],
  ["aws_iam_role", true],
  ["kubernetes_manifest", false],
  ["store_db", false],
])("what %s holds is known: %s", (type, isTold) => {
  const told = "Nothing of this is known to hold data.";
  expect(opening(replacedWith(type, {}))?.includes(told)).toBe(isTold);
});

describe("consumers of the impact", () => {
  const retention = (days: number): Planned => ({
    address: "aws_cloudwatch_log_group.main",
    actions: ["update"],
    before: '{"retention_in_days": 365}',
    after: `{"retention_in_days": ${days}}`,
  });

  test("the report names an unknown type", () => {
    expect(opening(deletedWith("aws_future_store", {}))).toContain(
      "unknown whether `aws_future_store` holds data",
    );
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
    expect(whyreplace.toText(report)).toContain("1 with deferred data loss");
  });

  test("the page headline keeps a data loss among many updates", () => {
    const others = Array.from({ length: 100 }, (_, index) => ({
      ...retention(1),
      address: `aws_route.r${index}`,
    }));
    const shape = { resource: null, shown: 1, open: [] };
    const { plan } = answer(holding(whyreplace.review(planOf([...others, retention(1)])), shape), shape, []);
    expect(plan?.opening[0]).toContain("aws_cloudwatch_log_group.main");
    expect(plan?.items.filter(({ isLost }) => isLost)).toHaveLength(1);
  });

  test("plan comparison lists an update that starts to lose data", () => {
    const review = (days: number) => whyreplace.review(planOf([retention(days)]));
    expect(whyreplace.comparePlans(review(400), review(1)).newChanges).toHaveLength(1);
    expect(whyreplace.comparePlans(review(1), review(1)).newChanges).toHaveLength(0);
  });

  test("a stored report without an impact is not called harmless", () => {
    const stored = JSON.parse(JSON.stringify(whyreplace.review(planOf([deletedWith("aws_route", {})]))));
    delete stored.resources[0].impact;
    expect(whyreplace.toText(stored)).toContain("unknown whether `aws_route` holds data");
  });
});

const corpus = join(import.meta.dirname, "..", "..", "..", "shared", "corpus");
const isThere = existsSync(corpus);
if (!isThere) console.log("skipped: the folder with plans of others is not beside the project");

test.skipIf(!isThere)("plans of others", () => {
  const texts = ["terraform", "terraform-aws"].flatMap((folder) =>
    readdirSync(join(corpus, folder), { recursive: true, withFileTypes: true })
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
  expect([all.length, stakes.filter((found) => found.length > 0).length, sure.length]).toEqual([39, 34, 19]);
  // In four of them the setting that decides is left out: two databases, a bucket and a secret may be deleted with all that they hold.
  expect([count("deleted"), count("refused-not-empty"), count("recoverable")]).toEqual([14, 5, 0]);
});
