// After an import or a provider upgrade, the state lacks a value, or has one that the importer made up.

import { describe, expect, test } from "vitest";
import { type Plan, review } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { defaultFixes } from "#package/view/plan/change/default-fixes.js";
import { planText } from "../../support/plan-text.js";
import { constant, reviewScenario, type Values } from "../../support/scenario.js";

const IMPORTING = { importing: { id: "a-1" } };
const constants = (values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, constant(value)]));

const fixesOf = (plan: Plan) => [...plan.causes, ...plan.resources].flatMap(({ fixes }) => fixes);
const undoing = (plan: Plan): string =>
  JSON.stringify(fixesOf(plan).filter(({ kind }) => kind === "keep" || kind === "ignore"));

/** The text and the code that a report prints by default. */
function printed({ resources: [root] }: Plan, isQuestion = false): string {
  const fixes = root ? defaultFixes({ roots: [root], dependents: [] }, { isQuestion }) : [];
  return fixes.flatMap(({ text, snippets }) => [text, ...snippets.map(({ code }) => code)]).join("\n");
}

const ignored = (advice: string): string[] =>
  /ignore_changes = \[(.*?)\]/.exec(advice)?.[1]?.split(", ").sort() ?? [];

/** Each attribute forces replacement with its first value. The configuration sets only the `configured` ones. */
function firstValues(configured: Values, defaults: Values, isImported: boolean, old: Values = {}) {
  const values = { ...configured, ...defaults };
  const names = Object.keys(values);
  const saved = reviewScenario({
    before: { id: "a-1", ...Object.fromEntries(names.map((name) => [name, null])), ...old },
    after: { id: "a-1", ...values },
    forces: [],
    expressions: constants({ region: "east", ...configured }),
    change: { replace_paths: names.map((name) => [name]), ...(isImported && IMPORTING) },
  });

  const lines = names.map((name) => `+ ${name} = ${JSON.stringify(values[name])} # forces replacement`);
  const note = isImported ? 'replaced\n  # (imported from "a-1")\n' : "replaced\n";
  return { saved, text: review(planText("replace", lines, "acme_app").replace("replaced\n", note)) };
}

describe.each([true, false])("a first value that forces replacement (stated import: %s)", (isImported) => {
  const CONFIGURED = [
    {},
    { image: "debian" },
    { locked: false },
    { spare: 0 },
    { image: "debian", spare: 0 },
  ];
  const DEFAULTS = [{}, { tier: "standard" }, { tier: "standard", pinned: false }];
  const mixes = CONFIGURED.flatMap((configured) =>
    DEFAULTS.map((defaults) => [configured, defaults] as const),
  );

  test.each(mixes.slice(1))(
    "%j beside the defaults %j gets one ignore list from text and JSON",
    (configured, defaults) => {
      const { saved, text } = firstValues(configured, defaults, isImported);
      const names = Object.keys({ ...configured, ...defaults }).sort();

      for (const advice of [printed(saved), printed(text), printed(text, true)])
        expect(ignored(advice)).toEqual(names);

      // Only the saved plan can prove that no value is a default, so that pinning the provider cannot help.
      const mayPin = !isImported && Object.keys(defaults).length > 0;
      expect(/\bpin\b/.test(printed(saved))).toBe(mayPin);
      expect(/\bpin\b/.test(printed(text))).toBe(!isImported);
    },
  );

  test("is not ignored together with a value that the state has", () => {
    const { saved } = firstValues({ image: "debian", zone: "b" }, { tier: "standard" }, isImported, {
      zone: "a",
    });
    expect(ignored(printed(saved))).toEqual(["image", "tier"]);
  });

  test("is neither ignored nor written into the state if it is a security setting", () => {
    const { saved } = firstValues({ image: "debian", kms_key_id: "key-7" }, { encrypted: true }, isImported);
    expect(ignored(printed(saved))).toEqual(isImported ? ["image"] : []);
    expect(JSON.stringify(fixesOf(saved))).not.toMatch(/back up the state/);
  });

  test("has a next step for a default that ignoring does not stop", () => {
    const { saved, text } = firstValues({}, { tier: "standard" }, isImported);
    for (const plan of [saved, text])
      expect(printed(plan)).toMatch(/replacement remains .* back up the state/);
  });
});

describe("an update's undo", () => {
  const database = (before: Values, after: Values, expressions: Values = {}) =>
    reviewScenario({
      type: "aws_db_instance",
      before: { identifier: "orders", ...before },
      after: { identifier: "orders", ...after },
      expressions: constants({ identifier: "orders", ...expressions }),
      change: IMPORTING,
      options: { facts },
    });

  test.each<[string, unknown, unknown]>([
    ["skip_final_snapshot", true, false],
    ["force_destroy", true, false],
    ["deletion_protection", false, true],
    ["deletion_protection", null, true],
    ["backup_retention_period", 0, 7],
  ])("omits %s: %j -> %j", (name, old, now) => {
    for (const expressions of [{}, { [name]: now }]) {
      expect(undoing(database({ [name]: old }, { [name]: now }, expressions))).not.toContain(name);

      const [before, after] = [
        { [name]: old, port: 1 },
        { [name]: now, port: 2 },
      ];
      const advice = undoing(database(before, after, { ...expressions, port: 2 }));
      expect(advice).toContain("port = 1");
      expect(advice).not.toContain(name);
    }
  });

  test("still turns a safeguard back on", () => {
    const plan = database({ skip_final_snapshot: false }, { skip_final_snapshot: true });
    expect(undoing(plan)).toContain("skip_final_snapshot = false");
    expect(undoing(plan)).not.toMatch(/\bpin\b/);
  });
});
