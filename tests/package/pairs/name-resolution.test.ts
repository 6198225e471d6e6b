// Look-alikes whose meaning depends on where a name resolves or on what parses the value. The cases are model-labelled.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { planOf, updated } from "../../support/plans.js";

const isCleared = (plan: string) =>
  ["no", "probably-not"].includes(review(plan).resources[0]?.reallyChanges ?? "no");

/** Checks the change of one attribute in both directions. */
function clears(type: string, key: string, values: [unknown, unknown], others: object = {}): boolean[] {
  const [one, other] = values.map((value) => JSON.stringify({ ...others, [key]: value })) as [string, string];
  return [updated(`${type}.a`, one, other), updated(`${type}.a`, other, one)].map((change) =>
    isCleared(planOf([change])),
  );
}

const HOME = { project: "shop", zone: "us-east1-b" };

test.each<[type: string, key: string, link: string, short: string, own: object, cleared: boolean]>([
  ["compute_attached_disk", "disk", "projects/shop/zones/us-east1-b/disks/a", "a", HOME, true],
  ["compute_attached_disk", "disk", "projects/shop/zones/us-east1-c/disks/a", "a", HOME, false],
  ["compute_attached_disk", "disk", "projects/shop/regions/us-east1/disks/a", "a", HOME, false],
  ["compute_attached_disk", "disk", "zones/us-east1-c/disks/a", "a", HOME, false],
  [
    "compute_attached_disk",
    "disk",
    "projects/shop/zones/us-east1-b/disks/a",
    "a",
    { project: "shop" },
    false,
  ],
  ["container_cluster", "subnetwork", "projects/shop/regions/us-east1/subnetworks/a", "a", HOME, true],
  ["container_cluster", "subnetwork", "projects/shop/regions/us-west1/subnetworks/a", "a", HOME, false],
  ["compute_url_map", "default_service", "projects/shop/global/backendServices/a", "a", HOME, true],
  ["compute_url_map", "default_service", "projects/shop/global/backendBuckets/a", "a", HOME, false],
  ["compute_firewall", "network", "projects/shop/global/networks/a", "global/networks/a", HOME, true],
  ["compute_firewall", "network", "projects/hub/global/networks/a", "global/networks/a", HOME, false],
  ["pubsub_subscription", "topic", "projects/shop/topics/a", "a", {}, false],
  [
    "pubsub_subscription",
    "topic",
    "projects/shop/topics/a",
    "a",
    { id: "projects/shop/subscriptions/b" },
    true,
  ],
  [
    "pubsub_subscription",
    "topic",
    "projects/hub/topics/a",
    "a",
    { id: "projects/shop/subscriptions/b" },
    false,
  ],
])("google_%s: %s %s and %s in %j", (type, key, link, short, own, cleared) => {
  expect(clears(`google_${type}`, key, [link, short], own)).toEqual([cleared, cleared]);
});

const ECS = "arn:aws:ecs:eu-west-1:111122223333";
const KEY = "1234abcd-12ab-34cd-56ef-1234567890ab";

test.each([
  [
    "google_pubsub_subscription",
    "projects/shop/subscriptions/b",
    "topic",
    "projects/shop/topics/a",
    "a",
    true,
  ],
  [
    "google_pubsub_subscription",
    "projects/shop/subscriptions/b",
    "topic",
    "projects/hub/topics/a",
    "a",
    false,
  ],
  ["google_pubsub_subscription", "b", "topic", "projects/shop/topics/a", "a", false],
  ["aws_ecs_service", `${ECS}:service/a/b`, "cluster", `${ECS}:cluster/a`, "a", true],
  ["aws_ecs_service", "b", "cluster", `${ECS}:cluster/a`, "a", false],
  ["aws_ebs_volume", "b", "kms_key_id", `arn:aws:kms:eu-west-1:111122223333:key/${KEY}`, KEY, true],
])("in plan text, %s with the ID %s: %s %s to %s", (type, id, key, old, now, cleared) => {
  const text = `  # ${type}.a will be updated in-place
  ~ resource "${type}" "a" {
        id = "${id}"
      ~ ${key} = "${old}" -> "${now}"
        # (9 unchanged attributes hidden)
    }

Plan: 0 to add, 1 to change, 0 to destroy.
`;
  expect(isCleared(text)).toBe(cleared);
});

test.each([
  ["azurerm_role_assignment", "principal_id", true],
  ["azuread_group_member", "member_object_id", true],
  ["azurerm_storage_table_entity", "row_key", false],
  ["google_firestore_document", "document_id", false],
  ["aws_iot_thing", "client_id", false],
])("the case of a UUID in %s.%s", (type, key, cleared) => {
  expect(clears(type, key, [KEY, KEY.toUpperCase()])).toEqual([cleared, cleared]);
});

const GROUP = `/subscriptions/${KEY}/resourceGroups/Prod`;

test.each<[type: string, key: string, one: unknown, other: unknown, cleared: boolean]>([
  ["azurerm_resource_group", "tags", { tenant_id: KEY }, { tenant_id: KEY.toUpperCase() }, false],
  ["google_firestore_document", "document_id", "2030-01-01T00:00:00Z", "2030-01-01T01:00:00+01:00", false],
  ["acme_filter", "subject_ends_with", GROUP, GROUP.toLowerCase(), false],
  ["acme_lock", "scope", GROUP, GROUP.toLowerCase(), true],
  ["acme_query", "pipeline", '[{"$sort":{"a":1,"b":1}}]', '[{"$sort":{"b":1,"a":1}}]', false],
  ["acme_query", "pipeline", '{"$sort":{"a":1,"b":1},"n":1}', '{"n": 1, "$sort": {"a": 1, "b": 1}}', true],
  ["acme_query", "filter", '{"at":{"$eq":{"x":2,"y":3}}}', '{"at":{"$eq":{"y":3,"x":2}}}', false],
  ["acme_query", "body", '{"sort":[{"a":"asc","b":"desc"}]}', '{"sort":[{"b":"desc","a":"asc"}]}', false],
  ["acme_index", "keys", '{"a":1,"b":-1}', '{"b":-1,"a":1}', false],
  ["acme_index", "spec", '{"key":{"a":1,"b":"text"}}', '{"key":{"b":"text","a":1}}', false],
  ["acme_task", "input", '{"Key":{"pk":"a","sk":"b"}}', '{"Key":{"sk":"b","pk":"a"}}', true],
  ["local_file", "content", '{"a":1,"b":2}', '{"b":2,"a":1}', false],
  ["azurerm_storage_blob", "source_content", '{"a":1}', '{"a": 1}', false],
  ["aws_ssm_document", "content", '{"a":1,"b":2}', '{"b":2,"a":1}', true],
  ["aws_kms_ciphertext", "plaintext", '{"a":1,"b":2}', '{"b":2,"a":1}', false],
  ["acme_hook", "signed_payload", '{"a":1,"b":2}', '{"b":2,"a":1}', false],
  ["aws_iam_openid_connect_provider", "url", "id.example.net", "https://id.example.net", true],
  ["aws_iam_openid_connect_provider", "url", "id.example.net", "https://id.example.net/", false],
  ["aws_lambda_function", "environment", [], [{ variables: {} }], true],
  ["aws_lambda_function", "environment", [], [{ variables: { DEBUG: "" } }], false],
])("%s.%s: %j and %j", (type, key, one, other, cleared) => {
  expect(clears(type, key, [one, other])).toEqual([cleared, cleared]);
});
