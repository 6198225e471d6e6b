// The unchanged values of an open row are never changed, unknown, invented or secret.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { review } from "whyreplace";
import { unchangedValuesOf } from "#package/bridge/source.js";
import { withOthers } from "#package/model/resources.js";
import { PLANS, SECRET_BY_RULE, tracesIn } from "../../support/canaries.js";
import { planOf, replaced, updated } from "../../support/plans.js";

const json = JSON.stringify;
const MASKED = Symbol("masked");

/** The unchanged values of a resource, by path. */
function unchanged(input: string, { rules = "{}", index = 0 } = {}): Record<string, unknown> {
  const plan = review(input, { rules });
  const values = unchangedValuesOf(plan, plan.resources[index] ?? expect.fail("no resource"));
  plan.dispose();

  return Object.fromEntries(
    values.map(({ path, value }) => [path, value.text === null ? MASKED : JSON.parse(value.text)]),
  );
}

const update = (before: object, after: object, change = {}) =>
  planOf([{ ...updated("t.a", json(before), json(after)), change }]);

describe("a JSON plan", () => {
  test("has the values that are equal and set", () => {
    const same = { name: "a", zones: ["x", "y"], unset: null };
    const plan = update(
      { ...same, port: "80", tags: { a: 1, b: 1 }, gone: 1 },
      { ...same, port: 80, tags: { a: 1, b: 2 }, added: 1 },
    );
    expect(unchanged(plan)).toEqual({ name: "a", zones: ["x", "y"], "tags.a": 1 });
  });

  test.each([
    ["an unknown value", update({ id: "a" }, { id: "a" }, { after_unknown: '{"id": true}' })],
    [
      "a list with an unknown element",
      update({ ids: ["a", null] }, { ids: ["a", null] }, { after_unknown: '{"ids": [false, true]}' }),
    ],
    [
      "numbers that round alike",
      planOf([updated("t.a", '{"n": 9007199254740992}', '{"n": 9007199254740993}')]),
    ],
    ["a created resource", planOf([{ address: "t.a", actions: ["create"], after: '{"n": 1}' }])],
    ["a destroyed resource", planOf([{ address: "t.a", actions: ["delete"], before: '{"n": 1}' }])],
  ])("omits %s", (_name, plan) => expect(unchanged(plan)).toEqual({}));

  test("omits a value that looks equal, but forces replacement", () => {
    expect(unchanged(planOf([replaced("t.a", "zones", '["a"]', '["a"]')]))).toEqual({ same: true });
  });

  test("has none once it is saved", () => {
    const saved = JSON.parse(json(review(update({ a: 1, b: 1 }, { a: 1, b: 2 }))));
    expect(unchangedValuesOf(saved, saved.resources[0])).toEqual([]);
  });
});

describe("a list", () => {
  const [web, ssh] = [
    { name: "web", port: 443, protocol: "tcp" },
    { name: "ssh", port: 22, protocol: "tcp" },
  ];

  test.each([
    ["inserted", [web], [ssh, web]],
    ["removed", [ssh, web], [web]],
    ["moved", [ssh, web], [web, ssh]],
  ])("has no member of an element that is %s", (_name, before, after) => {
    expect(unchanged(update({ rule: before }, { rule: after }))).toEqual({});
  });

  test("has the other members of an edited element", () => {
    expect(unchanged(update({ rule: [web] }, { rule: [{ ...web, port: 80 }, ssh] }))).toEqual({
      "rule[0].name": "web",
      "rule[0].protocol": "tcp",
    });
  });
});

