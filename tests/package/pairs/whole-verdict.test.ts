// Every field of a pair's `verdict` comes from one decision.

import { describe, expect, test } from "vitest";
import { compare, gate, type Options, replacementOrder, review, toText } from "whyreplace";
import { diff } from "whyreplace/diff";
import { facts } from "whyreplace/provider-facts";
import { scaled } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

type Fields = Record<string, unknown>;
type Rules = Record<string, string[]>;

/** A normalizer, a value, an equivalent one, and an edited one. */
const SCALARS: [string, ...unknown[]][] = [
  ["integer", "3", 3, 4],
  ["boolean", "true", true, false],
  ["case-insensitive", "North", "north", "south"],
  ["duration", "90s", "1m30s", "2m"],
  ["default(30)", undefined, 30, 60],
];

const [SSD, HDD] = [
  { name: "a", kind: "ssd" },
  { name: "b", kind: "hdd" },
];

/** Rules that rematch `box`, the path that gets a cost, and the values of `box`. */
const CONTAINERS: [Rules, string, ...unknown[]][] = [
  [{ box: ["set"] }, "box", [1, 2], [2, 1], [2, 3]],
  [{ box: ["json"] }, "box.zone", '{"zone":"a","size":1}', '{"size":1,"zone":"a"}', '{"zone":"a","size":2}'],
  [
    { box: ["keyed(name)"], "box[*].name": ["mutable"] },
    "box[*].kind",
    [SSD, HDD],
    [HDD, SSD],
    [HDD],
    [{ ...HDD, note: "x" }, SSD],
  ],
  [{ box: ["one-or-many"] }, "box[*].kind", [SSD], SSD, HDD],
];

const COSTS = [[], ["mutable"], ["immutable"], ["immutable"], ["changes-id"]];
const FLAGS = [[], [], ["unique"], ["delete-first"], ["stable"]];

/** `bare` has the rules without the normalizers of scalars. */
function randomPair(seed: number, hasContainer: boolean) {
  const random = seeded(seed);
  const pick = <Item>(items: readonly Item[]) => items[random(items.length)] as Item;
  const [old, now, rules, bare]: [Fields, Fields, Rules, Rules] = [{}, {}, {}, {}];

  for (const key of ["alpha", "beta"]) {
    const [word, ...values] = pick(SCALARS);
    const isNested = random(5) < 2;
    const wrap = (inner: unknown) => (isNested ? [{ inner, kept: 1 }] : inner);
    [old[key], now[key]] = [wrap(values[0]), wrap(pick(values))];

    const [path, others] = [isNested ? `${key}[*].inner` : key, [...pick(COSTS), ...pick(FLAGS)]];
    rules[path] = [word, ...others];
    if (others.length > 0) bare[path] = others;
  }

  if (hasContainer) {
    const [own, path, ...values] = pick(CONTAINERS);
    Object.assign(old, { box: values[0] });
    Object.assign(now, { box: pick(values) });
    Object.assign(rules, own, { [path]: [...(own[path] ?? []), pick(["mutable", "immutable"])] });
  }
  return { old, now, rules, bare };
}

const seeds = Array.from({ length: scaled(280) }, (_, index) => index + 1);

function saved(old: Fields, now: Fields, rules: Rules, options: Options = {}) {
  using report = compare(old, now, { rules: { "*": rules }, rulesApplied: false, ...options });
  return report.toJSON();
}

test("as written, a scalar's normalizer changes no field of the verdict", () => {
  for (const seed of seeds) {
    const { old, now, rules, bare } = randomPair(seed, false);
    const [verdict, without] = [rules, bare].map(
      (each) => saved(old, now, each, { oldIs: "inputs" }).verdict,
    );
    expect(verdict, JSON.stringify({ old, now, rules })).toEqual(without);
  }
});

