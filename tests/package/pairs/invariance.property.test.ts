// The answer survives changes to the input that mean nothing.
//
// A renaming exchanges a suffix such as `xioxpart` for `.io/part`, so that lengths, alphabetical order and meanings stay
// as they were. A row's label and context are not compared, because they avoid the entries of maps on purpose.

import { describe, expect, test } from "vitest";
import {
  type Comparison,
  compare,
  gate,
  mergeRules,
  type Options,
  type Plan,
  review,
  toRules,
  toText,
  toTypeScript,
} from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import {
  editedPair,
  isContainer,
  type NamedPair,
  named,
  pairWithSet,
  pick,
  type Rule,
  ruleSet,
  taggedPair,
  times,
} from "../../support/named-pairs.js";
import { runTypeScript, type Trial } from "../../support/normalizers.js";
import { scaled } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

type Random = ReturnType<typeof seeded>;
type Entries = [string, unknown][];
type Write = (value: object) => string;

const SUFFIXES = [".io/part", ".lvl", ".0.0/16", ":cf:st-ck", "-b", " b", '"b', "é", "*", "[0]"];
const WIDE = { columns: 100_000 };

const json: Write = (value) => JSON.stringify(value);
const indented: Write = (value) => JSON.stringify(value, null, 2);
const seeds = (count: number) => times(scaled(count), (index) => seeded(index + 1));

function reordered(value: unknown, order: (entries: Entries) => Entries): unknown {
  if (!isContainer(value)) return value;
  if (Array.isArray(value)) return value.map((each) => reordered(each, order));
  return Object.fromEntries(order(Object.entries(value).map(([key, each]) => [key, reordered(each, order)])));
}

const sorted = (value: unknown) => reordered(value, (all) => all.sort(([a], [b]) => (a < b ? -1 : 1)));

function shuffled(random: Random, value: object): object {
  const shuffle = (all: Entries) => times(all.length, () => all.splice(random(all.length), 1)).flat();
  return reordered(value, shuffle) as object;
}

function yaml(value: unknown, indent = ""): string {
  const isBlock = (each: unknown): each is object => isContainer(each) && Object.keys(each).length > 0;
  const scalar = (each: unknown) => (/^(kq|name|[vw]\d)\w*$/.test(`${each}`) ? each : JSON.stringify(each));
  if (!isBlock(value)) return `${scalar(value)}\n`;

  const inner = (each: unknown) => yaml(each, `${indent}  `);
  const lines = Array.isArray(value)
    ? value.map((each) => `- ${inner(each).trimStart()}`)
    : Object.entries(value).map(
        ([key, each]) => `${scalar(key)}:${isBlock(each) ? "\n" : " "}${inner(each)}`,
      );
  return lines.map((line) => indent + line).join("");
}

const compared = ({ old, now, rules }: NamedPair, options: Options = {}, write = json) =>
  compare(write(old), write(now), {
    facts,
    oldIs: "inputs",
    rules: ruleSet(rules),
    rulesApplied: true,
    ...options,
  });

const lines = (all: unknown[][]) => all.map((fields) => fields.join(" ")).sort();

function answerOf(
  report: Comparison,
  pathOf = (path: string) => path,
  documentOf: (text: string) => unknown = JSON.parse,
) {
  const { verdict, conclusion, rows = [], findings } = report;
  const { expected, normalized, fix } = conclusion;
  const corrected = report.correctedNew();

  // The argument of a suggested `keyed` has quotes that depend on the name.
  const suggestions = findings.flatMap(({ suggestion }) => suggestion ?? []);
  const keywords = (rule: string[]) => rule.map((keyword) => keyword.replace(/^keyed.*/s, "keyed"));

  return {
    verdict: [verdict.action, verdict.certainty, report.reallyChanges],
    gate: gate(report, { failOn: ["replace"] }).result,
    expected: [expected.verdict, ...expected.paths.map(pathOf)].sort(),
    normalized: [normalized.verdict, ...normalized.paths.map(pathOf)].sort(),
    rows: lines(
      rows.map((row) => [
        pathOf(row.path),
        row.kind,
        row.class,
        row.cause,
        row.reallyChanges,
        row.effect?.verdict,
      ]),
    ),
    rules: lines(suggestions.map(({ path, rule, grade }) => [pathOf(path), keywords(rule), grade])),
    fix: lines(
      (fix?.edits ?? []).map((edit) => [pathOf(edit.path), edit.kind, edit.when, edit.forcesReplace]),
    ),
    corrected: corrected && JSON.stringify(sorted(documentOf(corrected))),
  };
}

