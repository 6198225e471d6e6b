// Documents and rules in syntaxes other than JSON.

import { inspect } from "node:util";
import { describe, expect, test } from "vitest";
import {
  checkRules,
  compare,
  mergeRules,
  readRules,
  review,
  rulesIn,
  setWords,
  toMarkdown,
  toText,
} from "whyreplace";

type Comparison = ReturnType<typeof compare>;

const codes = (report: Comparison) => report.diagnostics.map(({ code }) => code);
const everything = (report: Comparison) =>
  JSON.stringify([
    report,
    toText(report),
    toMarkdown(report),
    report.findings.map(({ id }) => report.detail(id)),
  ]);

test.each([
  [
    "YAML",
    "# topic\nid: 9007199254740993\n80: [a, ~]\nb:\n---\n",
    '{"id":9007199254740993,"80":["a",null],"b":null}',
  ],
  [
    "YAML",
    "a: &a {x: 1, y: 1}\nb:\n  y: 2\n  <<: [*a, {x: 3, z: 3}]",
    '{"a":{"x":1,"y":1},"b":{"x":1,"y":2,"z":3}}',
  ],
  ["YAML", "a: !Ref b\nc: !If [d]\ne: !vault f", '{"a":{"Ref":"b"},"c":{"Fn::If":["d"]},"e":{"!vault":"f"}}'],
  ["YAML", "\ufeffa: 1\r\n---\r\nb: 2\r\n", '[{"a":1},{"b":2}]'],
  ["JSON with comments", '// a: b\n{"a": "//", /* c */ "b": [1,],}', '{"a":"//","b":[1]}'],
  [
    "JavaScript",
    "Topic { id: 9007199254740993n, a: undefined, 'b-c': `'\"` };",
    '{"id":9007199254740993,"b-c":"\'\\""}',
  ],
  [
    "JavaScript",
    inspect({ a: new Map([["b", new Set([1])]]), c: new Date(0) }),
    '{"a":{"b":[1]},"c":"1970-01-01T00:00:00.000Z"}',
  ],
  ["JavaScript", inspect({ a: "line\n".repeat(30) }), JSON.stringify({ a: "line\n".repeat(30) })],
  ["Python", "{'a': True, 1: (None,), u'b': 'it\\'s \\xe9 '\n 'x'}", '{"a":true,"1":[null],"b":"it\'s é x"}'],
  ["Python", "{'a': Decimal('1.5'), 'b': ()}", '{"a":"Decimal(\'1.5\')","b":[]}'],
  ["JSON in a Markdown code fence", '```json\n{"a": 1}\n```\n', '{"a":1}'],
  ["YAML in a Markdown code fence", "~~~\na: 1\n~~~", '{"a":1}'],
])("reads %s: %j", (name, text, json) => {
  const report = compare(text, json);
  expect(report.diagnostics).toMatchObject([
    { code: "input-syntax", severity: "note", document: "old", message: expect.stringContaining(name) },
  ]);
  expect(report.findings).toEqual([]);
});

test.each([
  '{"a": tru}',
  '{"a": 1 "b": 2}',
  '{"a": 01}',
  '{"a"}',
  '["a "\n "b"]',
  "[1,,2]",
  '{"a": 1,',
  '{"a": "C:\\dir",}',
  '"a": 1,\n"b": 2',
  '"a": 1}',
  'a": 1}',
  'x {"a": 1}',
  '# note\n{"a": b}',
  "{a: b}",
  "```json\na: 1\n```",
  "```\na: 1",
  "plain words",
  "data:\n\u00a0\u00a0a: b",
  "{a: ".repeat(300),
])("broken input stays an error: %#", (text) => {
  expect(compare(text, "{}")).toMatchObject({ format: "refused", diagnostics: [{ severity: "error" }] });
});

test("positions refer to the original text", () => {
  for (const text of ["é😀: 1 # é\nport: '5432'\nz: 1", "```js\n{ 'é😀': 1,\n port: '5432' }\n```"]) {
    const range = compare(text, { port: 1 }).findings.find(({ path }) => path === "port")?.old?.range;
    expect(text.slice(range?.start.offset, range?.end.offset)).toBe("'5432'");
  }
  expect(compare("a: 1\nb: c: d", "{}").diagnostics).toMatchObject([
    { code: "yaml-syntax", range: { start: { line: 2 } } },
  ]);
});

test.each([
  "[Object]",
  "[Array]",
  "[Function: f]",
  "[Circular *1]",
  "[ 1, ... 9 more items ]",
  "'a'... 9 more characters",
  "{…}",
  "{ b: 1, ... }",
  "<Buffer 00 ... 9 more bytes>",
  "Array(3)",
])("%s never equals itself", (value) => {
  const text = `{ a: ${value} }`;
  const report = compare(text, text);
  expect([report.identical, report.verdict.action, report.reallyChanges]).toEqual([
    false,
    "update",
    "unknown",
  ]);
  expect(codes(report)).toContain("value-omitted");
});

