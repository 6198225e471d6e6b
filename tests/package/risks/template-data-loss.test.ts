// The catalog uses Terraform's names. These updates use CloudFormation's spellings of the same settings.

import { expect, test } from "vitest";
import { reviewTemplates } from "whyreplace";
import { schemas } from "#package/generated/cloudformation-schemas.js";

const template = (type: string, Properties: object) => ({
  Resources: { It: { Type: `AWS::${type}`, Properties } },
});
const recovery = (settings: object) => ({ PointInTimeRecoverySpecification: settings });
const instances = (...Regions: string[]) => ({ StackInstancesGroup: [{ Regions }] });
const expiration = (ExpirationInDays: number) => ({
  LifecycleConfiguration: { Rules: [{ ExpirationInDays }] },
});

test.each<[type: string, more: object, less: object, loss: string]>([
  ["DynamoDB::Table", recovery({ PointInTimeRecoveryEnabled: true }), {}, "yes"],
  ["DynamoDB::Table", recovery({}), recovery({ RecoveryPeriodInDays: 7 }), "possible"],
  ["Cassandra::Table", { PointInTimeRecoveryEnabled: true }, { PointInTimeRecoveryEnabled: false }, "yes"],
  ["Redshift::Cluster", {}, { AutomatedSnapshotRetentionPeriod: 0 }, "yes"],
  ["RDS::DBCluster", { BackupRetentionPeriod: 35 }, {}, "possible"],
  ["ElastiCache::ReplicationGroup", { SnapshotRetentionLimit: 5 }, {}, "yes"],
  [
    "EFS::FileSystem",
    { BackupPolicy: { Status: "ENABLED" } },
    { BackupPolicy: { Status: "DISABLED" } },
    "yes",
  ],
  ["KinesisVideo::Stream", { DataRetentionInHours: 48 }, { DataRetentionInHours: 1 }, "yes"],
  ["S3::Bucket", expiration(365), expiration(30), "yes"],
  ["CloudFormation::StackSet", instances("eu-west-1", "us-east-1"), instances("us-east-1"), "yes"],
])("%s from %j to %j", (type, more, less, loss) => {
  const lossOf = (old: object, now: object) =>
    reviewTemplates(template(type, old), template(type, now), { schemas }).resources[0]?.impact.dataLoss;
  expect([lossOf(more, less), lossOf(less, more)]).toEqual([loss, "no"]);
});

test.each(["CloudFormation::StackSet", "OpenSearchService::Domain", "Elasticsearch::Domain"])(
  "deleting an %s loses data",
  (type) => {
    const { resources } = reviewTemplates(template(type, {}), { Resources: {} }, { schemas });
    expect(resources[0]?.impact.dataLoss).toBe("yes");
  },
);
