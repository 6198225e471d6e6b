// The exported gate, and its agreement with the CLI.

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import {
  compare,
  type GateCondition,
  type GateOptions,
  gate,
  review,
  reviewTemplates,
  toMarkdown,
  toText,
} from "whyreplace";
import { toHtml } from "whyreplace/html";
import { facts } from "whyreplace/provider-facts";
import { CONDITIONS } from "#package/gate/conditions.js";
import { readPlan } from "../../support/corpus.js";
import { seeded } from "../../support/normalizers.js";
import { planOf, replaced } from "../../support/plans.js";
import { runCliWith } from "../../support/run-cli.js";

const ALL = Object.keys(CONDITIONS) as GateCondition[];
const RESULTS = ["passed", "failed", "undecided"];
const DESTROY: GateOptions = { failOn: ["destroy"] };
const PLAN = planOf(
  ["t_db.a", "t_db.b", "t_task.c"].map((address) => replaced(address, "name", '"a"', '"b"')),
);

test.each([
  ["2030-05-31T23:59:59Z", "passed"],
  ["2030-06-01T00:00:00Z", "failed"],
])("an approval lasts to the end of its day in UTC: %s", (now, result) => {
  vi.setSystemTime(now);
  onTestFinished(() => void vi.useRealTimers());

  const approval = { address: "t_db.b", action: "replace", reason: "Upgrade", until: "2030-05-31" } as const;
  expect(gate(review(PLAN), { ...DESTROY, only: ["t_db.b"], allow: [approval] }).result).toBe(result);
});

test("it lists the resources that fail, and those that it lets through", () => {
  const approval = { address: "t_db.b", action: "replace", reason: "Upgrade", until: "2099-01-01" } as const;
  expect(gate(review(PLAN), { ...DESTROY, except: ["t_task", "t_none"], allow: [approval] })).toMatchObject({
    result: "failed",
    resources: [{ address: "t_db.a" }],
    reasons: [{ code: "matched" }],
    approved: [{ resource: { address: "t_db.b" }, approval }],
    exempted: [{ address: "t_task.c" }],
    warnings: [{ code: "unused-pattern" }],
  });
});

test("a saved or disposed report is undecided", () => {
  const plan = review(planOf([]));
  expect(gate(plan, DESTROY)).toMatchObject({ result: "passed", reasons: [] });
  const copies = [plan.toJSON(), JSON.parse(JSON.stringify(plan)), { ...plan }, compare({}, {}).toJSON()];
  plan.dispose();
  for (const report of [...copies, plan])
    expect(gate(report, DESTROY)).toMatchObject({ result: "undecided", reasons: [{ code: "saved-report" }] });
});

test.each([
  ["plan", () => review(PLAN).toJSON()],
  ["comparison", () => compare({ a: 1 }, { a: 2 }).toJSON()],
  ["plan of 0.2.0", () => JSON.parse(readFileSync("tests/stored/fixtures/0.2.0/text-report.json", "utf8"))],
])("every renderer prints the undecided gate of a saved %s, without its patterns", (_, save) => {
  const saved = save();
  const outcome = gate(saved, { ...DESTROY, only: ["unredacted"], except: ["unredacted"] });

  for (const render of [toText, toMarkdown, toHtml]) {
    const output = render(saved, { gate: outcome });
    expect(output).toContain("saved or disposed report cannot pass a gate");
    expect(output).not.toContain(": unredacted");
  }
});

describe("an allow entry approves at most one object", () => {
  const ENTRY = { address: "t_db.a", action: "delete", reason: "Retired", until: "2099-01-01" } as const;
  const deletion = (key: string | null) => ({
    address: "t_db.a",
    actions: ["delete"],
    before: "{}",
    ...(key !== null && { resource: { deposed: JSON.stringify(key) } }),
  });

  test.each<[objects: (string | null)[], deposed: string | undefined, approved: (string | null)[]]>([
    [[null], undefined, [null]],
    [["k1"], undefined, ["k1"]],
    [["k1", null], undefined, [null]],
    [["k1", null], "k1", ["k1"]],
    [["k1", "k2"], "k2", ["k2"]],
    [["k1", "k2"], undefined, []],
    [[null], "k1", []],
  ])("of %j, the key %s approves %j", (objects, deposed, approved) => {
    const outcome = gate(review(planOf(objects.map(deletion))), {
      ...DESTROY,
      allow: [{ ...ENTRY, deposed }],
    });

    expect(outcome.approved.map(({ resource }) => resource.deposed)).toEqual(approved);
    expect(outcome.result).toBe(approved.length === objects.length ? "passed" : "failed");
    expect(outcome.warnings).toHaveLength(approved.length === 0 ? 1 : 0);
  });

  test("the warning lists the keys to choose from", () => {
    const { warnings } = gate(review(planOf(["k1", "k2"].map(deletion))), { ...DESTROY, allow: [ENTRY] });
    expect(warnings[0]?.message).toMatchInlineSnapshot(
      `"delete t_db.a matches several deposed objects and approves none. Set "deposed" to one of: k1, k2."`,
    );
  });

  test("a stream has no keys, so the entry approves none", () => {
    const resource = { addr: "t_db.a", resource_type: "t_db", resource_name: "a" };
    const planned = { type: "planned_change", change: { resource, action: "delete" } };
    const messages = [
      { type: "version", terraform: "1.11.4", ui: "1.2" },
      planned,
      planned,
      {
        type: "change_summary",
        "@message": "Plan: 0 to add, 0 to change, 2 to destroy.",
        changes: { add: 0, change: 0, remove: 2, operation: "plan" },
      },
    ];
    const lines = messages.map((each) =>
      JSON.stringify({ "@level": "info", "@module": "terraform.ui", ...each }),
    );
    const outcome = gate(review(lines.join("\n")), { ...DESTROY, allow: [ENTRY] });

    expect(outcome).toMatchObject({ result: "failed", approved: [] });
    expect(outcome.warnings[0]?.message).toMatchInlineSnapshot(
      `"delete t_db.a matches several objects that the input does not tell apart, and approves none. Gate the output of \`terraform show -json\`, which has the keys of deposed objects."`,
    );
  });
});

