// Diagnoses of two documents that depend on more than the two values.

import { describe, expect, test } from "vitest";
import { compare, gate } from "whyreplace";

describe("a service's mask", () => {
  test.each([
    ["********", "plain-value", "unknown"],
    ["**", "plain-value", "yes"],
    ["****1234", "plain-value", "yes"],
    ["plain-value", "********", "yes"],
    ["********", 7, "yes"],
  ])("%s against %s really changes: %s", (old, now, reallyChanges) => {
    expect(compare({ login: old }, { login: now }).findings).toMatchObject([{ reallyChanges }]);
  });

  test("changes no action or gate", () => {
    const report = compare({ login: "********" }, { login: "x" }, { rules: { "*": { login: "immutable" } } });
    expect(report.verdict).toMatchObject({ action: "replace", certainty: "definite" });
    expect(gate(report, { failOn: ["replace"] }).result).toBe("failed");
  });
});

describe("an IAM policy", () => {
  const policy = (Action: unknown, Resource: unknown) => ({
    Statement: [{ Effect: "Allow", Action, Resource }],
  });
  const old = policy(["s3:Get", "s3:Put"], ["arn:a"]);

  test.each<[string, (value: object) => string]>([
    ["compact", (value) => JSON.stringify(value)],
    ["indented", (value) => JSON.stringify(value, null, 2)],
    ["nested", (value) => JSON.stringify({ document: value }, null, 2)],
    ["in a string", (value) => JSON.stringify({ document: JSON.stringify(value, null, 2) })],
  ])("is likely equivalent if it is %s", (_, write) => {
    const { reallyChanges, rows } = compare(write(old), write(policy(["s3:Put", "s3:Get"], "arn:a")));
    expect(rows?.length).toBeGreaterThan(0);
    expect(new Set([reallyChanges, ...(rows ?? []).map((row) => row.reallyChanges)])).toEqual(
      new Set(["probably-not"]),
    );
  });

  test.each<[string, (call: object) => object]>([
    ["Principal", (call) => ({ Principal: call })],
    ["Condition", (call) => ({ Condition: { IpAddress: call } })],
  ])("is not equivalent if the branches of its %s are swapped", (_, members) => {
    const choosing = (...branches: string[]) => ({
      Statement: [{ Effect: "Allow", ...members({ "Fn::If": ["Prod", ...branches] }) }],
    });
    expect(compare(choosing("a", "*"), choosing("*", "a")).reallyChanges).toBe("unknown");
  });

  test("keeps a real change beside an equivalent member", () => {
    const { findings, rows } = compare(old, policy(["s3:Get", "s3:*"], "arn:a"));
    const expected = [{ reallyChanges: "yes" }, { reallyChanges: "probably-not" }];
    expect({ findings, rows }).toMatchObject({ findings: expected, rows: expected });
  });
});

test("a duration keeps its rule under a name that looks secret, but not under a declared secret", () => {
  const findingOf = (rules = {}) =>
    compare({ token_period: 3600 }, { token_period: "1h" }, { rules: { "*": rules } }).findings[0];

  expect(findingOf()).toMatchObject({
    suggestion: { rule: ["duration(unit=s)"] },
    old: { text: null },
    new: { text: null },
  });
  expect(findingOf({ token_period: "secret" })?.suggestion).toBeNull();
});

test("the rule for an element that the service adds still reports an edit of it", () => {
  const members = (...roles: string[][]) => ({ members: roles.map(([name, role]) => ({ name, role })) });
  const [live, written] = [members(["backup", "read"], ["deploy", "write"]), members(["deploy", "write"])];
  const keyed = { members: "keyed(name)" };
  const { path = "", rule = [] } =
    compare(live, written, { rules: { "*": keyed } }).findings.at(-1)?.suggestion ?? {};
  const rules = { "*": { ...keyed, [path]: rule } };

  expect(compare(live, written, { rules, rulesApplied: true }).verdict.action).toBe("no-op");
  expect(compare(live, members(["backup", "admin"], ["deploy", "write"]), { rules }).verdict.action).toBe(
    "update",
  );
});
