// Random rules, options and document pairs for one made-up resource type.

import { defineRules, type Options, RuleError } from "whyreplace";
import { seeded, type Trial, UNKNOWN } from "./normalizers.js";

/** The values that one path may have, and the normalizers that suit them. */
interface Shape {
  words: readonly (readonly string[])[];
  values?: readonly unknown[];
  keys?: Readonly<Record<string, Shape>>;
  item?: Shape;
  /** Whether it may be JSON text, or a single value instead of a list. */
  also?: "json" | "single";
}

const words = (...lists: string[]) => lists.map((list) => list.split(" "));

const TEXT: Shape = {
  values: ["a", "A", "b", " a", "", "x/a"],
  words: words(
    ...["case-insensitive", "trim case-insensitive", "empty-is-missing", 'default("a")', "null-is-missing"],
    ...["trim path-suffix", "empty-is-missing trim", 'empty-is-missing default("a")', "xml"],
  ),
};
const AMOUNT: Shape = {
  values: [1, 2, "1", "2", 0, "1.0", true],
  words: words("integer", "number", "string", "default(1)", "integer default(2)", "boolean(01)"),
};
const ENTRY: Shape = { keys: { name: TEXT, size: AMOUNT }, words: words("default-block") };
const RESOURCE: Shape = {
  words: [],
  keys: {
    name: TEXT,
    size: AMOUNT,
    zones: {
      item: TEXT,
      also: "single",
      words: words("set", "one-or-many", "one-or-many set", "empty-is-missing set"),
    },
    disks: { item: ENTRY, words: words("set", "keyed(name)", "default-block") },
    tags: {
      keys: { team: TEXT, TEAM: TEXT, "aws:id": TEXT },
      words: words("keys-case-insensitive", "empty-is-missing"),
    },
    spec: {
      keys: { size: AMOUNT, disk: ENTRY, ports: { item: AMOUNT, words: words("set") } },
      also: "json",
      words: words("json", "json", "yaml"),
    },
  },
};

const COSTS = words(
  "immutable",
  "immutable",
  "immutable",
  "mutable",
  "increase-only",
  "decrease-only",
  "changes-id",
);
const FLAGS = words("unique", "stable", "unique stable", "delete-first");
const SCOPES = words(
  ...["computed", "computed", "ignore", "write-only", "backend-default", 'backend-default("a",1)'],
  ...["allow-extra", 'ignore-keys("aws:*")', "ignore-remote"],
  ...["optional", 'optional("a",0)', "optional computed", "optional({})", "optional({})"],
);

export interface RandomResource {
  rules: Record<string, string[]>;
  options: Options;
  pairs: Trial["pairs"];
}

