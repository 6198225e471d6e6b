// The limits of provider knowledge. Each entry's own example runs in tests/core/knowledge.rs.

import { expect, test } from "vitest";
import { compare, review } from "whyreplace";

type Case = [type: string, attribute: string, old: unknown, next: unknown, unchanged?: object];

const assess = (...[type, attribute, old, next, unchanged]: Case) =>
  compare({ ...unchanged, [attribute]: old }, { ...unchanged, [attribute]: next }, { type }).reallyChanges;

const json = JSON.stringify;
const UUID = "0a1b2c3d-1111-4222-8333-444455556666";
const ROLE = `/providers/Microsoft.Authorization/roleDefinitions/${UUID}`;
const columns = (...names: string[]) => json(names.map((name) => ({ name, type: "STRING" })));
const limits = (cpu: string) => ({ resources: { limits: { cpu } } });
const configMap = (cpu: string) => `data:\n  app: '${json(limits(cpu))}'\n`;

test.each<Case>([
  [
    "google_bigquery_table",
    "schema",
    columns("a", "b"),
    columns("b", "a"),
    { external_data_configuration: [{ source_format: "CSV" }] },
  ],
  [
    "gcp:bigquery/table:Table",
    "schema",
    columns("a", "b"),
    columns("b", "a"),
    { externalDataConfiguration: { autodetect: true } },
  ],
  ["aws_route53_record", "records", [UUID], [UUID.toUpperCase()], { type: "TXT" }],
  ["aws_route53_record", "records", [UUID], [UUID.toUpperCase()]],
  ["aws_route53_record", "name", "a\\056b.example.com", "a.b.example.com"],
  ["google_dns_record_set", "rrdatas", ["60s"], ["1m"], { type: "TXT" }],
  ["kubernetes_config_map", "data", { app: json(limits("1")) }, { app: json(limits("1000m")) }],
  ["kubernetes_manifest", "manifest", { spec: json(limits("1")) }, { spec: json(limits("1000m")) }],
  ["kubectl_manifest", "yaml_body", configMap("1"), configMap("1000m")],
  ["google_pubsub_subscription", "topic", "projects/other/topics/a", "a", { project: "own" }],
  [
    "google_compute_instance",
    "network_interface",
    [{ subnetwork: "projects/host/regions/r/subnetworks/a" }],
    [{ subnetwork: "a" }],
    { project: "own" },
  ],
])("%s %s is not cleared", (...args) => {
  expect(["yes", "unknown"]).toContain(assess(...args));
});

test.each<Case>([
  ["aws_rds_cluster", "availability_zones", ["a", "b", "c"], ["a", "d"]],
  ["vault_mount", "type", "kv", "kv-v2", { options: { version: "1" } }],
  ["snowflake_table", "column", [{ type: "VARCHAR(10)" }], [{ type: "VARCHAR" }]],
  [
    "azurerm_role_assignment",
    "role_definition_id",
    `/subscriptions/${UUID}${ROLE}`,
    ROLE.replace("0a", "0b"),
  ],
  ["acme_vm", "script", "#!/bin/sh\nls\n", "#!/bin/sh\r\nls\r\n"],
  ["acme_vm", "script", "#!/bin/sh\nls\n", "\n#!/bin/sh\nls\n"],
  ["acme_view", "query", "SELECT 1", "SELECT 1; SELECT 2"],
  ["acme_monitor", "body", json({ id: "a", limit: 1 }), json({ limit: 2 })],
])("%s %s really changes", (...args) => {
  expect(assess(...args)).toBe("yes");
});

test.each<Case>([
  ["acme_view", "query", "SELECT 1", "SELECT 1;"],
  ["acme_monitor", "start", "2024-02-05T08:15:10Z", "now"],
  ["acme_monitor", "body", json({ id: "a", limit: 1 }), json({ limit: 1 })],
  ["acme_monitor", "body", json({ note: "a" }), json({ note: " a" })],
  ["aws_route53_record", "name", "www.example.com", "www"],
])("%s %s is undecided", (...args) => {
  expect(assess(...args)).toBe("unknown");
});

test.each<Case>([
  [
    "google_bigquery_table",
    "schema",
    columns("a", "b"),
    columns("b", "a"),
    { external_data_configuration: [] },
  ],
  ["kubernetes_manifest", "manifest", { spec: limits("1") }, { spec: limits("1000m") }],
  ["google_pubsub_subscription", "topic", "projects/own/topics/a", "a", { project: "own" }],
  ["azurerm_role_assignment", "role_definition_id", `/subscriptions/${UUID}${ROLE}`, ROLE],
  ["aws:rds/instance:Instance", "identifier", "main", "Main"],
])("%s %s is likely equivalent", (...args) => {
  expect(assess(...args)).toBe("probably-not");
});

test("plan text cannot rule out an external table", () => {
  const { resources } = review(`
  # google_bigquery_table.a will be updated in-place
  ~ resource "google_bigquery_table" "a" {
      ~ schema = ${json(columns("a", "b"))} -> ${json(columns("b", "a"))}

        # (1 unchanged block hidden)
    }

Plan: 0 to add, 1 to change, 0 to destroy.`);
  expect(resources).toMatchObject([{ reallyChanges: "unknown" }]);
});

test("differences inside a likely equivalent document share its evidence", () => {
  const pattern = (...source: string[]) => ({ event_pattern: json({ source }) });
  const report = compare(pattern("a", "b"), pattern("b", "a"), { type: "aws_cloudwatch_event_rule" });
  const expected = { reallyChanges: "probably-not", evidence: report.findings[0]?.evidence };
  expect(report.findings.flatMap((finding) => report.detail(finding.id)?.inner)).toMatchObject([
    expected,
    expected,
  ]);
});
