// A secret in an added or removed declaration stays hidden, however the template reveals that it is one.

import { expect, test } from "vitest";
import { reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { scaled } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

interface Sections {
  Parameters?: object;
  Resources?: object;
  [section: string]: unknown;
}

const PHRASE = { Ref: "Phrase" };
const parameter = (fields: object) => ({ Type: "String", ...fields });
const agent = (Variables: object) => ({
  Agent: { Type: "AWS::Lambda::Function", Properties: { Environment: { Variables } } },
});

/** Declarations that are secret by themselves. */
const evident = (secret: string): Sections[] => [
  ...["Default", "AllowedPattern", "Description"].map((key) => ({
    Parameters: { Join: parameter({ NoEcho: true, [key]: secret }) },
  })),
  { Parameters: { DbPassword: parameter({ Default: secret, AllowedValues: [secret] }) } },
  { Parameters: { DbPassword: parameter({ Default: secret }), Again: parameter({ Default: secret }) } },
  { Parameters: { Url: parameter({ Default: `postgres://app:${secret}@db/shop` }) } },
  { Parameters: { Join: parameter({ Default: secret }) }, Transform: "Macro" },
  { Mappings: { Sites: { eu: { Token: secret } } } },
  { Mappings: { Passwords: { eu: { Main: [secret] } } } },
  { Conditions: { Known: { "Fn::Equals": [PHRASE, secret] } } },
  { Conditions: { Known: { "Fn::Equals": [{ "Fn::Sub": `\${Phrase}` }, secret] } } },
  { Rules: { Known: { Assertions: [{ Assert: { "Fn::Contains": [[secret], PHRASE] } }] } } },
  { Globals: { Function: { Environment: { Variables: { API_TOKEN: secret } } } } },
  { Transform: [{ Name: "Macro", Parameters: { Password: secret } }] },
];

/** Declarations that look harmless, each with an expression that reads it. */
function sources(secret: string): [Sections, object][] {
  const Parameters = { Join: parameter({ Default: secret }) };
  const Mappings = { Sites: { eu: { Join: secret } } };
  return [
    [{ Parameters }, { Ref: "Join" }],
    [{ Parameters }, { "Fn::Sub": `\${Join}` }],
    [{ Parameters }, { "Fn::Join": ["", [{ Ref: "Join" }]] }],
    [{ Mappings }, { "Fn::FindInMap": ["Sites", "eu", "Join"] }],
    [{ Mappings }, { "Fn::FindInMap": ["Sites", { Ref: "AWS::Region" }, "Join"] }],
    [{ Mappings }, { "Fn::FindInMap": [{ Ref: "AWS::StackName" }, "eu", { Ref: "AWS::Region" }] }],
  ];
}

/** Uses that make a value secret, each with what the other template has in its place. */
const uses = (value: object): [Sections, Sections][] => [
  [{ Resources: agent({ DB_PASSWORD: value }) }, {}],
  [{ Resources: agent({ JOIN: value }) }, { Resources: agent({ JOIN: PHRASE }) }],
  [{ Resources: agent({ ARGS: [PHRASE, value] }) }, { Resources: agent({ ARGS: [PHRASE, PHRASE] }) }],
  [{ Resources: { "Fn::ForEach::Agents": ["Id", ["A"], agent({ DB_PASSWORD: value })] } }, {}],
  [{ Globals: { Api: { Variables: { Token: value } } } }, {}],
  [{ Conditions: { Known: { "Fn::Equals": [PHRASE, value] } } }, {}],
];

function pairs(secret: string): [Sections, Sections][] {
  const all = evident(secret).map((sections): [Sections, Sections] => [sections, {}]);
  for (const [declared, value] of sources(secret)) {
    for (const [using, other] of uses(value)) all.push([{ ...declared, ...using }, other]);
  }
  return all;
}

const template = (sections: Sections) => ({
  ...sections,
  Parameters: { Phrase: parameter({ NoEcho: true }), ...sections.Parameters },
  Resources: { Jobs: { Type: "AWS::SQS::Queue" }, ...sections.Resources },
});

test("no output has a secret of an added or removed declaration", () => {
  for (let seed = 0; seed < scaled(3); seed++) {
    const random = seeded(seed);
    const secret = `zq${Array.from({ length: 3 + random(12) }, () => "aeioulmnrst"[random(11)]).join("")}`;

    for (const [planted, other] of pairs(secret)) {
      const added = reviewTemplates(template(other), template(planted), { schemas });
      const removed = reviewTemplates(template(planted), template(other), { schemas });
      for (const plan of [added, removed]) {
        const outputs = [toText(plan, { verbose: true }), toMarkdown(plan), JSON.stringify(plan)];
        expect(JSON.stringify(plan.declarations)).toMatch(/\(secret\)|"masked":"/);
        expect(
          outputs.filter((output) => output.includes(secret)),
          JSON.stringify(planted),
        ).toEqual([]);
      }
    }
  }
});

test.each(["secretsmanager", "ssm-secure"])("a default that moves to %s stays hidden", (store) => {
  const plan = reviewTemplates(
    { Parameters: { Join: parameter({ Default: "zqplum" }) }, Resources: agent({ JOIN: { Ref: "Join" } }) },
    { Resources: agent({ JOIN: `{{resolve:${store}:join}}` }) },
    { schemas },
  );
  expect(plan.declarations).toHaveLength(1);
  expect(JSON.stringify(plan)).not.toContain("zqplum");
});
