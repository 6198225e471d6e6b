// The steps that preserve data during an intended replacement.

import { expect, test } from "vitest";
import { review, toMarkdown, toText } from "whyreplace";

function replacement(type: string, settings: object, forcing = "name") {
  const change = {
    actions: ["delete", "create"],
    before: { ...settings, [forcing]: "a" },
    after: { ...settings, [forcing]: "b" },
    replace_paths: [[forcing]],
  };
  const resource = { address: `${type}.main`, mode: "managed", type, name: "main", change };
  return review(JSON.stringify({ format_version: "1.2", resource_changes: [resource] }));
}

const migration = (plan: ReturnType<typeof review>) =>
  plan.resources[0]?.fixes.find(({ kind }) => kind === "migrate");

const OPTIONAL = [/final snapshot/, /deletion protection/, /new key/];

test.each([
  [
    "aws_db_instance",
    { skip_final_snapshot: true, deletion_protection: true },
    "kms_key_id",
    [true, true, true],
  ],
  [
    "aws_db_instance",
    { skip_final_snapshot: true, deletion_protection: false },
    "name",
    [true, false, false],
  ],
  [
    "aws_db_instance",
    { skip_final_snapshot: false, final_snapshot_identifier: "last" },
    "name",
    [false, false, false],
  ],
  ["azurerm_postgresql_flexible_server", {}, "name", [false, false, false]],
  [
    "google_sql_database_instance",
    { deletion_protection: true },
    "encryption_key_name",
    [false, true, false],
  ],
  ["aws_dynamodb_table", { deletion_protection_enabled: true }, "name", [false, true, false]],
])("%s with %j, replaced for %s, gets only the steps that apply", (type, settings, forcing, expected) => {
  const { steps = [], text = "" } = migration(replacement(type, settings, forcing)) ?? {};
  expect(OPTIONAL.map((pattern) => steps.some((step) => pattern.test(step)))).toEqual(expected);
  expect(steps.at(-1)).toMatch(/^Destroy/);
  expect(text.endsWith(steps.join(" "))).toBe(true);
});

test.each([
  ["aws_ebs_volume", "hcloud_volume kubernetes_persistent_volume_claim_v1", /snapshot/],
  [
    "aws_opensearch_domain",
    "azurerm_search_service aws_cloudsearch_domain aws_opensearchserverless_collection",
    /snapshot/,
  ],
  ["azurerm_mssql_database", "aws_qldb_ledger azurerm_digital_twins_instance", /backup|row counts/],
  [
    "aws_cognito_user_pool",
    "aws_directory_service_directory okta_user azurerm_iothub keycloak_realm",
    /pool/,
  ],
  ["aws_sqs_queue", "aws_kinesis_stream kafka_topic google_pubsub_subscription", /queue/],
  ["aws_kms_key", "vault_ssh_secret_backend_ca", /encrypt/],
  ["aws_route53_zone", "azurerm_private_dns_zone", /name servers/],
])("steps for %s are not given to %s", (type, others, pattern) => {
  const steps = (name: string) => migration(replacement(name, {}))?.steps?.join(" ");
  expect(steps(type)).toMatch(pattern);
  for (const other of others.split(" ")) expect(steps(other), other).not.toMatch(pattern);
});

test("the terminal and Markdown number the steps, also from a stored report", () => {
  const plan = replacement("aws_db_instance", { skip_final_snapshot: true }, "kms_key_id");
  const numbered = migration(plan)?.steps?.map((step, index) => `${index + 1}. ${step}`);
  expect(numbered).toMatchSnapshot();
  for (const output of [toText(plan), toMarkdown(plan), toText(JSON.parse(JSON.stringify(plan)))])
    expect(output.match(/(?<=^ *)\d\. .*/gm)).toEqual(numbered);
});