describe("plan text", () => {
  test.each([
    [
      "hidden elements",
      [
        "~ rules = [",
        "# (2 unchanged elements hidden)",
        "~ {",
        "~ port = 1 -> 2",
        "# (1 unchanged attribute hidden)",
        "},",
        "]",
      ],
    ],
    [
      "a block without an index",
      [
        "~ rule {",
        'name = "web"',
        "~ port = 1 -> 2",
        "# (1 unchanged attribute hidden)",
        "}",
        "# (2 unchanged blocks hidden)",
      ],
    ],
    ["an abridged list", ["~ size = 1 -> 2", "zones = [", '"a",', "# (2 unchanged elements hidden)", "]"]],
    ["an abridged map", ["~ size = 1 -> 2", "tags = {", "# (2 unchanged elements hidden)", "}"]],
    ["a change of whitespace", ["~ policy = jsonencode( # whitespace changes", "{", "a = 1", "}", ")"]],
    ["a changed secret", ["~ value = (sensitive value)"]],
    ["a value that the poster removed", ["~ size = 1 -> 2", "note = ..."]],
  ])("of Terraform has nothing for %s", (_name, lines) => {
    const text = ["# t.a will be updated in-place", '~ resource "t" "a" {', 'id = "i-1"', ...lines, "}"];
    expect(unchanged(text.join("\n"))).toEqual({ id: "i-1" });
  });

  test("of Pulumi has nothing for the omitted parts of a list", () => {
    const text = `    ~ t:m:T: (update)
        [urn=urn:pulumi:dev::p::t:m:T::a]
        name: "a"
      ~ rules: [
          ~ [2]: {
                  ~ port: 1 => 2
                }
        ]`;
    expect(unchanged(text)).toEqual({ name: "a" });
  });
});

test("a Pulumi preview has its known inputs, without the engine's keys", () => {
  const urn = "urn:pulumi:dev::p::t:m:T::a";
  const unknown = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
  const state = (size: number) => ({
    urn,
    type: "t:m:T",
    inputs: { name: "a", size, arn: unknown, arns: [unknown], __defaults: ["name"] },
  });

  expect(unchanged(json({ steps: [{ op: "update", urn, oldState: state(1), newState: state(2) }] }))).toEqual(
    { name: "a" },
  );
});

describe("a change set", () => {
  const changeSet = readFileSync("tests/corpus/cloudformation/change-set.json", "utf8");

  test("has nothing for a resource without values", () => {
    expect(unchanged(changeSet, { index: 1 })).toEqual({});
  });

  test("omits a property that it lists as changed, although its contexts agree", () => {
    const parsed = JSON.parse(changeSet);
    const context = json({ Properties: { EventSourceArn: "arn", BatchSize: "5" } });
    Object.assign(parsed.Changes[1].ResourceChange, { BeforeContext: context, AfterContext: context });

    expect(unchanged(json(parsed), { index: 1 })).toEqual({ BatchSize: "5" });
  });
});

describe("a secret", () => {
  const withSecret = (values: object, change = {}) =>
    update({ ...values, n: 1 }, { ...values, n: 2 }, change);

  test("is masked by its name or by a rule", () => {
    const plan = withSecret({ password: "hunter2", ruled: "swordfish" });
    expect(unchanged(plan, { rules: SECRET_BY_RULE })).toEqual({ password: MASKED, ruled: MASKED });
  });

  test.each(["before_sensitive", "after_sensitive"])("is not shown if only %s marks it", (side) => {
    const values = unchanged(withSecret({ a: 7, b: { c: "x" } }, { [side]: '{"a": true, "b": true}' }));
    expect(Object.values(values).filter((value) => value !== MASKED)).toEqual([]);
  });

  test.each(["{}", '{"t": {"password": "ignore"}}'])(
    "that changes is omitted under the rules %s",
    (rules) => {
      expect(unchanged(update({ password: "hunter2" }, { password: "swordfish" }), { rules })).toEqual({});
    },
  );

  test.each(Object.entries(PLANS))("has no copy among the values: %s", (_format, input) => {
    const plan = review(input(), { rules: SECRET_BY_RULE });
    const values = withOthers(plan).map((resource) => unchangedValuesOf(plan, resource));
    expect(tracesIn(json(values))).toEqual([]);
  });
});
