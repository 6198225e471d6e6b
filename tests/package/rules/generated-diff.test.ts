// Runs generated diff functions, and compares their results with the core's verdict.

import { beforeAll, describe, expect, test } from "vitest";
import type { Comparison, Options } from "whyreplace";
import * as whyreplace from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { differencesIn, listedIn, supportedSuggestions } from "#package/model/differences.js";
import { editRules } from "../../../www/src/engine/rule-edits.js";
import { liveResource } from "../../support/live-resources.js";
import { nestedPair } from "../../support/nested-pairs.js";
import {
  type Answers,
  type Diff,
  hasPython,
  LEFT,
  runPython,
  runTypeScript,
  type Trial,
  UNKNOWN,
} from "../../support/normalizers.js";
import { randomResource, withAcceptedRules } from "../../support/random-resources.js";
import { scaled } from "../../support/sampling.js";

type Pair = Trial["pairs"][number];

/** One generated module, and what it must return for each pair. */
interface Case {
  rules: string;
  /** The comparison that the generator receives. */
  comparison: Comparison;
  options: Options;
  pairs: Pair[];
  expected: Partial<Diff>[];
}

/** Unlike the core, generated code sends a `write-only` input that Old lacks. Undefined if no rule has that keyword. */
function sendingWriteOnly(text: string, options: Options, { old, now }: Pair) {
  if (!text.includes('"write-only"')) return undefined;

  const rules = text.replaceAll('"write-only"', '"ignore-remote"');
  const { changes, stables } = whyreplace.compare(old, now, {
    ...options,
    rules,
    rulesApplied: true,
  }).verdict;
  return { changes, stables };
}

function verdictCase(rules: object, options: Options, pairs: Pair[]): Case {
  const text = JSON.stringify({ "*": rules });
  const compare = ({ old, now }: Pair) =>
    whyreplace.compare(old, now, { ...options, rules: text, rulesApplied: true });
  const expected = pairs.map((pair) => {
    const comparison = compare(pair);
    const { changes, replaces, stables, deleteBeforeReplace } = comparison.verdict;
    comparison.dispose();
    return { changes, replaces, stables, deleteBeforeReplace, ...sendingWriteOnly(text, options, pair) };
  });
  return { rules: text, comparison: compare(pairs[0] as Pair), options, pairs, expected };
}

/** The page exports the user's rules together with the suggestions that evidence supports. */
function screenCase(rules: object, options: Options, pair: Pair): Case {
  const text = JSON.stringify({ "*": rules });
  const comparison = whyreplace.compare(pair.old, pair.now, { ...options, rules: text });
  const differences = differencesIn(comparison);
  const { action, paths } = comparison.conclusion.normalized;
  const forcing = action === "replace" ? listedIn(paths, differences) : [];
  const replaces = [...new Set(forcing.map(({ findings }) => String(findings[0]?.steps[0])))].sort();
  const merged = supportedSuggestions(differences)
    .flatMap((suggestion) => [suggestion, ...suggestion.inside])
    .reduce((all, { path, rule }) => whyreplace.mergeRules(all, [{ "*": { [path]: rule } }]), text);
  const sends = sendingWriteOnly(merged, options, pair)?.changes === true;
  return {
    rules: merged,
    comparison,
    options,
    pairs: [pair],
    expected: [{ changes: action !== "no-op" || sends, replaces }],
  };
}

/** Answers the page's question with "The service sets them". */
function answeredCase(seed: number): Case {
  const { pasted, deployed, edited } = liveResource(seed);
  const computed = whyreplace.compare(pasted.old, pasted.now).conclusion.open?.keys ?? [];
  const rules = editRules("{}", { type: "", address: null }, { computed, notComputed: [] });

  return {
    rules,
    comparison: whyreplace.compare(pasted.old, pasted.now, { rules }),
    options: {},
    pairs: [...deployed, ...edited],
    expected: [...deployed.map(() => ({ changes: false })), ...edited.map(() => ({ changes: true }))],
  };
}

/** Set `RULE_SETS` for a longer run. */
const { RULE_SETS = scaled(60) } = process.env;
const RESOURCES = Array.from({ length: Number(RULE_SETS) }, (_, seed) =>
  withAcceptedRules(randomResource(seed + 1, 25)),
);
const NESTED = Array.from({ length: 2 * Number(RULE_SETS) }, (_, seed) => nestedPair(seed + 1));

const TOPIC_RULES = { cleanup_policy: ["immutable", "case-insensitive"] };
const TOPIC: Pair = {
  old: {
    name: "orders-events",
    cleanup_policy: "delete",
    partitions: "3",
    retention_ms: "604800000",
    bootstrap_url: "broker-1.example.test:9092",
    created_at: "2026-03-02T10:00:00Z",
  },
  now: { name: "orders-events", cleanup_policy: "DELETE", partitions: 3, retention_ms: 604800000 },
};
const FULL_TOPIC_RULES = {
  ...TOPIC_RULES,
  name: ["immutable", "unique"],
  partitions: ["integer", "increase-only"],
  bootstrap_url: ["computed", "stable"],
  created_at: ["computed", "stable"],
};

