// A report must not depend on the size or order of the plan, and its parts must agree.

import { describe, expect, test } from "vitest";
import type { Plan } from "whyreplace";
import { compare, review, toMarkdown, toText } from "whyreplace";
import { outlineOf } from "#package/view/plan/outline/outline.js";
import { planView } from "#package/view/report.js";
import { configurationOf, follower, root } from "../../support/cascades.js";
import { isAvailable, readPlan } from "../../support/corpus.js";
import { seeded } from "../../support/normalizers.js";
import { type Planned, planOf, replaced, updated } from "../../support/plans.js";

const many = (count: number, make: (index: number) => Planned) =>
  Array.from({ length: count }, (_, index) => make(index));

/** The rows of a plan with one stack. */
function rowsOf(plan: Plan) {
  // A live report is grouped by the core's keys, and a stored one by its findings.
  expect(toText(plan)).toBe(toText(JSON.parse(JSON.stringify(plan))));
  const [section] = planView(plan).sections;
  return section as NonNullable<typeof section>;
}

const sizes = ({ items }: ReturnType<typeof rowsOf>["updates"]) =>
  items.map(({ name, count }) => [name, count]);

describe("every resource is analyzed", () => {
  test("one spurious replacement among 300 is counted and has a row", () => {
    const plan = review(
      planOf(many(300, (n) => replaced(`t.r${n}`, "port", '"80"', n === 298 ? "80" : '"81"'))),
    );
    expect(planView(plan).summary.alerts.map(({ kind }) => kind)).toContain("avoidable");
    expect(sizes(rowsOf(plan).destructive)).toEqual([
      ["t.r0", 299],
      ["t.r298", 1],
    ]);
  });

  test("a spurious replacement has a row after more distinct ones than a report shows", () => {
    const plan = review(
      planOf(many(150, (n) => replaced(`t.r${n}`, `p${n}`, '"80"', n === 149 ? "80" : '"81"'))),
    );
    const { items, omitted } = rowsOf(plan).destructive;
    expect([items.length, items.at(-1)?.name, omitted]).toEqual([101, "t.r149", 49]);
  });

  test("the last of 1,200 updates is not grouped with a different edit", { tags: "slow" }, () => {
    const edit = (n: number) =>
      updated(`t.r${n}`, `{"n": ${n}, "size": 1}`, `{"n": ${n}, "size": ${n === 1199 ? 3 : 2}}`);
    expect(sizes(rowsOf(review(planOf(many(1200, edit)))).updates)).toEqual([
      ["t.r0", 1199],
      ["t.r1199", 1],
    ]);
  });

  test("a dependent with an edit of its own keeps its row, wherever it is", () => {
    const dependents = many(250, (n) => follower(`t.d${n}`));
    dependents.push({ ...follower("t.edited"), after: '{"zone": "b"}' });
    const configuration = configurationOf(
      Object.fromEntries(dependents.map(({ address }) => [address, ["t.a"]])),
    );
    const plan = review(planOf([root("t.a", '"81"'), ...dependents], { configuration }));
    const nodes = rowsOf(plan).destructive.items.flatMap(({ cascade }) => cascade?.nodes ?? []);
    expect(nodes.filter(({ attributes }) => attributes.length > 0)).toMatchObject([
      { name: "t.edited", attributes: [{ path: "zone" }] },
    ]);
  });
});

describe("a cascade", () => {
  const analyze = (resources: Planned[], parents: Record<string, string[]>) => {
    const plan = review(planOf(resources, { configuration: configurationOf(parents) }));
    const { reallyChanges, because } = plan.resources.at(-1) as Plan["resources"][number];
    return { reallyChanges, roots: because.map(({ of }) => of).sort() };
  };

  test("names every root, however far away", () => {
    const resources = [root("t.a", "80"), root("t.b", '"81"'), follower("t.c"), follower("t.d")];
    expect(analyze(resources, { "t.c": ["t.a", "t.b"], "t.d": ["t.c"] })).toEqual({
      reallyChanges: "yes",
      roots: ["t.a", "t.b"],
    });
  });

  test("is spurious if all its roots are", () => {
    const resources = [root("t.a", "80"), root("t.b", "80"), follower("t.c")];
    expect(analyze(resources, { "t.c": ["t.a", "t.b"] }).reallyChanges).toBe("no");
  });

  test("is real below a resource that an edit of its own replaces too", () => {
    const resources = [root("t.a", "80"), follower("t.b", "b"), follower("t.c")];
    expect(analyze(resources, { "t.b": ["t.a"], "t.c": ["t.b"] })).toEqual({
      reallyChanges: "yes",
      roots: ["t.a", "t.b"],
    });
  });

  test("is undecided in a cycle", () => {
    const resources = [follower("t.a"), follower("t.b")];
    expect(analyze(resources, { "t.a": ["t.b"], "t.b": ["t.a"] }).reallyChanges).toBe("unknown");
  });
});

