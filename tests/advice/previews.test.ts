import { review } from "whyreplace";
import { block, row } from "../support/pulumi-text.js";
import { testRules } from "../support/rule-cases.js";

const CHECK = "gcp:monitoring/uptimeCheckConfig:UptimeCheckConfig";
const DYNAMIC = "pulumi-python:dynamic:Resource";
const CLUSTER = "azure-native:containerservice:ManagedCluster";

const labels = (added: string) =>
  block(
    "replace",
    CHECK,
    "web",
    "~ labels: {",
    `    + projectId : "${added}"`,
    '    - project_id: "shop"',
    "}",
  );

testRules({
  "previews::respelled": {
    situation: "Respelled",
    source: "Rebuilt from https://github.com/pulumi/pulumi-gcp/issues/946",
    right: () =>
      review(
        `"detailedDiff": ${JSON.stringify({
          "monitoredResource.labels.projectId": { kind: "add-replace" },
          "monitoredResource.labels.project_id": { kind: "delete-replace" },
        })}`,
      ),
    nearMiss: () => review(labels("billing")),
  },
  "previews::provider_code": {
    situation: "ProviderCode",
    source: "Rebuilt from https://github.com/pulumi/pulumi/issues/12401",
    right: () => review(row("update", DYNAMIC, "queue", "~__provider")),
    nearMiss: () => review(row("update", DYNAMIC, "queue", "~__provider,size")),
  },
  "previews::rival_causes": {
    situation: "ValuelessCause",
    source: "Made for this test",
    right: () =>
      review(block("replace", "acme:index/hook:Hook", "main", "~ size: 1 => 2", '~ zone: "a" => "b"')),
    nearMiss: () => review(block("replace", "acme:index/hook:Hook", "main", "~ size: 1 => 2")),
  },
  "previews::valueless_update": {
    situation: "ValuelessUpdate",
    source: "Rebuilt from https://github.com/checkly/pulumi-checkly/issues/4",
    right: () => review(row("update", "checkly:index:Check", "api", "~degradedResponseTime,maxResponseTime")),
    nearMiss: () => review(block("update", "checkly:index/check:Check", "api", "~ maxResponseTime: 1 => 2")),
  },
  "previews::valueless_cause": {
    situation: "ValuelessCause",
    source:
      "Rebuilt from the recorded output of a `replaceWith` test in pulumi/pulumi, pkg/engine/lifecycletest",
    right: () => review(row("replace", "acme:index:Disk", "data")),
    nearMiss: () => review(block("replace", "acme:index:Disk", "data", '~ zone: "a" => "b"')),
  },
  "previews::valueless_changes": {
    situation: "ValuelessChanges",
    source: "Rebuilt from https://github.com/pulumi/pulumi/issues/8185",
    right: () => review(row("replace", CLUSTER, "main", "~aadProfile")),
    nearMiss: () =>
      review(
        block("replace", CLUSTER, "main", "~ aadProfile: {", "    ~ enableAzureRBAC: false => true", "}"),
      ),
  },
});