test.each([
  ["text", "unreadable"],
  [PLAN.replace(/"format_version": ?"1\.\d"/, '"format_version": "2.0"'), "incomplete"],
])("input that was not read is undecided (%#)", (input, code) => {
  expect(gate(review(input), { failOn: ["update"] })).toMatchObject({
    result: "undecided",
    reasons: [{ code }],
  });
});

test("the facts of a stated type decide a gate on two documents", () => {
  const type = "aws_db_instance";
  const result = (now: object, options: object) =>
    gate(compare({ db_name: "a", port: "5432" }, now, { type, facts, ...options }), DESTROY).result;
  expect(result({ db_name: "b", port: "5432" }, {})).toBe("failed");
  expect(result({ db_name: "a", port: 5432 }, {})).toBe("passed");
  expect(result({ db_name: "a", port: 5432 }, { facts: undefined })).toBe("undecided");
  expect(result({ db_name: "a", port: 5432 }, { rules: { [type]: { db_name: "immutable" } } })).toBe(
    "passed",
  );
});

test.each([
  undefined,
  { failOn: [] },
  { failOn: "destroy" },
  { failOn: ["destory"] },
  { ...DESTROY, onlyy: ["t"] },
  { ...DESTROY, except: "t" },
  { ...DESTROY, allow: [{ address: "t.a" }] },
  { ...DESTROY, allow: [{ address: "t.a", action: "delete", reason: "r", until: "2099-01-01", stak: "a" }] },
  { ...DESTROY, allow: [{ address: "t.a", action: "delete", reason: "r", until: "2099-01-01", deposed: 1 }] },
])("%j is rejected", (options) => {
  expect(() => gate(review(PLAN), options as GateOptions)).toThrow(TypeError);
});

test("compare warns about a type without rules or facts", () => {
  const codes = (options: object) => compare({ a: 1 }, { a: 2 }, options).diagnostics.map(({ code }) => code);
  expect(codes({ type: "t" })).toEqual(["type-without-facts"]);
  for (const options of [{}, { type: "t", facts }, { type: "t", rules: { t: {} } }])
    expect(codes(options)).not.toContain("type-without-facts");
});

describe("it agrees with the CLI", () => {
  const inputs = [
    ...readdirSync("tests/corpus/terraform-aws")
      .filter((name) => name.endsWith(".gz"))
      .map((name) => [name, readPlan(`terraform-aws/${name.slice(0, -".gz".length)}`)] as const),
    ...readdirSync("tests/corpus/cdk-diff").map(
      (name) => [name, readFileSync(`tests/corpus/cdk-diff/${name}`)] as const,
    ),
  ];
  const agrees = (_: string, plan: Buffer) => {
    const report = review(plan, { facts });
    const ofCli = ALL.map((name) => RESULTS[runCliWith({ plan }, ["plan", "--fail-on", name]).status ?? 2]);
    expect(ALL.map((name) => gate(report, { failOn: [name] }).result)).toEqual(ofCli);
  };
  test.each(inputs.slice(0, 3))("%s", agrees);
  test.each(inputs.slice(3))("%s", { tags: "slow" }, agrees);
});

describe("on diffs that the CDK's library printed, it passes what it passes for the two templates", () => {
  const recorded: { name: string; old: object; now: object; text: string }[] = JSON.parse(
    readFileSync("tests/corpus/real-tools/cdk-gates.json", "utf8"),
  );
  test.each(recorded)("$name", ({ old, now, text }) => {
    const templates = reviewTemplates(old, now, { schemas: facts.schemas, facts });
    const passes = gate(templates, DESTROY).result === "passed";
    expect(gate(review(text, { facts }), DESTROY).result === "passed").toBe(passes);
    expect(gate(review(text), DESTROY).result).toBe("undecided");
  });

  test("and it does not throw if a part of the text is removed", () => {
    const random = seeded(72);
    for (const { text } of recorded) {
      const start = Math.floor(random() * text.length);
      const damaged = text.slice(0, start) + text.slice(start + 1 + Math.floor(random() * 20));
      expect(() => gate(review(damaged, { facts }), DESTROY), damaged).not.toThrow();
    }
  });
});
