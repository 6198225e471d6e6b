// Replays what kube-apiserver 1.34 answered. scripts/real-tools/kubernetes.mjs records it.
/** @module-tag slow */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { compare } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import {
  check,
  edited,
  judgeWith,
  nameOf,
  type Observation,
} from "../../../scripts/real-tools/kubernetes-checks.mjs";
import { manifests } from "../../../scripts/real-tools/kubernetes-manifests.mjs";

const read = (path: string) => JSON.parse(readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8"));
const observations: Observation[] = read("tests/corpus/real-tools/kubernetes.json");
const judge = judgeWith((old, now, rules) => compare(old, now, { facts, rules }));

test("the recording has the current manifests", () => {
  expect(observations.map(({ manifest }) => manifest)).toEqual(JSON.parse(JSON.stringify(manifests)));
});

test("every built-in kind of the table is recorded twice", () => {
  const kinds = Object.keys(read("data/providers/kubernetes-api.json").kinds).map((key) => key.split(":")[1]);
  const count = (kind?: string) => observations.filter(({ manifest }) => manifest.kind === kind).length;
  expect(kinds.filter((kind) => count(kind) < 2)).toEqual(["CustomResource"]);
});

test("an unchanged object is undecided only if it has a value that is no known default", () => {
  const open = observations.flatMap(({ live, manifest }) =>
    judge(live, manifest).open.map(({ pattern }) => `${nameOf(manifest)} ${pattern}`),
  );
  expect(open).toMatchInlineSnapshot(`
    [
      "PersistentVolumeClaim/classless spec.storageClassName",
      "Ingress/classless spec.ingressClassName",
      "Pod/pinned metadata.labels",
      "Pod/pinned metadata.annotations",
    ]
  `);
});

test.each(observations.map((one) => [nameOf(one.manifest), one] as const))(
  "%s equals its manifest, and its edits get the server's answers",
  (_, observation) => {
    const { equality, edits, removals } = check(observation, judge);
    expect([...equality, ...edits, ...removals].filter(({ isRight }) => !isRight)).toEqual([]);
  },
);

test.each(observations.map((one) => [nameOf(one.manifest), one] as const))(
  "%s is unchanged beside its live object, which hides no edit and no drift",
  (_, observation) => {
    const { manifest, live, edits = [] } = observation;
    const besideLive = judgeWith((old, now) => compare(old, now, { facts, remote: live }));
    const checked = check(observation, (_, now) => besideLive(manifest, now));
    const wrong = [...checked.edits, ...checked.removals].filter(({ isRight }) => !isRight);
    expect(besideLive(manifest, manifest).verdict).toBe("no-op");
    expect.soft(wrong).toEqual([]);

    // If Old has the edit too, the live object has drifted from it.
    for (const { path, value, answer } of edits.filter(({ answer }) => answer !== "invalid")) {
      const now = edited(manifest, path, value);
      const { verdict, open } = judge(live, now);
      if (open.length === 0) expect.soft(besideLive(now, now).verdict, `${path} (${answer})`).toBe(verdict);
    }
  },
);
