// Advice on credentials and security settings explains a change, and never undoes or hides it.

import { describe, expect, test } from "vitest";
import { compare, type Plan, review } from "whyreplace";
import { readPlan } from "../support/corpus.js";
import { planText } from "../support/plan-text.js";
import { testRules } from "../support/rule-cases.js";

type Values = Record<string, unknown>;

interface Scenario {
  /** The attributes that force replacement. */
  forces?: string[];
  unknown?: string[];
  sensitive?: string[];
  /** The state before the refresh. */
  stored?: Values;
  expressions?: Values;
}

function terraform(type: string, before: Values, after: Values, scenario: Scenario = {}): Plan {
  const { forces, unknown = [], sensitive = [], stored, expressions } = scenario;
  const flags = (names: string[]) => Object.fromEntries(names.map((name) => [name, true]));
  const resource = { address: `${type}.main`, type };
  const change = {
    actions: forces ? ["delete", "create"] : ["update"],
    before,
    after,
    after_unknown: flags(unknown),
    before_sensitive: flags(sensitive),
    after_sensitive: flags(sensitive),
    replace_paths: forces?.map((name) => [name]),
  };
  return review({
    format_version: "1.2",
    resource_changes: [{ ...resource, change }],
    resource_drift: stored && [
      { ...resource, change: { actions: ["update"], before: stored, after: before } },
    ],
    configuration: expressions && { root_module: { resources: [{ ...resource, expressions }] } },
  });
}

const recording = (name: string) => JSON.parse(readPlan(`terraform-aws/${name}.json`).toString());
const RECORDED = "Terraform 1.11.4 with the AWS provider 5.100.0";
const AWS_ISSUES = "https://github.com/hashicorp/terraform-provider-aws/issues";
const AZURE = "https://github.com/hashicorp/terraform-provider-azurerm";

const KEY = "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab";
const ALIAS = "arn:aws:kms:eu-west-1:111122223333:alias/data";
const rekeyed = (type: string, name: string, old: string, now: string) =>
  terraform(type, { [name]: old }, { [name]: now }, { forces: [name] });
const stack = (old: string) =>
  review(
    planText(
      "update",
      ["~ parameters = {", `    ~ "AgentToken" = "${old}" -> "b7"`, "  }"],
      "aws_cloudformation_stack",
    ),
  );
const bucket = (...actions: string[]) => ({
  bucket: "logs",
  policy: JSON.stringify({ Statement: actions.map((Action) => ({ Effect: "Allow", Action })) }),
});
const server = (expressions: Values) =>
  terraform(
    "azurerm_mssql_server",
    { minimum_tls_version: null },
    { minimum_tls_version: "1.2" },
    { expressions },
  );
const shares = () =>
  terraform("snowflake_database_grant", { shares: [] }, { shares: ["A"] }, { forces: ["shares"] });

testRules({
  "security::key_alias": {
    situation: "KeyAlias",
    source: `${AWS_ISSUES}/229`,
    right: () => rekeyed("aws_db_instance", "kms_key_id", KEY, ALIAS),
    nearMiss: () => rekeyed("aws_db_instance", "kms_key_id", KEY, KEY.replace("1234abcd", "9999abcd")),
  },
  "security::masked": {
    situation: "MaskedByService",
    source: `${AWS_ISSUES}/55`,
    right: () => stack("****"),
    nearMiss: () => stack("a4"),
  },
  "security::secret_changed": {
    situation: "SecretChanged",
    source: RECORDED,
    right: () => review(recording("e-database-password")),
    nearMiss: () => terraform("acme_app", { pins: { a: "1" } }, { pins: { a: "1", password: "first" } }),
  },
  "security::secret_hidden": {
    situation: "SecretHidden",
    source: "The text of Terraform 1.11.4 for a rotated secret, with the local provider",
    right: () => review(planText("replace", ["~ content = (sensitive value) # forces replacement"])),
    nearMiss: () =>
      review(
        planText("replace", ["~ content = (sensitive value)", '~ name = "a" -> "b" # forces replacement']),
      ),
  },
  "security::drift": {
    situation: "SecurityDrift",
    source: RECORDED,
    right: () => review(recording("b-drift-open-port")),
    nearMiss: () => review({ ...recording("b-drift-open-port"), resource_drift: [] }),
  },
  "security::second_owner": {
    situation: "SecondOwner",
    source: "https://github.com/cloudposse/terraform-aws-s3-bucket/issues/120",
    right: () => terraform("aws_s3_bucket", bucket("s3:GetObject", "s3:PutObject"), bucket("s3:GetObject")),
    nearMiss: () => terraform("aws_s3_bucket", bucket("s3:PutObject"), bucket("s3:GetObject")),
  },
  "security::provider_default": {
    situation: "SecurityDefault",
    source: `${AZURE}/pull/16595`,
    right: () => server({ name: { constant_value: "shop" } }),
    nearMiss: () => server({ minimum_tls_version: { constant_value: "1.2" } }),
  },
  "security::unknown": {
    situation: "SecurityUnknown",
    source: `${AZURE}/issues/15557`,
    right: () =>
      review(
        planText(
          "replace",
          ['~ scope = "/groups/a" -> (known after apply) # forces replacement'],
          "azurerm_role_assignment",
        ),
      ),
    nearMiss: () => rekeyed("azurerm_role_assignment", "scope", "/groups/a", "/groups/b"),
  },
  "security::unset": {
    situation: "SecurityUnset",
    source: "Written by analogy with `values::unset`: a profile that was attached outside the configuration",
    right: () => terraform("aws_instance", { iam_instance_profile: "ssm" }, { iam_instance_profile: null }),
    nearMiss: () =>
      terraform(
        "aws_instance",
        { vpc_security_group_ids: ["sg-1", "sg-2"] },
        { vpc_security_group_ids: ["sg-1"] },
      ),
  },
  "security::added": {
    situation: "SecurityAdded",
    source: "https://github.com/snowflakedb/terraform-provider-snowflake/issues/226",
    right: shares,
    // Granting the first share gives the same plan.
    nearMiss: shares,
    condition: /If you did not add it/,
  },
  "owners::other_owner": {
    situation: "OtherOwner",
    source: RECORDED,
    right: () => review(recording("c-managed-policies-against-attachment")),
    nearMiss: () => {
      const plan = recording("c-managed-policies-against-attachment");
      const others = plan.resource_changes.filter(
        ({ type }: Values) => type !== "aws_iam_role_policy_attachment",
      );
      return review({ ...plan, resource_changes: others, resource_drift: [] });
    },
  },
});