test.each([false, true])("with rulesApplied %s, the detailed diff has the forcing keys", (rulesApplied) => {
  for (const seed of seeds) {
    const { old, now, rules } = randomPair(seed, true);
    const { detailedDiff, replaces } = saved(old, now, rules, { rulesApplied }).verdict;

    const forcing = detailedDiff.filter(({ kind }) => kind.endsWith("-replace"));
    const keys = new Set(forcing.map(({ path }) => path.split(/[.[]/)[0]));
    expect([...keys].sort(), JSON.stringify({ old, now, rules })).toEqual(replaces);
  }
});

test.each<[name: string, sides: (old: Fields, now: Fields) => [old: Fields, remote?: Fields]]>([
  ["two documents", (old) => [old]],
  ["an edit beside a remote state", (old) => [old, old]],
  ["drift", (old, now) => [now, old]],
])("a replacement for %s has a row for each key that forces it", (_, sides) => {
  for (const seed of seeds) {
    const { old, now, rules } = randomPair(seed, true);
    const [state, remote] = sides(old, now);
    const { verdict, rows } = saved(state, now, rules, { remote });
    if (verdict.action !== "replace") continue;

    const forcing = rows.filter(({ effect }) => effect?.verdict === "replace");
    const keys = new Set(forcing.map(({ path }) => path.split(/[.[]/)[0]));
    const context = JSON.stringify({ old, now, rules });
    expect(verdict.replaces, context).not.toEqual([]);
    expect([...keys].sort(), context).toEqual(verdict.replaces);
  }
});

test.each<[action: string, old: Fields, now: Fields, rules: Rules]>([
  ["update", { disk: "9Gi" }, { disk: "10Gi" }, { disk: ["quantity", "increase-only"] }],
  ["replace", {}, { size: 2 }, { size: ["default(3)", "increase-only"] }],
  ["replace", { box: '{"id":1}' }, { box: '{"id":2}' }, { box: ["json"], "box.id": ["immutable"] }],
  ["replace", { box: '{"id":1}' }, { box: '{ "id": 1 }' }, { box: ["json", "immutable"] }],
  ["replace", { box: [SSD, HDD] }, { box: [HDD, SSD] }, { box: ["keyed(name)", "immutable"] }],
])("a normalizer equates nothing, but explains a cost: %s from %j to %j", (action, old, now, rules) => {
  expect(saved(old, now, rules).verdict.action).toBe(action);
});

test.each<[field: string, rules: Rules]>([
  ["deleteBeforeReplace", { size: ["integer", "immutable", "delete-first"], zone: ["immutable"] }],
  ["changesId", { size: ["integer", "changes-id"], zone: ["mutable"] }],
])("the verdict is unreadable if only %s depends on an omitted rulesApplied", (_, rules) => {
  const report = compare({ size: "3", zone: "a" }, { size: 3, zone: "b" }, { rules: { "*": rules } });
  expect(() => report.verdict).toThrow(/"rulesApplied"/);
});

test.each([
  ["update", "region: eu\nlevel: b"],
  ["replace", "region: us\nlevel: a"],
])("for a known tool, an edit inside a string costs only what its key does: %s", (action, config) => {
  const side = (text: string) => ({
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "app" },
    data: { config: text },
  });
  const [old, rules] = [
    side("region: eu\nlevel: a"),
    { "data.config": ["yaml"], "data.config.region": ["immutable"] },
  ];
  const actions = [undefined, old].map(
    (remote) => saved(old, side(config), rules, { facts, remote }).verdict.action,
  );
  expect(actions).toEqual([action, action]);
});

test("a response that deletes first sets the order", () => {
  const providerDiff = { changes: true, replaces: ["size"], deleteBeforeReplace: true };
  expect(replacementOrder(compare({ size: 1 }, { size: 2 }, { providerDiff }))).toBe("delete-first");
});

describe("Pulumi's own keys", () => {
  const sides = (key: string, [old, now]: unknown[]): [Fields, Fields] => [
    { name: "a", [key]: old },
    { name: "a", [key]: now },
  ];

  test.each<[key: string, values: unknown[]]>([
    ["__provider", ["code-1", "code-2"]],
    ["__defaults", [["name"], []]],
    ["__internal", [{ a: 1 }, undefined]],
  ])("with the rules applied, %s counts as it does in diff", (key, values) => {
    const [old, now] = sides(key, values);
    const ruleSets: Rules[] = [{ "*": ["immutable"] }, { [key]: ["mutable"] }];
    const reported = ruleSets.map((rules) => saved(old, now, rules, { rulesApplied: true }).verdict.action);
    const decided = ruleSets.map(
      (rules) => diff(old, now, { rules: { "*": rules }, oldIs: "inputs" }).action,
    );

    expect([reported, decided]).toEqual([
      ["no-op", "update"],
      ["no-op", "update"],
    ]);
  });

  test.each([
    ["__provider", "passed"],
    ["password", "failed"],
  ])("with the rules applied and a masked %s, the gate has %s", (key, result) => {
    const text = JSON.stringify(sides(key, ["[secret]"])[0]);
    const report = compare(text, text, { rules: { "*": { name: "immutable" } }, rulesApplied: true });
    expect(gate(report, { failOn: ["any"] }).result).toBe(result);
  });

  describe("if the option is omitted", () => {
    const [old, now] = sides("__provider", ["code-1", "code-2"]);
    const rules = { "*": { name: "immutable" } };

    test.each([
      ["in Old", old, {}],
      ["in the remote state", now, { remote: old }],
    ])("the verdict throws for other code %s", (_, deployed, options) => {
      expect(() => compare(deployed, now, { rules, ...options }).verdict).toThrow(/rulesApplied/);
      expect(compare(deployed, now, { rules, ...options, rulesApplied: false }).verdict.action).toBe(
        "update",
      );
    });

    test.each<[string, Fields, Options, string]>([
      ["the code is the same", old, { rules }, "no-op"],
      ["another key decides", { ...now, name: "b" }, { rules }, "replace"],
      ["a rule names the key", now, { rules: { "*": { __provider: "mutable" } } }, "update"],
      ["there is a response", now, { rules, providerDiff: { changes: true } }, "update"],
      ["there are no rules", now, {}, "update"],
    ])("the verdict can be read if %s", (_, desired, options, action) => {
      expect(compare(old, desired, options).verdict.action).toBe(action);
    });
  });

  test("with the rules applied, they are no drift", () => {
    const [now, remote] = sides("__provider", ["code-1", "code-2"]);
    expect(saved(now, now, { "*": ["immutable"] }, { rulesApplied: true, remote }).verdict.action).toBe(
      "no-op",
    );
  });
});

describe("a log of differences", () => {
  const LOG = "DIFF shards: old='3' (str) new=3 (int)\nDIFF tier: old='a' (str) new='b' (str)\n";
  const logged = (rules?: Rules) => review(LOG, rules && { rules: { "*": rules } });

  test("has the verdict as written", () => {
    const { resources, summary } = logged({ shards: ["integer", "immutable"] }).toJSON();
    expect(summary.verdicts).toMatchObject({ replace: 1 });
    expect(resources[0]?.verdict).toMatchObject({
      action: "replace",
      replaces: ["shards"],
      detailedDiff: [{ kind: "update-replace" }, { kind: "update" }],
    });
  });

  test("has only a possible update without rules", () => {
    expect(logged().resources[0]?.verdict).toMatchObject({ action: "update", certainty: "possible" });
  });

  test("advises no option that it refuses", () => {
    expect(toText(logged({ shards: ["integer", "immutable"] }))).not.toMatch(/rulesApplied|rules-applied/);
  });
});

describe("beside a remote state, provider facts", () => {
  const account = (fields: Fields) => ({
    apiVersion: "v1",
    kind: "ServiceAccount",
    metadata: { name: "web" },
    ...fields,
  });
  const statefulSet = (replicas: number, storage: string) => ({
    apiVersion: "apps/v1",
    kind: "StatefulSet",
    metadata: { name: "db" },
    spec: { replicas, volumeClaimTemplates: [{ spec: { resources: { requests: { storage } } } }] },
  });
  const [written, live] = [statefulSet(1, "10240Mi"), statefulSet(1, "10Gi")];

  test.each<[name: string, action: string, old: Fields, now: Fields, remote: Fields]>([
    ["equate two quantities", "no-op", written, written, live],
    ["let a mutable key of an immutable spec update", "update", written, statefulSet(2, "10240Mi"), live],
    ["force on an edit", "replace", written, statefulSet(1, "20Gi"), live],
    ["force on drift", "replace", written, written, statefulSet(1, "20Gi")],
    [
      "count a first false",
      "update",
      account({}),
      account({ automountServiceAccountToken: false }),
      account({}),
    ],
  ])("%s", (_, action, old, now, remote) => {
    expect(compare(old, now, { facts, remote }).verdict.action).toBe(action);
  });

  test("keep a label that only the cluster has, unless Old had it", () => {
    const labeled = (fields: Fields) =>
      account({ metadata: { name: "web", labels: { zone: "a" }, ...fields } });
    const options = { facts, remote: labeled({ uid: "u-1" }) };
    const actions = [account({}), labeled({})].map(
      (old) => compare(old, account({}), options).verdict.action,
    );
    expect(actions).toEqual(["no-op", "update"]);
  });
});