test.each([
  ["script", btoa("#!/bin/sh\nls\n"), btoa("#!/bin/sh\nls"), "unknown"],
  ["triggers", "/home/a/shop/Dockerfile", "/builds/7/shop/Dockerfile", "unknown"],
  ["script", btoa("#!/bin/sh\nls\n"), btoa("#!/bin/sh\nrm\n"), "yes"],
])("a resource, its only finding and compare() agree on %s", (key, old, now, expected) => {
  const [resource] = review(
    planOf([replaced("t.r", key, JSON.stringify(old), JSON.stringify(now))]),
  ).resources;
  const pair = compare({ [key]: old }, { [key]: now });
  expect([resource?.reallyChanges, resource?.findings[0]?.reallyChanges, pair.reallyChanges]).toEqual(
    Array(3).fill(expected),
  );
});

test("a finding carries the assessment that the plan's drift supports", () => {
  const [configured, live] = ['{"labels": {"a": "1"}}', '{"labels": {"a": "1", "b": "2"}}'];
  const plan = planOf([updated("t.r", live, configured)], { drift: [updated("t.r", configured, live)] });
  expect(review(plan).resources).toMatchObject([
    { reallyChanges: "unknown", findings: [{ path: "labels.b", reallyChanges: "unknown" }] },
  ]);
});

describe("shuffling a plan's resources changes no group, count or cause", { tags: "slow" }, () => {
  function statementsOf(plan: Plan) {
    const { summary, causes: headline } = planView(plan);
    const { destructive, updates, others } = outlineOf(plan.resources, plan.causes);
    const groups = [...destructive, ...updates, ...others].map(({ roots, dependents }) =>
      [roots, dependents].map((all) => all.map(({ address }) => address).sort()),
    );
    const causes = plan.resources.map(({ address, because, reallyChanges, causedBy }) =>
      JSON.stringify([address, because, reallyChanges, causedBy]),
    );
    const alerts = summary.alerts.map(({ text }) => text);
    return { headline, totals: summary.totals, alerts, groups: groups.sort(), causes: causes.sort() };
  }

  function randomPlan(random: () => number): string {
    const pick = <Item>(items: Item[]) => items[Math.floor(random() * items.length)] as Item;
    const resources: Planned[] = [];
    const parents: Record<string, string[]> = {};
    for (let n = 0; n < 18; n++) {
      const address = `t.r${n}`;
      const renamed = (action: string, side: string) => ({
        address,
        actions: [action],
        [side]: `{"size": "${pick(["large-1", "large-2"])}"}`,
      });
      const dependent = () => {
        parents[address] = [pick(resources).address, pick(resources).address];
        return follower(address, pick(["", "", "b"]));
      };
      const kinds = [
        () => root(address, pick(["80", '"81"', '"82"'])),
        () => updated(address, '{"size": 1}', `{"size": ${pick(["2", "3", '"1"'])}}`),
        () => renamed("delete", "before"),
        () => renamed("create", "after"),
      ];
      resources.push(pick(n === 0 ? kinds : [...kinds, dependent, dependent])());
    }
    return planOf(resources, { configuration: configurationOf(parents) });
  }

  const RECORDED = "terraform-text/cascade-two-roots--tf1.15.5.json";
  const inputs = [{ name: "random plans", count: 40, make: randomPlan }];
  if (isAvailable(RECORDED))
    inputs.push({ name: "a recorded cascade", count: 3, make: () => readPlan(RECORDED).toString() });

  test.for(inputs)("$name", ({ count, make }) => {
    const random = seeded(49);
    for (let trial = 0; trial < count; trial++) {
      const plan = JSON.parse(make(random));
      const shuffled = (plan.resource_changes as object[])
        .map((change) => [random(), change] as const)
        .sort(([a], [b]) => a - b);
      const other = { ...plan, resource_changes: shuffled.map(([, change]) => change) };
      expect(statementsOf(review(JSON.stringify(other))), JSON.stringify(plan)).toEqual(
        statementsOf(review(JSON.stringify(plan))),
      );
    }
  });
});

describe("values nested almost to the limit are rendered", () => {
  const DEPTH = 990;
  const nested = (open: string, leaf: string, close: string, depth = DEPTH) =>
    open.repeat(depth) + leaf + close.repeat(depth);
  const lists = (leaf: string) => nested("[", leaf, "]");
  const maps = (leaf: string) => nested('{"a":', leaf, "}");
  const blocks = (leaf: string) => nested('[{"a":', leaf, "}]", DEPTH / 2);

  test.each([
    ["a list that fits a snippet", lists("1"), '"x"'],
    ["blocks that fit a snippet", blocks("1"), "[]"],
    ["a type mismatch in lists", lists('"1"'), lists("1")],
    ["a type mismatch in maps", maps('"1"'), maps("1")],
    ["a type mismatch in blocks", blocks('"1"'), blocks("1")],
    ["a change in maps", maps("1"), maps("2")],
    ["a removed map", maps("1"), "null"],
  ])("%s", (_, before, after) => {
    const plan = review(planOf([replaced("t.r", "value", before, after)]));
    expect(plan.resources[0]?.verdict.replaces).toEqual(["value"]);
    for (const output of [toText(plan, { verbose: true }), toMarkdown(plan), JSON.stringify(plan)])
      expect(output.length).toBeLessThan(1e6);
  });
});