const withLine = (report: Comparison, index: number) => ({
  ...answerOf(report),
  line: toText(report, WIDE).split("\n")[index],
});

/** Writes every name as `<kqab>`, without the dots, brackets, quotes and escapes around it, and sorts each list. */
function unnamed(value: unknown, suffix: string): unknown {
  if (Array.isArray(value)) return value.map((each) => unnamed(each, suffix)).sort();
  if (isContainer(value))
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, unnamed(each, suffix)]));
  if (typeof value !== "string") return value;

  const escaped = suffix.replace(/\W/g, (character) => `\\\\*${character.replace(/[.*[\]]/, "\\$&")}`);
  return value
    .replace(RegExp(String.raw`[.["\\]*(kq[a-z]{2})${escaped}["\\\]]*`, "g"), "<$1>")
    .replace(/ +/g, " ");
}

const plain = (suffix: string) => suffix.replace(/[^a-z0-9]/g, "x");

function expectSameAnswer<Input>(input: Input, suffix: string, answer: (input: Input) => unknown) {
  const under = (each: string) => unnamed(answer(named(input, each)), each);
  expect(under(suffix), JSON.stringify(named(input, suffix))).toEqual(under(plain(suffix)));
}

function acceptedRules(pair: NamedPair): string {
  const report = compared(pair);
  return mergeRules(ruleSet(pair.rules), [toRules(report, report.findings)]);
}

describe("the name of a key in two documents", () => {
  test("changes no verdict, headline, row, rule, fix or gate", () => {
    for (const random of seeds(140))
      expectSameAnswer(editedPair(random), pick(random, SUFFIXES), (pair) => withLine(compared(pair), 0));
  });

  test("does not make an added tag a list element", () => {
    for (const random of seeds(140))
      expectSameAnswer(taggedPair(random), pick(random, SUFFIXES), (pair) => withLine(compared(pair), 0));
  });

  test("changes nothing once the suggested rules are accepted", () => {
    const answer = (pair: NamedPair) => withLine(compared(pair, { rules: acceptedRules(pair) }), 0);
    for (const random of seeds(49)) expectSameAnswer(editedPair(random), pick(random, SUFFIXES), answer);
  });

  test("changes no diagnostic about a `Diff` response", () => {
    const codes = (pair: NamedPair) =>
      compared(pair, { providerDiff: json(compared(pair).verdict) }).diagnostics.map(({ code }) => code);
    for (const random of seeds(98)) expectSameAnswer(editedPair(random), pick(random, SUFFIXES), codes);
  });

  test("changes no response of the generated code", async () => {
    const cases = seeds(49).flatMap((random) => {
      const [input, suffix] = [editedPair(random), pick(random, SUFFIXES)];
      return [suffix, plain(suffix)].map((each) => ({ pair: named(input, each), suffix: each }));
    });
    const trials = cases.map(({ pair }) => ({ source: toTypeScript(acceptedRules(pair)), pairs: [pair] }));

    const answers = await runTypeScript(trials as Trial[]);
    const responses = cases.map(({ suffix }, index) => unnamed(answers[index]?.diffs, suffix));
    const everyOther = (start: number) => responses.filter((_, index) => index % 2 === start);
    expect(everyOther(0)).toEqual(everyOther(1));
  });
});

/** Instances of one resource. Each is kept, retagged, replaced, or moved to another key. */
function instances(random: Random) {
  const instance = (index: string, actions: string[], before: object | null, after: object | null) => ({
    mode: "managed",
    type: "aws_ebs_volume",
    name: "data",
    index,
    provider_name: "registry.terraform.io/hashicorp/aws",
    ...(after === null && { action_reason: "delete_because_each_key" }),
    change: {
      actions,
      before,
      after,
      after_unknown: actions.includes("create") ? { id: true } : {},
      ...(actions.length > 1 && { replace_paths: [["availability_zone"]] }),
    },
  });

  return times(2 + random(3), (index) => {
    const [key, other] = [`kqa${"abcd"[index]}§`, `kqb${"abcd"[index]}§`];
    const given = { availability_zone: "eu-west-1a", size: 20 + index, tags: { "kqza§": `t${index}` } };
    const old = { id: `vol-0a1b2c3d4e${index}`, ...given };
    return pick(random, [
      [instance(key, ["no-op"], old, old)],
      [instance(key, ["update"], old, { ...old, tags: { "kqza§": "other", "kqzb§": "1" } })],
      [instance(key, ["delete", "create"], old, { ...given, availability_zone: "eu-west-1b" })],
      [instance(key, ["delete"], old, null), instance(other, ["create"], null, given)],
    ]);
  }).flat();
}

