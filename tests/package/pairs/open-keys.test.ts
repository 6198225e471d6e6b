// Keys that only Old has: which of them the core leaves open, and what the reports say about them.

import { describe, expect, test } from "vitest";
import { compare, type Options, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

const patternsOf = (old: object, now: object, options: Options = {}) =>
  compare(old, now, { facts, ...options }).conclusion.open?.keys.map(({ pattern }) => pattern) ?? [];

const rules = (own: Record<string, string | string[]>): Options => ({ rules: { "*": own } });

const MONITOR = {
  id: "m-41",
  threshold: 80,
  labels: { team: "ops" },
  targets: [
    { uid: "t1", channel: "pager" },
    { uid: "t2", channel: "mail" },
  ],
};
const EDITED = { threshold: 90, targets: [{ channel: "pager" }, { channel: "mail" }] };

const LOG_GROUP = { Arn: "arn:aws:logs:::app-x7k2", LogGroupName: "app-x7k2", RetentionInDays: 7 };
const AS_LOG_GROUP = { facts, type: "AWS::Logs::LogGroup" };

const topic = (metadata: object) => ({
  apiVersion: "queues.example.com/v1",
  kind: "Topic",
  metadata: { name: "orders", ...metadata },
});

describe("a key is open", () => {
  test.each<[string, object, object, Options, string[]]>([
    ["at any depth", MONITOR, EDITED, {}, ["id", "labels", "targets[*].uid"]],
    ["below the top level of a state", MONITOR, EDITED, { oldIs: "state" }, ["targets[*].uid"]],
    ["if a rule names only its parent", { a: { b: 1 } }, { a: {} }, rules({ a: "immutable" }), ["a.b"]],
    ["if only a wildcard covers it", { a: 1 }, {}, rules({ "*": "immutable" }), ["a"]],
    [
      "in a keyed list",
      MONITOR,
      EDITED,
      rules({ targets: "keyed(channel)" }),
      ["id", "labels", "targets[*].uid"],
    ],
    ["under a CloudFormation type", LOG_GROUP, { RetentionInDays: 7 }, AS_LOG_GROUP, ["Arn", "LogGroupName"]],
    [
      "if it is a controller's finalizer",
      topic({ uid: "1", finalizers: ["a/b"] }),
      topic({}),
      {},
      ["metadata.finalizers"],
    ],
  ])("%s", (_, old, now, options, expected) => {
    expect(patternsOf(old, now, options)).toEqual(expected);
  });
});

describe("a key is not open", () => {
  const entry = (Properties: object) => ({ Type: "AWS::Logs::LogGroup", Properties });

  test.each<[string, object, object, Options]>([
    ["if Old holds inputs", MONITOR, EDITED, { oldIs: "inputs" }],
    ["if it is a list element", { a: [1, 2] }, { a: [1] }, {}],
    [
      "if an element of New has it",
      { a: [{ b: 1, c: 1 }, { c: 2 }] },
      { a: [{ c: 1 }, { b: null, c: 2 }] },
      {},
    ],
    ["if a rule names it", { a: 1 }, {}, rules({ a: "mutable" })],
    ["if a rule names a value inside it", { a: { b: 1 } }, {}, rules({ "a.b": "immutable" })],
    [
      "in a template entry",
      entry({ LogGroupName: "a", RetentionInDays: 7 }),
      entry({ RetentionInDays: 7 }),
      {},
    ],
    [
      "if Terraform removes it",
      { tags: { a: "1", b: "2" } },
      { tags: { a: "1" } },
      { type: "aws_sqs_queue" },
    ],
    [
      "if Kubernetes adds it",
      topic({ uid: "1", finalizers: ["kubernetes.io/pvc-protection"] }),
      topic({}),
      {},
    ],
    ["if it is a manifest's finalizer", topic({ finalizers: ["a/b"] }), topic({}), {}],
  ])("%s", (_, old, now, options) => {
    expect(patternsOf(old, now, options)).toEqual([]);
  });
});

test("open keys count as removed, but do not raise the weakest action", () => {
  const [open, removed] = [undefined, "inputs" as const].map((oldIs) =>
    compare(LOG_GROUP, { RetentionInDays: 7 }, { ...AS_LOG_GROUP, oldIs }),
  );

  expect(open?.verdict).toEqual({ ...removed?.verdict, atLeast: "no-op", certainty: "possible" });
  expect(open?.conclusion).toMatchObject({
    expected: { verdict: "likely-replace", action: "replace", atLeast: "no-op" },
    open: { expected: { action: "no-op" }, mayLoseData: true },
    fix: null,
  });
  expect(removed?.conclusion.expected.atLeast).toBe("replace");
});

test("the offered rules do not hide the later removal of a member", () => {
  const keys = compare(MONITOR, EDITED).conclusion.open?.keys ?? [];
  const answer = rules(Object.fromEntries(keys.map(({ pattern, rule }) => [pattern, rule])));
  const pathsOf = (now: object) => compare(MONITOR, now, answer).findings.map(({ path }) => path);

  expect(pathsOf(EDITED)).toEqual(["threshold"]);
  expect(pathsOf({ ...EDITED, labels: {} })).toContain("labels.team");
});

test("no fix copies an open key with the list around it", () => {
  const old = {
    ports: [
      { name: "a", port: "1", uid: "u" },
      { name: "b", port: "2", uid: "v" },
    ],
  };
  const now = {
    ports: [
      { name: "b", port: 2 },
      { name: "a", port: 1 },
    ],
  };
  const comparison = compare(old, now, rules({ ports: ["immutable", "keyed(name)"] }));

  expect(comparison.correctedNew() ?? "").not.toContain("uid");
  expect(comparison.conclusion.fix?.unavoidable ?? []).toEqual([]);
});

test("the list of open keys masks their values", () => {
  const comparison = compare({ size: 1, password: "hunter2-hunter2" }, { size: 1 });
  expect(comparison.conclusion.open?.keys).toHaveLength(1);
  expect(toText(comparison) + toMarkdown(comparison)).not.toContain("hunter2");
});

test("reordered references get a rule that resolves them", () => {
  const [old, now] = [{ groups: ["a", "b"] }, { groups: [{ id: "b", name: "web" }, { id: "a" }] }];
  const suggestion = compare(old, now).groups[0]?.suggestion;

  expect(suggestion).toMatchObject({ rule: ["set"], inside: [{ path: "groups[*]", rule: ["ref"] }] });
  expect(
    compare(old, now, { ...rules({ groups: "set", "groups[*]": "ref" }), rulesApplied: true }).verdict.action,
  ).toBe("no-op");
  expect(compare(old, now).conclusion.fix).toBeNull();
});

test("an element that keeps its index does not move", () => {
  const named = (...names: string[]) => ({ list: names.map((name) => ({ name, size: name })) });
  const moves = compare(named("a", "b", "c"), named("c", "b", "a")).rows?.flatMap((row) => row.moves ?? []);

  expect(moves?.length).toBeGreaterThan(0);
  expect(moves?.filter(({ from, to }) => from === to)).toEqual([]);
});

const configs = (...pairs: string[][]) => ({ configs: pairs.map(([name, value]) => ({ name, value })) });

test.each<[string, object | string, object | string, Options]>([
  ["an edit", MONITOR, EDITED, {}],
  ["no edit, and a key that forces replacement", LOG_GROUP, { RetentionInDays: 7 }, AS_LOG_GROUP],
  ["an edit, and a key that forces replacement", LOG_GROUP, { RetentionInDays: 14 }, AS_LOG_GROUP],
  ["a type mismatch", { id: 1, port: "80" }, { port: 80 }, rules({ port: "immutable" })],
  ["a key only in New", { size: 1 }, { size: 1, team: 7 }, {}],
  ["two JSON strings", JSON.stringify('{"a":1,"b":2}'), JSON.stringify('{"a":3,"b":2}'), {}],
  [
    "a keyed list with a change",
    configs(["acks", "2"], ["retention", "600"]),
    configs(["retention", "5"], ["acks", "2"]),
    rules({ configs: "keyed(name)" }),
  ],
])("the report on %s", (_, old, now, options) => {
  expect(toText(compare(old, now, options))).toMatchSnapshot();
});

test("the comment lists open keys in a table of their own", () => {
  expect(toMarkdown(compare(MONITOR, EDITED))).toMatchSnapshot();
});
