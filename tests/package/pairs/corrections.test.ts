// Between two versions of a file, New may be the correction. tests/cli/cases/advice/pair-fixes has the wording.

import { expect, test } from "vitest";
import { compare, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

const rules = (size: string) => ({ rules: { "*": { size } } });

test.each([
  ["nothing", { size: "3" }, {}, "if-unintended"],
  ["a forcing key", { size: "3" }, rules("immutable"), "recommended"],
  ["declared state", { size: "3" }, { oldIs: "state" }, "recommended"],
  ["a key that only Old has", { size: "3", id: "a-1" }, {}, "recommended"],
  ["a normalized value", { size: "3" }, rules("integer"), "recommended"],
] as const)("%s speaks for Old", (_, old, options, when) => {
  const report = compare(old, { size: 3 }, options);
  expect(report.conclusion.fix?.edits).toMatchObject([{ path: "size", when }]);
  expect(JSON.parse(report.correctedNew() ?? "")).toEqual({ size: "3" });
});

test("correcting a type that the API server rejects is a real change, unless Old is state", () => {
  const deployment = (replicas: unknown) => ({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "web" },
    spec: { replicas },
  });
  const [old, now] = [deployment("3"), deployment(3)];
  expect(compare(old, now, { facts }).findings).toMatchObject([{ reallyChanges: "yes" }]);
  expect(compare(old, now, { facts, oldIs: "state" }).findings).toMatchObject([{ reallyChanges: "no" }]);
});

test("normalizing comes before a migration, if a rule would equate the values", () => {
  const options = { rules: { "*": { network: "immutable" } } };
  expect(toText(compare({ network: "vpc-1" }, { network: { id: "vpc-1" } }, options))).toMatchSnapshot();
});