const provider = (code: string) => ({ name: "a", __provider: code });
const PROVIDER_PAIRS = [
  { old: provider("one"), now: provider("two") },
  { old: provider("one"), now: provider(UNKNOWN) },
];

/** Pairs in which the new side omits, nulls or changes one property. */
function edits(old: Pair["old"], changes: Pair["now"]): Pair[] {
  const omitted = Object.keys(old).map((name) => Object.entries(old).filter(([key]) => key !== name));
  const sides = [
    ...Object.entries(changes).map(([name, value]) => ({ ...old, [name]: value })),
    ...Object.keys(old).map((name) => ({ ...old, [name]: null })),
    ...omitted.map((entries) => Object.fromEntries(entries)),
  ];
  return sides.map((now) => ({ old, now }));
}

const DATABASE = edits(
  { engine: "postgres", port: 5432, storage_encrypted: false, arn: "arn:x", password: "hunter2", tags: {} },
  { password: "hunter3", storage_encrypted: true, engine: "mysql", port: 5433, tags: { a: "b" } },
);
const disk = (device_name: string, volume_size: number) => ({ device_name, volume_size });
const INSTANCE = edits(
  {
    ami: "ami-1",
    root_block_device: [{ volume_size: 8, encrypted: false, volume_id: "vol-1" }],
    ebs_block_device: [{ ...disk("a", 1), volume_id: "vol-2" }, disk("b", 2)],
  },
  {
    root_block_device: [{ volume_size: 9, encrypted: true }],
    ebs_block_device: [disk("b", 2), disk("a", 1)],
    ami: "ami-2",
  },
);
const deployment = (uid: string, app: string, replicas: number) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web", uid },
  spec: { replicas, selector: { matchLabels: { app } } },
});
const DEPLOYMENT = [deployment("2", "a", 1), deployment("2", "a", 2), deployment("2", "b", 1)].map((now) => ({
  old: deployment("1", "a", 1),
  now,
}));

const GROUPS = {
  facts: [
    verdictCase({}, { facts, type: "aws_db_instance" }, DATABASE),
    verdictCase({ engine: "mutable", port: "immutable" }, { facts, type: "aws_db_instance" }, DATABASE),
    verdictCase({}, { facts, type: "aws_instance" }, INSTANCE),
    verdictCase({}, { facts }, DEPLOYMENT),
  ],
  topic: [screenCase(TOPIC_RULES, { oldIs: "state" }, TOPIC), screenCase(FULL_TOPIC_RULES, {}, TOPIC)],
  verdict: RESOURCES.map(({ rules, options, pairs }) => verdictCase(rules, options, pairs)),
  screen: RESOURCES.flatMap(({ rules, options, pairs }) =>
    pairs
      .slice(0, 6)
      .map((pair) => screenCase(rules, options, pair))
      .filter((each) => each.rules !== JSON.stringify({ "*": rules }))
      .slice(0, 1),
  ),
  nested: NESTED.map(({ rules, pair }) => screenCase(rules, {}, pair)),
  answered: Array.from({ length: Number(RULE_SETS) / 2 }, (_, seed) => answeredCase(seed + 1)),
  flagged: ["unique", "delete-first"].map((flag) =>
    verdictCase({ a: "keyed(id)", "a[*].ip": ["immutable", flag], "a[*].zone": "immutable" }, {}, [
      { old: { a: [{ id: 1, ip: 1 }] }, now: {} },
      { old: { a: [{ id: 1, zone: 1 }] }, now: {} },
      { old: { a: [] }, now: { a: [{ id: 1, ip: 1 }] } },
      { old: { a: [{ id: 1, ip: 1 }] }, now: { a: [{ id: 2 }] } },
    ]),
  ),
  provider: [
    { name: "immutable" },
    { "*": ["immutable", "unique"] },
    { "*": "immutable", "config.__provider": "mutable" },
  ].map((rules) => ({
    ...verdictCase(rules, {}, PROVIDER_PAIRS),
    expected: PROVIDER_PAIRS.map(() => ({ changes: false, replaces: [], deleteBeforeReplace: false })),
  })),
  unknown: [{ a: "line-endings" }, { a: "set", "a[*]": "gcp-link", "b.c": "immutable" }].map((rules) => {
    const pairs = [{ a: UNKNOWN }, { a: [UNKNOWN] }, { b: { c: UNKNOWN } }].map((props) => ({
      old: props,
      now: props,
    }));
    return { ...verdictCase(rules, {}, pairs), expected: pairs.map(() => ({ changes: true })) };
  }),
} satisfies Record<string, Case[]>;

const isEqual = (actual: Diff, expected: Partial<Diff>) =>
  Object.entries(expected).every(([name, value]) => String(actual[name as keyof Diff]) === String(value));