function changeSet(key: string, keyInPath = key): string {
  const context = (value: string) =>
    json({ Properties: { Type: "MANAGED", Tags: { app: "shop", [key]: value } } });
  const Target = {
    Attribute: "Properties",
    Name: "Tags",
    RequiresRecreation: "Always",
    Path: `/Properties/Tags/${keyInPath}`,
    BeforeValue: "a",
    AfterValue: "b",
    AttributeChangeType: "Modify",
  };
  const ResourceChange = {
    Action: "Modify",
    LogicalResourceId: "Pool",
    ResourceType: "AWS::Batch::ComputeEnvironment",
    Replacement: "True",
    Scope: ["Properties"],
    BeforeContext: context("a"),
    AfterContext: context("b"),
    Details: [{ Target, Evaluation: "Static", ChangeSource: "DirectModification" }],
  };
  const status = { Status: "CREATE_COMPLETE", ExecutionStatus: "AVAILABLE" };
  return json({
    ChangeSetName: "next",
    StackName: "shop",
    ...status,
    Changes: [{ Type: "Resource", ResourceChange }],
  });
}

const planAnswer = (plan: Plan, scopes: { only?: string[]; except?: string[] }[] = [{}]) => ({
  gates: scopes.map((scope) => gate(plan, { failOn: ["replace", "delete"], ...scope }).result).join(),
  text: toText(plan, WIDE).split("\n"),
});

describe("the name of a key in a plan", () => {
  // A shared word in two keys, such as `part`, is evidence that the instances are related.
  test.each(SUFFIXES.filter((suffix) => !/[a-z]{3}/.test(suffix)))(
    "changes no Terraform report: %s",
    (suffix) => {
      const answer = (entries: ReturnType<typeof instances>) => {
        const changes = entries.map((each) => ({
          address: `aws_ebs_volume.data[${JSON.stringify(each.index)}]`,
          ...each,
        }));
        const text = json({ format_version: "1.2", terraform_version: "1.11.4", resource_changes: changes });

        // In a gate's pattern, `*` is a wildcard.
        const first = changes.slice(0, 1).map(({ address }) => address);
        return planAnswer(
          review(text, { facts }),
          suffix === "*" ? [{}] : [{}, { only: first }, { except: first }],
        );
      };
      for (const random of seeds(14)) expectSameAnswer(instances(random), suffix, answer);
    },
  );

  test.each(SUFFIXES)("changes no report on a change set, escaped or not: %s", (suffix) => {
    expectSameAnswer("kqaa§", suffix, (key) => planAnswer(review(changeSet(key), { facts })));
    expectSameAnswer("kqaa§", suffix, (key) => planAnswer(review(changeSet(key, key.replaceAll("/", "~1")))));
  });

  test.each(SUFFIXES)("folds no further row of a tool's own plan: %s", (suffix) => {
    const input: NamedPair = {
      old: { "kqaa§": "a", "kqab§": 1 },
      now: { "kqaa§": "b", "kqab§": 2 },
      rules: [[["kqab§"], "ignore"]],
    };
    expectSameAnswer(input, suffix, ({ old, now, rules }) => {
      const plan = review(json([{ address: "orders", type: "topic", old, new: now }]), {
        rules: ruleSet(rules),
      });
      return toText(plan, WIDE).split(" -> ").length;
    });
  });
});

