// What is taken along from a whole plan, through the packed package: its Markdown and its rules.

import { describe, expect, test } from "vitest";
import type { Finding, Group, Options, PlainPlan, Plan, Resource, Suggestion } from "whyreplace";
import { expectHarmless, HOSTILE, withoutMessages } from "../support/harmless.js";
import { loadedPackage } from "../support/packed.js";
import { type Planned, planOf, REPLACE, replaced, updated } from "../support/plans.js";

const whyreplace = await loadedPackage();

const COLUMNS = 4;

/** `net.b` is replaced for nothing but the replacement of `net.a`. */
const CASCADE = {
  resources: [
    {
      address: "net.a",
      actions: REPLACE,
      before: '{"size": "1", "id": "a-1"}',
      after: '{"size": 1}',
      change: { replace_paths: '[["size"]]', after_unknown: '{"id": true}' },
    },
    {
      address: "net.b",
      actions: REPLACE,
      before: '{"of": "a-1"}',
      after: "{}",
      change: { replace_paths: '[["of"]]', after_unknown: '{"of": true}' },
    },
  ],
  configuration: JSON.stringify({
    root_module: {
      resources: [
        { address: "net.a", expressions: { size: { constant_value: 1 } } },
        { address: "net.b", expressions: { of: { references: ["net.a.id", "net.a"] } } },
      ],
    },
  }),
};

