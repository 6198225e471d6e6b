// A guess from a weak name is not followed if it names a resource. Stronger evidence still is.

import { describe, expect, test } from "vitest";
import { compare, review, reviewStacks, reviewTemplates, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { facts } from "whyreplace/provider-facts";

const NAME = "acme-20240611093012345600000001";

const change = (address: string, before: object | null, after: object | null) => {
  const [type, name] = address.split(".").slice(-2);
  const action = before === after ? "no-op" : before === null ? "create" : after ? "update" : "delete";
  return { address, mode: "managed", type, name, change: { actions: [action], before, after } };
};
const unchanged = (address: string, values: object) => change(address, values, values);
const withVariables = (variables: object) =>
  unchanged("aws_lambda_function.api", { environment: [{ variables }] });
const copyOf = (value: string) =>
  change("terraform_data.app", { input: `a ${value}` }, { input: `b ${value}` });

const plan = (...changes: object[]) => JSON.stringify({ format_version: "1.2", resource_changes: changes });
const printed = (...changes: object[]) => JSON.stringify(review(plan(...changes)));

describe("a guess from a weak name", () => {
  const weak = withVariables({ SECRETS_BUCKET: NAME });

  test.each([
    ["aws_vpc.main", { id: NAME }],
    ["azurerm_key_vault.main", { name: NAME }],
    ["aws_s3_bucket.main", { bucket: NAME }],
    ["aws_rds_cluster.main", { cluster_identifier: NAME }],
    ["kubernetes_namespace.main", { metadata: [{ name: NAME }] }],
  ])("is printed if it names %s", (address, values) => {
    expect(printed(weak, change(address, null, values))).toContain(NAME);
    expect(printed(unchanged(address, values), weak, copyOf(NAME))).toContain(NAME);
  });

  test.each([{ description: NAME }, { user_name: NAME }, { tags: { name: NAME } }, { id: `${NAME}/a` }])(
    "is followed into %j",
    (values) => {
      expect(printed(weak, change("aws_sqs_queue.main", null, values))).not.toContain(NAME);
    },
  );

  test.each(["secrets_prod", "TLS_SECRET_STAGING"])("includes %s", (name) => {
    const bucket = change("aws_s3_bucket.main", null, { bucket: NAME });
    expect(printed(withVariables({ [name]: NAME }), bucket)).toContain(NAME);
  });

  test("stays hidden in its own place", () => {
    const created = change("aws_lambda_function.api", null, { variables: { SECRETS_BUCKET: NAME } });
    expect(printed(created, unchanged("aws_s3_bucket.main", { id: NAME }))).not.toContain(NAME);
  });

  test("does not hide the name that it replaces", () => {
    const next = NAME.replace("0611", "0712");
    const text = printed(
      change("aws_lambda_function.api", { secrets_bucket: NAME }, { secrets_bucket: next }),
      change("aws_s3_bucket.main", { id: NAME }, null),
    );
    expect(text).toContain(NAME);
    expect(text).not.toContain(next);
  });

  test("is printed if it names a resource of another stack", () => {
    const stacks = [
      { name: "app", input: plan(weak) },
      { name: "data", input: plan(change("aws_s3_bucket.main", { id: NAME }, null)) },
    ];
    expect(toText(reviewStacks(stacks))).toContain(NAME);
  });

  test("is printed if it names another manifest", () => {
    const stream = (host: string) => `
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {SECRETS_VOLUME: ${NAME}, url: ${host}/${NAME}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${NAME}}
`;
    for (const options of [{}, { facts }])
      expect(toText(compare(stream("a"), stream("b"), options))).toContain(`b/${NAME}`);
  });

  test("is printed if it is a logical ID", () => {
    const id = "DatabaseSecret3B817195";
    const template = (note: string) =>
      JSON.stringify({
        Resources: {
          [id]: { Type: "AWS::SecretsManager::Secret" },
          Topic: { Type: "AWS::SNS::Topic", Properties: { DisplayName: `${note} ${id}` } },
          Job: { Type: "Custom::Job", Properties: { SecretsOwner: id } },
        },
      });
    expect(toText(reviewTemplates(template("a"), template("b"), { schemas }))).toContain(`b ${id}`);
  });
});

test.each([
  ["a credential's name", withVariables({ DB_PASSWORD: NAME })],
  ["a qualified credential's name", withVariables({ DB_PASSWORD_PROD: NAME })],
  ["a URL", withVariables({ URL: `postgres://app:${NAME}@db` })],
  ["a Secret", unchanged("kubernetes_manifest.a", { manifest: { kind: "Secret", stringData: { a: NAME } } })],
  ["a random resource", unchanged("random_string.a", { id: NAME, result: NAME })],
])("a value from %s is followed into the name of a resource", (_, source) => {
  const bucket = change("aws_s3_bucket.main", { id: NAME }, null);
  expect(printed(withVariables({ SECRETS_BUCKET: NAME }), source, bucket)).not.toContain(NAME);
});

describe("a random resource with a credential's name", () => {
  test.each([
    ["random_id.db_password", { id: "mk_Qew", b64_url: "mk_Qew", hex: "9a4fd07b", dec: "2588921979" }],
    ["module.a.random_uuid.api_key", { id: "7c9e6679-7425-40de-944b-e07fc1f90ae7" }],
    ["random_id.db_password_billing", { hex: "9a4fd07b" }],
    ["random_id.secret_key_base", { id: "mk_Qew", hex: "9a4fd07b" }],
    ["random_id.secret_value", { hex: "9a4fd07b" }],
    ["random_id.vault_token_string", { hex: "9a4fd07b" }],
    ["random_id.app_key", { hex: "9a4fd07b" }],
    ["random_id.smtp_pass_billing", { hex: "9a4fd07b" }],
    ["random_pet.passphrase", { id: "vocal-mule" }],
    ["random_integer.token", { id: "481516", result: 481516 }],
  ])("is hidden if %s is destroyed", (address, values) => {
    const text = printed(change(address, { ...values, prefix: "shop" }, null));
    expect(Object.values(values).filter((value) => text.includes(String(value)))).toEqual([]);
    expect(text).toContain("shop");
  });

  test.each(["secret_suffix", "secrets_bucket_logs", "token_name", "kms_key", "key_vault", "secretsmanager"])(
    "is printed if it is named %s",
    (name) => {
      expect(printed(change(`random_id.${name}`, { hex: "9a4fd07b" }, null))).toContain("9a4fd07b");
    },
  );

  test("is hidden in a Pulumi preview", () => {
    const step = (name: string) => {
      const urn = `urn:pulumi:dev::shop::random:index/randomId:RandomId::${name}`;
      const state = { urn, type: "random:index/randomId:RandomId", inputs: {}, outputs: { hex: "9a4fd07b" } };
      const app = { urn: "urn:pulumi:dev::shop::a:b:C::app", type: "a:b:C", inputs: { dsn: "app:9a4fd07b" } };
      const steps = [
        { op: "same", urn, oldState: state, newState: state },
        { op: "create", urn: app.urn, newState: app },
      ];
      return JSON.stringify(review(JSON.stringify({ steps })));
    };
    expect(step("dbPassword")).not.toContain("9a4fd07b");
    expect(step("secretSuffix")).toContain("9a4fd07b");
  });
});

test.each([
  "DB_PASSWORD_PROD",
  "apiKeyOld",
  "DB_PASS_EU_STAGING",
  "DB_PASSWORD_EU1",
  "dbPasswordBilling",
  "SMTP_PASS_BILLING",
  "JWT_SECRET_BILLING",
  "jwt_secret_prod",
  "API_TOKEN_PROD",
])("the copies of %s are hidden", (name) => {
  expect(printed(withVariables({ [name]: "Sunshine_123" }), copyOf("Sunshine_123"))).not.toContain(
    "Sunshine",
  );
});

test.each([
  ["PASSWORD_POLICY", "strict-v2"],
  ["PASSWORD_POLICY_BILLING", "strict-v2"],
  ["DB_PASSWORD_REGION", "eu-west-1"],
  ["SECRET_REPLICA", "eu-west-1"],
  ["secrets_primary", "eu-west-1"],
  ["secrets_admin", "platform-team@example.com"],
  ["GITHUB_TOKEN_OWNER", "AcmeCorp"],
  ["AWS_SECRET_ACCOUNT", "123456789012"],
  ["FORGOT_PASSWORD_SITE", "app.eu1.example.com"],
  ["PROXY_PASS_BACKEND", "orders-api-v2"],
  ["PASSWORD_HELP", "https://shop.example/help"],
])("the copies of %s are printed", (name, value) => {
  expect(printed(withVariables({ [name]: value }), copyOf(value))).toContain(`b ${value}`);
});

test.each([
  ["app:Xk29ab34CdEf", "Xk29ab34CdEf"],
  [btoa("Tr0ub4dor&3xyz9q"), "Tr0ub4dor&3xyz9q"],
])("the secret in the credential %s is followed", (credential, secret) => {
  for (const name of ["DB_CREDENTIALS", "DB_CREDENTIALS_PROD"])
    expect(printed(withVariables({ [name]: credential }), copyOf(secret))).not.toContain(secret);
});

test("the copies of a random value are hidden, even if it ends like a host name", () => {
  const value = "k9x2m4p8q1z7.io";
  expect(printed(withVariables({ SECRET_X: value }), copyOf(value))).not.toContain(value);
});

test("the logins in Docker's configuration are hidden", () => {
  const auth = btoa("deploy:hunter2");
  const input = JSON.stringify({ auths: { "registry.example.com": { auth } } });
  expect(printed(change("terraform_data.app", null, { input }))).not.toContain(auth);
});

test("a parameter's name decides on its insecure_value, however many attributes it has", () => {
  const others = {
    type: "String",
    tier: "Standard",
    data_type: "text",
    overwrite: true,
    tags: {},
    version: 1,
  };
  const parameter = (name: string) =>
    printed(change("aws_ssm_parameter.a", null, { ...others, name, insecure_value: "otter" }));

  expect(parameter("/app/db/password")).not.toContain("otter");
  expect(parameter("/app/db/user")).toContain("otter");
});
