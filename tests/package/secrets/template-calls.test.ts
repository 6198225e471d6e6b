// A template's call hides its credentials and their copies, but not the values around them.

import { describe, expect, test } from "vitest";
import { compare, reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

const json = JSON.stringify;
const STAGE = { Ref: "Stage" };
const choice = (value: unknown, condition = "IsLive") => ({ "Fn::If": [condition, value, { Mode: "off" }] });
const join = (...parts: unknown[]) => ({ "Fn::Join": ["", parts] });

const template = (Properties: object, rest: object = {}) =>
  json({
    Parameters: { Stage: { Type: "String" }, Teams: { Type: "CommaDelimitedList" } },
    Conditions: { IsLive: { "Fn::Equals": [STAGE, "live"] }, HasApiKey: { "Fn::Equals": [STAGE, "test"] } },
    Mappings: { Sites: { live: { Word: "Winter2024x" } } },
    Resources: { Main: { Type: "Custom::Shop", Properties } },
    ...rest,
  });

function printed(old: string, now: string): string {
  const plan = reviewTemplates(old, now, { schemas });
  return [toText(plan, { verbose: true }), toMarkdown(plan), json(plan)].join("\n");
}

/** A plain value becomes a call, which is then written on one line. */
const inlined = (branch: object, others: object = {}) =>
  printed(template({ ...others, Config: { Mode: "off" } }), template({ ...others, Config: choice(branch) }));

describe("a call on one line", () => {
  test.each([
    ["a literal", "Winter2024x"],
    ["a lookup", { "Fn::FindInMap": ["Sites", STAGE, "Word"] }],
    ["a branch", { "Fn::If": ["IsLive", "Winter2024x", STAGE] }],
  ])("shows numbers that are digits of a password in %s", (_, Password) => {
    const output = inlined({ Min: 4, Year: 2024 }, { Password });
    expect(output).toContain("{Min: 4, Year: 2024}");
    expect(output).not.toContain("Winter");
  });

  test("does not give a short password away inside a word", () => {
    expect(inlined({ Topic: "latest-events" }, { Password: "test" })).toContain("'latest-events'");
    expect(inlined({ Password: "test", Topic: "latest-events" })).toContain(
      "{Password: '(secret)', Topic: 'latest-events'}",
    );
  });

  test.each<[string, (word: string) => object]>([
    ["a key", (Password) => ({ Password })],
    ["a variable", (Value) => [{ Name: "DB_PASSWORD", Value }]],
    ["a header", (HeaderValue) => [{ HeaderName: "x-api-key", HeaderValue }]],
    ["an option", (word) => ({ Command: ["run", "--password", word] })],
    ["a URL", (word) => ({ Url: `postgres://app:${word}@db/shop` })],
    ["a joined URL", (word) => ({ Url: join("postgres://", STAGE, `:${word}@db/shop`) })],
    ["JSON text", (password) => ({ Text: json({ password }) })],
    ["a call under a key", (word) => ({ Password: { "Fn::If": ["IsLive", word, STAGE] } })],
    ["an inner branch", (Password) => ({ Inner: choice({ Password }) })],
    ["a branch under a key", (Word) => ({ Credentials: choice({ Word }) })],
  ])("hides a password of any length in %s", (_, write) => {
    for (const word of ["zq", "zqzq", "zqzq-orchard"]) expect(inlined(write(word))).not.toContain("zq");
  });

  test.each([
    ["a whole value of 4 bytes", "zqzq", "zqzq"],
    ["a number", 8841, 8841],
    ["a number in a call", { "Fn::If": ["IsLive", 8841, STAGE] }, 8841],
    ["a branch", { "Fn::If": ["IsLive", "zqzqzqzq", STAGE] }, "use zqzqzqzq here"],
    ["a value in a document", json({ word: "zqzq" }), "zqzq"],
    ["8 bytes inside text", "zqzqzqzq", "use zqzqzqzq here"],
  ])("hides a copy of %s", (_, Password, Hint) => {
    const old = template({ Password, Config: { Mode: "off" } });
    const now = template({ Password, Config: choice({ Hint }) });
    expect(toText(reviewTemplates(old, now, { schemas }))).toMatch(/Hint: '(use )?\(secret\)( here)?'/);
  });
});

describe("a condition's name", () => {
  const edited = (write: (word: string) => unknown) =>
    printed(template({ Config: write("plumtree") }), template({ Config: write("figgarden") }));

  test("does not hide its branches", () => {
    expect(edited((Action) => choice({ Action }, "HasApiKey"))).toContain("figgarden");
  });

  test.each<[string, (word: string) => unknown]>([
    ["a key", (Token) => choice({ Token }, "HasApiKey")],
    ["a header", (HeaderValue) => choice([{ HeaderName: "Authorization", HeaderValue }], "HasApiKey")],
    ["a header with a plain Value", (Value) => choice([{ Header: "x-api-key", Value }], "HasApiKey")],
    ["an outer key", (Word) => choice({ Credentials: choice({ Word }, "HasApiKey") })],
    ["an outer header", (word) => choice({ Authorization: choice(word, "HasApiKey") })],
    ["a chosen name", (Value) => [{ Name: { "Fn::If": ["IsLive", "DB_PASSWORD", "PIN"] }, Value }]],
  ])("does not reveal what %s hides", (_, write) => {
    expect(edited(write)).not.toMatch(/plumtree|figgarden/);
  });
});

test.each([
  ["HeaderName", "HeaderValue"],
  ["Header", "Value"],
])("only a header with a credential's name is hidden, written as %s and %s", (nameKey, valueKey) => {
  const header = (name: string, value: string) => ({ [nameKey]: name, [valueKey]: value });
  const shown = (name: string) => toText(compare(header(name, "plumtree"), header(name, "figgarden")));
  expect(shown("x-stage")).toContain("figgarden");
  expect(shown("x-api-key")).not.toMatch(/plumtree|figgarden/);
});

describe("AWS::LanguageExtensions", () => {
  const PHRASE = { Ref: "Phrase" };
  const edited = (properties: object) => {
    const withDefault = (Default: string) =>
      template(properties, {
        Transform: ["AWS::LanguageExtensions", "AWS::Serverless-2016-10-31"],
        Parameters: { Stage: { Type: "String" }, Phrase: { Type: "String", Default } },
      });
    return printed(withDefault("plumtree"), withDefault("figgarden"));
  };

  test("shows a default that nothing marks as secret", () => {
    expect(edited({})).toContain("figgarden");
  });

  test.each([
    ["a computed Ref", { Password: { Ref: { "Fn::Sub": `Phr\${Stage}` } } }],
    ["a computed Fn::Sub", { Password: { "Fn::Sub": [{ "Fn::FindInMap": ["Sites", STAGE, "Word"] }, {}] } }],
    ["a loop", { "Fn::ForEach::Keys": ["Key", ["Password"], { "&{Key}": PHRASE }] }],
    ["an included file", { "Fn::Transform": { Name: "AWS::Include" } }],
    ["JSON inside text", { Script: join("run ", { "Fn::ToJsonString": { password: PHRASE } }) }],
  ])("hides a default beside %s", (_, properties) => {
    expect(edited(properties)).not.toMatch(/plumtree|figgarden/);
  });
});

describe("a call with quotes in JSON text", () => {
  const teams = { "Fn::Join": ['","', { Ref: "Teams" }] };

  test("stays one value", () => {
    const [old, now] = ['{"team": ["a"]}', join('{"team": ["', teams, '"]}')];
    const plan = reviewTemplates(template({ Pattern: old }), template({ Pattern: now }), { schemas });
    const values = plan.resources[0]?.rows?.map((row) => JSON.parse(row.new?.text ?? "null"));
    expect(values).toEqual([`\${Join('","', Teams)}`]);
  });

  test.each([
    ["inside a string", '{"user": "app', '", "password": "plumtree', '"}'],
    ["between members", '{"user": "app"', ', "password": "plumtree"', "}"],
    ["in a script", '[ -n "$A" ] && ', 'PASSWORD="plumtree"', " run"],
  ])("hides its password %s", (_, start, branch, end) => {
    const Text = join(start, { "Fn::If": ["IsLive", branch, ""] }, end);
    expect(printed(template({ Text: '{"user": "app"}' }), template({ Text }))).not.toContain("plumtree");
  });
});
