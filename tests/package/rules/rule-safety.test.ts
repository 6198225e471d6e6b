// Neither a typo nor an unconfirmed suggestion may make a provider destroy or skip something.

import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { compare, defineRules, gate, RuleError, toRules, toText } from "whyreplace";

test.each([
  { size: "interger" },
  { size: ["interger", "immutable", "unique"] },
  { "size.": "integer", size: "immutable" },
])("the rules %j give no action", (topic) => {
  const rules = JSON.stringify({ topic });
  for (const extra of [{}, { remote: { size: "6" } }]) {
    const report = compare({ size: "6" }, { size: 6 }, { type: "topic", rules, ...extra });
    expect(report.diagnostics).toMatchObject([{ severity: "error", document: "rules" }]);
    expect(() => report.verdict).toThrow(/no verdict/);
    expect(() => report.changedProperties).toThrow();
  }
  expect(() => defineRules(rules)).toThrow(RuleError);
});

test("a valid rule beside a typo gives no action either", () => {
  const rules = { "*": { size: "interger", name: "immutable" } };
  const report = compare({ size: "6", name: "a" }, { size: 6, name: "b" }, { rules });
  expect(() => report.verdict).toThrow(/no verdict/);
  expect(gate(report, { failOn: ["replace"] }).result).toBe("undecided");
});

test("defineRules returns valid rules", () => {
  const rules = { topic: { size: "integer" } };
  expect(defineRules(rules)).toBe(rules);
});

test("toRules accepts an ask suggestion only when it is passed itself", () => {
  const report = compare({}, { region: "eu" }, { oldIs: "state" });
  const suggestions = report.findings.flatMap(({ suggestion }) => suggestion ?? []);
  expect(JSON.parse(toRules(report, report.findings))).toEqual({});
  expect(JSON.parse(toRules(report, suggestions))).toEqual({ "*": { region: "write-only" } });
});

test("a secret against its hash gets a suggestion and stays masked", () => {
  const { findings } = compare(
    { password: createHash("sha256").update("abc").digest("hex") },
    { password: "abc" },
  );
  expect(findings).toMatchObject([
    { suggestion: { rule: ["hash-of(sha256)"] }, old: { text: null }, new: { text: null } },
  ]);
});

test.each([
  ["sha1", "hex"],
  ["sha1", "base64"],
  ["sha256", "hex"],
  ["sha256", "base64"],
] as const)(
  "any value against its %s hash in %s is redacted, unless it is revealed",
  (algorithm, encoding) => {
    const word = "plum-orchard";
    const hash = createHash(algorithm).update(word).digest(encoding);

    for (const report of [compare({ word: hash }, { word }), compare({ word }, { word: hash })]) {
      expect(JSON.stringify([report, report.detail(0)]) + toText(report)).not.toContain(word);
    }
    expect(compare({ word: hash }, { word }, { reveal: ["word"] }).rows?.[0]?.new?.text).toBe(`"${word}"`);
  },
);

test("a report does not show a Pulumi secret or its hash", () => {
  const secret = { "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", value: "hunter2" };
  const hash = createHash("sha256").update(secret.value).digest("base64");
  const report = compare({ pin: hash }, { pin: secret });
  expect(report.findings).toMatchObject([{ suggestion: { rule: ["hash-of(sha256)"] } }]);
  const output = JSON.stringify([report, report.detail(0)]) + toText(report);
  expect([output.includes(hash), output.includes(secret.value)]).toEqual([false, false]);
});

test("an ARM expression is neither a real change nor harmless", () => {
  const report = compare({ count: 3 }, { count: "[parameters('count')]" });
  expect(report.findings).toMatchObject([{ reallyChanges: "unknown" }]);
  expect(toText(report)).toMatch(/not evaluated/i);
  expect(toText(report)).not.toMatch(/type mismatch/i);
  const { findings } = compare({ sku: "a" }, { sku: "[parameters('sku')]" }, { remote: { sku: "a" } });
  expect(findings).toMatchObject([{ reallyChanges: "unknown", action: "update" }]);
});

test("a masked property is flagged, and a token limit is not masked", () => {
  expect(
    compare({ password: "a", max_tokens: 1 }, { password: "b", max_tokens: 2 }).changedProperties,
  ).toEqual([
    { property: "password", action: "update", masked: true },
    { property: "max_tokens", action: "update", oldValue: 1, newValue: 2 },
  ]);
});

test("a three-way comparison calls a reordered list possibly equal only if it has no edit", () => {
  const zone = { name: "ZONE", value: "a" };
  const size = (value: string) => ({ name: "SIZE", value });
  const old = { env: [zone, size("2")] };
  const firstFinding = (value: string) =>
    compare(old, { env: [size(value), zone] }, { remote: old }).findings[0];

  expect(firstFinding("2")).toMatchObject({ reallyChanges: "unknown", suggestion: { path: "env" } });
  expect(firstFinding("3")).toMatchObject({ reallyChanges: "yes", suggestion: null });
});
