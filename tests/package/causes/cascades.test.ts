// Root causes, their dependents, and the graph that the terminal, the comment and the page draw.

import { describe, expect, test } from "vitest";
import { review, toMarkdown, toText } from "whyreplace";
import { planView } from "#package/view/report.js";
import { PlanDocument } from "../../../www/src/report/document.js";
import { cascadePlan, configurationOf, follower, root, wordOf } from "../../support/cascades.js";
import { expectHarmless, HOSTILE } from "../../support/harmless.js";
import { entriesOf } from "../../support/plan-document.js";
import { planOf, REPLACE, replaced, updated } from "../../support/plans.js";

const causesOf = (plan: string) => planView(review(plan)).sections[0]?.destructive.items ?? [];

/** Each node with its count and the names of its parents. */
function graphOf(plan: string, cause = 0) {
  const { nodes = [] } = causesOf(plan)[cause]?.cascade ?? {};
  return nodes.map(({ name, count, edges }) => [name, count, ...edges.map(({ from }) => nodes[from]?.name)]);
}

const range = <Item>(length: number, make: (index: number) => Item) =>
  Array.from({ length }, (_, index) => make(index));

const DIAMOND = cascadePlan([root("t.a")], { "t.d": ["t.b", "t.c"], "t.b": ["t.a"], "t.c": ["t.a"] });

test("a resource lists its direct parents", () => {
  expect(
    review(DIAMOND).resources.map(({ parents }) => parents.map(({ from, property }) => [from, property])),
  ).toEqual([
    [],
    [
      ["t.b", "input"],
      ["t.c", "input"],
    ],
    [["t.a", "input"]],
    [["t.a", "input"]],
  ]);
});

