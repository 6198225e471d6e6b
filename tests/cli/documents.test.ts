// Type inference, and documents that hold both sides.

import { describe, expect, test } from "vitest";
import { compare } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { fittingTypes, withInference } from "#package/facts/fitting-types.js";
import { runCli } from "../support/run-cli.js";

const reportOf = (...args: (string | object)[]) => JSON.parse(runCli(...args, "--json").stdout);

test.each([
  ["function_name role runtime", ["aws_lambda_function"]],
  ["role runtime memorySize architectures", ["aws:lambda:Function"]],
  ["code role runtime handler", ["aws:lambda:Function"]],
  ["Code Role Runtime", ["AWS::Lambda::Function"]],
  ["load_balancer_type internal subnets", ["aws_lb"]],
  ["ami instance_type subnet_id", ["aws_instance", "aws_spot_instance_request"]],
  ["function_name runtime memory_size", []],
  ["function_name role", []],
  ["name size zone", []],
  ["name type content", []],
  ["name hash_key billing_mode", ["aws_dynamodb_table"]],
  ["name partitions retention_ms", []],
  ["name vpc_id revoke_rules_on_delete id", ["aws_security_group"]],
  ["name vpcId revokeRulesOnDelete id", ["aws:ec2:SecurityGroup"]],
  ["vpc_id availability_zone map_public_ip_on_launch id", ["aws_subnet"]],
  ["vpcId availabilityZone mapPublicIpOnLaunch id", ["aws:ec2:Subnet"]],
  ["availability_zone map_public_ip_on_launch force_destroy", ["aws_default_subnet"]],
  ["availabilityZone mapPublicIpOnLaunch forceDestroy", ["aws:ec2:DefaultSubnet"]],
])("the keys %s fit %j", (keys, types) => {
  expect(fittingTypes(facts, keys.split(" "))).toEqual(types);
});

test("keys that identify no type still mask what a fitting type marks as sensitive", () => {
  const { fittingTypes: identified, maskingTypes } = withInference(facts);
  expect(identified?.("content\nname\ntype")).toBeUndefined();
  expect(maskingTypes?.("content\nname\ntype")).toContain("aws_organizations_policy");
});

describe("an inferred type", () => {
  const old = { function_name: "a", role: "r", timeout: 5 };

  test.each([
    [{ function_name: "b" }, "likely-replace"],
    [{ timeout: 6 }, "likely-update"],
    [{ timeout: "5" }, "likely-no-change"],
  ])("makes %j a %s, which `verdict` calls possible", (edit, verdict) => {
    const pair = [old, { ...old, ...edit }];
    const { conclusion, ...inferred } = reportOf(...pair);
    const untyped = reportOf(...pair, "--no-facts");
    expect(conclusion).toMatchObject({ expected: { verdict }, inferred: { type: "aws_lambda_function" } });
    expect(untyped.conclusion.inferred).toBeUndefined();
    for (const field of ["plain", "suggested", "coverage"] as const)
      expect(inferred[field]).toEqual(untyped[field]);
    const action = verdict === "likely-replace" ? "replace" : "update";
    expect(inferred.verdict).toMatchObject({ action, certainty: "possible" });
    const exits = ["replace", "any"].map((condition) => runCli(...pair, "--fail-on", condition).status);
    expect(exits).toEqual([2, 1]);
    expect(runCli(...pair).stdout).toMatchSnapshot();
  });

  test("yields to rules, and is absent from the API", () => {
    const now = { ...old, timeout: 6 };
    expect(reportOf(old, now, "--rules", { "*": { role: "immutable" } }).conclusion.inferred).toBeUndefined();
    expect(compare(old, now, { facts }).conclusion.inferred).toBeUndefined();
  });
});

describe("one document with both sides", () => {
  const [old, now] = [{ name: "a" }, { name: "b" }];

  test.each([
    [
      { ResourceType: "Custom::Topic", OldResourceProperties: old, ResourceProperties: now },
      [],
      "Custom::Topic",
    ],
    [{ before: old, after: now }, ["--type", "aws_sqs_queue"], "aws_sqs_queue"],
    [{ urn: "urn:pulumi:dev::app::aws:sqs/queue:Queue::q", olds: old, news: now }, [], "aws:sqs/queue:Queue"],
  ])("%j is a pair", (input, flags, type) => {
    expect(reportOf(input, ...flags)).toMatchObject({ format: "pair", type, findings: [{ path: "name" }] });
  });

  test.each([
    { before: "a", after: "b" },
    { before: old },
    { before: old, after: old, olds: old, news: now },
  ])("%j is refused", (input) => {
    expect(runCli(input).status).toBe(2);
  });

  const change = {
    actions: ["delete", "create"],
    before: { note: "CANARY-1", zone: "a" },
    after: { note: "CANARY-2" },
    after_unknown: { zone: true },
    before_sensitive: { note: true },
    after_sensitive: { note: true },
  };

  test.each([change, { address: "a_b.c", change }])(
    "Terraform's change keeps its action and marks",
    (input) => {
      const report = reportOf(input);
      expect(report.resources).toMatchObject([{ happens: { action: "replace" }, counts: { unknown: 1 } }]);
      expect(JSON.stringify(report)).not.toContain("CANARY");
      expect(runCli(input, "--fail-on", "delete").status).toBe(2);
    },
  );
});

test.each([
  ["terraform_data", "triggers_replace", "replace"],
  ["null_resource", "triggers", "no-change"],
])("a type mismatch in %s's %s is a %s", (type, key, verdict) => {
  const { conclusion } = compare({ [key]: { port: "80" } }, { [key]: { port: 80 } }, { type, facts });
  expect(conclusion.expected.verdict).toBe(verdict);
});

test("a mismatch inside JSON has its inner path, unless the string is secret", () => {
  const pair = [{ spec: '{"port":80}' }, { spec: '{"port":"80"}' }] as const;
  expect(compare(...pair)).toMatchObject({
    reallyChanges: "unknown",
    conclusion: { reasons: [{ kind: "embedded-mismatch", path: "spec.port", detail: "number to string" }] },
  });
  expect(compare(...pair, { rules: { "*": { spec: "secret" } } }).conclusion.reasons).toEqual([]);
});

test.each([
  [{ nodeName: "node-1" }, "no-change"],
  [{ runtimeClassName: "gvisor" }, "likely-replace"],
])("a live Pod with %j is a %s", (added, verdict) => {
  const spec = { containers: [{ name: "a", image: "a:1" }] };
  const live = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "a", uid: "1" },
    spec: { ...spec, ...added },
  };
  const { conclusion } = compare(
    live,
    { metadata: { name: "a" }, spec },
    { type: "kubernetes:core/v1:Pod", facts },
  );
  expect(conclusion.expected.verdict).toBe(verdict);
});
