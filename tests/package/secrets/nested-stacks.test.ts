// A nested template's `NoEcho` parameter hides what its parents pass to it.

import { describe, expect, test } from "vitest";
import { reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

const json = JSON.stringify;
const STAGE = { Ref: "Stage" };
const stack = (TemplateURL: string, Parameters: object) => ({
  Type: "AWS::CloudFormation::Stack",
  Properties: { TemplateURL, Parameters },
});

/** The templates of `depth` nested stacks. Only the last one declares `NoEcho`, if any does. */
function nested(depth: number, NoEcho: boolean): Record<string, string> {
  const templates = Array.from({ length: depth }, (_, level) => {
    const isLast = level === depth - 1;
    const Inner = isLast
      ? { Type: "AWS::SQS::Queue" }
      : stack(`${level + 1}.json`, { Word: { Ref: "Word" }, Size: { Ref: "Size" } });
    const Parameters = { Word: { Type: "String", NoEcho: isLast && NoEcho }, Size: { Type: "String" } };
    return [`${level}.json`, json({ Parameters, Resources: { Inner } })];
  });
  return Object.fromEntries(templates);
}

type Source = (word: string) => { Word?: unknown; passed?: object; Default?: string; entry?: string };

function root({ Word, passed, Default, entry = "none" }: ReturnType<Source>, size: string) {
  return {
    Parameters: { Stage: { Type: "String" }, Login: { Type: "String", Default } },
    Conditions: { IsLive: { "Fn::Equals": [STAGE, "live"] } },
    Mappings: { Sites: { live: { Entry: entry } } },
    Resources: { Data: stack("0.json", passed ?? { Word, Size: size }) },
  };
}

function printed(old: object, now: object, templates: Record<string, string>): string {
  const options = { schemas, nestedTemplates: templates, oldNestedTemplates: templates };
  const plan = reviewTemplates(json(old), json(now), options);
  return [toText(plan, { verbose: true }), toMarkdown(plan), json(plan)].join("\n");
}

describe.each<[string, Source]>([
  ["a default", (word) => ({ Word: { Ref: "Login" }, Default: word })],
  ["a default inside text", (word) => ({ Word: { "Fn::Sub": `\${Login}!` }, Default: word })],
  ["a literal", (word) => ({ Word: word })],
  ["a literal beside a reference", (word) => ({ Word: { "Fn::Join": ["", [word, STAGE]] } })],
  ["a branch", (word) => ({ Word: { "Fn::If": ["IsLive", word, STAGE] } })],
  ["a mapping entry", (word) => ({ Word: { "Fn::FindInMap": ["Sites", STAGE, "Entry"] }, entry: word })],
  ["a chosen map", (word) => ({ passed: { "Fn::If": ["IsLive", { Word: word }, {}] } })],
])("%s", (_, source) => {
  test.each([1, 2, 3])("shows at depth %i, unless it is NoEcho there", (depth) => {
    const output = printed(
      root(source("plumtree"), "a"),
      root(source("figgarden"), "a"),
      nested(depth, false),
    );
    expect(output).toContain("figgarden");
  });

  test.each([1, 2, 3])("is hidden at depth %i, however short it is", (depth) => {
    for (const [before, after] of [
      ["plumtree", "figgarden"],
      ["zq1", "zq2"],
    ] as const) {
      const [old, now] = [root(source(before), "a"), root(source(after), "a")];
      const [empty, plain] = [{ Resources: {} }, root({ Word: STAGE }, "a")];
      for (const pair of [
        [old, now],
        [empty, now],
        [old, empty],
        [plain, now],
      ] as const) {
        const output = printed(pair[0], pair[1], nested(depth, true));
        expect([before, after].filter((word) => output.includes(word))).toEqual([]);
      }
    }
  });
});

test("the other arguments show", () => {
  const [old, now] = [root({ Word: "plumtree" }, "db.small"), root({ Word: "plumtree" }, "db.large")];
  expect(printed(old, now, nested(2, true))).toContain('"db.small" -> "db.large"');
});

test("a copy of an unchanged default is hidden", () => {
  const old = root({ Word: { Ref: "Login" }, Default: "plumtree" }, "a");
  const now = root({ Word: { Ref: "Login" }, Default: "plumtree" }, "ask for plumtree");
  expect(printed(old, now, nested(2, true))).toContain("ask for (secret)");
});

test("a parameter that only locates a stored secret shows", () => {
  const Word = { "Fn::Sub": `{{resolve:secretsmanager:\${Size}/db}}` };
  const Inner = stack("1.json", { Word, Size: "small" });
  const middle = { Parameters: { Word: { Type: "String" }, Size: { Type: "String" } }, Resources: { Inner } };
  const templates = { ...nested(2, true), "0.json": json(middle) };

  const output = printed(root({ Word: "a" }, "staging"), root({ Word: "a" }, "production"), templates);
  expect(output).toContain('"staging" -> "production"');
});