describe("the graph", () => {
  test("has every parent, and lists parents first", () => {
    expect(graphOf(DIAMOND)).toEqual([
      ["t.a", 1],
      ["t.b", 1, "t.a"],
      ["t.d", 1, "t.b", "t.c"],
      ["t.c", 1, "t.a"],
    ]);
  });

  test("of the first root has a shared dependent, which the other root mentions", () => {
    const plan = cascadePlan([root("t.a"), root("t.b", '"82"')], { "t.c": ["t.a", "t.b"] });
    expect([graphOf(plan, 0), graphOf(plan, 1)]).toEqual([
      [
        ["t.a", 1],
        ["t.c", 1, "t.a", "t.b"],
        ["t.b", 1],
      ],
      [["t.b", 1]],
    ]);
    expect(causesOf(plan)[1]?.cascade?.elsewhere).toContainEqual({ code: "t.c" });
    expect(causesOf(plan)[0]?.cascade?.nodes.map(({ isExternal }) => isExternal)).toEqual([
      false,
      false,
      true,
    ]);
  });

  test("collapses instances, and many leaves of one type", () => {
    const leaves = range(4, (index) => `u.${wordOf(index)}`);
    const parents = Object.fromEntries(["t.b", ...leaves].map((address) => [address, ["t.a"]]));
    const resources = [
      root("t.a"),
      ...['t.b["x"]', 't.b["y"]', ...leaves].map((address) => follower(address)),
    ];
    expect(graphOf(planOf(resources, { configuration: configurationOf(parents) }))).toEqual([
      ["t.a", 1],
      ["t.b[*]", 2, "t.a"],
      ["u", 4, "t.a"],
    ]);
  });

  test("keeps a chain of numbered resources apart", () => {
    const plan = cascadePlan([root("t.a")], {
      "t.n1": ["t.a"],
      "t.n2": ["t.n1"],
      "t.n3": ["t.n2"],
      "t.n4": ["t.n3"],
    });
    expect(graphOf(plan).at(-1)).toEqual(["t.n4", 1, "t.n3"]);
  });

  test("does not merge unrelated roots", () => {
    const roots = range(4, (index) => root(`t.${wordOf(index)}`, `"9${index}"`));
    expect(graphOf(cascadePlan(roots, { "u.x": ["t.c"] }))).toEqual([
      ["t.c", 1],
      ["u.x", 1, "t.c"],
    ]);
  });

  test("of a cycle has each resource once", () => {
    expect(
      graphOf(cascadePlan([], { "t.a": ["t.b"], "t.b": ["t.a"] }))
        .map(([name]) => name)
        .sort(),
    ).toEqual(["t.a", "t.b"]);
  });

  test("of a stored report without parents is attached to the root", () => {
    const stored = JSON.parse(
      JSON.stringify(review(DIAMOND), (key, value) => (key === "parents" ? undefined : value)),
    );
    expect(toMarkdown(stored).match(/^- replace t\./gm)).toHaveLength(3);
  });

  test("of 1,000 resources keeps the farthest data loss, and all outputs agree on the counts", () => {
    const names = ["t.root", ...range(999, (index) => `t.${wordOf(index)}`), "aws_dynamodb_table.last"];
    const parents = Object.fromEntries(
      names.slice(1).map((address, index) => [address, [names[index] as string]]),
    );
    const report = review(cascadePlan([root("t.root")], parents));
    expect(entriesOf(new PlanDocument(report)).map(({ row }) => row?.depth)).toEqual(
      names.map((_, depth) => depth),
    );
    const cascade = planView(report).sections[0]?.destructive.items[0]?.cascade;
    expect(cascade).toMatchObject({ total: 1000, omitted: 961 });
    expect(cascade?.nodes.at(-1)).toMatchObject({ dataLoss: "yes", edges: [{ isDirect: false }] });
    const [text, comment] = [toText(report), toMarkdown(report)];
    for (const output of [text, comment])
      expect(output).toMatch(/Affects 1000 resources[\s\S]*and 961 more/i);
    expect([comment.match(/^ {2}n\d+\[/gm)?.length, /rest\["(\d+)/.exec(comment)?.[1]]).toEqual([12, "989"]);
    expect(comment).toMatch(/aws_dynamodb_table\.last<br>replace, data loss/);
  });

  test.each([
    ...HOSTILE,
    'a"]; click n0 "b',
    "%%{init: {}}%%",
    "fa:fa-user",
    "$$x$$",
    "direction TB",
    "#35;",
  ])("keeps %j as text in Mermaid", (text) => {
    const address = `t.b[${JSON.stringify(text)}]`;
    const input = `in${text}`;
    const configuration = configurationOf({ "t.c": ["t.a"], "t.b": ["t.c"] }, input);
    const comment = toMarkdown(
      review(
        planOf([root("t.a"), follower("t.c", "", input), follower(address, "", input)], { configuration }),
      ),
    );
    expect(comment).toContain("```mermaid");
    expectHarmless(comment);
  });
});

test("an update is the root of the replacements that it triggers", () => {
  const resource = { action_reason: '"replace_by_triggers"' };
  const triggered = { address: "t.b", actions: REPLACE, before: '{"id": "b"}', after: "{}", resource };
  const plan = JSON.parse(
    planOf([updated("t.a", '{"a": 1}', '{"a": 2}'), triggered, follower("t.c")], {
      configuration: configurationOf({ "t.b": [], "t.c": ["t.b"] }),
    }),
  );
  plan.prior_state = { values: { root_module: { resources: [{ address: "t.b", depends_on: ["t.a"] }] } } };
  expect(causesOf(JSON.stringify(plan))).toMatchObject([
    {
      name: "t.a",
      cascade: {
        nodes: [
          {},
          { name: "t.b", edges: [{ via: "replace_triggered_by", isDirect: true }] },
          { name: "t.c", depth: 2 },
        ],
      },
      advice: [{ subject: null }, { kind: "trigger", subject: "t.b" }],
    },
  ]);
});

test("a dependent with an edit that may matter shows it in its one row", () => {
  const edited = { ...follower("t.b"), after: '{"zone": "A"}' };
  const plan = planOf([root("t.a"), edited], { configuration: configurationOf({ "t.b": ["t.a"] }) });
  expect(causesOf(plan)).toMatchObject([
    { name: "t.a", cascade: { nodes: [{}, { name: "t.b", attributes: [{ path: "zone" }] }] } },
  ]);
});

describe("the headline", () => {
  const unexplained = { address: "t.x", actions: REPLACE, before: "{}", after: "{}" };
  const same = range(3, (index) => replaced(`t.r${index}`, "port", "1", "2"));
  const deleted = (reason: string, ...addresses: string[]) =>
    addresses.map((address) => ({
      address,
      actions: ["delete"],
      before: JSON.stringify({ id: address }),
      resource: { action_reason: `"delete_because_${reason}"` },
    }));
  const inModules = [1, 2].flatMap((index) => [`module.m[${index}].t.a`, `module.m[${index}].t.b`]);
  test.each([
    [planOf(deleted("count_index", "t.a[1]", "t.a[2]", "t.a[3]")), "1 cause explains 3 destructive changes"],
    [planOf(deleted("count_index", "t.a[1]", "t.a[2]", "t.b[1]")), "2 causes explain 3 destructive changes"],
    [planOf(deleted("no_module", ...inModules)), "1 cause explains 4 destructive changes"],
    [DIAMOND, "1 cause explains 4 replacements"],
    [
      cascadePlan([root("t.a"), root("t.b", '"82"')], { "t.c": ["t.a", "t.b"] }),
      "2 causes explain 3 replacements",
    ],
    [planOf(same), "1 cause explains 3 replacements"],
    [planOf([...same, unexplained]), "1 cause explains 3 of 4 replacements"],
    [planOf(range(4, (index) => root(`t.${wordOf(index)}`, `"9${index}"`))), ""],
    [planOf([follower("t.a"), follower("t.b")]), ""],
    [planOf([root("t.a")]), ""],
    [planOf([root("t.a"), root("t.b", '"82"')]), ""],
    [planOf([unexplained, { ...unexplained, address: "t.y" }]), ""],
  ])("case %#", (plan, expected) => expect(planView(review(plan)).causes).toBe(expected));
});
