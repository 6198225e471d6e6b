// In a YAML string, `off` against `"off"` is a type mismatch, although the keyword `yaml` equates them.

import { describe, expect, test } from "vitest";
import { compare, type Finding, isTypeMismatch, type Resource, review, toText } from "whyreplace";

const settings = (value: string, rest = "replicas: 2") => `proxy:\n  ${rest}\n  buffering: ${value}\n`;

function planned(type: string, before: object, after: object) {
  const change = { actions: ["update"], before, after };
  const resource = { address: `${type}.web`, mode: "managed", type, name: "web", change };
  return review({ format_version: "1.2", terraform_version: "1.11.4", resource_changes: [resource] });
}

const release = (old: string, now: string) => planned("helm_release", { values: [old] }, { values: [now] });

type Explained = { findings: readonly Finding[] };

const suggestionsOf = ({ findings }: Explained) => findings.flatMap(({ suggestion }) => suggestion ?? []);

const suggestedWords = (resource: Explained) => suggestionsOf(resource).flatMap(({ rule }) => rule);

describe.each([
  ["off", "false"],
  ["NO", "false"],
  ["y", "true"],
  ["1_000", "1000"],
  ["-1_000", "-1000"],
  ["0b11", "3"],
  ["0644", "420"],
])("%s", (word, typed) => {
  const [bare, quoted] = [settings(word), settings(`"${word}"`)];

  test.each([
    ["gains", bare, quoted, [typed, `"${word}"`]],
    ["loses", quoted, bare, [`"${word}"`, typed]],
  ])("is a real change in Helm values if it %s its quotes", (_, old, now, values) => {
    const resource = release(old, now).resources[0] as Resource;

    expect(resource.reallyChanges).toBe("yes");
    expect(resource.rows.map((row) => [row.path, row.old?.text, row.new?.text, row.reallyChanges])).toEqual([
      ["values[0].proxy.buffering", ...values, "yes"],
    ]);
    expect(resource.rows.every(isTypeMismatch)).toBe(true);
    expect(suggestedWords(resource)).toEqual([]);
  });

  test("may be a change for an unknown reader", () => {
    const report = compare({ config: bare }, { config: quoted });

    expect(report.rows).toMatchObject([{ cause: "type", reallyChanges: "unknown" }]);
    expect(suggestedWords(report)).toEqual([]);
  });
});

test("a manifest's word is a real change too", () => {
  const side = (value: string) => ({ yaml_body: `data:\n  country: ${value}\n` });
  const rows = planned("kubectl_manifest", side("NO"), side("'NO'")).resources[0]?.rows;

  expect(rows).toMatchObject([{ path: "yaml_body.data.country", cause: "type", reallyChanges: "yes" }]);
});

test("a number in base 60 is left open, because Helm reads it as a string", () => {
  const resource = release(settings("22:22"), settings('"22:22"')).resources[0] as Resource;

  expect(resource.rows).toMatchObject([{ path: "values[0]", reallyChanges: "unknown" }]);
  expect(suggestedWords(resource)).toEqual([]);
});

test("another edit keeps its own row and words", () => {
  const report = compare({ config: settings("off", "gzip: off") }, { config: settings("'off'", "gzip: on") });

  expect(report.rows.map((row) => [row.path, row.old?.text, row.new?.text, isTypeMismatch(row)])).toEqual([
    ["config.proxy.gzip", '"off"', '"on"', false],
    ["config.proxy.buffering", "false", '"off"', true],
  ]);
  expect(suggestedWords(report)).toEqual([]);
});

test("a rule for one document of a list does not hide the quotes in another", () => {
  const old = { values: [settings("web"), settings("off")] };
  const now = { values: [settings("'web'"), settings("'off'")] };

  expect(suggestionsOf(compare(old, now)).map(({ path }) => path)).toEqual(["values[0]"]);
});

test.each([
  ["an ordinary word", settings("web"), settings('"web"')],
  ["a key", "on:\n  push: {}\n", '"on":\n  push: {}\n'],
  ["the kind of quotes", settings("'off'"), settings('"off"')],
])("%s is still formatting", (_, old, now) => {
  expect(suggestedWords(compare({ config: old }, { config: now }))).toEqual(["yaml"]);
});

test("the keyword still equates them, for a service that adds the quotes", () => {
  const options = { rules: { "*": { config: ["yaml", "immutable"] } }, rulesApplied: true };
  const report = compare({ config: settings('"off"') }, { config: settings("off") }, options);

  expect(report.verdict.action).toBe("no-op");
});

test("the text names the mismatch", () => {
  const [bare, quoted] = [settings("off"), settings('"off"')];
  const texts = [release(bare, quoted), release(quoted, bare)].map((plan) => toText(plan, { verbose: true }));

  expect(texts.join("\n\n")).toMatchSnapshot();
});