describe("a rule without the quotes of its keys", () => {
  const withDottedKeys = (random: Random) =>
    named(editedPair(random), pick(random, [".lvl", ".io/part", ".kq.lvl"]));

  const unquoted = ([steps, keyword]: Rule): Rule => [
    steps.flatMap((step) => step?.split(".") ?? null),
    keyword,
  ];

  test.each([false, true])(
    "passes no gate that the rule fails with them (rulesApplied: %s)",
    (rulesApplied) => {
      let failures = 0;
      for (const random of seeds(140)) {
        const pair = withDottedKeys(random);
        // A gate is undecided anyway if no rule with a cost matches.
        const [old, now] = [
          { ...pair.old, zz: 1 },
          { ...pair.now, zz: 1 },
        ];
        const resultOf = (rules: Rule[]) =>
          gate(compared({ old, now, rules: [[["zz"], "immutable"], ...rules] }, { rulesApplied }), {
            failOn: ["replace"],
          }).result;
        if (resultOf(pair.rules) !== "failed") continue;

        failures++;
        const rules = pair.rules.map((rule) => (rule[1] === "immutable" ? unquoted(rule) : rule));
        expect(resultOf(rules), JSON.stringify(pair)).not.toBe("passed");
      }
      expect(failures).toBeGreaterThan(scaled(28));
    },
  );

  test("hides the same values with `secret`, and applies no other keyword", () => {
    for (const random of seeds(140)) {
      const pair = withDottedKeys(random);
      const rowsUnder = (rules: Rule[]) =>
        compared({ ...pair, rules }).rows?.map(({ old, new: now }) => [old, now]);
      const secrets = pair.rules.map(([steps]): Rule => [steps, "secret"]);
      expect(rowsUnder(secrets.map(unquoted)), JSON.stringify(pair)).toEqual(rowsUnder(secrets));

      const ignored = pair.rules.map(([steps]) => unquoted([steps, "ignore"]));
      const { verdict } = compared({ ...pair, rules: [...secrets.map(unquoted), ...ignored] });
      expect(verdict, JSON.stringify(pair)).toEqual(compared({ ...pair, rules: [] }).verdict);
    }
  });
});

describe("the answer for two documents", () => {
  const pairs = () =>
    seeds(140).map((random) => {
      const pair = named(editedPair(random), "");
      return { random, pair, expected: answerOf(compared(pair, {}, indented)), input: JSON.stringify(pair) };
    });

  test("does not depend on the order of keys", () => {
    for (const { random, pair, expected: answer, input } of pairs()) {
      // Findings follow shifted elements by their text, as a guess. Their paths and rules may depend on the order.
      const { expected, normalized, rules, ...withoutFindings } = answer;
      const mixed = { ...pair, old: shuffled(random, pair.old), now: shuffled(random, pair.now) };
      expect(answerOf(compared(mixed)), input).toMatchObject(withoutFindings);
    }
  });

  test("is the same with one more unchanged key", () => {
    const withoutKey = (text: string) => ({ ...JSON.parse(text), zz: undefined });
    for (const { pair, expected, input } of pairs()) {
      const report = compared({
        ...pair,
        old: { ...pair.old, zz: "quiet" },
        now: { ...pair.now, zz: "quiet" },
      });
      expect(answerOf(report, undefined, withoutKey), input).toEqual(expected);
    }
  });

  test("is the same one level down", () => {
    const pathOf = (path: string) => path.replace(/^zz\.?/, "");
    const documentOf = (text: string) => JSON.parse(text).zz;
    for (const { pair, expected, input } of pairs()) {
      const rules = pair.rules.map(([steps, keyword]): Rule => [["zz", ...steps], keyword]);
      const report = compared({ old: { zz: pair.old }, now: { zz: pair.now }, rules });
      expect(answerOf(report, pathOf, documentOf), input).toEqual(expected);
    }
  });

  test("is the same in YAML", () => {
    for (const { pair, expected, input } of pairs()) {
      // The corrected document may be YAML, so a comparison says whether it has the expected content.
      const corrected = expected.corrected ?? "{}";
      const documentOf = (text: string) =>
        compare(text, corrected).rows?.length === 0 ? JSON.parse(corrected) : text;
      expect(answerOf(compared(pair, {}, yaml), undefined, documentOf), input).toEqual(expected);
    }
  });

  test("does not depend on the layout of New alone, in a set", () => {
    for (const random of seeds(49)) {
      const pair = pairWithSet(random);
      const layout = pick<Write>(random, [indented, (value) => json(shuffled(random, value))]);
      const write: Write = (value) => (value === pair.now ? layout(value) : json(value));
      expect(withLine(compared(pair, {}, write), 1), JSON.stringify(pair)).toEqual(
        withLine(compared(pair), 1),
      );
    }
  });

  test("is mirrored if Old and New are exchanged", () => {
    // Equally short edit scripts can pair a list's elements differently, so only the rows outside lists count.
    const outline = ({ verdict, rows = [] }: Comparison, kinds: Record<string, string>) => ({
      action: verdict.action,
      rows: lines(
        rows
          .filter(({ within, path }) => !within && !path.includes("["))
          .map((row) => [
            row.path,
            kinds[row.kind] ?? row.kind,
            row.class,
            row.reallyChanges,
            row.effect?.verdict,
          ]),
      ),
    });

    for (const { pair, input } of pairs()) {
      const swapped = compared({ ...pair, old: pair.now, now: pair.old });
      expect(outline(swapped, { add: "delete", delete: "add" }), input).toEqual(outline(compared(pair), {}));
    }
  });
});
