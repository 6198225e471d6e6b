// The committed provider tables. data/providers/README.md describes their format.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { expandKinds, pulumiKinds } from "../../../scripts/provider-facts/kubernetes.mjs";
import { aliasRows } from "../../../scripts/provider-facts/pulumi.mjs";
import type { AliasRow, DetailedNode, Nodes, TypeRow } from "../../../scripts/provider-facts/table.mjs";
import { expandNode, formatTable } from "../../../scripts/provider-facts/table.mjs";

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

function readTable(name: string) {
  const lines = read(`data/providers/${name}.tsv`).trimEnd().split("\n");
  const cells = lines.map((line) => line.split("\t"));
  return new Map<string, TypeRow | AliasRow>(cells.map(([type = "", json = ""]) => [type, JSON.parse(json)]));
}

const names = Object.keys(JSON.parse(read("data/providers/sources.json")));
const tables = names.map((name) => [name, readTable(name)] as const);
const rows = new Map(tables.flatMap(([, table]) => [...table]));
const documented = [...read("docs/rules.md").matchAll(/<a id="(.+?)">/g)].map(([, keyword]) => keyword);
const keywords = new Set([...documented, "gcp-image", "gcp-relative-link"]);

const attributesOf = (row: TypeRow | AliasRow | undefined) =>
  row && "attributes" in row ? row.attributes : {};

const typeOf = (flags: string) =>
  flags.includes("n") ? "number" : flags.includes("b") ? "boolean" : "string";