/** A refusal, or a module with unsupported rules, may report more than the core, but never less. */
const hidesNothing = (actual: Diff, { changes, replaces = [] }: Partial<Diff>) =>
  (actual.changes || !changes) && replaces.every((name) => actual.replaces.includes(name));

describe.each([
  ["Python", "py", whyreplace.toPython, runPython],
  ["TypeScript", "ts", whyreplace.toTypeScript, runTypeScript],
] as const)("in %s", (language, extension, generate, run) => {
  const cases: Case[] = Object.values(GROUPS).flat();
  const sources = new Map(cases.map((each) => [each, generate(each.rules, each.comparison)]));
  const sourceOf = (each: Case) => sources.get(each) ?? "";
  const isSkipped = language === "Python" && !hasPython;
  const runs = test.skipIf(isSkipped);
  let answers: Answers[];

  beforeAll(async () => {
    if (!isSkipped) answers = await run(cases.map((each) => ({ source: sourceOf(each), pairs: each.pairs })));
  });

  const disagreements = (group: readonly Case[]) =>
    group.flatMap((each) => {
      const isPartial = LEFT.test(sourceOf(each));
      const { rules, options, pairs, expected } = each;
      return (answers[cases.indexOf(each)]?.diffs ?? [])
        .map((actual, index) => ({
          rules,
          options,
          ...pairs[index],
          actual,
          expected: expected[index] ?? {},
        }))
        .filter(
          ({ actual, expected }) =>
            !(isPartial || actual.isRefused ? hidesNothing : isEqual)(actual, expected),
        )
        .slice(0, 1)
        .map((found) => JSON.stringify(found));
    });

  runs("diff returns the core's verdict for random rules and documents", () => {
    const exact = GROUPS.verdict.filter((each) => !LEFT.test(sourceOf(each)));
    expect(exact.length).toBeGreaterThan(GROUPS.verdict.length / 3);
    expect(disagreements(GROUPS.verdict)).toEqual([]);
  });

  runs("diff returns the normalized outcome that the page shows", () => {
    expect(GROUPS.screen.length).toBeGreaterThan(RESOURCES.length / 10);
    expect(disagreements([...GROUPS.topic, ...GROUPS.screen])).toEqual([]);
  });

  runs("diff returns that outcome for nested pairs, with the rules that the page's controls write", () => {
    const outcomes = GROUPS.nested.map(({ expected }) => [expected[0]?.changes, expected[0]?.replaces?.[0]]);
    expect(new Set(outcomes.map(String)).size).toBeGreaterThanOrEqual(4);
    expect(GROUPS.nested.map(sourceOf).filter((source) => LEFT.test(source))).toEqual([]);
    expect(disagreements(GROUPS.nested)).toEqual([]);
  });

  runs("diff ignores the keys that the service sets, and reports every later edit", () => {
    expect(GROUPS.answered.map(sourceOf).filter((source) => LEFT.test(source))).toEqual([]);
    expect(disagreements(GROUPS.answered)).toEqual([]);
  });

  runs("diff applies the comparison's provider facts", () => {
    expect(GROUPS.facts.map(sourceOf).filter((source) => LEFT.test(source))).toEqual([]);
    expect(disagreements(GROUPS.facts)).toEqual([]);
    expect(GROUPS.facts.map(sourceOf)[0]).toMatch(/Includes provider facts from aws \d/);
  });

  test("a value that only provider facts mark as sensitive stays out of the embedded test", () => {
    const options = { type: "aws_sns_platform_application", reveal: ["*"] };
    const source = (more: Options) =>
      generate(
        {},
        whyreplace.compare(
          { platform_principal: "hunter2" },
          { platform_principal: "x" },
          { ...options, ...more },
        ),
      );
    expect(source({ type: "thing" })).toContain("hunter2");
    expect(source({})).not.toContain("hunter2");
    expect(source({ facts })).not.toContain("hunter2");
  });

  runs("diff deletes first if a flagged member of a block forces the replacement", () => {
    expect(GROUPS.flagged.map(sourceOf).filter((source) => LEFT.test(source))).toEqual([]);
    expect(disagreements(GROUPS.flagged)).toEqual([]);
  });

  runs("diff ignores __provider", () => {
    expect(disagreements(GROUPS.provider)).toEqual([]);
  });

  runs("an unknown value never equals another", () => {
    expect(disagreements(GROUPS.unknown)).toEqual([]);
  });

  runs("every embedded test passes", () => {
    const failing = cases.filter((_, index) => answers[index]?.failure !== null);
    expect(failing.map(({ rules, options, pairs }) => JSON.stringify([rules, options, pairs[0]]))).toEqual(
      [],
    );
  });

  test("the topic example", async () => {
    const [short, full] = GROUPS.topic.map(sourceOf);
    await expect(short).toMatchFileSnapshot(`../../snapshots/generated/topic.${extension}.txt`);
    await expect(full).toMatchFileSnapshot(`../../snapshots/generated/topic-all-rules.${extension}.txt`);
  });
});
