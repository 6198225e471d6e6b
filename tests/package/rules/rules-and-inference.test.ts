// How the user's rules combine with an inferred type, and the types that must be stated.

import { expect, test } from "vitest";
import { compare, gate } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { withInference } from "#package/facts/fitting-types.js";

const DATABASE = {
  identifier: "orders",
  engine: "postgres",
  instance_class: "db.t3.micro",
  storage_encrypted: false,
};

test.each([
  [{ partitions: "immutable" }, "likely-replace", "undecided"],
  [{ engine: "case-insensitive" }, "likely-replace", "undecided"],
  [{ identifier: "immutable" }, "likely-replace", "undecided"],
  [{ storage_encrypted: "mutable" }, "update", "passed"],
  [{ storage_encrypted: "immutable" }, "replace", "failed"],
])("encrypting a database under %j", (paths, verdict, result) => {
  const options = { facts: withInference(facts), rules: JSON.stringify({ "*": paths }) };
  const report = compare(DATABASE, { ...DATABASE, storage_encrypted: true }, options);
  expect(report.conclusion.expected.verdict).toBe(verdict);
  expect(report.rows?.map(({ effect }) => effect?.verdict)).toEqual([verdict]);
  expect(report.conclusion.fix?.edits ?? []).toEqual([]);
  expect(gate(report, { failOn: ["replace"] })).toMatchObject({ result, warnings: [] });
});

test.each([
  ["awscc_ec2_vpc", "cidr_block", "likely-replace"],
  ["aws-native:ec2:Vpc", "cidrBlock", "likely-replace"],
  ["aws-native:sns:Topic", "displayName", "likely-update"],
  ["random_pet", "prefix", "replace"],
  ["tls_private_key", "algorithm", "replace"],
  ["docker_volume", "name", "replace"],
])("%s: a new %s is a %s", (type, key, verdict) => {
  expect(compare({ [key]: "a" }, { [key]: "b" }, { type, facts }).conclusion.expected.verdict).toBe(verdict);
});

test("a type of the random provider is not inferred", () => {
  const old = { length: 8, min_upper: 1, override_special: "-" };
  const { inferred, candidates } = compare(
    old,
    { ...old, length: 9 },
    { facts: withInference(facts) },
  ).conclusion;
  expect(inferred ?? candidates).toBeUndefined();
});

test("a mismatch that only the inferred type converts keeps its suggested rule", () => {
  const { findings } = compare(
    { ...DATABASE, port: "5432" },
    { ...DATABASE, port: 5432 },
    { facts: withInference(facts) },
  );
  expect(findings).toMatchObject([{ class: "spurious", suggestion: { rule: ["integer"] } }]);
});
