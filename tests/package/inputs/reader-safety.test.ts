// Readers must not hide a difference, accept an error message or expose a secret.

import { expect, test } from "vitest";
import { compare, review, reviewExports, reviewTemplates, toText } from "whyreplace";
import { schemas } from "#package/generated/cloudformation-schemas.js";
import { planText } from "../../support/plan-text.js";
import { terraformPlan } from "../../support/run-cli.js";

const state = (type: string, instance: object) => ({
  version: 4,
  lineage: "a",
  resources: [{ mode: "managed", type, name: "a", instances: [{ attributes: { id: "i" }, ...instance }] }],
});

test.each([
  ["Events::Rule", "EventPattern", "{x: ['1']}", "{x: [1]}", "update"],
  ["Events::Rule", "EventPattern", "{x: [a]}", "{x: [a, null]}", "update"],
  ["Events::Rule", "EventPattern", "{x: [1, null]}", "{x: [1, ~]}", "no-op"],
  ["SNS::Subscription", "FilterPolicy", "{x: ['true']}", "{x: [true]}", "update"],
  ["StepFunctions::StateMachine", "Definition", "{Result: {}}", "{Result: {x: null}}", "update"],
  ["EC2::SecurityGroup", "SecurityGroupIngress", "[{ToPort: 80}]", "[{ToPort: '80'}]", "no-op"],
  ["SQS::Queue", "QueueName", "0123", "'0123'", "replace"],
])("%s %s from %s to %s is %s", (type, name, old, now, action) => {
  const start = `Resources:\n A:\n  Type: AWS::${type}\n  Properties:\n   ${name}: `;
  expect(reviewTemplates(start + old, start + now, { schemas }).resources[0]?.happens?.action).toBe(action);
});

test.each([
  "Error: No valid credential sources found",
  "Error: Unauthorized",
  'Error from server (NotFound): pods "a" not found',
  "\nAn error occurred (ExpiredToken) when calling the GetTemplate operation: The token expired",
  "Warning: old client\nerror: You must be logged in",
  "fatal: not a git repository",
  "a: 1\nError: connection lost",
])("refuses %j", (text) => {
  expect(compare(text, text)).toMatchObject({
    format: "refused",
    diagnostics: [{ severity: "error" }, { severity: "error" }],
  });
});

test.each(["error: false", "error: 404.html", "id: 1\nerror: not found", "---\nError: not found"])(
  "reads %j",
  (text) => {
    expect(compare(text, "{}").format).not.toBe("refused");
  },
);

test.each([
  ["random_password", "result"],
  ["vault_generic_secret", "data_json"],
  ["vault_kv_secret_v2", "data"],
])("masks %s.%s in a plain document", (type, name) => {
  const values = { [name]: "canary" };
  for (const document of [state(type, { attributes: values }), { type, values }]) {
    const report = compare({}, document);
    expect(report.findings).not.toEqual([]);
    expect(
      JSON.stringify([report, toText(report), report.findings.map(({ id }) => report.detail(id))]),
    ).not.toContain("canary");
  }
});

test("a type change in free-form JSON is not called spurious", () => {
  const template = (x: unknown) => ({
    Resources: { A: { Type: "AWS::Events::Rule", Properties: { EventPattern: { x: [x] } } } },
  });
  expect(reviewTemplates(template("1"), template(1), { schemas }).resources[0]?.reallyChanges).toBe("yes");
});

test("the type of a target port matters in a manifest", () => {
  const service = (targetPort: unknown) => ({
    apiVersion: "v1",
    kind: "Service",
    metadata: {},
    spec: { ports: [{ targetPort }] },
  });
  expect(compare(service(8080), service("8080")).reallyChanges).toBe("yes");
});

test.each([
  ["a: no", "a: 'no'", "yes"],
  ["a: 0400", '{"a": "0400"}', "yes"],
  ["a: ['22:22']", "a: [22:22]", "yes"],
  ["a: &x on\nb: *x", "a: on\nb: 'on'", "yes"],
  ["{ a: Allow {} }", "{ a: Deny {} }", "yes"],
  ["a: [no, 'no']", 'a: [no, "no"]', "no"],
  ["{ a: Allow {} }", '{"a": {}}', "no"],
])("%j to %j is a change: %s", (old, now, answer) => {
  expect(compare(old, now).reallyChanges).toBe(answer);
});

test.each([{ status: "tainted" }, { deposed: "ab" }])("warns when %j changes in a state", (status) => {
  const warns = (old: object, now: object) =>
    reviewExports(state("store", old), state("store", now)).diagnostics.some(
      ({ code }) => code === "state-status",
    );
  expect([warns({}, status), warns(status, {}), warns(status, status)]).toEqual([true, true, false]);
});

const shownValues = (plan: string, options = {}) =>
  review(plan, options).resources.flatMap(({ findings }) =>
    findings.map(({ path, old, new: now }) => [path, old?.masked ?? old?.text, now?.masked ?? now?.text]),
  );

test.each([
  ["aws_ssm_parameter", "value"],
  ["random_password", "result"],
])("masks %s.%s in a plan without marks", (type, name) => {
  const change = { actions: ["update"], before: { [name]: "canary-1" }, after: { [name]: "canary-2" } };
  for (const plan of [
    JSON.stringify(terraformPlan({ [`${type}.main`]: change })),
    planText("update", [`~ ${name} = "canary-1" -> "canary-2"`], type),
    `~ ${type}.main\n    ${name}: "canary-1" => "canary-2"\n`,
  ]) {
    expect(shownValues(plan)).toEqual([[name, "declared", "declared"]]);
  }
});

test("shows the other settings of a block that holds a secret", () => {
  const side = (client_id: string) => ({ service_principal: [{ client_id }] });
  const change = { actions: ["update"], before: side("a"), after: side("b"), after_sensitive: {} };
  for (const plan of [
    JSON.stringify(terraformPlan({ "azurerm_kubernetes_cluster.main": change })),
    planText(
      "update",
      ["~ service_principal {", '    ~ client_id = "a" -> "b"', "  }"],
      "azurerm_kubernetes_cluster",
    ),
  ]) {
    expect(shownValues(plan)).toEqual([["service_principal[0].client_id", '"a"', '"b"']]);
  }
});

test.each([
  ["demo_thing", { config: { password: "canary" } }, ["config", "password"], "guessed"],
  ["demo_thing", { config: { password: "canary" } }, ["config"], "guessed"],
  ["demo_thing", { env: [{ name: "DB_PASSWORD", value: "canary" }] }, ["env", 0, "value"], "guessed"],
  ["demo_secret", { value: "canary" }, ["value"], "guessed"],
  ["demo_thing", { url: "postgres://app:canary@db" }, ["url"], "guessed"],
  ["demo_thing", { pin: "123" }, ["pin"], "declared"],
  ["demo_thing", { marked: "canary", copy: "canary" }, ["copy"], "declared"],
  ["demo_thing", { zone: "a" }, ["zone"], '"a"'],
])("an unchanged replace path of %s %j at %j is shown as %s", (type, values, path, shown) => {
  const change = {
    actions: ["delete", "create"],
    before: values,
    after: values,
    before_sensitive: { marked: true },
    replace_paths: [path],
  };
  const plan = JSON.stringify(terraformPlan({ [`${type}.main`]: change }));
  expect(shownValues(plan, { rules: { "*": { pin: "secret" } } })).toEqual([
    [expect.any(String), shown, shown],
  ]);
});