describe("as Markdown", () => {
  const markdown = (plan: string, options: Options = {}) =>
    whyreplace.toMarkdown(whyreplace.review(plan, options));

  /** The first line: what the plan comes to. */
  const opening = (plan: string, options: Options = {}) => markdown(plan, options).split("\n")[0];

  test("what happens and why, each resource, and what needs no words", () => {
    const plan = planOf([
      { address: "db.same", actions: ["no-op"], before: '{"a": 1}', after: '{"a": 1}' },
      { address: "db.made", actions: ["create"], after: '{"a": 1}' },
      updated("db.changed", '{"a": 1}', '{"a": 2}'),
      replaced("db.main", "size", '"5"', "5"),
      { address: "db.gone", actions: ["delete"], before: '{"a": 1, "b": 2}' },
    ]);
    // The core's sentences are its own to word.
    const text = withoutMessages(markdown(plan));
    expect(
      text,
    ).toBe(`\`db.main\` will be destroyed and created again, because \`size\` changes. \`db.gone\` will be destroyed, and the plan does not say why. The loss of \`db.main\` is avoidable: the values are equivalent; the other one is real. Also 1 update and 1 new.

### What changes

- \`db.main\`
  - MESSAGE
  - MESSAGE
    CODE
- \`db.gone\`
  - MESSAGE
    CODE
- \`db.changed\` will be updated in place, because \`a\` changes.
  - MESSAGE

### Besides

- 1 new: \`db.made\`.
- 1 unchanged.
`);
  });

  const many = (name: (at: number) => string, property: (at: number) => string) =>
    planOf(Array.from({ length: 5 }, (_, at) => replaced(name(at), property(at), `"${at}"`, `${at}`)));
  const tainted: Planned = {
    address: "db.a",
    actions: ["create", "delete"],
    before: '{"a": 1}',
    after: '{"a": 1}',
    resource: { action_reason: '"replace_because_tainted"', previous_address: '"db.before"' },
  };
  const open = {
    ...replaced("db.a", "size", '"5"', "null"),
    change: { replace_paths: '[["size"]]', after_unknown: '{"size": true}' },
  };

  test.each<[name: string, plan: string, expected: string]>([
    [
      "one cause in many resources is told once",
      many(
        (at) => `db.a[${at}]`,
        () => "size",
      ),
      "`db.a[0]`, `db.a[1]`, `db.a[2]` and 2 more will be destroyed and created again, because `size` changes. All of this is avoidable: the values are equivalent.",
    ],
    [
      "many causes are counted",
      many(
        (at) => `db.a${at}`,
        (at) => `size${at}`,
      ),
      "5 resources will be destroyed and created again. All of this is avoidable: the values are equivalent.",
    ],
    [
      "what follows is counted with its root",
      planOf(CASCADE.resources, CASCADE),
      "`net.a` will be destroyed and created again, because `size` changes. So will `net.b`, which depends on it. All of this is avoidable: the values are equivalent.",
    ],
    [
      "an event has its own words",
      planOf([tainted]),
      "`db.a` will be created again, and then the old one destroyed, because a tainted object is always replaced.",
    ],
    [
      "what replaces is destroyed, whatever the unknown value turns out to be",
      planOf([open]),
      "`db.a` will be destroyed and created again, because `size` changes.",
    ],
    [
      "an update for what is unknown may be none",
      planOf([{ ...updated("db.a", '{"a": 1}', "{}"), change: { after_unknown: '{"a": true}' } }]),
      "Nothing is destroyed. 1 update.",
    ],
    [
      "a read is no change",
      planOf([{ address: "data.db.a", actions: ["read"], after: "{}" }]),
      "Nothing changes.",
    ],
    ["nothing to do", planOf([{ ...updated("db.a", "{}", "{}"), actions: ["no-op"] }]), "Nothing changes."],
  ])("%s", (_, plan, expected) => {
    expect(opening(plan)).toBe(expected);
  });

  const change = (address: string, more: Partial<Planned>): Planned => ({
    ...updated(address, '{"a": 1}', '{"a": 2}'),
    ...more,
  });
  const taking = (of: string) => ({ expressions: { b: { references: [`${of}.id`, of] } } });
  const takes = (address: string, actions: string[]): Planned => ({
    address,
    actions,
    before: '{"b": "1"}',
    after: "{}",
    change: { after_unknown: '{"b": true}', ...(actions.length > 1 ? { replace_paths: '[["b"]]' } : {}) },
  });
  const configured = (resources: object[]) => ({
    configuration: JSON.stringify({ root_module: { resources } }),
  });

  test.each<[name: string, plan: string, opening: string, told: string[]]>([
    [
      "a deposed object beside the living one of its address",
      planOf([
        replaced("db.a", "size", "1", "2"),
        change("db.a", { actions: ["delete"], after: "null", resource: { deposed: '"5f"' } }),
      ]),
      "`db.a` will be destroyed and created again, because `size` changes. `db.a (deposed 5f)` will be destroyed, because an earlier replacement did not finish.",
      ["- `db.a`\n"],
    ],
    [
      "an update that replaces what depends on it",
      planOf(
        [updated("db.a", '{"a": 1}', '{"a": 2}'), takes("db.b", REPLACE)],
        configured([{ address: "db.b", ...taking("db.a") }]),
      ),
      "`db.a` will be updated in place, because `a` changes. `db.b`, which depends on it, will be destroyed and created again.",
      ["- `db.a`\n"],
    ],
    [
      "a circle",
      planOf(
        [takes("db.a", REPLACE), takes("db.b", REPLACE)],
        configured([
          { address: "db.a", ...taking("db.b") },
          { address: "db.b", ...taking("db.a") },
        ]),
      ),
      "`db.a` will be destroyed and created again, because `b` comes from `db.b`. `db.b` will be destroyed and created again, because `b` comes from `db.a`.",
      ["- `db.a`\n", "- `db.b`\n"],
    ],
    [
      "a part that cannot be read may do anything",
      planOf([
        change("db.a", { actions: ["delete"], resource: { address: "null" } }),
        { address: "db.b", actions: ["no-op"], before: "{}", after: "{}" },
      ]),
      "A part of this plan is missing or cannot be read. In the rest nothing changes.",
      ["### Notes\n"],
    ],
    [
      "an object that is replaced and not destroyed",
      planOf([change("db.a", { actions: ["create", "forget"], change: { replace_paths: '[["a"]]' } })]),
      "Nothing is destroyed. 1 replaced, with the old one kept.",
      ["the old one forgotten: it goes on to exist, because `a` changes.\n"],
    ],
  ])("%s", (_, plan, first, told) => {
    expect(opening(plan)).toBe(first);
    for (const each of told) expect(markdown(plan)).toContain(each);
  });

  test("what is put off does not happen now", () => {
    const { resource_changes, ...plan } = JSON.parse(planOf([replaced("db.a", "size", "1", "2")])) as {
      resource_changes: [object];
    };
    const deferred = [{ reason: "provider_config_unknown", resource_change: resource_changes[0] }];
    const text = markdown(JSON.stringify({ ...plan, resource_changes: [], deferred_changes: deferred }));
    expect(text.split("\n")[0]).toBe("Nothing is destroyed.");
    expect(text).toContain("- 1 put off to a later run: `db.a`.\n");
  });

  test("a plan that failed is no plan to apply, whatever is in it", () => {
    const plan = planOf([replaced("db.a", "size", "1", "2")]).replace("{", '{"errored": true, ');
    expect(opening(plan)).toMatch(/^Planning failed: nothing happens before .*: `db\.a` will be destroyed/);
  });

  test("rules do not change what happens", () => {
    const plan = planOf([replaced("db.a", "size", '"5"', "5")]);
    expect(opening(plan, { rules: { db: { size: "integer" } } })).toBe(opening(plan));
  });

  test("what somebody else changed is told where the plan leaves it as it is", () => {
    const drift = [updated("db.b", '{"a": 1}', '{"a": 2}')];
    const plan = planOf([], { drift });
    expect(opening(plan)).toBe("Nothing is destroyed. It only updates the state.");
    const told = "- `db.b` was changed outside. `a`: 1 → 2.\n";
    expect(markdown(plan)).toContain(told);
    expect(markdown(planOf([updated("db.a", '{"a": 1}', '{"a": 2}')], { drift }))).toContain(told);
    expect(markdown(planOf([updated("db.b", '{"a": 2}', '{"a": 1}')], { drift }))).not.toContain(told);
  });

  test("who goes with a resource has its line, and none of its own", () => {
    const text = markdown(planOf(CASCADE.resources, CASCADE));
    expect(text).toContain("  - Destroyed and created again because of it: `net.b`.\n");
    expect(text).not.toContain("\n- `net.b`");
  });

  test("an address that was another one, and outputs", () => {
    const plan = planOf([tainted], {
      outputs: [{ address: "url", actions: ["update"], before: '"x"', after: '"y"' }],
    });
    const text = markdown(plan);
    expect(text).toContain("- `db.before` is now `db.a`.\n");
    expect(text).toContain("### Outputs\n\n- `url` changes.\n");
  });

  test("what is masked stays masked", () => {
    const plan = planOf([
      {
        ...replaced("db.a", "key", '"hunter2"', '"hunter3"'),
        change: {
          replace_paths: '[["key"]]',
          before_sensitive: '{"key": true}',
          after_sensitive: '{"key": true}',
        },
      },
      updated("db.b", '{"password": "hunter2"}', '{"password": "hunter3"}'),
    ]);
    expect(markdown(plan)).toContain("because `key` changes");
    expect(markdown(plan)).not.toMatch(/hunter/);
  });

  test("of a resource with many differences some are told, and the rest is counted", () => {
    const wide = (value: number) =>
      JSON.stringify(Object.fromEntries(Array.from({ length: 50 }, (_, at) => [`k${at}`, value + at])));
    const text = markdown(planOf([updated("db.a", wide(100), wide(200))]));
    expect(text.match(/^ {2}- /gm)).toHaveLength(11);
    expect(text).toContain("  - 40 more differences.\n");
    expect(opening(planOf([updated("db.a", wide(100), wide(200))]))).toBe("Nothing is destroyed. 1 update.");
  });

  test.each(HOSTILE)("%j breaks nothing", (text) => {
    const key = JSON.stringify(text);
    const plan = planOf(
      [
        replaced(`db.${text}`, text, '"1"', "1"),
        {
          ...updated(`db["${text}"]`, `{${key}: ${key}}`, `{${key}: [${key}]}`),
          resource: { previous_address: key, deposed: key, action_reason: key },
        },
        { address: text, actions: ["delete"], before: `{${key}: 1}`, resource: { type: key } },
      ],
      { outputs: [{ address: text, actions: ["update"], before: key, after: "1" }] },
    );
    const report = whyreplace.review(plan);
    expect(report.resources).toHaveLength(3);
    expectHarmless(whyreplace.toMarkdown(report), COLUMNS);
  });

  test("a report as plain data gives the same", () => {
    const report = whyreplace.review(planOf(CASCADE.resources, CASCADE));
    const plain = JSON.parse(JSON.stringify(report)) as PlainPlan;
    expect(whyreplace.toMarkdown(plain)).toBe(whyreplace.toMarkdown(report));
  });
});

