// In generated code, only the user's edit replaces a resource, no guess does, and a unique value is deleted first.

import { beforeAll, describe, expect, test } from "vitest";
import { compare } from "whyreplace";
import { UNKNOWN } from "../../support/normalizers.js";
import {
  actionOf,
  applied,
  PROVIDER_LANGUAGES,
  type Preview,
  type PreviewResult,
  type Props,
  reread,
  type State,
  stored,
} from "../../support/provider-calls.js";
import { type RandomResource, randomResource, withAcceptedRules } from "../../support/random-resources.js";
import { scaled } from "../../support/sampling.js";

type Step = "same" | "update" | "create first" | "delete first" | "refuse";

interface Case {
  name: string;
  rules: Record<string, string | string[]>;
  previews: [olds: State, news: Props, step: Step][];
}

const echoed = (inputs: Props) => applied(inputs, inputs);

const REWRITTEN = applied({ name: "Example.com" }, { name: "example.com." });
const REWRITTEN_SPEC = applied(
  { spec: { name: "A", zone: "EU" } },
  { spec: { name: "a", zone: "eu", tier: "basic" } },
);
const GROWN = reread(reread(echoed({ size: 3 }), { size: 12 }), { size: 20 });
const [SENT, RETURNED] = [{ kind: "ssd" }, { kind: "ssd", serial: "s-9" }];
const ORDERS = echoed({ name: "orders", zone: "a" });
const disks = (...pairs: [kind: string, size: number][]) => ({
  disks: pairs.map(([kind, size]) => ({ kind, size })),
});

/** Pulumi leaves only its own keys after an update without an `update` method. */
const ERASED = stored({});
const REFILLED = reread(ERASED, { id: 1, name: "orders" });

