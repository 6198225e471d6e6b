// The rules for a replacement that the user may want.

import { expect, test } from "vitest";
import { review } from "whyreplace";
import { configurationEdit } from "../support/pulumi-preview.js";
import { urn } from "../support/pulumi-text.js";
import { testRules } from "../support/rule-cases.js";
import { aws, plan, printed, synthesized, text } from "../support/rule-inputs.js";

const replaced = (type: string, name: string, old: unknown, now: unknown) =>
  plan({ type, before: { [name]: old }, after: { [name]: now }, forces: [name] });

/** A secret is rotated, and the replacement is created first. */
const rotated = (id: string) => () => {
  const type = "databricks:index/secret:Secret";
  const inputs = { scope: "jobs", key: "api", stringValue: "[secret]" };
  const state = { urn: urn(type, "main"), type, custom: true, inputs };
  const step = {
    op: "replace",
    urn: state.urn,
    oldState: { ...state, id },
    newState: state,
    replaceReasons: ["stringValue"],
  };
  return review({ steps: [step] });
};

testRules({
  "intended::no_longer_forced": {
    situation: "NoLongerForced",
    source: "https://github.com/hashicorp/terraform-provider-aws/releases/tag/v6.6.0",
    right: replaced("aws_cognito_user_pool", "name", "users", "members"),
    nearMiss: plan({
      type: "aws_cognito_user_pool",
      before: { name: "users", alias_attributes: ["email"] },
      after: { name: "members", alias_attributes: ["phone_number"] },
      change: { actions: ["delete", "create"], replace_paths: [["name"], ["alias_attributes"]] },
    }),
  },
  "intended::updatable_outside": {
    situation: "UpdatableOutside",
    source: "https://github.com/hashicorp/terraform-provider-aws/issues/35596",
    right: replaced("aws_rds_cluster_instance", "identifier", "reader", "replica"),
    nearMiss: replaced("aws_rds_cluster_instance", "cluster_identifier", "orders", "sales"),
  },
  "intended::named_configuration": {
    situation: "NamedConfiguration",
    source: "a preview of Pulumi 3.260.0 with its Kubernetes provider 4.32",
    right: () => configurationEdit({ kind: "Secret" }),
    nearMiss: () => configurationEdit({ values: { immutable: true } }),
  },
  "intended::same_name": {
    situation: "SameName",
    source: "https://github.com/pulumi/pulumi-databricks/issues/642",
    right: rotated("jobs|||api"),
    nearMiss: rotated("0f3c9a"),
  },
  "intended::holds_data": {
    situation: "HoldsData",
    ...aws("a-bucket-renamed"),
    nearMiss: aws("a-role-renamed").right,
  },
  "intended::unmarked_cause": {
    situation: "UnmarkedCause",
    ...printed("concise--tofu1.11.5"),
    nearMiss: text("replace", ['~ name = "a" -> "b" # forces replacement']),
  },
  "intended::unprotected": {
    situation: "Unprotected",
    ...aws("a-bucket-renamed"),
    nearMiss: aws("b-lambda-memory").right,
  },
  "pins::new_logical_ids": {
    situation: "NewLogicalIds",
    ...synthesized("rename-table"),
    nearMiss: synthesized("dynamodb-sort-key").right,
  },
});

test.each([
  ["only its data forces the replacement", {}, true],
  ["no dependent is deleted", { isUsed: false }, false],
  ["another key forces it too", { forces: ["data.mode", "metadata.namespace"] }, false],
  [
    "Pulumi names it",
    { values: { metadata: { name: "main-3fd9c1c0", annotations: { "pulumi.com/autonamed": "true" } } } },
    false,
  ],
])("the advice on a named ConfigMap, if %s", (_, edit, isGiven) => {
  expect(configurationEdit(edit).resources[0]?.fixes.some(({ kind }) => kind === "in-place")).toBe(isGiven);
});
