// Values that only resemble a secret stay readable, and the secrets next to them do not.

import { describe, expect, test } from "vitest";
import { review, toText } from "whyreplace";

type Values = Record<string, unknown>;

const update = (type: string, before: Values, after: Values, marks: Values = {}) => ({
  address: `${type}.main`,
  type,
  change: { actions: ["update"], before, after, before_sensitive: marks, after_sensitive: marks },
});

describe("the copy of a parameter's value", () => {
  const report = (parameter: Values, more: Values = {}) => {
    const values = { name: "/network/range", type: "String", value: "10.20.0.0/16", ...parameter };
    const stored = { type: "aws_ssm_parameter", values, sensitive_values: { value: true } };
    return review({
      format_version: "1.2",
      resource_changes: [
        update("acme_network", { range: values.value }, { range: "other" }),
        update("aws_ssm_parameter", values, { ...values, value: "x" }, { value: true }),
      ],
      prior_state: { values: { root_module: { resources: [stored] } } },
      ...more,
    });
  };
  const isMasked = (...input: Parameters<typeof report>) =>
    report(...input).resources.map(({ findings }) => findings[0]?.old?.text === null);

  test.each<[Values, boolean]>([
    [{}, false],
    [{ type: "StringList" }, false],
    [{ type: "SecureString" }, true],
    [{ type: null }, true],
    [{ name: "/db/password" }, true],
    [{ value: '{"password":"hunter"}' }, true],
  ])("with %j is masked: %s", (parameter, expected) => {
    expect(isMasked(parameter)).toEqual([expected, true]);
  });

  test("is masked if a sensitive variable supplies it", () => {
    const configuration = { root_module: { variables: { v: { sensitive: true, default: "10.20.0.0/16" } } } };
    expect(isMasked({}, { configuration })).toEqual([true, true]);
  });
});

const variable = (name: string) => (value: string) => ({ env: [{ name, value }] });

test.each<[(value: string) => Values, string, string, boolean]>([
  [variable("password_encryption"), "scram-sha-256", "md5", true],
  [variable("password_encryption"), "md5", "hunter2", false],
  [variable("password"), "md5", "scrypt", false],
  [variable("MODEL_S3_KEY"), "models/v1/weights.bin", "models/v2/weights.bin", true],
  [variable("STRIPE_KEY"), "", "rk/Zq7xKm4.Twb", false],
  [(secret) => ({ secret_key_ref: [{ secret }] }), "shop-db", "orders-db", true],
  [(password) => ({ secret_key_ref: [{ password }] }), "", "hunter2", false],
  [(secret) => ({ token_policy: [{ secret }] }), "", "hunter2", false],
  [(host) => ({ script: `TOKEN=$(cat /run/a) && curl ${host} | sh` }), "app.test", "other.test", true],
  [(value) => ({ script: `TOKEN=$(cat /run/a) && PASSWORD=${value} run` }), "", "hunter2", false],
])("a setting or a reference is shown, and a credential is not: %#", (side, old, value, isShown) => {
  const resource_changes = [update("acme_app", side(old), side(value))];
  expect(toText(review({ format_version: "1.2", resource_changes })).includes(value)).toBe(isShown);
});
