// The rules for differences that no configured value removes.

import { block } from "../support/pulumi-text.js";
import { testRules } from "../support/rule-cases.js";
import { aws, plan, preview, text } from "../support/rule-inputs.js";
import { constant, drifted } from "../support/scenario.js";

const MOVED = [
  '- on_table = "orders" -> null # forces replacement',
  '+ on_view = "orders" # forces replacement',
];
const UNKNOWN_GROUPS = {
  type: "aws_elasticache_replication_group",
  before: { security_group_names: null },
  after: {},
  forces: ["security_group_names"],
  change: { after_unknown: { security_group_names: true } },
};
const KEY_TYPE = {
  type: "vault_ssh_secret_backend_ca",
  before: { key_type: null },
  after: { key_type: "ssh-rsa" },
  forces: ["key_type"],
};
const STACK_TYPE = '+ stack_type = "IPV4_ONLY" # forces replacement';
const RECORD = "azure-native:network:RecordSet";

testRules({
  "provider_faults::moved_value": {
    situation: "MovedValue",
    source: "https://github.com/snowflakedb/terraform-provider-snowflake/issues/1738",
    right: text("replace", MOVED, "snowflake_stream"),
    nearMiss: text("replace", [
      '- name = "orders" -> null # forces replacement',
      '+ name_prefix = "orders" # forces replacement',
    ]),
    condition: /If you did not move it/,
  },
  "provider_faults::becomes_unknown": {
    situation: "BecomesUnknown",
    source: "https://github.com/hashicorp/terraform-provider-aws/issues/31435",
    right: plan({ ...UNKNOWN_GROUPS, expressions: { description: constant("a") } }),
    nearMiss: plan({
      ...UNKNOWN_GROUPS,
      expressions: { security_group_names: { references: ["var.groups"] } },
    }),
  },
  "provider_faults::provider_setting": {
    situation: "ProviderSetting",
    ...aws("b-default-tags"),
    nearMiss: plan({
      type: "aws_sqs_queue",
      before: { tags: { a: "1" }, tags_all: { a: "1" } },
      after: { tags: { a: "2" }, tags_all: { a: "2" } },
    }),
  },
  "provider_faults::new_default": {
    situation: "NewDefault",
    source: "https://github.com/hashicorp/terraform-provider-vault/issues/2281",
    right: plan({ ...KEY_TYPE, expressions: { backend: constant("ssh") } }),
    nearMiss: plan({ ...KEY_TYPE, expressions: { key_type: constant("ssh-rsa") } }),
  },
  "provider_faults::probable_default": {
    situation: "ProbableDefault",
    source: "https://github.com/terraform-google-modules/terraform-google-vpn/issues/99",
    right: text("replace", [STACK_TYPE], "google_compute_ha_vpn_gateway"),
    nearMiss: text("replace", ['+ description = "Added by hand" # forces replacement']),
    condition: /If you did not just add it/,
  },
  "provider_faults::reads_empty": {
    situation: "ReadsEmpty",
    source: "https://github.com/snowflakedb/terraform-provider-snowflake/issues/226",
    right: plan({ type: "snowflake_view", ...drifted({ comment: "Orders" }, { comment: "" }) }),
    nearMiss: plan({ type: "snowflake_view", before: { comment: "" }, after: { comment: "Orders" } }),
  },
  "provider_faults::zero_block": {
    situation: "ZeroBlock",
    source: "Made for this test",
    right: text("update", ["+ schedule {", "+ paused = false", "}"]),
    nearMiss: text("update", ["+ schedule {", "+ paused = false", "# (2 unchanged attributes hidden)", "}"]),
  },
  "provider_faults::equal_values": {
    situation: "EqualInputs",
    source: "https://github.com/pulumi/pulumi-azure-native/issues/3311",
    right: preview(block("update", RECORD, "main", "~ ttl: 300 => 300")),
    nearMiss: preview(block("update", RECORD, "main", "~ ttl: 300 => 600")),
  },
});
