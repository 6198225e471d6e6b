// Keywords keep their meaning in generated code when they are combined.

import { beforeAll, describe, expect, test } from "vitest";
import { compare, type OldIs } from "whyreplace";
import { LEFT, UNKNOWN } from "../../support/normalizers.js";
import {
  actionOf,
  applied,
  PROVIDER_LANGUAGES,
  type PreviewResult,
  type Props,
  reread,
  type State,
  stored,
} from "../../support/provider-calls.js";

type Action = ReturnType<typeof actionOf>;

interface Case {
  name: string;
  rules: Record<string, string | string[]>;
  oldIs?: OldIs;
  /** Whether the header lists a rule as unsupported. */
  isPartial?: boolean;
  /** Documents on which the core and the generated code agree. */
  pairs?: [old: Props, news: Props, action: Action][];
  /** Previews of a state that the generated code wrote. */
  lives?: [olds: State, news: Props, action: Action][];
}

const PORTS = [
  { port: 1, via: "tcp" },
  { port: 2, via: "tcp" },
];
const ports = (count: number) => Array.from({ length: count }, (_, port) => ({ port }));
const overTcp = (count: number) => ports(count).map((each) => ({ ...each, via: "tcp" }));

const DISK = applied({ a: { kind: 1, tier: 1, pin: 1 } }, { a: { kind: 1, tier: 1, id: 7 } });

