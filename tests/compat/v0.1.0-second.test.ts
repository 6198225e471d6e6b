// Programs written against release 0.1.0-second.

import { test } from "vitest";
import { is, ok } from "./assertions.js";
import { api, cli, input, now, old, plan, require, state, TOPIC, topic } from "./support.js";

const { compare, review } = api;
const database = () => review(plan).resources[0];
const port = () => database()?.findings.find(({ path }) => path === "port");

test("README: compare", () => {
  const { plain, verdict, findings } = compare(old, now, topic);
  is([plain.action, verdict.action, findings[0]?.cause], ["replace", "no-op", "type"]);
});

test("require without init", () =>
  is(require("whyreplace").compare({ a: 1 }, { a: 2 }).verdict.action, "update"));

test("subpath ./element on a server", async () => ok(await import("whyreplace/element")));

test("toRules", () => {
  const report = compare(old, now);
  is(compare(old, now, { rules: api.toRules(report, report.findings) }).verdict.action, "no-op");
});

test("toFragment", async () => {
  const report = compare('{"size": "30", "password": "a"}', '{"size": 30, "password": "b"}');
  const opened = await api.fromFragment(await api.toFragment({ report: report.toJSON() }));
  is(
    opened.report?.findings?.map(({ old }) => old?.text),
    ['"30"', null],
  );
});

test("pair: null is no resource", () =>
  is([compare(null, now).verdict.action, compare(old, null).verdict.action], ["create", "delete"]));

test("pair: changedProperties", () => {
  const { property, action, oldValue, newValue } = compare({ a: 1 }, { a: 2 }).changedProperties[0] ?? {};
  is([property, action, oldValue, newValue], ["a", "update", 1, 2]);
});

test("pair: keys(kind)", () => is(compare(old, now).keys("unchanged").keys[0]?.path, "name"));

test("option oldIs", () => is(compare(state, now, { ...topic, oldIs: "state" }).verdict.action, "no-op"));

test("option providerDiff", () =>
  is(
    compare(old, now, { providerDiff: { changes: true, replaces: ["policy"] } }).happens?.action,
    "replace",
  ));

test("option updateOutputs", () =>
  ok(compare(old, now, { updateOutputs: {} }).diagnostics.length > compare(old, now).diagnostics.length));

test("option threeWayPolicy", () =>
  is(compare(old, now, { remote: old, threeWayPolicy: "earlier" }).verdict.action, "update"));

test("option excludedFromUpdate", () =>
  is(compare({ a: 1, b: 1 }, { a: 2, b: 2 }, { excludedFromUpdate: ["b"] }).updateBody?.withheld, ["b"]));

test("diagnostic document provider-diff", () =>
  is(compare(old, now, { providerDiff: "{" }).diagnostics[0]?.document, "provider-diff"));

test("reviewExports", () =>
  is(api.reviewExports(input("export-old.json"), input("export-new.json")).format, "pulumi-export"));

test("comparePlans", () => {
  const { obstacle, losses } = api.comparePlans(review(plan), review(input("plan-fixed.json")));
  is([obstacle, losses.map(({ fate }) => fate)], [null, ["gone", "gone"]]);
});

test("setWords, mergeRules and rulesIn", () => {
  const text = api.mergeRules(api.setWords("{}", "topic", "name", ["trim"]), [
    { topic: { name: "immutable" } },
  ]);
  is(api.rulesIn(text)?.[0]?.rules[0]?.words, ["trim", "immutable"]);
});

test("plan: happens", () =>
  is([database()?.happens?.action, database()?.happens?.order], ["replace", "delete-first"]));

test("plan: because and fixes", () =>
  is([database()?.because[0]?.path, database()?.fixes[0]?.kind], ["port", "keep"]));

test("plan: atStake", () =>
  is([database()?.atStake?.kind, database()?.atStake?.ending], ["database", "deleted"]));

test("plan: suggested", () => is(database()?.suggested.certain.action, "update"));

test("plan: finding.suggestion and steps", () =>
  is([port()?.suggestion?.rule, port()?.steps], [["integer"], ["port"]]));

test("plan: affects", () =>
  is([database()?.affects.total, database()?.affects.listed[0]?.address], [1, "aws_instance.web"]));

test("plan: summary", () =>
  is([review(plan).summary.happens.replace, review(plan).summary.verdicts.replace], [2, 2]));

test("cli: --old-is", () => is(cli(`state.json new.json ${TOPIC} --old-is state --fail-on any`).status, 0));

test("cli: rules do not let a plan pass --fail-on", () =>
  is(cli("plan-database.json --rules rules.json --fail-on replace").status, 1));

test("cli: a pair needs rules for --fail-on replace", () =>
  is(cli("old.json new.json --fail-on replace").status, 2));

test("cli: data-loss, --allow and --only", () =>
  is(
    ["", " --allow allow.json", " --only aws_sqs_*"].map(
      (more) => cli(`plan.json --fail-on data-loss${more}`).status,
    ),
    [1, 0, 0],
  ));

test("cli: two plans", () =>
  is(JSON.parse(cli("plan.json plan-fixed.json --fail-on replace --json").stdout).losses[0]?.fate, "gone"));

test("the in operator distinguishes a plan from a comparison", () =>
  is(["resources" in review(plan), "resources" in compare(old, now)], [true, false]));

test("a report survives a link unchanged", async () => {
  for (const report of [compare(old, now).toJSON(), review(plan).toJSON()])
    is(await api.fromFragment(await api.toFragment({ report })), { report });
});

test.each(["--allow allow.json --allow -", "--allow - --allow allow.json"])("cli: %s merges both", (flags) =>
  is(cli(`plan.json --fail-on data-loss ${flags}`, "[]").status, 0),
);