test("values that YAML parsers disagree about get a warning", () => {
  expect(codes(compare("a: yes\nb: 0644\nc: 'no'", "{}"))).toEqual([
    "input-syntax",
    "yaml-ambiguous",
    "yaml-ambiguous",
  ]);
});

test("one log can hold both sides", () => {
  const plan = review("olds { port: '5432' }\nnews { port: 5432 }");
  expect(plan.resources[0]?.findings).toMatchObject([{ path: "port" }]);
  expect(plan.diagnostics).toMatchObject([{ code: "input-syntax" }]);
});

test.each([
  "password: canary",
  "password: 'canary",
  "password: *canary",
  "password: !!canary x",
  "{ password: 'canary' }",
  "{ password: canary }",
  "{'a': Login(password='canary')}",
])("%j prints no secret", (text) => {
  expect(everything(compare(text, "{}"))).not.toContain("canary");
});

describe("YAML rules", () => {
  const rules = '"*":\n  port: [integer, immutable] # quoted by the API\n';

  test("apply to pairs and plans", () => {
    expect(compare({ port: "1" }, { port: 1 }, { rules, rulesApplied: true })).toMatchObject({
      verdict: { action: "no-op" },
      diagnostics: [],
    });
    expect(review([{ old: { port: 1 }, new: { port: 2 } }], { rules }).resources[0]?.verdict.action).toBe(
      "replace",
    );
  });

  test("can be listed, merged and edited", () => {
    const port = ["integer", "immutable"];
    expect(rulesIn(rules)).toEqual([{ type: "*", rules: [{ path: "port", words: port }] }]);
    expect(JSON.parse(mergeRules("{}", [rules]))).toEqual({ "*": { port } });
    expect(JSON.parse(setWords(rules, "*", "name", ["trim"]))).toEqual({ "*": { port, name: "trim" } });
  });

  test("errors have a line", () => {
    const range = { start: { line: 2 } };
    expect(checkRules("topic:\n  port: integr")).toMatchObject([{ code: "unknown-word", range }]);
    expect(readRules("resources:\n\tjobs: {}").diagnostics).toMatchObject([{ code: "yaml-syntax", range }]);
  });
});

describe("Kubernetes manifests", () => {
  const desired = "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 2\n";
  const metadata =
    "  uid: a1\n  resourceVersion: '7'\n  annotations:\n    deployment.kubernetes.io/revision: '3'\n";
  const live = `${desired.replace("spec:", `${metadata}spec:`)}status:\n  replicas: 2\n`;
  const real = (report: Comparison) =>
    report.findings.filter((finding) => finding.class === "real").map(({ path }) => path);

  test("server-set fields are counted and ignored", () => {
    const report = compare(live, desired);
    expect(report).toMatchObject({ verdict: { action: "no-op" }, counts: { ignored: 4 } });
    expect(codes(report)).toEqual(["input-syntax", "input-syntax", "server-fields"]);
    expect(
      [toText(report), toText(report, { verbose: true })].map((text) => text.includes("metadata.uid")),
    ).toEqual([false, true]);
    expect(real(compare(`${live}---\n${live}`, `${desired}---\n${desired}`))).toEqual([]);
  });

  test("other fields, other documents and fields with a rule are compared", () => {
    expect(real(compare(live, desired.replace("2", "3")))).toEqual(["spec.replicas"]);
    expect(real(compare(live.replace("annotations:", "annotations:\n    team: a"), desired))).toEqual([
      "metadata.annotations",
    ]);
    expect(real(compare("status: a", "status: b"))).toEqual(["status"]);
    expect(real(compare(live, desired, { rules: { "*": { status: "mutable" } } }))).toEqual(["status"]);
  });

  test.each([
    "kind: Secret\ndata: {a: zq1}\nstringData: {b: zq1}",
    "kind: Secret\nmetadata:\n  annotations:\n    kubectl.kubernetes.io/last-applied-configuration: zq1",
    "kind: ConfigMap\n---\nkind: Secret\ndata: {a: zq1}",
    "kind: SecretList\nitems:\n- data: {a: zq1}",
  ])("masks %j", (body) => {
    const old = `apiVersion: v1\n${body}`;
    for (const now of [old.replaceAll("zq1", "zq2"), "{}"]) {
      const report = compare(old, now);
      expect(report.findings).not.toEqual([]);
      expect(everything(report)).not.toContain("zq");
    }
  });
});
