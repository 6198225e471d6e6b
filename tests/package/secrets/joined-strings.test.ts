// In a template's string, the text around a lookup or a condition can make its result a credential.

import { describe, expect, test } from "vitest";
import { reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";

const [LIVE, TEST] = ["plum-4711", "quince-0815"];
const STAGE = { Ref: "Stage" };
const lookup = (key: string, stage: object = STAGE) => ({ "Fn::FindInMap": ["Sites", stage, key] });
const choice = (...branches: unknown[]) => ({ "Fn::If": ["IsLive", ...branches] });
const join = (...parts: unknown[]) => ({ "Fn::Join": ["", parts] });
const url = (password: unknown) => join("postgres://app:", password, "@db/shop");

const template = (Variables?: object, live = LIVE) =>
  JSON.stringify({
    Parameters: { Stage: { Type: "String" } },
    Conditions: { IsLive: { "Fn::Equals": [STAGE, "live"] } },
    Mappings: {
      Sites: {
        live: { Word: live, Zone: "eu-west-1a", File: "/run/shop/db-1.txt" },
        test: { Word: TEST, Zone: "eu-west-1b", File: "/run/shop/db-2.txt" },
      },
    },
    Resources: {
      Alerts: { Type: "AWS::SNS::Topic" },
      Worker: Variables && { Type: "AWS::Lambda::Function", Properties: { Environment: { Variables } } },
    },
  });

const predict = (old: string, now: string) => reviewTemplates(old, now, { schemas });

describe.each([
  ["a lookup in a URL", url(lookup("Word"))],
  ["a branch in a URL", url(choice(LIVE, TEST))],
  ["a lookup in a branch", url(choice(lookup("Word"), STAGE))],
  ["a lookup's default", url({ "Fn::FindInMap": ["Sites", STAGE, "Other", { DefaultValue: LIVE }] })],
  ["a literal after a lookup", join("postgres://", lookup("Zone"), `:${LIVE}@db/shop`)],
  ["a variable of a script", join("cd /srv\nexport DB_PASSWORD=", lookup("Word"), "\n./start\n")],
  ["a quoted option", join("connect --password '", lookup("Word"), "' --retry")],
  ["a header", join('curl -H "Authorization: Bearer ', lookup("Word"), '" localhost')],
  ["JSON text", join('{"password": "', lookup("Word"), '"}')],
])("%s is hidden", (_, value) => {
  test.each([
    ["in a created resource", template(), template({ RUN: value })],
    ["in a destroyed resource", template({ RUN: value }), template()],
    ["in an added key", template({ MODE: "a" }), template({ MODE: "a", RUN: value })],
    ["beside a plain value", template({ RUN: "postgres://app:old@db/shop" }), template({ RUN: value })],
  ])("%s", (_, old, now) => {
    const plan = predict(old, now);

    expect(toText(plan)).toContain("RUN");
    for (const output of [toText(plan), toMarkdown(plan), JSON.stringify(plan)]) {
      expect(output).not.toContain(LIVE);
      expect(output).not.toContain(TEST);
    }
  });
});

test("an edited entry stays a change, and the other entries stay hidden", () => {
  const variables = { RUN: url(lookup("Word")) };
  expect(toText(predict(template(variables), template(variables, "pear-1234")))).toMatchSnapshot();
});

test.each([
  ["a host", join("postgres://app:", lookup("Word"), "@", lookup("Zone"), "/shop")],
  ["the next option", join("DB_PASSWORD=", lookup("Word"), " start --zone ", lookup("Zone"))],
  ["the next setting", join("Password=", lookup("Word"), ";Server=", lookup("Zone"))],
  ["a secret's name", join("{{resolve:secretsmanager:", lookup("Zone"), ":SecretString:password}}")],
  ["a secret's ARN", join("arn:aws:secretsmanager:eu-west-1:123456789012:secret:", lookup("Zone"))],
  ["a command's argument", join("TOKEN=$(fetch --zone ", lookup("Zone"), ")")],
  ["a lookup's key", url(lookup("Word", choice("eu-west-1a", "test")))],
  ["a path", join("DB_PASSWORD=", lookup("File"))],
])("the copies of %s show", (_, value) => {
  const copies = "eu-west-1a /run/shop/db-1.txt";
  expect(toText(predict(template(), template({ RUN: value, NOTE: copies })))).toContain(copies);
});