describe("under a limit", () => {
  const LIMITS = [0, 1, 50, 200, 500, 1000, 3000, 10_000, 60_000];
  const many = (count: number) =>
    planOf(
      // Each for a reason of its own, so that none is told with another.
      Array.from({ length: count }, (_, at) => replaced(`db.a["${at}|\`"]`, `size${at}`, `"${at}"`, `${at}`)),
    );

  test.each([1, 3, 700])(
    "%d resources: never longer, whole blocks, and what is left out is counted",
    (count) => {
      const report = whyreplace.review(many(count));
      const whole = whyreplace.toMarkdown(report, 1e9);
      const lines = new Set(whole.split("\n"));
      for (const limit of [...LIMITS, whole.length - 1, whole.length]) {
        const text = whyreplace.toMarkdown(report, limit);
        expect(text.length).toBeLessThanOrEqual(limit);
        if (limit >= whole.length) expect(text).toBe(whole);
        const added = text.split("\n").filter((line) => !lines.has(line));
        expect(added.filter((line) => !/^(?:_Left out: \d+ [a-z ]+\._|_Cut\._|…|)$/.test(line))).toEqual([]);
        const rows = text.match(/^- /gm)?.length ?? 0;
        const left = [...text.matchAll(/^_Left out: (\d+)/gm)].reduce(
          (sum, [, some]) => sum + Number(some),
          0,
        );
        if (left > 0) expect(rows + left).toBe(count);
      }
    },
  );

  test("by default it is what a comment may have", () => {
    const text = whyreplace.toMarkdown(whyreplace.review(many(700)));
    expect(text.length).toBeLessThanOrEqual(60_000);
    expect(text.length).toBeGreaterThan(55_000);
  });
});

