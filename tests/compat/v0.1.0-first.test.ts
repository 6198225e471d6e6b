// Programs written against release 0.1.0-first.

import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import type { PlainPlan } from "whyreplace";
import { is, ok } from "./assertions.js";
import { api, cli, input, now, old, plan, require, state, TOPIC, topic } from "./support.js";

const { compare, review } = api;
const database = () => review(plan).resources[0];
const port = () => database()?.findings.find(({ path }) => path === "port");

test("README: compare", () => {
  const rules = {
    topic: { partitions: ["integer", "increase-only"], cleanup_policy: ["case-insensitive", "immutable"] },
  };
  const sides = [
    '{"partitions": "6", "cleanup_policy": "delete"}',
    '{"partitions": 6, "cleanup_policy": "DELETE"}',
  ] as const;
  const [topic] = compare(...sides, { type: "topic", rules }).resources;
  ok(topic);
  is(
    [topic.raw.action, topic.verdict.action, topic.findings.map(({ cause }) => cause)],
    ["replace", "no-op", ["type", "case"]],
  );
});

test("README: toRules", () => {
  const sides = [
    '{"ports": [443, 80, 22], "size": "512Mi"}',
    '{"ports": [22, 443, 80], "size": "0.5Gi"}',
  ] as const;
  const report = compare(...sides, { rules: { "*": { ports: "immutable" } } });
  const rules = api.toRules(report, report.resources[0]?.findings ?? []);
  is(JSON.parse(rules), { "*": { ports: "set", size: "quantity" } });
  is(compare(...sides, { rules }).resources[0]?.verdict.action, "no-op");
});

test("README: toFragment", async () => {
  const report = compare('{"size": "30", "password": "a"}', '{"size": 30, "password": "b"}');
  const opened = await api.fromFragment(await api.toFragment({ report: report.toJSON() }));
  is(
    (opened.report as PlainPlan).resources[0]?.findings.map(({ old }) => old?.text),
    ['"30"', null],
  );
});

test("pair: summary", () => is(compare(old, now, topic).summary.spuriousReplaces, 1));

test("pair: keys(resource, kind)", () => is(compare(old, now).keys(0, "unchanged").keys[0]?.path, "name"));

test("option olds", () =>
  is(compare(state, now, { ...topic, olds: "state" }).resources[0]?.verdict.action, "no-op"));

test("option answer", () =>
  is(
    compare(old, now, { answer: { changes: true, replaces: ["policy"] } }).resources[0]?.stated?.action,
    "replace",
  ));

test("option outs", () =>
  ok(compare(old, now, { outs: {} }).diagnostics.length > compare(old, now).diagnostics.length));

test("option ladder", () =>
  is(compare(old, now, { remote: old, ladder: "earlier" }).resources[0]?.verdict.action, "update"));

test("option neverSent", () =>
  is(compare({ a: 1, b: 1 }, { a: 2, b: 2 }, { neverSent: ["b"] }).resources[0]?.updateBody?.withheld, [
    "b",
  ]));

test("diagnostic document answer", () =>
  is(compare(old, now, { answer: "{" }).diagnostics[0]?.document, "answer"));

test("documented conflict: review with the options of compare", () =>
  expect(() => review(plan, topic)).toThrow(TypeError));

test("documented conflict: compare of two stack exports", () =>
  is(compare(input("export-old.json"), input("export-new.json")).format, "refused"));

test("plan: raw", () => is(database()?.raw.action, "replace"));

test("plan: stated", () =>
  is([database()?.stated?.action, database()?.stated?.order], ["replace", "delete-first"]));

test("plan: proposed", () => is(database()?.proposed.certain.action, "update"));

test("plan: finding.proposal", () => is(port()?.proposal?.rule, ["integer"]));

test("plan: affects is an array", () =>
  is(
    database()?.affects.map(({ address }) => address),
    ["aws_instance.web"],
  ));

test("plan: summary.stated", () =>
  is(review(plan).summary.stated.find(({ action }) => action === "replace")?.count, 2));

test("plan: summary.decided", () =>
  is(review(plan).summary.decided.find(({ action }) => action === "replace")?.count, 2));

test("plan: summary.omitted and identical", () =>
  is([review(plan).summary.omitted, review(plan).identical], [0, false]));

test("cli: --olds", () => is(cli(`state.json new.json ${TOPIC} --olds state --fail-on any`).status, 0));

test("init with a file URL", () =>
  expect(
    require("whyreplace").init(pathToFileURL(require.resolve("whyreplace/whyreplace.wasm"))),
  ).resolves.toBeUndefined());

test("an alias that contradicts the current name is rejected", () => {
  expect(() => compare(old, now, { olds: "state", oldIs: "inputs" })).toThrow(TypeError);
  is(cli("old.json new.json --olds state --old-is inputs").status, 2);
});