const CASES: Case[] = [
  {
    name: "an erased state replaces nothing, even after a refresh",
    rules: { name: "immutable", zone: "immutable" },
    previews: [
      [ERASED, { name: "Orders" }, "refuse"],
      [ERASED, { size: 1 }, "update"],
      [REFILLED, { name: "Orders" }, "refuse"],
      [reread(REFILLED, { id: 1, name: "orders" }), { name: "Orders" }, "refuse"],
      [reread(ERASED, { id: 1 }), { name: "Orders" }, "refuse"],
      [echoed({}), { name: "Orders" }, "create first"],
      [stored({ id: 1 }), { name: "Orders" }, "create first"],
      [reread(stored({ name: "a" }), { name: "a", zone: "x" }), { name: "a", zone: "y" }, "create first"],
    ],
  },
  {
    name: "an erased state replaces nothing under a tree of rules that names __provider",
    rules: { name: ["immutable", "computed"], __provider: "mutable" },
    previews: [
      [ERASED, { name: "Orders" }, "refuse"],
      [REFILLED, { name: "Orders" }, "refuse"],
    ],
  },
  {
    name: "a rewritten value updates",
    rules: { name: "immutable", zone: "immutable" },
    previews: [
      [REWRITTEN, { name: "Example.com" }, "update"],
      [reread(REWRITTEN, { name: "example.com." }), { name: "Example.com" }, "update"],
      [REWRITTEN, { name: "example.com." }, "same"],
      [REWRITTEN, { name: "Example.org" }, "create first"],
      [REWRITTEN, { name: UNKNOWN }, "create first"],
      [REWRITTEN, {}, "create first"],
      [REWRITTEN, { name: "Example.com", zone: "b" }, "create first"],
      [reread(echoed({ zone: "a" }), {}), { zone: "a" }, "update"],
    ],
  },
  {
    name: "adopting one of several rewritten members updates",
    rules: { spec: "immutable" },
    previews: [
      [REWRITTEN_SPEC, { spec: { name: "a", zone: "EU" } }, "update"],
      [REWRITTEN_SPEC, { spec: { name: "A", zone: "EU", tier: "basic" } }, "update"],
      [REWRITTEN_SPEC, { spec: { name: "a", zone: "eu" } }, "same"],
      [REWRITTEN_SPEC, { spec: { name: "a", zone: "US" } }, "create first"],
      [REWRITTEN_SPEC, { spec: { name: "A", zone: "EU", tier: "gold" } }, "create first"],
      [REWRITTEN_SPEC, { spec: { name: "a" } }, "create first"],
    ],
  },
  {
    name: "adding a write-only value beside a rewritten one replaces",
    rules: { "spec.seed": ["write-only", "immutable"], "spec.name": "immutable" },
    previews: [
      [REWRITTEN_SPEC, { spec: { name: "A", zone: "EU" } }, "update"],
      [REWRITTEN_SPEC, { spec: { name: "A", zone: "EU", seed: "s" } }, "create first"],
    ],
  },
  {
    name: "a grown counter updates",
    rules: { size: "increase-only" },
    previews: [
      [GROWN, { size: 3 }, "update"],
      [GROWN, { size: 12 }, "update"],
      [GROWN, { size: 20 }, "same"],
      [GROWN, { size: 2 }, "create first"],
      [reread(echoed({ size: "14.9" }), { size: "14.10" }), { size: "14.9" }, "update"],
    ],
  },
  {
    name: "a value that vanishes and returns updates",
    rules: { "sizes[*]": "increase-only" },
    previews: [[reread(reread(echoed({ sizes: [1] }), {}), { sizes: [2] }), { sizes: [1] }, "update"]],
  },
  {
    name: "a refresh of a handwritten state replaces nothing",
    rules: { "*": "immutable" },
    previews: [
      [reread(stored({ seed: "s" }), { id: 1 }), { seed: "s" }, "update"],
      [reread(reread(stored({ seed: "s" }), { id: 1 }), { id: 2 }), { seed: "s" }, "update"],
      [reread(stored({ seed: "s" }), { id: 1 }), { seed: "t" }, "create first"],
    ],
  },
  {
    name: "a write-only input that a handwritten state lacks updates",
    rules: { seed: ["write-only", "immutable"] },
    previews: [
      [stored({}), { seed: "s" }, "update"],
      [stored({ seed: "s" }), { seed: "s" }, "same"],
    ],
  },
  {
    name: "a key that the service adds under one-or-many is no change",
    rules: { disk: ["one-or-many", "immutable"] },
    previews: [SENT, [SENT]].flatMap((disk) =>
      [RETURNED, [RETURNED]].flatMap((returned): Case["previews"] => [
        [applied({ disk }, { disk: returned }), { disk }, "same"],
        [reread(applied({ disk }, { disk: RETURNED }), { disk: returned }), { disk }, "same"],
        [applied({ disk }, { disk: returned }), { disk: { kind: "hdd" } }, "create first"],
        [applied({ disk: RETURNED }, { disk: returned }), { disk }, "create first"],
      ]),
    ),
  },
  {
    name: "a key that the service adds under keys-case-insensitive is no change",
    rules: { disk: ["keys-case-insensitive", "immutable"] },
    previews: [
      [applied({ disk: SENT }, { disk: { Kind: "ssd", Serial: "s-9" } }), { disk: SENT }, "same"],
      [applied({ disk: SENT }, { disk: { Kind: "ssd", Serial: "s-9" } }), { disk: RETURNED }, "same"],
      [applied({ disk: SENT }, { disk: RETURNED }), { disk: { KIND: "ssd" } }, "same"],
      [echoed({ disk: RETURNED }), { disk: SENT }, "create first"],
    ],
  },
  {
    name: "a key that the service adds to a JSON string updates",
    rules: { disk: ["json", "immutable"] },
    previews: [[applied({ disk: '{"a":1}' }, { disk: '{"a":1,"b":2}' }), { disk: '{"a":1}' }, "update"]],
  },
  {
    name: "a state that names a value as a whole updates for a key that only it has",
    rules: { disk: "one-or-many", "disk[*]": "immutable" },
    previews: [
      [stored({ disk: RETURNED, _inputKeys: { disk: true } }), { disk: SENT }, "update"],
      [stored({ disk: [RETURNED], _inputKeys: { disk: true } }), { disk: SENT }, "update"],
      [stored({ disk: RETURNED, _inputKeys: { disk: true } }), { disk: { kind: "hdd" } }, "create first"],
      [stored({ disk: RETURNED, _inputKeys: { disk: true } }), {}, "create first"],
    ],
  },
  ...["name", "meta.name"].flatMap((path): Case[] => {
    const named = (name: unknown, zone: string) =>
      path === "name" ? { name, zone } : { meta: { name }, zone };
    const olds = echoed(named("orders", "a"));
    return [
      {
        name: `a replacement that sets a unique ${path} deletes first`,
        rules: { [path]: "unique", zone: "immutable" },
        previews: [
          [olds, named("orders", "b"), "delete first"],
          [olds, named(UNKNOWN, "b"), "delete first"],
          [olds, named("sales", "a"), "update"],
          [olds, named(null, "b"), "create first"],
          [olds, named([], "b"), "create first"],
          [olds, { zone: "b" }, "create first"],
        ],
      },
      {
        name: `delete-first applies only if ${path} forces the replacement`,
        rules: { [path]: ["immutable", "delete-first"], zone: "immutable", alias: "unique" },
        previews: [
          [olds, named("sales", "a"), "delete first"],
          [olds, named("orders", "b"), "create first"],
          [olds, { ...named("orders", "b"), alias: "o" }, "delete first"],
        ],
      },
    ];
  }),
  {
    name: "removing a unique value deletes first",
    rules: { name: ["immutable", "unique"] },
    previews: [[ORDERS, { zone: "a" }, "delete first"]],
  },
  {
    name: "a unique value counts inside a string or a selected element",
    rules: {
      zone: "immutable",
      json: "json",
      "json.name": "unique",
      yaml: "yaml",
      "yaml.name": "unique",
      'tags[key="Name"].value': "unique",
    },
    previews: [
      [ORDERS, { zone: "b", json: '{"name":"a"}' }, "delete first"],
      [ORDERS, { zone: "b", json: '{"size":1}' }, "create first"],
      [ORDERS, { zone: "b", yaml: "name: a" }, "delete first"],
      [ORDERS, { zone: "b", tags: [{ key: "Name", value: "a" }] }, "delete first"],
    ],
  },
  {
    name: "an unsupported rule forces no replacement",
    rules: {
      name: "immutable",
      keep: ["duration", "increase-only"],
      "spec.name": "immutable",
      "spec.config": ["yaml", "immutable"],
      'env[name="PORT"].value': "immutable",
      note: "yaml",
    },
    previews: [
      [echoed({ keep: "1h" }), { keep: "2h" }, "refuse"],
      [echoed({ keep: "1h" }), { keep: "60m" }, "same"],
      [echoed({ keep: "1h" }), { keep: UNKNOWN }, "create first"],
      [echoed({ keep: "1h" }), { keep: "2h", name: "b" }, "create first"],
      [echoed({ spec: { config: "a:  1" } }), { spec: { config: "a: 1" } }, "refuse"],
      [
        applied({ spec: { config: "a:  1" } }, { spec: { config: "a: 1" } }),
        { spec: { config: "a:  1" } },
        "update",
      ],
      [echoed({}), { spec: { name: "a", config: "a: 1" } }, "create first"],
      [echoed({}), { env: [{ name: "MODE", value: "a" }] }, "refuse"],
      [echoed({ note: "a: 1" }), { note: "a: 2" }, "update"],
    ],
  },
  ...[{}, { "spec.name": "immutable" }].map(
    (more, index): Case => ({
      name: `an unclear order forces no replacement, in a ${index === 0 ? "flat" : "nested"} rule set`,
      rules: {
        up: "increase-only",
        down: "decrease-only",
        ratio: ["number", "increase-only"],
        name: "immutable",
        ...more,
      },
      previews: [
        [echoed({ up: "14.9" }), { up: "14.10" }, "refuse"],
        [echoed({ up: "14.10" }), { up: "14.9" }, "refuse"],
        [echoed({ down: "14.9" }), { down: "14.10" }, "refuse"],
        [echoed({ up: "1Gi" }), { up: "2Gi" }, "refuse"],
        [applied({}, { up: null }), { up: 3 }, "refuse"],
        [echoed({ up: 3 }), { up: null }, "refuse"],
        [echoed({}), { up: 3 }, "update"],
        [echoed({}), { down: 3 }, "create first"],
        [echoed({ up: "14.9" }), { up: "15.1" }, "update"],
        [echoed({ up: "14.9" }), { up: "14.8" }, "create first"],
        [echoed({ up: "14.9" }), { up: UNKNOWN }, "create first"],
        [echoed({ up: "14.9" }), {}, "create first"],
        [echoed({ up: "14.9" }), { up: "14.10", name: "b" }, "create first"],
        [echoed({ ratio: "0.25" }), { ratio: "0.5" }, "update"],
      ],
    }),
  ),
  {
    name: "a size is a decimal",
    rules: { cpu: ["quantity", "increase-only"] },
    previews: [
      [echoed({ cpu: "0.25" }), { cpu: "0.5" }, "update"],
      [echoed({ cpu: "0.5" }), { cpu: "0.25" }, "create first"],
      [echoed({ cpu: "0.5" }), { cpu: "max" }, "refuse"],
    ],
  },
  {
    name: "pairing by position forces no replacement that another pairing avoids",
    rules: { disks: "set", "disks[*].kind": "immutable" },
    previews: [
      [echoed(disks(["ssd", 1], ["hdd", 1])), disks(["hdd", 2], ["ssd", 2]), "refuse"],
      [echoed(disks(["ssd", 1], ["hdd", 1])), disks(["ssd", 2], ["hdd", 2]), "update"],
      [echoed(disks(["ssd", 1], ["hdd", 1])), disks(["hdd", 2], ["nvme", 2]), "create first"],
      [echoed(disks(["ssd", 1], ["hdd", 1])), disks(["hdd", 2]), "create first"],
    ],
  },
];