function violations(nodes: Nodes, at: string, isForced: boolean): string[] {
  return Object.entries(nodes).flatMap(([name, node]) => {
    const { is, default: value, equal, in: children, ...unknown } = expandNode(node);
    const checks = {
      "unknown field": Object.keys(unknown).length > 0,
      "invalid flags": !/^(!|#?\??)~?u?[rcdx]?s?([LS]1?|M)?[nbyt]?e?$/.test(is),
      "Kubernetes flag in a provider": /[uet]/.test(is) && !at.includes("kubernetes:"),
      "repeated cost": isForced && /[!#?]/.test(is) && !is.includes("u"),
      "nothing to override": !isForced && is.includes("u"),
      // With `?`, only the provider's newest release lets a configuration set it.
      "read-only attribute with a cost": /[!#].*x/.test(is),
      "default that cannot apply": value !== undefined && (/[rcdxLSM]/.test(is) || typeof value === "object"),
      "lenient but not forcing": is.includes("~") && !isForced && !/[!#]/.test(is),
      "block with a scalar type": children !== undefined && /[nbyt]/.test(is),
      "default of another type":
        value !== undefined && !at.startsWith("kubernetes:") && typeof value !== typeOf(is),
      "unknown keyword": equal !== undefined && !keywords.has(equal),
    };
    const failed = Object.entries(checks).filter(([, fails]) => fails);
    return [
      ...failed.map(([problem]) => `${at}.${name}: ${problem}`),
      ...violations(children ?? {}, `${at}.${name}`, is.includes("!") || (isForced && !is.includes("u"))),
    ];
  });
}

describe.each(tables)("%s", (name, table) => {
  test("has one sorted line per type", () => {
    expect(formatTable(table) === read(`data/providers/${name}.tsv`)).toBe(true);
  });

  test("has valid nodes", () => {
    expect([...table].flatMap(([type, row]) => violations(attributesOf(row), type, false))).toEqual([]);
  });

  test("has aliases only to its own types and attributes", () => {
    const broken = [...table].filter(([type, row]) => {
      if (!("as" in row)) return false;
      const attributes = Object.keys(attributesOf(table.get(row.as)));
      const hasRenamed = Object.keys(row.names ?? {}).every((renamed) => attributes.includes(renamed));
      return !/^\w+:\w+:\w+$/.test(type) || attributes.length === 0 || !hasRenamed;
    });
    expect(broken).toEqual([]);
  });
});

test("the Kubernetes API table matches its definitions", () => {
  const expanded = formatTable(expandKinds(JSON.parse(read("data/providers/kubernetes-api.json"))));
  const advice = "run `npm run generate:providers -- WORK_DIR kubernetes-api`";
  expect(expanded === read("data/providers/kubernetes-api.tsv"), advice).toBe(true);
});

test("the table of Pulumi's Kubernetes provider matches its definitions", () => {
  const [api, forcing] = ["kubernetes-api", "pulumi-kubernetes"].map((name) =>
    JSON.parse(read(`data/providers/${name}.json`)),
  );
  const advice = "run `npm run generate:providers -- WORK_DIR pulumi-kubernetes`";
  expect(
    formatTable(pulumiKinds(api, forcing)) === read("data/providers/pulumi-kubernetes.tsv"),
    advice,
  ).toBe(true);
});

test.each<[type: string, path: string, expected: DetailedNode]>([
  ["aws_db_instance", "storage_encrypted", { is: "!b" }],
  ["aws_db_instance", "engine", { is: "!~c" }],
  ["aws_db_instance", "allocated_storage", { is: "cn" }],
  ["aws_db_instance", "instance_class", { is: "r" }],
  ["aws_db_instance", "password", { is: "s" }],
  ["aws_db_instance", "region", { is: "!c" }],
  ["aws_db_instance", "id", { is: "x" }],
  ["aws_fsx_file_cache", "lustre_configuration", { is: "!S" }],
  ["aws_iam_policy", "policy", { is: "r", equal: "iam-policy" }],
  ["aws_security_group", "description", { is: "!", default: "Managed by Terraform" }],
  ["aws_lambda_function", "environment.variables", { is: "M" }],
  ["aws_route53_zone", "name", { is: "!r", equal: "dns-name" }],
  ["azurerm_linux_virtual_machine", "admin_ssh_key.public_key", { is: "~r" }],
  [
    "azurerm_linux_virtual_machine_scale_set",
    "rolling_upgrade_policy.max_batch_instance_percent",
    { is: "rn" },
  ],
  ["azurerm_kubernetes_cluster", "kube_config_raw", { is: "xs" }],
  ["azurerm_resource_group", "location", { is: "!r", equal: "azure-location" }],
  ["google_compute_disk", "image", { is: "!~", equal: "gcp-image" }],
  [
    "google_compute_instance",
    "boot_disk.initialize_params.resource_policies",
    { is: "!cL1", equal: "gcp-relative-link" },
  ],
  ["google_pubsub_subscription", "expiration_policy", { is: "cL1" }],
  ["google_pubsub_topic", "deletion_policy", { is: "", default: "DELETE" }],
  ["helm_release", "atomic", { is: "b", default: false }],
  ["helm_release", "namespace", { is: "!d" }],
  ["helm_release", "version", { is: "d" }],
  ["kubernetes_manifest", "manifest", { is: "?ry" }],
  ["kubernetes:apps:Deployment", "spec.selector", { is: "!r" }],
  ["kubernetes:apps:StatefulSet", "spec.replicas", { is: "u", default: 1 }],
  ["kubernetes:core:Pod", "spec.containers.image", { is: "ut" }],
  ["kubernetes:core:Pod", "spec.containers.ports.protocol", { is: "", default: "TCP" }],
  ["kubernetes:core:Secret", "data", { is: "?sMt" }],
])("%s: %s", (type, path, expected) => {
  const root: DetailedNode = { is: "", in: attributesOf(rows.get(type)) };
  const { in: _, ...node } = path
    .split(".")
    .reduce((at, name) => expandNode(at.in?.[name] ?? "missing"), root);
  expect(node).toEqual(expected);
});

test.each<[string, AliasRow]>([
  ["aws:ec2:Instance", { as: "aws_instance" }],
  ["aws:lambda:Function", { as: "aws_lambda_function", names: { filename: "code", function_name: "name" } }],
  ["aws:lambda:LayerVersion", { as: "aws_lambda_layer_version", names: { filename: "code" } }],
  ["aws:lb:LoadBalancer", { as: "aws_lb" }],
  ["aws:rds:Instance", { as: "aws_db_instance" }],
  ["aws:s3:BucketObjectv2", { as: "aws_s3_object" }],
  ["aws:s3:BucketV2", { as: "aws_s3_bucket" }],
  ["azure:containerservice:KubernetesCluster", { as: "azurerm_kubernetes_cluster" }],
  ["azure:eventhub:EventHubNamespace", { as: "azurerm_eventhub_namespace" }],
  ["azure:eventhub:Namespace", { as: "azurerm_servicebus_namespace" }],
  ["azure:eventhub:NamespaceAuthorizationRule", { as: "azurerm_servicebus_namespace_authorization_rule" }],
  ["gcp:pubsub:Topic", { as: "google_pubsub_topic", names: { terraform_labels: "pulumiLabels" } }],
  ["gcp:sql:DatabaseInstance", { as: "google_sql_database_instance" }],
])("%s is bridged", (type, expected) => {
  expect(rows.get(type)).toEqual(expected);
});

test("the generator rejects a Pulumi class that lacks an attribute", () => {
  const types = new Map([["aws_queue", { attributes: { id: "x", queue_name: "!r", rule: "L" } }]]);
  const bridge = (...properties: string[]) =>
    aliasRows(
      [{ token: "aws:sqs:Queue", module: "sqs", name: "Queue", properties }],
      () => "aws_queue",
      types,
      types,
    );
  expect([...bridge("queueName", "rules")]).toEqual([["aws:sqs:Queue", { as: "aws_queue" }]]);
  expect(() => bridge("name", "rules")).toThrow("aws_queue.queue_name");
});
