// The values of created and destroyed resources.

import { describe, expect, test } from "vitest";
import { review, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { planView } from "#package/view/report.js";
import { typesOnly } from "../../../www/src/share/redaction.js";
import { expectHarmless, HOSTILE } from "../../support/harmless.js";
import { type Planned, planOf, updated } from "../../support/plans.js";

const json = JSON.stringify;
const created = (after: object, change = {}, address = "t.a"): Planned => ({
  address,
  actions: ["create"],
  after: json(after),
  change,
});
const destroyed = (before: object, address = "t.a"): Planned => ({
  address,
  actions: ["delete"],
  before: json(before),
});

/** Each value as "path=text", with its origin unless it is set. */
const listed = (plan: string | object, rules?: object) =>
  review(plan, { facts, ...(rules && { rules: json(rules) }) }).resources[0]?.values.map(
    ({ path, value, origin }) =>
      `${path}=${value.type === "unknown" ? "?" : (value.text ?? value.masked)}${origin === "set" ? "" : ` ${origin}`}`,
  );

describe("the report", () => {
  test.each<[string, Planned, string[]]>([
    [
      "blocks and maps by their members",
      created({ a: [{ b: 1 }], tags: { "x.y": "z" } }),
      ["a[0].b=1", 'tags["x.y"]="z"'],
    ],
    ["a list of scalars whole", created({ a: [1, 2] }), ["a=[1,2]"]],
    ["a key that only Pulumi reserves", created({ a: { __meta: 1 } }), ["a.__meta=1"]],
    ["nothing for null", created({ a: null }), []],
    [
      "empty values as defaults",
      created({ a: "", b: [], c: {} }),
      ['a="" default', "b=[] default", "c={} default"],
    ],
    [
      "zero values that may be set",
      created({ from_port: 0, encrypted: false }),
      ["from_port=0", "encrypted=false"],
    ],
    ["unknown values", created({}, { after_unknown: '{"id": true}' }), ["id=? computed"]],
    ["a block without arguments", created({ allow: [{}], block: [] }), ["allow[0]={}", "block=[] default"]],
    [
      "a block with only empty arguments",
      created({ allow: [{ a: [], b: [] }] }),
      ["allow[0].a=[]", "allow[0].b=[] default"],
    ],
    ["exact numbers", { ...created({}), after: '{"n": 9007199254740993}' }, ["n=9007199254740993"]],
    ["the last duplicate key", { ...created({}), after: '{"n": 1, "n": 2}' }, ["n=2"]],
    ["the old values of a destroy", destroyed({ name: "x" }), ['name="x"']],
    ["nothing for an update", updated("t.a", '{"a": 1}', '{"a": 2}'), []],
    [
      "the provider's defaults and read-only attributes",
      destroyed(
        { id: "q", arn: "arn:q", visibility_timeout_seconds: 30, delay_seconds: 5 },
        "aws_sqs_queue.a",
      ),
      ['id="q"', 'arn="arn:q" computed', "visibility_timeout_seconds=30 default", "delay_seconds=5"],
    ],
    [
      "a security setting that equals its default",
      created({ block_public_acls: false }, {}, "aws_s3_bucket_public_access_block.a"),
      ["block_public_acls=false"],
    ],
  ])("lists %s", (_, resource, expected) => expect(listed(planOf([resource]))).toEqual(expected));

  test("lists a default that the configuration omits", () => {
    const configuration = json({ root_module: { resources: [{ address: "t.a", expressions: { a: {} } }] } });
    const resource = created({ a: false, b: true, ingress: [{ cidr: "0.0.0.0/0" }] });
    expect(listed(planOf([resource], { configuration }))).toEqual([
      "a=false",
      "b=true",
      'ingress[0].cidr="0.0.0.0/0"',
    ]);
  });

  test("omits Pulumi's own keys, and keeps empty inputs", () => {
    const urn = "urn:pulumi:dev::p::t:m:T::a";
    const inputs = { __provider: "code", selector: {}, a: { __defaults: [], b: 1 } };
    expect(listed({ steps: [{ op: "create", urn, newState: { urn, type: "t:m:T", inputs } }] })).toEqual([
      "selector={}",
      "a.b=1",
    ]);
  });
});

describe("masking", () => {
  test.each<[string, Planned, string[]]>([
    [
      "a marked value",
      created({ a: { b: "x", c: 1 } }, { after_sensitive: '{"a": {"b": true}}' }),
      ["a.b=declared", "a.c=1"],
    ],
    [
      "the keys of a marked map",
      created({ a: { b: "x" } }, { after_sensitive: '{"a": true}' }),
      ["a=declared"],
    ],
    ["that a marked value is empty", created({ a: "" }, { after_sensitive: '{"a": true}' }), ["a=declared"]],
    ["a whole resource", created({ a: "x" }, { after_sensitive: "true" }), ["=declared"]],
    [
      "by name",
      created({ credentials: { a: "x" }, url: "https://u:pw@h" }),
      ["credentials.a=guessed", "url=guessed"],
    ],
    [
      "a variable",
      created({ env: [{ name: "TOKEN", value: { a: "x" } }] }),
      ['env[0].name="TOKEN"', "env[0].value.a=guessed"],
    ],
    [
      "a short copy",
      created({ input: "x", output: { a: "x" } }, { after_sensitive: '{"input": true}' }),
      ["input=declared", "output=declared"],
    ],
    ["a credential in a script", created({ script: "export DB_PASSWORD=hunter2" }), ["script=guessed"]],
    [
      "an embedded manifest",
      created({ body: json({ kind: "Secret", data: { a: "Yg==" } }) }),
      ["body=guessed"],
    ],
    [
      "no flag by its name",
      created({ disable_password_authentication: false }),
      ["disable_password_authentication=false"],
    ],
  ])("hides %s", (_, resource, expected) => expect(listed(planOf([resource]))).toEqual(expected));

  test("follows the rules, also into an embedded document", () => {
    const resource = created({ pin: 1, config: '{"pin": 2}', other: 3 });
    const rules = { "*": { pin: "secret", config: "json", "config.pin": "secret" } };
    expect(listed(planOf([resource]), rules)).toEqual(["pin=declared", "config=declared", "other=3"]);
  });

  test("a report that is shared without values has none", () => {
    expect(json(typesOnly(review(planOf([created({ a: "private" })])).toJSON()))).not.toContain("private");
  });
});

describe("the view", () => {
  const changeOf = (resource: Planned, verbose = false) => {
    const [section] = planView(review(planOf([resource])), { verbose }).sections;
    return section?.destructive.items[0] ?? section?.others.items[0];
  };

  test("counts defaults and unknown values, and shows them if verbose", () => {
    const resource = created({ a: 1, b: "" }, { after_unknown: '{"id": true}' });
    expect(changeOf(resource)).toMatchObject({
      attributes: [{ path: "a", symbol: "+" }],
      folded: [
        { reason: "computed", count: 1 },
        { reason: "default", count: 1 },
      ],
    });
    expect(changeOf(resource, true)?.attributes).toHaveLength(3);
  });

  test("limits the values of a destroy, but not those of a create", () => {
    const values = { block: Array.from({ length: 40 }, (_, a) => ({ a })), name: "x" };
    expect(changeOf(created(values))?.attributes).toHaveLength(41);
    const change = changeOf(destroyed(values));
    expect([change?.attributes.at(-1)?.path, change?.folded]).toMatchObject([
      "name",
      [{ reason: "overflow", count: 11 }],
    ]);
  });

  test.each(HOSTILE)("keeps %j as text", (text) => {
    const values = (index: number) => ({ [text]: text, varies: text + index });
    const many = [0, 1, 2, 3].map((index) => created(values(index), {}, `u.a[${json(text + index)}]`));
    const report = review(planOf([destroyed(values(9)), ...many]));
    expectHarmless(toMarkdown(report));
    expect(toText(report)).not.toMatch(/[^\n\P{C}]/u);
  });
});
