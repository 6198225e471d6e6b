// Two versions of one written manifest. `npm run check -- kubernetes` confirms the answers in `UPGRADES`.

import { expect, test } from "vitest";
import { compare, gate } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { predictedAnswer, UPGRADES } from "../../../scripts/real-tools/kubernetes-upgrades.mjs";

const upgradeOf = (wanted: string) =>
  UPGRADES.find(({ subject }) => subject === wanted) as (typeof UPGRADES)[0];

test.each(UPGRADES)("$subject is $answer, and its fix leaves no rejection", ({ old, now, answer }) => {
  const report = compare(old, now, { facts });
  expect(predictedAnswer(report.conclusion)).toBe(answer);
  expect(report.conclusion.open).toBeUndefined();

  const corrected = compare(old, report.correctedNew() ?? now, { facts });
  expect(predictedAnswer(corrected.conclusion)).toBe("updated");
});

test("a written namespace passes no gate on replacements, even with rules", () => {
  const { old, now } = upgradeOf("a written namespace");
  const report = compare(old, now, { facts, rules: { "*": { "spec.selector": "immutable" } } });

  expect(report.conclusion.reasons).toMatchObject([
    { kind: "assumed-namespace", path: "metadata.namespace" },
  ]);
  expect(gate(report, { failOn: ["replace"] }).result).toBe("undecided");
});

test("a key that a live object loses stays a question, and gets no undo", () => {
  const { old, now } = upgradeOf("a renamed selector label");
  const report = compare({ ...old, metadata: { ...old.metadata, uid: "1" } }, now, { facts });

  expect(report.conclusion.open?.keys).toContainEqual(expect.objectContaining({ forcesReplace: true }));
  expect(report.correctedNew()).toBeNull();
});

test.each([
  ["a removed selector label", true],
  ["a renamed selector label", false],
])("%s rests on Old being what was applied: %s", (subject, isAssumed) => {
  const { old, now } = upgradeOf(subject);
  const { reasons } = compare(old, now, { facts }).conclusion;
  expect(reasons.some(({ kind }) => kind === "assumed-applied")).toBe(isAssumed);
});

test.each([
  ["v1", "PersistentVolumeClaim", {}, true],
  ["v1", "PersistentVolume", {}, true],
  ["v1", "Namespace", {}, true],
  ["apiextensions.k8s.io/v1", "CustomResourceDefinition", {}, true],
  ["apps/v1", "StatefulSet", { persistentVolumeClaimRetentionPolicy: { whenDeleted: "Delete" } }, true],
  ["apps/v1", "StatefulSet", {}, false],
  ["example.com/v1", "Namespace", {}, false],
])("deleting or renaming %s %s with %j may lose data: %s", (apiVersion, kind, spec, mayLose) => {
  const named = (name: string) => ({ apiVersion, kind, metadata: { name }, spec });
  const { reasons } = compare(named("a"), "null", { facts }).conclusion;

  expect(reasons.some((reason) => reason.kind === "stored-data")).toBe(mayLose);
  expect(compare(named("a"), named("b"), { facts }).conclusion.fix?.loses !== undefined).toBe(mayLose);
});

test("a new object with a value of the wrong type gets a fix with its spelling", () => {
  const report = compare("null", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {horn: off}", {
    facts,
  });
  expect(report.conclusion.fix).toMatchObject({
    action: "create",
    edits: [{ path: "data.horn", value: '"off"' }],
  });
});

test.each([false, 123])("the namespace %s is rejected", (namespace) => {
  const { old } = upgradeOf("a written namespace");
  const { conclusion } = compare(old, { ...old, metadata: { ...old.metadata, namespace } }, { facts });
  expect(conclusion.expected).toMatchObject({ verdict: "rejected", paths: ["metadata.namespace"] });
});
