// A provider adds an immutable input, which existing states lack.

import { expect, test } from "vitest";
import { compare, toRules, toText } from "whyreplace";

type Values = Record<string, unknown>;

const compared = (old: Values, now: Values, rule: string[] = ["immutable"], options = {}) =>
  compare(old, now, {
    rules: { "*": Object.fromEntries(Object.keys(now).map((key) => [key, rule])) },
    oldIs: "state",
    ...options,
  });

const offered = (report: ReturnType<typeof compared>): string[] =>
  [...toText(report, { columns: 1000 }).matchAll(/predates the key: add (".*") to the rule/g)].map(
    ([, keyword = ""]) => JSON.parse(keyword),
  );

test.each(["delete", 'a "b"', 3, true])(
  "the offered default settles a first %j, but no later edit",
  (value) => {
    for (const old of [{ name: "t" }, { name: "t", cleanup_policy: null }]) {
      const now = { name: "t", cleanup_policy: value };
      const report = compared(old, now);
      expect(report.conclusion.normalized.action).toBe("replace");
      expect(JSON.stringify(toRules(report, report.findings))).not.toContain("default");

      const rule = ["immutable", ...offered(report)];
      const applied = (inputs: Values) => compared(old, inputs, rule, { rulesApplied: true });
      expect(applied(now).verdict.action).toBe("no-op");

      const edited = applied({ ...now, cleanup_policy: "compact" });
      expect([edited.verdict.action, offered(edited)]).toEqual(["replace", []]);
    }
  },
);

test.each<[string, Values, Values, object?]>([
  ["an edited value", { mode: "a" }, { mode: "b" }],
  ["a secret", {}, { admin_password: "tulip-meadow-9" }],
  ["a security setting", {}, { encrypted: true, kmsKeyId: "k-1", access_policy: "strict" }],
  ["a policy that grants access", {}, { iam_policy: "admin", bucketPolicy: "public-read" }],
  ["a lock or a boot protection", {}, { object_lock_enabled: true, enable_shielded_nodes: true, vtpm: true }],
  ["a list", {}, { zones: ["a"] }],
  ["many keys", {}, { a: 1, b: 2, c: 3, d: 4 }],
  ["a key that the user added", {}, { mode: "a" }, { oldIs: "inputs" }],
])("no default is offered for %s", (_, old, now, options) => {
  const report = compared({ name: "t", ...old }, { name: "t", ...now }, ["immutable"], options);
  expect([report.verdict.action, offered(report)]).toEqual(["replace", []]);
});