const CASES: Case[] = [
  {
    name: "the scope of another rule excuses no member against a default document",
    rules: {
      "*": "allow-extra",
      a: ["json", 'default("{}")', "immutable"],
      b: ["json", 'default("{}")', "allow-extra"],
    },
    pairs: [
      [{ a: '{"k":1}' }, { a: null }, "replace"],
      [{ a: '{"k":1}' }, { a: "{}" }, "same"],
      [{ b: '{"k":1}' }, { b: null }, "same"],
    ],
  },
  {
    name: "the arguments of alias pass through the normalizers before it",
    rules: {
      code: ["immutable", "case-insensitive", 'alias("UTF8", "UTF-8")'],
      every: ["duration", 'alias("1h", "hourly")'],
      chain: ["alias(1, 2)", "alias(2, 3)"],
      text: ["json", 'alias("{}", "none")'],
    },
    pairs: [
      [{ code: "UTF8" }, { code: "utf-8" }, "same"],
      [{ code: "UTF8" }, { code: "UTF-16" }, "replace"],
      [{ every: "hourly" }, { every: "3600s" }, "same"],
      [{ every: "hourly" }, { every: "2h" }, "update"],
      [{ chain: 2 }, { chain: 3 }, "same"],
      [{ text: "{ }" }, { text: "none" }, "same"],
      [{ text: "[]" }, { text: "none" }, "update"],
    ],
  },
  {
    name: "a default passes through the normalizers before it",
    rules: {
      wait: ["duration", 'default("1h")', "immutable"],
      size: ["quantity", 'default("1Gi")', "increase-only"],
      mode: ["trim", "empty-is-missing", 'default("a ")'],
    },
    pairs: [
      [{}, { wait: "1h" }, "same"],
      [{ wait: "60m" }, {}, "same"],
      [{}, { wait: "2h" }, "replace"],
      [{}, { size: "2Gi" }, "update"],
      [{}, { size: "512Mi" }, "replace"],
      [{ mode: " " }, { mode: "a" }, "same"],
    ],
  },
  {
    name: "a parsed default leaves an omitted property of a state unmanaged",
    rules: { a: ["json", 'default("{}")', "immutable"] },
    oldIs: "state",
    pairs: [
      [{}, { a: "{ }" }, "same"],
      [{ a: '{"engine":2}' }, {}, "same"],
      [{ a: '{"engine":2}' }, { a: "{}" }, "replace"],
    ],
  },
  {
    name: "version-prefix orders versions by their numbers",
    rules: { up: ["version-prefix", "increase-only"], down: ["version-prefix", "decrease-only"] },
    pairs: [
      [{ up: "14.9" }, { up: "14.10" }, "update"],
      [{ up: "14.10" }, { up: "14.9" }, "replace"],
      [{ up: "22.04" }, { up: "22.10" }, "update"],
      [{ up: "1.2.3" }, { up: "1.2.3.4" }, "update"],
      [{ up: "8.1.5" }, { up: "8.0" }, "replace"],
      [{ up: "8.0.35" }, { up: 8 }, "update"],
      [{ up: "8.0.35" }, { up: "latest" }, "replace"],
      [{}, { up: "8.0.35" }, "update"],
      [{ up: "8.0.35" }, {}, "replace"],
      [{ down: "14" }, { down: "14.0" }, "update"],
      [{ down: "14" }, { down: "14.0.1" }, "replace"],
    ],
  },
  {
    name: "a version that is a number may have lost a zero",
    rules: { a: ["version-prefix", "string", "increase-only"] },
    pairs: [
      [{ a: "1.29.4" }, { a: 1.3 }, "update"],
      [{ a: 1.9 }, { a: "1.10" }, "update"],
      [{ a: "1.31" }, { a: 1.3 }, "replace"],
      [{ a: "1.30" }, { a: "1.3" }, "replace"],
    ],
  },
  {
    name: "a blank counts as omitted for a scope in the same rule",
    rules: {
      zone: ["computed", "null-is-missing", "immutable"],
      tier: ['backend-default("x")', "empty-is-missing"],
      pin: ["write-only", "null-is-missing"],
      list: ["computed", "empty-is-missing"],
      "items[*]": ["computed", "null-is-missing"],
    },
    pairs: [
      [{ zone: "x" }, { zone: null }, "same"],
      [{ zone: "x" }, { zone: "" }, "replace"],
      [{ zone: null }, { zone: "x" }, "replace"],
      [{ tier: "x" }, { tier: "" }, "same"],
      [{ tier: "y" }, { tier: "" }, "update"],
      [{ pin: null }, { pin: "x" }, "update"],
      [{ pin: "x" }, { pin: null }, "update"],
      [{ list: [1] }, { list: [] }, "update"],
      [{ items: [1] }, { items: [null] }, "update"],
    ],
    lives: [
      [applied({ zone: null }, { zone: "x" }), { zone: null }, "same"],
      [reread(applied({ zone: null }, { zone: "x" }), { zone: "y" }), { zone: null }, "same"],
      [applied({ zone: null }, { zone: "x" }), { zone: "x" }, "same"],
      [applied({ zone: null }, { zone: "x" }), { zone: "y" }, "replace"],
      [applied({ zone: "x" }, { zone: "x" }), { zone: null }, "update"],
      [applied({ pin: null }, {}), { pin: null }, "same"],
      [applied({ pin: null }, {}), { pin: "x" }, "update"],
      [applied({ pin: "x" }, {}), { pin: null }, "update"],
    ],
  },
  {
    name: "a blank is set if the scope and the normalizer are in different rules",
    rules: { "*": "empty-is-missing", pin: "write-only", zone: "computed" },
    pairs: [
      [{ pin: "" }, { pin: "p" }, "update"],
      [{ zone: "x" }, { zone: null }, "update"],
    ],
  },
  {
    name: "the keys of a keyed list are compared under their own rules",
    rules: {
      a: "keyed(port, via)",
      "a[*].port": "immutable",
      "a[*].via": 'default("tcp")',
      "a[*].pin": "write-only",
      b: "keyed(path)",
      "b[*].path": ["path-suffix", "immutable"],
    },
    pairs: [
      [{ a: PORTS }, { a: [{ port: 2 }, { port: 1 }] }, "same"],
      [{ a: PORTS }, { a: [{ port: 2, note: 1 }, { port: 1 }] }, "update"],
      [{ a: PORTS }, { a: [{ port: 3 }, { port: 1 }] }, "replace"],
      [{ a: overTcp(200) }, { a: ports(200).reverse() }, "same"],
      [{ b: [{ path: "p/y" }, { path: "p/z" }] }, { b: [{ path: "z" }, { path: "y" }] }, "same"],
    ],
    lives: [
      // Above this length, the core pairs by position, and its diff refuses the replacement.
      [stored({ a: overTcp(201) }), { a: ports(201).reverse() }, "same"],
      [
        applied({ a: [{ port: 2, pin: 1 }, { port: 1 }] }, { a: PORTS }),
        { a: [{ port: 2, pin: 1 }, { port: 1 }] },
        "same",
      ],
      [
        applied({ a: [{ port: 2, pin: 1 }, { port: 1 }] }, { a: PORTS }),
        { a: [{ port: 2, pin: 2 }, { port: 1 }] },
        "update",
      ],
    ],
  },
  {
    name: "an omitted key field does not take another element's partner",
    rules: { a: "keyed(port, via)", "a[*].via": "computed", "a[*].name": "immutable" },
    pairs: [
      [
        {
          a: [
            { port: 53, via: "udp", name: "u" },
            { port: 53, via: "tcp", name: "t" },
          ],
        },
        {
          a: [
            { port: 53, name: "t" },
            { port: 53, via: "udp", name: "u" },
          ],
        },
        "same",
      ],
    ],
  },
  {
    name: "the rules for elements apply to single scalars",
    rules: {
      a: ["one-or-many", "immutable"],
      "a[*]": "case-insensitive",
      size: "one-or-many",
      "size[*]": ["quantity", "increase-only"],
      version: "one-or-many",
      "version[*]": ["version-prefix", "increase-only"],
    },
    pairs: [
      [{ a: "x" }, { a: "X" }, "same"],
      [{ a: "x" }, { a: "y" }, "replace"],
      [{ size: "1Gi" }, { size: "2Gi" }, "update"],
      [{ size: "2Gi" }, { size: "1Gi" }, "replace"],
      [{ version: "14.9" }, { version: "14.10" }, "update"],
    ],
  },
  {
    name: "the rules for elements apply to single objects",
    rules: {
      a: "one-or-many",
      "a[*].kind": "immutable",
      "a[*].id": ["computed", "immutable"],
      "a[*].tier": "computed",
      "a[*].pin": "write-only",
    },
    pairs: [
      [{ a: { kind: 1 } }, { a: { kind: 2 } }, "replace"],
      [{ a: { kind: 1, id: 1 } }, { a: { kind: 1 } }, "same"],
      [{ a: { id: 1 } }, { a: {} }, "same"],
      [{ a: { tier: [1, 2] } }, { a: { tier: [1] } }, "update"],
    ],
    lives: [
      [DISK, { a: { kind: 1, tier: 1, pin: 1 } }, "same"],
      [DISK, { a: [{ kind: 1, tier: 1, pin: 1, id: 7 }] }, "same"],
      [DISK, { a: { kind: 1, tier: 1, pin: 2 } }, "update"],
      [DISK, { a: [{ kind: 1, tier: 1, pin: 2 }] }, "update"],
      [DISK, { a: { kind: 1, pin: 1 } }, "update"],
      [DISK, { a: { kind: 2, tier: 1, pin: 1 } }, "replace"],
      [reread(DISK, { a: { kind: 1, tier: 1, id: 7 } }), { a: { kind: 1, tier: 1, pin: 2 } }, "update"],
      [reread(DISK, { a: [{ kind: 1, tier: 1, id: 7 }] }), { a: { kind: 1, tier: 1, pin: 1 } }, "same"],
      [applied({ a: { pin: 1 } }, { a: { pin: "****" } }), { a: { pin: 1 } }, "same"],
      [applied({ a: { kind: 1 } }, {}), { a: { kind: 1, pin: 1 } }, "update"],
    ],
  },
  {
    name: "a rule without the index takes precedence only if it names the key",
    rules: {
      "*.*": "string",
      a: ["one-or-many", "computed"],
      "a.kind": "mutable",
      "a[*].kind": "immutable",
      "a[*].ttl": ["duration", "immutable"],
      disk: "one-or-many",
      "disk.*": "ignore",
      "disk.size": ["optional", "immutable"],
    },
    pairs: [
      [{ a: { kind: 1 } }, { a: { kind: 2 } }, "update"],
      [{ a: [{ kind: 1 }] }, { a: { kind: 2 } }, "replace"],
      [{ a: { ttl: "1h0m0s", port: "80", id: 1 } }, { a: { ttl: "1h", port: 80 } }, "same"],
      [{ a: "80" }, { a: 80 }, "same"],
      [{ disk: { size: 1, status: "ok" } }, { disk: { size: 1 } }, "same"],
      [{ disk: { size: 1, status: "ok" } }, { disk: { size: 2 } }, "replace"],
    ],
  },
  {
    name: "a member of an added or removed block costs what its own scope allows",
    rules: {
      users: "keyed(name)",
      "users[*].id": ["computed", "immutable"],
      "a.*": "immutable",
      "a.note": "ignore",
      "a.pin": "write-only",
      "a.tier": "backend-default(1)",
      tags: 'ignore-keys("sys*")',
      "tags.*": "immutable",
    },
    pairs: [
      [{ users: [{ name: "a", id: 1 }] }, { users: [] }, "update"],
      [{ users: [] }, { users: [{ name: "a", id: 1 }] }, "replace"],
      [{}, { a: { note: 1, pin: 1 } }, "update"],
      [{ a: { pin: 1 } }, {}, "replace"],
      [{ a: { tier: 1 } }, { a: null }, "update"],
      [{ a: { tier: 2 } }, {}, "replace"],
      [{ a: { tier: 1 } }, { a: UNKNOWN }, "replace"],
      [{ tags: { sys: 1 } }, {}, "same"],
      [{ tags: { sys: 1 } }, { tags: null }, "update"],
      [{ tags: { own: 1 } }, {}, "replace"],
    ],
    lives: [
      [applied({}, {}), { a: { pin: 1 } }, "replace"],
      [applied({ a: null }, {}), { a: { pin: 1 } }, "replace"],
      [applied({ users: [{ name: "a", id: 1 }] }, {}), { users: [] }, "update"],
    ],
  },
  {
    name: "an inherited scope excuses no member",
    rules: {
      a: "computed",
      "a.key": "immutable",
      b: "allow-extra",
      "b.key": "immutable",
      "disk.size": "increase-only",
    },
    pairs: [
      [{ a: { key: 1 } }, { a: null }, "replace"],
      [{ b: { key: 1 } }, {}, "replace"],
      [{ disk: null }, { disk: { size: 1 } }, "update"],
      [{ disk: { size: 1 } }, { disk: null }, "replace"],
    ],
  },
  {
    name: "an unset key of a JSON string or a single object costs nothing",
    rules: {
      text: "json",
      "text.k": ["empty-is-missing", "immutable"],
      one: "one-or-many",
      "one[*].k": ["default(5)", "immutable"],
      "a.config": ["json", 'default("{}")', "immutable"],
    },
    pairs: [
      [{ text: '{"k":{}}' }, {}, "update"],
      [{ text: '{"k":1}' }, {}, "replace"],
      [{}, { one: { k: 5 } }, "update"],
      [{}, { one: { k: 6 } }, "replace"],
      [{ one: { k: 5 } }, { one: UNKNOWN }, "replace"],
      [{}, { a: { config: "{ }" } }, "update"],
      [{}, { a: { config: '{"mode":1}' } }, "replace"],
    ],
  },
  {
    name: "an unsupported keyword hides no change and no replacement",
    rules: {
      size: ["one-or-many", "default(30)", "increase-only"],
      version: ["url-encoded", "version-prefix", "increase-only"],
      a: ["one-or-many", "null-is-missing", "computed"],
      "a.*": "mutable",
      "a[*].kind": "immutable",
      "a[*].note": "optional",
    },
    isPartial: true,
    pairs: [
      [{}, { size: 20 }, "replace"],
      [{ version: "14.10" }, { version: "14.9" }, "replace"],
      [{ a: { kind: 1 } }, { a: { kind: 2 } }, "replace"],
      [{ a: { kind: 1, note: "n" } }, { a: { kind: 1 } }, "update"],
    ],
  },
  {
    name: "a null key field matches an omitted one",
    rules: { a: ["keyed(port, via)", "immutable"], "a[*].via": "null-is-missing" },
    pairs: [[{ a: ports(2).map((each) => ({ ...each, via: null })) }, { a: ports(2).reverse() }, "same"]],
  },
  {
    name: "beside an empty list, a single value is an added or removed element",
    rules: {
      zones: ["one-or-many", "immutable"],
      "zones[*]": ['backend-default("a")', "mutable"],
      disk: ["one-or-many", "computed"],
      "disk[*].kind": "immutable",
      size: ["one-or-many", "increase-only"],
      ids: "one-or-many",
      "ids[*]": "computed",
    },
    pairs: [
      [{ zones: "a" }, { zones: [] }, "same"],
      [{ zones: "b" }, { zones: [] }, "update"],
      [{ zones: [] }, { zones: "a" }, "update"],
      [{ disk: { kind: 1 } }, { disk: [] }, "replace"],
      [{ size: [] }, { size: 1 }, "replace"],
    ],
    lives: [
      [applied({ disk: { kind: 1 } }, {}), { disk: [] }, "replace"],
      [applied({ ids: "a" }, { ids: "a" }), { ids: [] }, "update"],
    ],
  },
  {
    name: "the arguments of a scope pass through the normalizers before it",
    rules: {
      days: ["integer", "optional(7)", "immutable"],
      wait: ["duration", 'backend-default("1h")', "immutable"],
      port: ["optional(80)", "integer", "immutable"],
    },
    pairs: [
      [{ days: "7" }, {}, "same"],
      [{ days: "8" }, {}, "replace"],
      [{ wait: "60m" }, {}, "same"],
      [{ wait: "61m" }, {}, "replace"],
      [{ port: "80" }, {}, "replace"],
    ],
  },
  {
    name: "an omitted map of ignored keys is no change",
    rules: {
      tags: ['ignore-keys("sys*")', "immutable"],
      labels: ["allow-extra", "immutable"],
      "spec.tags": ['ignore-keys("sys*")', "immutable"],
    },
    pairs: [
      [{ tags: { sys: 1 } }, {}, "same"],
      [{ tags: { sys: 1, own: 1 } }, {}, "replace"],
      [{ tags: {} }, {}, "replace"],
      [{ labels: { sys: 1 } }, {}, "replace"],
      [{ spec: { tags: { sys: 1 } } }, {}, "update"],
    ],
  },
  {
    name: "adding a write-only value to inputs updates",
    rules: { seed: ["write-only", "immutable"], "auth.pin": "write-only", "keys[*]": "write-only" },
    pairs: [
      [{}, { seed: "s" }, "update"],
      [{ seed: "s" }, { seed: "t" }, "replace"],
      [{ auth: {} }, { auth: { pin: 1 } }, "update"],
      [{ keys: [] }, { keys: [1] }, "update"],
    ],
    lives: [[applied({}, {}), { seed: "s" }, "replace"]],
  },
  {
    name: "adding a write-only value to a state updates",
    rules: { seed: ["write-only", "immutable"] },
    oldIs: "state",
    lives: [[stored({}), { seed: "s" }, "update"]],
  },
  {
    name: "optional excuses a member of a removed block, but no element",
    rules: { "a.port": ["optional(80)", "immutable"], "ports[*]": ["optional(80)", "immutable"] },
    pairs: [
      [{ a: { port: 80 } }, {}, "update"],
      [{ ports: [80] }, {}, "replace"],
    ],
  },
];

