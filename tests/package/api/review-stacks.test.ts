import { expect, test } from "vitest";
import { comparePlans, review, reviewStacks, toMarkdown, toText } from "whyreplace";
import { terraformPlan } from "../../support/run-cli.js";

const stacks = (inputs: Record<string, string | object>) =>
  reviewStacks(Object.entries(inputs).map(([name, input]) => ({ name, input })));
const change = (from: string, to: unknown, more = {}) =>
  terraformPlan({
    "db.main": {
      actions: ["delete", "create"],
      before: { size: from },
      after: { size: to },
      replace_paths: [["size"]],
      ...more,
    },
  });

const urn = "urn:pulumi:dev::shop::b:Bucket::logs";
const PREVIEW = {
  steps: [
    {
      op: "replace",
      urn,
      replaceReasons: ["acl"],
      oldState: { urn, type: "b:Bucket", custom: true, inputs: { acl: "1" } },
      newState: { urn, type: "b:Bucket", custom: true, inputs: { acl: 1 } },
    },
  ],
  changeSummary: { replace: 1 },
};

test("each stack is explained as it is alone, with unique IDs", () => {
  const inputs = {
    a: change("one", "two"),
    empty: terraformPlan({}),
    b: PREVIEW,
    c: change("three", "four"),
  };
  const report = stacks(inputs);
  expect([report.format, report.summary.happens.replace]).toEqual(["mixed", 3]);
  expect(report.resources.map(({ id, stack, findings }) => [id, stack, findings[0]?.id])).toEqual([
    [0, "a", 0],
    [1, "b", 1],
    [2, "c", 2],
  ]);
  const alone = [inputs.a, inputs.b, inputs.c].map((input) => review(input));
  expect(report.resources.map(({ fixes }) => fixes)).toEqual(
    alone.map(({ resources }) => resources[0]?.fixes),
  );
  expect([0, 1, 2].map((id) => report.detail(id))).toEqual(alone.map((plan) => plan.detail(0)));
});

test("a secret in one stack is masked in all", () => {
  const secret = "made-up-secret";
  const inputs = { a: change(secret, "x"), b: change(secret, "y", { before_sensitive: { size: true } }) };
  const report = stacks(inputs);
  const compared = comparePlans(stacks({ a: inputs.a }), stacks({ a: inputs.b }));
  expect(
    JSON.stringify([report, report.decide(), report.detail(0), compared, toText(report), toMarkdown(report)]),
  ).not.toContain(secret);
});

test("an unreadable input is an incomplete stack, named in every output", () => {
  const report = stacks({ a: change("1", 1), network: "" }).decide({ rules: { db: { size: "integer" } } });
  expect(report).toMatchObject({
    stacks: [
      { name: "a", complete: true },
      { name: "network", complete: false },
    ],
    diagnostics: [{ severity: "error", source: "network" }],
    summary: { spuriousReplaces: 1 },
  });
  for (const render of [toText, toMarkdown]) expect(render(report)).toContain("network");
  expect(stacks({ a: "", b: "?" }).format).toBe("refused");
});

test("names are required and unique", () => {
  const input = { name: "a", input: "[]" };
  for (const inputs of [[], [input, input], [{ ...input, name: "" }]])
    expect(() => reviewStacks(inputs)).toThrow(TypeError);
});

test("an empty plan does not take the causes of the next one", () => {
  const report = stacks({ empty: terraformPlan({}), next: change("one", "two") });
  const alone = review(change("one", "two"));
  expect(report.causes).toEqual(alone.causes);
  expect(report.resources[0]?.fixes).toEqual(alone.resources[0]?.fixes);
});