/** Set `RULE_SETS` for a longer run. */
const { RULE_SETS = scaled(21) } = process.env;
const RESOURCES = Array.from({ length: Number(RULE_SETS) }, (_, seed) =>
  withAcceptedRules(randomResource(seed + 1, 25)),
);

/** Takes New as the inputs, and Old as the response to a creation or a later refresh. */
function uneditedPreviews({ pairs }: RandomResource): Preview[] {
  const known = pairs.filter((pair) => !JSON.stringify(pair).includes(UNKNOWN));
  return known.flatMap(({ old, now }) => {
    const states = [applied(now, old), reread(echoed(now), old)];
    const later = states.map((state) => reread(state, known[0]?.old ?? {}));
    return [...states, ...later, reread(stored(now), old)].map((olds) => ({ olds, news: now }));
  });
}

function stepOf(result: PreviewResult): Step {
  if (result.isRefused) return "refuse";

  const action = actionOf(result);
  if (action !== "replace") return action;
  return result.deleteBeforeReplace ? "delete first" : "create first";
}

describe.each(PROVIDER_LANGUAGES)("in $language", ({ generate, preview }) => {
  const runs = CASES.map(({ rules, previews }) => ({
    source: generate(JSON.stringify({ "*": rules })),
    previews: previews.map(([olds, news]) => ({ olds, news })),
  }));
  let results: PreviewResult[][];

  beforeAll(async () => {
    results = await preview(runs);
  });

  test.for(CASES)("$name", (each) => {
    expect(results[CASES.indexOf(each)]?.map(stepOf)).toEqual(each.previews.map(([, , step]) => step));
  });

  test("no response replaces a resource whose inputs are unchanged", async () => {
    const random = RESOURCES.map((resource) => ({
      rules: resource.rules,
      source: generate({ "*": resource.rules }, compare({}, {}, resource.options)),
      previews: uneditedPreviews(resource),
    }));
    const outcomes = (await preview(random)).flatMap((all, index) =>
      all.map(({ changes, replaces }, at) => {
        const { rules, previews } = random[index] ?? {};
        return { changes, replaces, rules, preview: previews?.[at] };
      }),
    );

    expect(outcomes.some(({ changes }) => changes)).toBe(true);
    const replaced = outcomes.filter(({ replaces }) => replaces.length > 0);
    expect(replaced.slice(0, 5).map((each) => JSON.stringify(each))).toEqual([]);
  });

  test("the state has the service's value, and the earlier ones as a secret", () => {
    const secret = { "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270" };
    const value = [3, 12].map((size) => ["size", size]);

    const index = CASES.findIndex(({ previews }) => previews[0]?.[0] === GROWN);
    const { state, inputsIn } = results[index]?.[0] ?? {};
    expect(state).toEqual({ size: 20, _inputKeys: { size: true }, _earlierValues: { ...secret, value } });
    expect(inputsIn).toEqual({ size: 20 });
  });

  test("a response that includes the old state stores no earlier value without the secret mark", async () => {
    const inputs = { name: "example.com." };
    const olds = applied(inputs, { ...inputs, _earlierValues: [["name", "Example.com"]] });

    const [[result] = []] = await preview([{ source: generate({}), previews: [{ olds, news: inputs }] }]);
    expect(result?.state).toEqual({ ...inputs, _inputKeys: { name: true } });
  });

  test.each([undefined, "state", "inputs"] as const)(
    "from a comparison with oldIs %s, a write-only input that an older state lacks updates once",
    async (oldIs) => {
      const rules = { "*": { password: ["write-only", "immutable"], "admin.pin": "write-only" } };
      const old = { size: 1, admin: { name: "a" } };
      const edits = [{ password: "new" }, { admin: { name: "a", pin: "7" } }].map((edit) => ({
        ...old,
        ...edit,
      }));
      const previews = edits.flatMap((news) =>
        [stored(old), applied(news, old)].map((olds) => ({ olds, news })),
      );

      const [all = []] = await preview([{ source: generate(rules, compare(old, old, { oldIs })), previews }]);
      expect(all.map(actionOf)).toEqual(["update", "same", "update", "same"]);
    },
  );

  test("no line is wider than the page's dialog", () => {
    const lines = new Set(runs.flatMap(({ source }) => source.split("\n")));
    expect([...lines].filter((line) => line.length > 100)).toEqual([]);
  });
});