const fixesOf = ({ resources }: Plan) => resources[0]?.fixes.filter(({ kind }) => kind !== "protect") ?? [];
const kindsOf = (plan: Plan) => fixesOf(plan).map(({ kind }) => kind);
const namesIn = (text = "") => text.match(/(?<=`)\w+(?=`)/g);

describe("a key alias", () => {
  test.each([
    ["aws_opensearch_domain", "kms_key_id", "alias/data"],
    ["aws_workspaces_workspace", "volume_encryption_key", "alias/aws/workspaces"],
    ["acme_store", "key", ALIAS],
  ])("leads in %s.%s", (type, name, alias) => {
    expect(kindsOf(rekeyed(type, name, KEY, alias))[0]).toBe("workaround");
  });

  test.each<[string, Plan, boolean]>([
    ["another key", rekeyed("aws_ebs_volume", "kms_key_id", KEY, `${KEY}1`), true],
    ["an alias", rekeyed("aws_ebs_volume", "kms_key_id", KEY, ALIAS), false],
    ["a key instead of an alias", rekeyed("aws_ebs_volume", "kms_key_id", ALIAS, KEY), false],
    [
      "an unknown key",
      terraform(
        "aws_ebs_volume",
        { kms_key_id: KEY },
        {},
        { forces: ["kms_key_id"], unknown: ["kms_key_id"] },
      ),
      false,
    ],
  ])("%s certainly changes the encryption", (_, plan, expected) => {
    expect(
      fixesOf(plan)
        .find(({ kind }) => kind === "migrate")
        ?.text.startsWith("Encryption"),
    ).toBe(expected);
  });
});

test.each<[Values, Values]>([
  [{ parameters: { Edition: "****" } }, { parameters: { Edition: "team" } }],
  [{ parameters: { Edition: "****", Size: "1" } }, { parameters: { Edition: "team", Size: "2" } }],
  [{ settings: '{"pin":"********"}' }, { settings: '{"pin":"1"}' }],
  [{ pin: "****" }, { pin: null }],
])("a mask is neither restored nor ignored: %j", (before, after) => {
  expect(fixesOf(terraform("acme_app", before, after))).toMatchObject([
    { kind: "review", recurring: true, snippets: [] },
  ]);
});

describe("a sentence names only the attributes that have its evidence", () => {
  test("a first secret has no previous value", () => {
    const plan = terraform(
      "acme_app",
      { pins: { a: "1" }, key: "old" },
      { pins: { a: "1", b: "2" }, key: "new" },
      {
        sensitive: ["key"],
      },
    );
    expect(namesIn(fixesOf(plan)[0]?.text)).toEqual(["key"]);
  });

  test("text does not show that a secret changed", () => {
    expect(kindsOf(review(planText("update", ["~ password = (sensitive value)"])))).toEqual([]);
  });

  test("an edit beside drift", () => {
    const side = (visibility: string, ssl_policy: string) => ({ visibility, ssl_policy });
    const plan = terraform("acme_app", side("public", "a"), side("private", "b"), {
      stored: side("private", "a"),
    });
    expect(namesIn(fixesOf(plan)[0]?.text)).toEqual(["visibility"]);
  });

  test("an edit beside a first value", () => {
    const plan = terraform(
      "acme_app",
      { ssl_policy: null, visibility: "public" },
      { ssl_policy: "a", visibility: "private" },
    );
    expect(namesIn(fixesOf(plan)[0]?.text.split(". ")[0])).toEqual(["ssl_policy"]);
  });
});

test("an ordinary edit is undone without the security setting beside it", () => {
  const side = (size: number, visibility: string) => ({ size, visibility });
  const fixes = fixesOf(terraform("acme_app", side(1, "public"), side(2, "private")));
  expect(fixes).toMatchObject([{ kind: "keep", when: "if-unintended" }]);
  expect(fixes[0]?.snippets[0]?.code).toContain("size = 1");
  expect(JSON.stringify(fixes)).not.toContain("public");
});

test("a stronger password hash is not undone", () => {
  const side = (value: string) => ({ parameter: [{ name: "password_encryption", value }] });
  expect(kindsOf(terraform("aws_db_parameter_group", side("md5"), side("scram-sha-256")))).toEqual([]);
});

test.each([
  ["solo", true],
  ["****", false],
])("the fix for two documents restores %s: %s", (edition, expected) => {
  const pair = compare({ edition }, { edition: "team" }, { rules: { "*": { edition: "immutable" } } });
  expect(pair.correctedNew() !== null).toBe(expected);
});