describe("as rules", () => {
  type Grades = readonly Suggestion["grade"][];
  const all = ({ resources, drift, outputs }: PlainPlan) => [...resources, ...drift, ...outputs];
  const suggestionsOf = (report: Plan, grades: Grades): (Finding | Group)[] =>
    all(report)
      .flatMap(({ findings, groups }) => [...findings, ...groups])
      .filter(({ suggestion }) => suggestion !== null && grades.includes(suggestion.grade));
  const taken = (report: Plan, grades: Grades) =>
    JSON.parse(whyreplace.toRules(report, suggestionsOf(report, grades))) as object;
  const FLOATS = ["12345678901234567890123", "12345678901234567890124"] as const;

  test.each<[name: string, resources: Planned[], expected: object]>([
    [
      "what all agree on stands under the type",
      [replaced("x.a", "p", '"1"', "1"), replaced("x.b", "p", '"2"', "2")],
      { x: { p: "integer" } },
    ],
    [
      "what two resources want otherwise stands under their addresses",
      [replaced("x.a", "p", '"1"', "1"), replaced("x.b", "p", '"A"', '"a"')],
      { "x.a": { p: "integer" }, "x.b": { p: "case-insensitive" } },
    ],
    [
      "another property and another type do not matter",
      [
        replaced("x.a", "p", '"1"', "1"),
        replaced("x.b", "p", '"A"', '"a"'),
        replaced("x.c", "q", '"1"', "1"),
        replaced("y.a", "p", '"1"', "1"),
      ],
      {
        "x.a": { p: "integer" },
        "x.b": { p: "case-insensitive" },
        x: { q: "integer" },
        y: { p: "integer" },
      },
    ],
    [
      "what was suggested for another one and not accepted is left alone",
      [replaced("x.a", "p", '"1"', "1"), replaced("x.b", "p", ...FLOATS)],
      { "x.a": { p: "integer" } },
    ],
    [
      "what really differs elsewhere is no other opinion",
      [replaced("x.a", "p", '"1"', "1"), replaced("x.b", "p", '"1"', "2")],
      { x: { p: "integer" } },
    ],
    [
      "rules inside of a suggestion too",
      [
        replaced("x.a", "p", JSON.stringify('{"q":"1"}'), JSON.stringify('{"q": 1}')),
        replaced("x.b", "p", '"A"', '"a"'),
      ],
      { "x.a": { p: "json" }, x: { "p.q": "integer" }, "x.b": { p: "case-insensitive" } },
    ],
  ])("%s", (_, resources, expected) => {
    const report = whyreplace.review(planOf(resources));
    expect(taken(report, ["certain", "likely"])).toEqual(expected);
  });

  test("what settles the root of a cascade settles what follows it", () => {
    const plan = planOf(CASCADE.resources, CASCADE);
    const report = whyreplace.review(plan);
    expect(report.resources.map(({ verdict }) => verdict.action)).toEqual(["replace", "replace"]);
    const rules = whyreplace.toRules(report, suggestionsOf(report, ["certain"]));
    const settled = whyreplace.review(plan, { rules });
    expect(settled.resources.map(({ verdict }) => verdict.action)).toEqual(["no-op", "no-op"]);
    expect(whyreplace.toMarkdown(settled)).toContain(
      "  - Destroyed and created again because of it: `net.b`.\n",
    );
  });

  test("one accepted suggestion stands for all that say the same", () => {
    const report = whyreplace.review(
      planOf([replaced("x.a", "p", '"1"', "1"), replaced("x.b", "p", '"2"', "2")]),
    );
    const [first] = suggestionsOf(report, ["certain"]);
    expect(JSON.parse(whyreplace.toRules(report, first === undefined ? [] : [first]))).toEqual({
      x: { p: "integer" },
    });
  });

  describe("hold what was promised for every resource", () => {
    const pick = ({
      action,
      atLeast,
      certainty,
      replaces,
    }: Resource["verdict"] | Resource["suggested"]["likely"]) => ({
      action,
      atLeast,
      certainty,
      replaces,
    });
    const env = (...names: string[]) => JSON.stringify(names.map((name) => ({ name, v: name })));
    const plan = planOf(
      [
        replaced("x.number", "p", '"1"', "1"),
        replaced("x.letters", "p", '"A"', '"a"'),
        replaced("x.order", "p", env("a", "b", "c"), env("c", "a", "b")),
        replaced("x.document", "p", JSON.stringify('{"q":"1"}'), JSON.stringify('{"q": 1}')),
        replaced("x.duration", "p", '"60s"', '"1m"'),
        replaced("x.asked", "p", ...FLOATS),
        replaced("x.real", "p", '"1"', "2"),
        updated("x.several", '{"p": "7", "q": "A", "r": 1}', '{"p": 7, "q": "a", "r": 1}'),
        updated("y.one", '{"p": "7", "tags": {"A": 1}}', '{"p": 7, "tags": {"a": 1}}'),
        updated("y.two", '{"p": "8"}', '{"p": 9}'),
      ],
      {
        drift: [updated("x.drifted", '{"p": "3"}', '{"p": 3}')],
        outputs: [
          { address: "one", actions: ["update"], before: '"1"', after: "1" },
          { address: "two", actions: ["update"], before: '"A"', after: '"a"' },
        ],
      },
    );

    test.each<["certain" | "likely", Grades]>([
      ["certain", ["certain"]],
      ["likely", ["certain", "likely"]],
    ])("with the %s ones", (name, grades) => {
      const report = whyreplace.review(plan);
      const rules = whyreplace.toRules(report, suggestionsOf(report, grades));
      expect(whyreplace.checkRules(rules).filter(({ severity }) => severity === "error")).toEqual([]);
      const promised = all(report).map(({ address, suggested }) => [address, pick(suggested[name])]);
      const kept = all(whyreplace.review(plan, { rules })).map(({ address, verdict }) => [
        address,
        pick(verdict),
      ]);
      expect(kept).toEqual(promised);
      // The promise is worth something: some are better than before, and some are not.
      const better = all(report).filter(
        ({ verdict, suggested }) => verdict.action !== suggested[name].action,
      );
      expect(better.length).toBeGreaterThan(1);
      expect(better.length).toBeLessThan(promised.length - 2);
    });
  });
});