const ACTIONS: Record<string, Action> = { "no-op": "same", update: "update", replace: "replace" };

const ruleSetOf = ({ rules }: Case) => JSON.stringify({ "*": rules });

const previewsOf = ({ pairs = [], lives = [] }: Case) => [
  ...pairs.map(([old, news, action]) => ({ olds: stored(old), news, action })),
  ...lives.map(([olds, news, action]) => ({ olds, news, action })),
];

test.each(CASES.filter(({ pairs }) => pairs))("the core: $name", (each) => {
  const { oldIs = "inputs", pairs = [] } = each;
  const verdicts = pairs.map(
    ([old, news]) => compare(old, news, { rules: ruleSetOf(each), oldIs, rulesApplied: true }).verdict,
  );
  expect(verdicts.map(({ action }) => ACTIONS[action])).toEqual(pairs.map(([, , action]) => action));
});

describe.each(PROVIDER_LANGUAGES)("$language", ({ generate, preview }) => {
  const runs = CASES.map((each) => ({
    source: generate(ruleSetOf(each), compare({}, {}, { oldIs: each.oldIs ?? "inputs" })),
    previews: previewsOf(each),
  }));
  let results: PreviewResult[][];

  beforeAll(async () => {
    results = await preview(runs);
  });

  test.each(CASES)("$name", (each) => {
    const index = CASES.indexOf(each);
    expect(LEFT.test(runs[index]?.source ?? "")).toBe(each.isPartial ?? false);
    expect(results[index]?.map(actionOf)).toEqual(previewsOf(each).map(({ action }) => action));
  });

  test("no line is wider than the page's dialog", () => {
    const lines = new Set(runs.flatMap(({ source }) => source.split("\n")));
    expect([...lines].filter((line) => line.length > 100)).toEqual([]);
  });
});