export function randomResource(seed: number, pairCount: number): RandomResource {
  const random = seeded(Math.imul(seed, 2_654_435_761));
  const chance = (probability: number) => random() < probability;
  const pick = <Item>(items: readonly Item[]) => items[Math.floor(random() * items.length)] as Item;
  const some = (probability: number, lists: Shape["words"]) =>
    chance(probability) ? (pick(lists) ?? []) : [];

  function patternsOf({ keys = {}, item }: Shape, path: string): [string, Shape][] {
    const named = Object.entries(keys).map(([key, shape]): [string, Shape] => {
      const step = chance(0.08)
        ? ".*"
        : key === "aws:id"
          ? pick(['["aws:id"]', '["aws:id"]', '["aws:*"]'])
          : `.${key}`;
      return [(path + step).replace(/^\./, ""), shape];
    });
    const step = chance(0.8) ? "[*]" : pick(["[0]", ".*", '[name="a"]']);
    const children: [string, Shape][] = item === undefined ? named : [[path + step, item]];
    return children.flatMap(([inner, shape]) => [[inner, shape], ...patternsOf(shape, inner)]);
  }

  function randomValue(shape: Shape): unknown {
    const { values, keys, item, also } = shape;
    if (shape !== RESOURCE && chance(0.06)) return pick([null, null, UNKNOWN]);
    if (values !== undefined) return pick(values);
    if (item !== undefined && also === "single" && chance(0.15)) return randomValue(item);
    if (item !== undefined) return Array.from({ length: pick([0, 1, 2, 2, 3]) }, () => randomValue(item));
    const members = Object.entries(keys ?? {}).filter(() => chance(0.8));
    return Object.fromEntries(members.map(([key, inner]) => [key, randomValue(inner)]));
  }

  /** Returns a copy with one part replaced, removed or moved. */
  function edited(value: unknown, shape: Shape): unknown {
    if (typeof value !== "object" || value === null || (shape !== RESOURCE && chance(0.15)))
      return randomValue(shape);
    if (Array.isArray(value)) {
      const [chosen, item] = [Math.floor(random() * value.length), shape.item as Shape];
      const changed = value.map((inner, index) => (index === chosen ? edited(inner, item) : inner));
      return pick([
        changed,
        changed,
        [...value].reverse(),
        [...changed].reverse(),
        value.slice(1),
        [randomValue(item), ...value],
      ]);
    }
    const [key, inner] = pick(Object.entries(shape.keys ?? {}));
    const { [key]: before, ...rest } = value as Record<string, unknown>;
    return chance(0.25) ? rest : { ...rest, [key]: edited(before, inner) };
  }

  function sideOf(base: unknown, edits: number): Trial["pairs"][number]["old"] {
    const side = Array.from({ length: edits }).reduce((value) => edited(value, RESOURCE), base) as {
      spec?: unknown;
    };
    const text = JSON.stringify(side.spec ?? null);
    return text.startsWith("{") && !text.includes(UNKNOWN) && chance(0.15) ? { ...side, spec: text } : side;
  }

  // Many providers have rules only for top-level properties.
  const isFlat = chance(0.3);
  const patterns = patternsOf(RESOURCE, "").filter(([path]) => !isFlat || /^\w+$/.test(path));
  const density = pick([0.15, 0.3, 0.6]);
  const ruleOf = ({ words }: Shape) => [
    ...some(0.5, isFlat ? COSTS.slice(0, 4) : COSTS),
    ...some(0.2, FLAGS),
    ...some(0.3, isFlat ? SCOPES.slice(0, 3) : SCOPES),
    ...some(0.6, isFlat ? words.slice(0, 2) : words),
  ];
  const rules = patterns
    .filter(([path]) => chance(/^\w+$/.test(path) ? 0.7 : density))
    .map(([path, shape]) => [path, ruleOf(shape)] as const)
    .filter(([, rule]) => rule.length > 0);
  const paths = () =>
    chance(0.15) ? [pick(patterns.filter(([path]) => !/=|:\*/.test(path)))[0]] : undefined;
  const options: Options = {
    oldIs: chance(0.25) ? "state" : undefined,
    dialect: chance(0.2) ? "pulumi" : undefined,
    deleteBeforeReplace: chance(0.15) ? chance(0.5) : undefined,
    ignoreChanges: paths(),
    replaceOnChanges: paths(),
  };
  const pairs = Array.from({ length: pairCount }, () => {
    const base = randomValue(RESOURCE);
    return { old: sideOf(base, pick([0, 1])), now: sideOf(base, pick([1, 2, 3])) };
  });
  return { rules: Object.fromEntries(rules), options, pairs };
}

/** Drops each rule that would make the generators refuse the ones before it. */
export function withAcceptedRules(resource: RandomResource): RandomResource {
  const rules: RandomResource["rules"] = {};
  for (const [path, rule] of Object.entries(resource.rules)) {
    try {
      defineRules({ "*": { ...rules, [path]: rule } } as never);
      rules[path] = rule;
    } catch (error) {
      if (!(error instanceof RuleError)) throw error;
    }
  }
  return { ...resource, rules };
}
