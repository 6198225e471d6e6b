// `diff` and plan entries with a live object. crates/resource-diff/tests/decision/live.rs has the decisions.

import { describe, expect, test } from "vitest";
import { gate, type PlanEntry, review, reviewStacks, secret, toMarkdown, toText } from "whyreplace";
import type { DiffOptions } from "whyreplace/diff";
import { diff } from "../../support/diff.js";
import { randomResource } from "../../support/random-resources.js";
import { scaled } from "../../support/sampling.js";

const rules = { "*": { name: "immutable", fifo: "immutable" } };
const inputs = { name: "Jobs", hours: 24 };

const planOf = (entry: Partial<PlanEntry>, own: DiffOptions["rules"] = rules) =>
  review([{ address: "jobs", type: "Queue", stateful: false, old: inputs, new: inputs, ...entry }], {
    rules: own,
  });
const pathsOf = (plan: ReturnType<typeof review>) => plan.resources[0]?.rows.map(({ path }) => path);

test("equal inputs are still compared with the live object", () => {
  expect(diff(inputs, inputs, { rules, oldIs: "inputs" }).action).toBe("no-op");
  expect(diff(inputs, inputs, { rules, live: { name: "jobs", hours: 48 } })).toMatchObject({
    action: "update",
    changedKeys: ["hours"],
    unrepaired: ["name"],
  });
});

test("responses pass through the replacer", () => {
  const replacer = (_: string, value: unknown) => (value instanceof Set ? [...value] : value);
  const zones = { zones: ["a"] };
  const options = { rules, replacer, liveAfterApply: { zones: new Set(["b"]) } };

  expect(diff(zones, zones, { ...options, live: { zones: new Set(["a"]) } }).action).toBe("no-op");
  expect(diff(zones, zones, { ...options, live: { zones: new Set(["b"]) } }).unrepaired).toEqual([
    "zones[0]",
  ]);
});

test("only a key that the new inputs lack may hold a value that JSON lacks", () => {
  const now = { items: [{ id: 1 }] };
  const live = { client: new Map(), items: [{ id: 1, save() {} }] };

  expect(diff(now, now, { rules, live }).action).toBe("no-op");
  expect(planOf({ old: now, new: now, live }).resources[0]?.verdict.action).toBe("no-op");
  expect(() => diff(now, now, { rules, live: { items: [{ id: Number.NaN }] } })).toThrow(
    /^live contains NaN/,
  );
});

test("the inputs are searched once for a key that many elements of a response have", () => {
  let reads = 0;
  const items = Array.from({ length: 100 }, (_, id) => ({ id }));
  const now = {
    get items() {
      reads += 1;
      return items;
    },
  };
  const live = { items: items.map((item) => ({ ...item, save() {} })) };

  expect(planOf({ old: { items }, new: now, live }).resources[0]?.verdict.action).toBe("no-op");
  expect(reads).toBeLessThan(items.length);
});

test("the edit of a shifted list is shown as real if it stands", () => {
  const [old, now] = [{ zones: ["a", "b"] }, { zones: ["b"] }];
  const plan = planOf({ old, new: now, live: now }, { "*": { zones: "immutable" } });

  expect(plan.resources[0]?.rows).toMatchObject([{ path: "zones[0]", class: "real", forcesReplace: true }]);
  expect(toText(plan)).toContain("Set zones to its previous value.");
});

test("an added null is an update of a plan entry if the service has no value there", () => {
  const claims = (more: object) => ({ claims: [{ name: "data", ...more }] });
  const entry = { old: claims({}), new: claims({ class: null }), live: claims({ mode: "fs" }) };
  const plan = planOf(entry, { "*": { claims: "immutable" } });

  expect(plan.resources[0]?.verdict.action).toBe("update");
  expect(plan.resources[0]?.rows.map(({ path, forcesReplace }) => [path, forcesReplace])).toEqual([
    ["claims[0].class", false],
  ]);
  expect(gate(plan, { failOn: ["replace"] }).result).toBe("passed");
});

describe("an edit is not drift", () => {
  const [a, b, c] = [1, 2, 3].map((id) => ({ id, size: id }));
  const driftOf = (words: Record<string, string>, ...values: unknown[]) => {
    const [old, now, live, liveAfterApply] = values.map((value) => ({ v: value }));
    const plan = planOf({ old, new: now, live, liveAfterApply } as Partial<PlanEntry>, { "*": words });
    const edits = pathsOf(planOf({ old, new: now } as Partial<PlanEntry>, { "*": words }));
    return pathsOf(plan)?.slice(edits?.length);
  };

  test.each<[string, Record<string, string>, ...unknown[]]>([
    ["the last element removed", {}, ["a", "b"], ["a"], ["a", "b"]],
    ["the same, with liveAfterApply", {}, ["a", "b"], ["a"], ["a", "b"], ["a", "b"]],
    ["an inner element removed", {}, ["a", "b", "c", "d"], ["a", "c", "d"], ["a", "b", "c", "d"]],
    ["an element inserted", {}, ["a", "b"], ["x", "a", "b"], ["a", "b"]],
    ["a set in another order", { v: "set" }, ["a", "b"], ["a"], ["b", "a"]],
    ["a keyed list in another order", { v: "keyed(id)" }, [a, b, c], [b, c], [c, b, a]],
    ["an element that the apply rewrote", {}, ["a", "B"], ["a"], ["a", "b"], ["a", "b"]],
    ["a watched key removed", { "v.*": "optional" }, { k: 1, m: 1 }, { m: 1 }, { k: 1, m: 1 }],
    ["a value in a parsed string", { v: "json" }, '{"k":1}', '{"k":2}', '{"k":1}'],
    ["an element in a parsed string", { v: "json" }, "[1,2]", "[1]", "[1,2]"],
  ])("%s", (_, words, ...values) => {
    expect(driftOf(words, ...values)).toEqual([]);
  });

  test.each<[string, string, Record<string, string>, ...unknown[]]>([
    ["an extra element", "v", {}, ["a", "b"], ["a"], ["a", "b", "z"]],
    ["another element", "v[0]", {}, ["a", "b"], ["a"], ["z", "b"]],
    ["an extra element at the removed index", "v", { v: "set" }, ["a", "b"], ["b"], ["z", "b"]],
    ["the element that moves up", "v[0].size", { v: "keyed(id)" }, [a, b], [b], [a, { ...b, size: 9 }]],
    ["a key that an element has lost", "v[0].size", { v: "keyed(id)" }, [a, b], [b], [a, { id: 2 }]],
  ])("but drift beside a removal is: %s", (_, path, words, ...values) => {
    expect(driftOf(words, ...values)).toEqual([path]);
  });
});

