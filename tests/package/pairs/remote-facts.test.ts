// With a remote state, an empty value that the service adds or omits is not drift.

import { describe, expect, test } from "vitest";
import { compare } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

type Fields = Record<string, unknown>;

describe("an empty value", () => {
  const queue = { QueueName: "jobs" };
  const standard = { ...queue, FifoQueue: false, Tags: [] };
  const task = (fields: Fields) => ({ ContainerDefinitions: [{ Name: "web", Image: "web:1", ...fields }] });

  test.each<[name: string, type: string, written: Fields, remote: Fields]>([
    ["the service adds", "AWS::SQS::Queue", queue, standard],
    ["the service drops", "AWS::SQS::Queue", standard, queue],
    ["the service nests", "AWS::ECS::TaskDefinition", task({}), task({ Cpu: 0, MountPoints: [] })],
    ["the service returns as null", "AWS::SQS::Queue", queue, { ...queue, FifoQueue: null }],
    ["the facts do not list", "aws_vpc", {}, { enable_classiclink: false }],
  ])("that %s is no change", (_, type, written, remote) => {
    expect(compare(written, written, { facts, type, remote }).verdict.action).toBe("no-op");
  });

  test("counts if it is an edit", () => {
    const { verdict } = compare(queue, standard, { facts, type: "AWS::SQS::Queue", remote: queue });
    expect(verdict).toMatchObject({ action: "replace", replaces: ["FifoQueue"] });
  });

  test("is drift if the facts give another default", () => {
    const remote = { enable_dns_support: false };
    expect(compare({}, {}, { facts, type: "aws_vpc", remote }).verdict.action).toBe("update");
  });
});

test.each([
  ["omitted", "a", undefined],
  ["added", undefined, "a"],
  ["changed", "a", "b"],
])("a cluster-scoped object's %s namespace is no change", (_, old, now) => {
  const role = (metadata: Fields) => ({
    apiVersion: "rbac.authorization.k8s.io/v1",
    kind: "ClusterRole",
    metadata: { name: "reader", ...metadata },
  });
  const actions = [undefined, role({ uid: "u-1" })].map(
    (remote) => compare(role({ namespace: old }), role({ namespace: now }), { facts, remote }).verdict.action,
  );
  expect(actions).toEqual(["no-op", "no-op"]);
});
