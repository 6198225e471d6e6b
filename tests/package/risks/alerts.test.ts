// `toAlerts` has every warning of a gated report, and warns wherever the `stateful` gate would not pass.

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { compare, gate, type Plan, review, reviewStacks, toAlerts, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { plansIn, readPlan } from "../../support/corpus.js";
import { planFormats } from "../../support/plan-formats.js";
import { planOf, replaced, updated } from "../../support/plans.js";
import { RISKY_CHANGES } from "../../support/risky-plans.js";
import { sample } from "../../support/sampling.js";

const reviewed = (input: Parameters<typeof review>[0]) => review(input, { facts });
const file = (path: string) => readFileSync(path, "utf8");

const deletion = (address: string, before: object = {}, change = {}) =>
  planOf([{ address, actions: ["delete"], before: JSON.stringify(before), change }]);

const SECRET = "made-up-snapshot-7731";
const WITH_SECRET = deletion(
  "aws_db_instance.a",
  { skip_final_snapshot: false, final_snapshot_identifier: SECRET },
  { before_sensitive: '{"final_snapshot_identifier": true}' },
);

const RETAINED_CLAIMS = file("tests/cli/cases/risks/data-loss/claims-reused.json");

/** Each must get a danger or a warning. */
const WARNED: Record<string, () => Plan> = {
  "several risks": () => reviewed(planOf([...RISKY_CHANGES])),
  "a retained database that is replaced": () => reviewed(file("examples/tool-plan.json")),
  "an unknown type": () => reviewed(deletion("made_up_thing.a")),
  "an invisible character": () => reviewed(deletion('aws_ebs_volume.a["x\u202e\u001by"]')),
  "a secret in a safeguard": () => reviewed(WITH_SECRET),
  "text that is no plan": () => reviewed("hello"),
  "a truncated plan": () => reviewed(file("examples/cascade.json").slice(0, 5000)),
  "a fragment": () => reviewed('      ~ size = "a" -> "b"\n'),
  "invalid rules": () => review(planOf([]), { rules: "{" }),
  "one unreadable stack": () =>
    reviewStacks([
      { name: "a", input: planOf([]) },
      { name: "b", input: "{" },
    ]),
  // The report of each of these has no warning of its own.
  "retained claims": () => reviewed(RETAINED_CLAIMS),
  "omitted dependents": () => reviewed(file("tests/corpus/cdk-diff/cascade-join.txt")),
  "a log of differences": () => reviewed("DIFF size: old=1 new=2"),
};

const OTHERS = [
  ...(["update", "delete"] as const).flatMap((action) =>
    Object.entries(planFormats(action)).map(([format, text]) => ({ name: `${format}, ${action}`, text })),
  ),
  ...sample(plansIn("terraform-aws")).map((name) => ({
    name,
    text: readPlan(name),
  })),
  ...sample(readdirSync("tests/corpus/cdk-diff")).map((name) => ({
    name,
    text: file(`tests/corpus/cdk-diff/${name}`),
  })),
].map(({ name, text }): [string, () => Plan] => [name, () => reviewed(text)]);

const warns = (plan: Plan) => toAlerts(plan).some(({ level }) => level !== "note");

/** Case, wrapping and backticks are not content. */
const bare = (text: string) => text.replace(/[\s`]/g, "").toLowerCase();

const TITLE_LEVELS = { "\x1b[1;31m": "danger", "\x1b[1;33m": "warning" };

/** The dangers and warnings that follow the headline, and the diagnostics, read from the colored text. */
function printedAlerts(colored: string) {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: an ANSI style starts with an escape character.
  const unstyled = (text: string) => text.replace(/\x1b\[[\d;]*m/g, "");
  const found: { level: string; content: string }[] = [];

  for (const paragraph of colored.split("\n\n").slice(1)) {
    const [, level] = Object.entries(TITLE_LEVELS).find(([style]) => paragraph.startsWith(style)) ?? [];
    if (level === undefined || !/^(?!Gate )\w.*\.(?:\n|$)/.test(unstyled(paragraph))) break;
    found.push({ level, content: bare(unstyled(paragraph)) });
  }
  for (const [, severity = "", message = ""] of unstyled(colored).matchAll(
    /^(error|warning|note): .+?: (.*)/gm,
  ))
    found.push({ level: severity === "error" ? "danger" : severity, content: bare(message) });
  return found;
}

describe.each([...Object.entries(WARNED), ...OTHERS])("%s", (_, makePlan) => {
  const plan = makePlan();
  const outcome = gate(plan, { failOn: ["stateful"] });
  const alerts = toAlerts(plan);
  const report = toText(plan, { gate: outcome, color: true });

  test("has each printed alert with its level, and adds a warning only if the gate does not pass", () => {
    const given = alerts.map(({ level, text, details }) => ({
      level,
      content: bare(text + details.join("")),
    }));
    const printed = printedAlerts(report);
    type Statement = (typeof printed)[number];
    const isSame = (a: Statement, b: Statement) => a.level === b.level && a.content.includes(b.content);

    expect(printed.filter((each) => !given.some((alert) => isSame(alert, each)))).toEqual([]);

    const added = given.filter(
      (alert) => alert.level !== "note" && !printed.some((each) => isSame(alert, each)),
    );
    // A saved report does not record whether there were rules, so their absence gets no alert.
    const hasObjection = outcome.reasons.some(({ code }) => code !== "unknown-cost");
    if (!hasObjection) expect(added).toEqual([]);
    else expect(warns(plan)).toBe(true);
  });

  test("is plain text that names no gate, most severe first", () => {
    const levels = alerts.map(({ level }) => level);
    expect(levels.join(" ")).toMatch(/^(?:danger ?)*(?:warning ?)*(?:note ?)*$/);

    const lines = alerts.flatMap(({ text, details }) => [text, ...details]);
    expect(lines.filter((line) => !/^\P{C}+$/u.test(line) || /fail-?on|"stateful"/i.test(line))).toEqual([]);
  });

  test("is the same for the saved report", () => {
    expect(toAlerts(JSON.parse(JSON.stringify(plan)))).toEqual(alerts);
  });
});

test.each(Object.entries(WARNED))("the wording for %s", (_, makePlan) => {
  const plan = makePlan();
  expect(warns(plan)).toBe(true);
  expect(toAlerts(plan)).toMatchSnapshot();
});

test("every resource that an alert concerns is named once, after the printed details", () => {
  const databases = [..."abcde"].map((name) =>
    replaced(`aws_dynamodb_table.${name}`, "hash_key", '"a"', '"b"'),
  );
  const exposed = [..."abcde"].map((name) =>
    updated(`aws_db_instance.${name}`, '{"publicly_accessible": false}', '{"publicly_accessible": true}'),
  );
  const alerts = toAlerts(reviewed(planOf([...databases, ...exposed])));

  const named = alerts.map(({ text, details }) => [text, ...details].join().match(/aws_\w+\.\w/g));
  expect(named).toEqual([databases, exposed].map((changes) => changes.map(({ address }) => address)));
  expect(alerts).toMatchSnapshot();
});

test("a harmless update has no alert", () => {
  expect(toAlerts(reviewed(planFormats("update")["Terraform JSON"]))).toEqual([]);
});

test("no alert has a secret", () => {
  expect(JSON.stringify(toAlerts(reviewed(WITH_SECRET)))).not.toContain(SECRET);
});

test("a comparison is refused", () => {
  for (const comparison of [compare({ a: 1 }, { a: 2 }), compare("{", "{}").toJSON()])
    expect(() => toAlerts(comparison as never)).toThrow(TypeError);
});

test("a plan is called stateless only if the stateful gate passes", () => {
  const isCalledStateless = (input: string) => toText(reviewed(input)).includes("No known stateful");
  expect(isCalledStateless(planOf([replaced("aws_vpc.main", "cidr_block", '"a"', '"b"')]))).toBe(true);
  expect(isCalledStateless(RETAINED_CLAIMS)).toBe(false);
});

test("the note on avoidable changes names the source of a type mismatch", () => {
  const plan = reviewed(file("tests/cli/cases/causes/retyped-sources/var-type-several.json"));
  expect(toAlerts(plan)[0]).toMatchObject({
    text: "3 destructive changes look avoidable.",
    details: expect.arrayContaining([
      "A value from var.db_port arrives as a number, but the state has a string.",
    ]),
  });
});