test("an entry is decided as by diff", () => {
  const actions = new Set<string>();
  for (let seed = 1; seed <= scaled(200); seed++) {
    const { rules: paths, pairs } = randomResource(seed, 3);
    const own = { "*": paths };
    for (const [index, { old, now }] of pairs.entries()) {
      const live = [now, old, pairs[0]?.old][index] as object;
      const responses = { live, liveAfterApply: seed % 2 === 0 ? live : undefined };

      let result: ReturnType<typeof diff>;
      try {
        result = diff(old, now, { rules: own, ...responses });
      } catch {
        continue;
      }
      const { action, atLeast, replaces, deleteBeforeReplace } = result;
      const plan = planOf({ old, new: now, ...responses }, own);
      expect(plan.resources[0]?.verdict, `seed ${seed}`).toMatchObject({
        action,
        atLeast,
        replaces,
        deleteBeforeReplace,
      });
      actions.add(action);
      plan.dispose();
    }
  }
  expect(actions).toEqual(new Set(["no-op", "update", "replace"]));
});

test("no report has a value or a nested key from a response", () => {
  const now = { hours: 24, login: secret({ user: "ann" }), labels: { team: "a" }, zones: ["a"] };
  const live = {
    hours: "plum",
    login: { user: "plum" },
    labels: { plum: 1, team: "a" },
    zones: ["a", "plum"],
  };
  const plan = planOf({ old: now, new: now, live }, { "*": { "labels.*": "optional" } });

  expect(pathsOf(plan)).toEqual(["hours", "labels", "login", "zones"]);
  expect([toText(plan, { verbose: true }), toMarkdown(plan), JSON.stringify(plan)].join()).not.toMatch(
    /plum|\bann\b/,
  );
});

test.each<[string, Partial<Record<keyof PlanEntry, unknown>>]>([
  ["a null live object", { live: null }],
  ["text as the live object", { live: "{}" }],
  ["a live object beside a state", { live: inputs, oldIs: "state" }],
  ["text as liveAfterApply", { live: inputs, liveAfterApply: "{}" }],
])("no gate passes an entry with %s", (_, entry) => {
  expect(gate(planOf(entry as PlanEntry), { failOn: ["any"] }).result).toBe("undecided");
});

test.each<[string, Partial<PlanEntry>, string]>([
  ["liveAfterApply alone", { liveAfterApply: { hours: 1 } }, "no-op"],
  ["a null liveAfterApply", { live: inputs, liveAfterApply: null }, "no-op"],
  ["a creation and a null live object", { action: "create", live: null, liveAfterApply: inputs }, "create"],
])("an entry with %s is read", (_, entry, action) => {
  const plan = planOf(entry);

  expect(plan.diagnostics).toEqual([]);
  expect(plan.resources[0]?.verdict.action).toBe(action);
  expect(gate(plan, { failOn: ["stateful"] }).result).toBe("passed");
});

test("drift that came after the apply is noted first, also across plans", () => {
  const entry = (address: string, live: object, liveAfterApply?: object): PlanEntry => {
    const sent = { name: "A", zone: "a" };
    return { address, old: sent, new: sent, live, liveAfterApply };
  };
  const rewritten = { name: "a", zone: "a" };
  const lists = [
    [entry("rewritten", rewritten, rewritten), entry("unknown", rewritten)],
    [entry("drifted", { name: "a", zone: "b" }, rewritten)],
  ];
  const options = { rules: { "*": { "*": "immutable" } } };
  const named = lists.map((input, index) => ({ name: `plan-${index}`, input }));

  for (const { diagnostics } of [review(lists.flat(), options), reviewStacks(named, options)]) {
    expect(diagnostics.map(({ message }) => message.match(/(?<=`)\w+(?=`)/g))).toEqual([
      ["drifted", "zone", "name"],
      ["unknown", "name"],
      ["rewritten", "name"],
    ]);
  }
});

test.each<[string, Partial<PlanEntry>, string[]]>([
  ["no action", {}, ["size"]],
  ["an update", { action: "update" }, ["size"]],
  [
    "an update that nothing else explains",
    { action: "update", new: { hours: 24, size: 1, etag: 1 } },
    ["hours"],
  ],
  ["a replacement that nothing else explains", { action: "replace" }, ["hours", "size", "etag"]],
  ["a replacement that names the settled key", { replaces: ["hours"] }, ["hours", "size"]],
  ["a replacement that names another key", { replaces: ["size"] }, ["size"]],
])("the rows of an entry with %s", (_, entry, paths) => {
  const sides = { old: { hours: "24", size: 1, etag: 1 }, new: { hours: 24, size: 2, etag: 2 } };
  expect(pathsOf(planOf({ ...sides, ...entry }, { "*": { hours: "integer", etag: "ignore" } }))).toEqual(
    paths,
  );
});
