// A scalar against a list or an object is a real change, unless the values show that it may be another form.

import { expect, test } from "vitest";
import { compare, toRules } from "whyreplace";

const compared = (old: unknown, now: unknown, options = {}) =>
  compare({ target: old }, { target: now }, options);

test.each<[object, unknown, string[]]>([
  [{ id: "n-1", name: "net" }, "n-1", ["ref"]],
  [{ id: 41, units: 41 }, 41, ["ref"]],
  [{ id: 41 }, "41", ["ref", "integer"]],
  [{ rack_id: 41, units: 42 }, 41, ["ref(rack_id)"]],
  [{ sha: "c0ffee", type: "commit" }, "c0ffee", ["ref(sha)"]],
  [{ name: "a", id: "a" }, "a", ["ref"]],
  [{ "full name": "a/b" }, "a/b", ['ref("full name")']],
])("%j may be what %j refers to", (object, scalar, rule) => {
  for (const [old, now] of [
    [object, scalar],
    [scalar, object],
  ]) {
    const report = compared(old, now);
    expect(report.findings).toMatchObject([
      { cause: "reference", reallyChanges: "unknown", suggestion: { grade: "likely", rule } },
    ]);
    expect(report.conclusion.normalized.action).toBe("update");
    expect(compared(old, now, { rules: toRules(report, report.findings) }).verdict.action).toBe("no-op");
  }
});

test.each<[unknown, unknown]>([
  ["lan1,lan2", ["lan1", "lan2"]],
  [[443, 80], "80 443"],
  ["team=ops;tier=gold", { team: "ops", tier: "gold" }],
])("%j may be another form of %j", (old, now) => {
  const { findings, conclusion } = compared(old, now);
  expect(findings).toMatchObject([{ reallyChanges: "unknown", suggestion: null }]);
  expect(conclusion.normalized.action).toBe("update");
});

test.each<[unknown, unknown]>([
  [{ id: 41, units: 42 }, 42],
  [{ id: 41, units: 42 }, "42"],
  [{ id: 41, site_id: 42 }, 42],
  [{ id: 41, note: "" }, ""],
  [{ enabled: true }, true],
  ["lan1,lan2", ["lan1", "lan3"]],
  ["lan10,lan2", ["lan1", "lan2"]],
  ["lan1", []],
  ["lan1", [""]],
  ['["lan1", "lan2"]', ["lan1"]],
])("%j to %j is a real change", (old, now) => {
  expect(compared(old, now).findings).toMatchObject([{ reallyChanges: "yes" }]);
});

test.each<[unknown, unknown]>([
  [{ id: 41, name: "R41" }, 41],
  ["lan1,lan2", ["lan1", "lan2"]],
])("no fix copies the response's %j over %j", (old, now) => {
  expect(compared(old, now).conclusion.fix).toBeNull();
});

test("a secret object gets no rule that names its keys", () => {
  const { findings } = compared({ token: "t-1" }, "t-1", { rules: { "*": { target: "secret" } } });
  expect(findings).toMatchObject([{ suggestion: null }]);
});

test.each<[object, object[], string[] | undefined]>([
  [{ port: 80, tls: true }, [{ port: 81, tls: true }], ["one-or-many"]],
  [{ stage: { value: "won" } }, [{ name: "stage", value: "won" }], undefined],
  [{ name: { value: "a" } }, [{ name: "name", value: "a" }], undefined],
])("%j against %j gets the rule %j", (old, now, rule) => {
  expect(compared(old, now).findings[0]?.suggestion?.rule).toEqual(rule);
});
