// The names under which a rule set lists a resource. tests/cli/cases/rules/type-names has the reports.

import { expect, test } from "vitest";
import { compare, gate, review, toText } from "whyreplace";
import { crane, horn, object, streams } from "../../support/manifests.js";

/** Too short for its copies to be hidden. */
const [OLD, NEW] = [{ edition: "q1" }, { edition: "q2" }];

const hiding = (name: string, path = "edition") =>
  JSON.stringify({ [name]: { [path]: "secret" }, other: {} });

const isHidden = (report: object) => !/q1|q2/.test(JSON.stringify(report));

function planned(address: string, before: object, after: object, rules: string) {
  const change = { actions: ["update"], before, after };
  return review({ format_version: "1.2", resource_changes: [{ address, type: "a", change }] }, { rules });
}

test.each([
  ['module.m["x"].a.b[0]', true],
  ['module.m["x"].a.b', true],
  ["module.m.a.b", true],
  ['module.m["y"].a.b', false],
  ['module.m["x"].a.b[1]', false],
  ["a.b", true],
  ["module.n.a.b", false],
])("the address %s selects an instance: %s", (name, isSelected) => {
  const report = planned('module.m["x"].a.b[0]', OLD, NEW, hiding(name));

  expect(isHidden(report)).toBe(isSelected);
  expect(report.diagnostics.some(({ message }) => message.includes(name))).toBe(!isSelected);
});

test.each([
  ["aws:lambda/function:Function", "aws:lambda:Function"],
  ["aws:lambda:Function", "aws:lambda/function:Function"],
])("the type %s gets the secret rules of %s", (type, name) => {
  const urn = `urn:pulumi:dev::shop::${type}::api`;
  const [oldState, newState] = [OLD, NEW].map((inputs) => ({ urn, type, custom: true, inputs }));
  const rules = hiding(name);

  expect(isHidden(review({ steps: [{ op: "update", urn, oldState, newState }] }, { rules }))).toBe(true);
  expect(isHidden(compare(OLD, NEW, { type, rules }))).toBe(true);
});

test.each(["license.key", "set.license.key", "license"])("the path %s hides only that Helm value", (path) => {
  const release = (mark: string) => ({
    set: [
      { name: "mode", value: `r${mark}` },
      { name: "license.key", value: `q${mark}` },
    ],
  });
  const report = planned("a.b", release("1"), release("2"), hiding("*", path));

  expect(isHidden(report)).toBe(true);
  expect(toText(report)).toContain('"r2"');
});

test("documents of an unknown type get the secret rules of every type", () => {
  expect(isHidden(compare(OLD, NEW, { rules: hiding("topic") }))).toBe(true);
});

test.each(["ConfigMap", "configmap", "kubernetes:core/v1:ConfigMap"])(
  "%s selects a manifest's rules",
  (name) => {
    const options = { rules: hiding(name, "data.level") };

    expect(isHidden(streams(horn("q1"), horn("q2"), options))).toBe(true);
    expect(isHidden(streams([crane("a"), horn("q1")], [crane("a"), horn("q2")], options))).toBe(true);
  },
);

test("a token selects only the kind of its own group", () => {
  const wheel = (size: number) => object("Wheel a", { apiVersion: "mill.example.com/v1", spec: { size } });
  const resultUnder = (name: string) => {
    const rules = JSON.stringify({ [name]: { "spec.size": "immutable" }, other: {} });
    return gate(streams(wheel(1), wheel(2), { rules }), { failOn: ["replace"] }).result;
  };

  expect(resultUnder("kubernetes:mill.example.com/v1beta1:Wheel")).toBe("failed");
  expect(resultUnder("kubernetes:cart.example.com/v1:Wheel")).toBe("passed");
});

test("a forcing rule without an object makes no other key mutable", () => {
  const disk = (tier: string) =>
    object("Disk a", { apiVersion: "ec2.services.k8s.aws/v1", spec: { zone: "a", tier } });
  const resultUnder = (name: string) => {
    const rules = JSON.stringify({ [name]: { "spec.zone": "immutable" } });
    return gate(streams([disk("a")], [disk("b")], { rules }), { failOn: ["replace"] }).result;
  };

  expect(resultUnder("Disk")).toBe("passed");
  expect(resultUnder("Bucket")).toBe("undecided");
});

test.each([
  ["spec", "failed"],
  ["spec.*", "failed"],
  ["spec.volumeMode", "passed"],
])("with `mutable` on %s, another volume mode has %s", (path, result) => {
  const claim = (volumeMode: string) => object("PersistentVolumeClaim silo", { spec: { volumeMode } });
  const rules = JSON.stringify({ PersistentVolumeClaim: { [path]: "mutable" } });

  expect(gate(streams(claim("Filesystem"), claim("Block"), { rules }), { failOn: ["replace"] }).result).toBe(
    result,
  );
});

test("`mutable` on a StatefulSet's spec leaves its mutable fields so", () => {
  const set = (replicas: number) => object("StatefulSet db", { apiVersion: "apps/v1", spec: { replicas } });
  const report = streams(set(1), set(2), { rules: '{"*": {"spec": "mutable"}}' });

  expect(gate(report, { failOn: ["replace"] }).result).toBe("passed");
});
