import { expect, test } from "vitest";
import type { Comparison, PlainComparison, PlainPlan, PlainReport, Plan, UnlistedKind } from "whyreplace";
import * as whyreplace from "whyreplace";

const SECRET = "hunter2hunter2x";
const BASE64 = Buffer.from(SECRET).toString("base64").replace(/=+$/, "");
const KINDS: UnlistedKind[] = ["unchanged", "unmanaged", "ignored"];

/** The output of a report's methods, for every finding and kind of key. */
const OF_PLAN: { [Name in keyof Omit<Plan, keyof PlainPlan>]: (plan: Plan) => unknown } = {
  detail: (plan) => findingsOf(plan).map(({ id }) => plan.detail(id)),
  keys: (plan) => sectionsOf(plan).flatMap(({ id }) => KINDS.map((kind) => plan.keys(id, kind))),
  dependents: (plan) => plan.resources.map(({ id }) => plan.dependents(id)),
  decide: (plan) => plan.decide().toJSON(),
  toJSON: (plan) => plan.toJSON(),
  dispose: () => null,
  [Symbol.dispose]: () => null,
};
const OF_PAIR: { [Name in keyof Omit<Comparison, keyof PlainComparison>]: (pair: Comparison) => unknown } = {
  // It returns New's own secrets by design. pair-fix.test.ts checks that it has none of Old's.
  correctedNew: (report: Comparison) => report.correctedNew() === null,
  changedProperties: (pair) => pair.changedProperties,
  detail: (pair) => findingsOf(pair).map(({ id }) => pair.detail(id)),
  keys: (pair) => KINDS.map((kind) => pair.keys(kind)),
  decide: (pair) => pair.decide().toJSON(),
  toJSON: (pair) => pair.toJSON(),
  dispose: () => null,
  [Symbol.dispose]: () => null,
};

const sectionsOf = ({ resources, drift, outputs }: PlainPlan) => [...resources, ...drift, ...outputs];
const findingsOf = (report: PlainReport) =>
  "resources" in report ? sectionsOf(report).flatMap(({ findings }) => findings) : report.findings;

/** Copies of the secret in each position that a report displays. */
const copies = (n: number) => ({
  partly: { [SECRET]: "same", n },
  changed: { [SECRET]: n, json: JSON.stringify({ a: { [SECRET]: [SECRET, n] } }) },
  address: { [`https://u:${SECRET.replace("h", "%68")}@host`]: n },
  encoded: { [BASE64]: n, text: `${n} ${BASE64}` },
});

const MARKED = { "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", value: SECRET };

const change = (address: string, before: object, after: object, marks = {}) => ({
  address,
  type: "t",
  change: { actions: ["update"], before, after, after_unknown: {}, ...marks },
});

const REPORTS: [string, () => Comparison | Plan][] = [
  [
    "a plan",
    () => {
      const marks = { before_sensitive: { a: true }, after_sensitive: { a: true } };
      const changes = [
        change("t.a", { a: SECRET }, { a: "x" }, marks),
        change(`t.b["${SECRET}"]`, copies(1), copies(2)),
      ];
      return whyreplace.review({ format_version: "1.2", resource_changes: changes });
    },
  ],
  [
    "two documents",
    () => whyreplace.compare({ marked: MARKED, ...copies(1) }, { marked: MARKED, ...copies(2) }),
  ],
];

test("a value that only a rule marks as secret stays out of generated tests, even if revealed", () => {
  const rules = { "*": { pin: "secret" } };
  const report = whyreplace.compare(
    { pin: "1234-old", n: "1" },
    { pin: "5678-new", n: 1 },
    { rules, reveal: ["*"] },
  );
  const accepted = whyreplace.toRules(report, report.findings);
  for (const written of [whyreplace.toPython, whyreplace.toTypeScript]) {
    expect(written(accepted, report)).toContain("n");
    expect(written(accepted, report)).not.toMatch(/1234-old|5678-new/);
  }
});

test.each(REPORTS)("no field or method of the report for %s shows a secret", (_, made) => {
  const report = made();
  const unlisted = Object.getOwnPropertyNames(report).filter((name) => !Object.keys(report).includes(name));
  const others = [...unlisted, ...Object.getOwnPropertyNames(Object.getPrototypeOf(report))];
  const given = Object.entries("resources" in report ? OF_PLAN : OF_PAIR);
  expect(others.sort()).toEqual(given.map(([name]) => name).sort());
  const said = {
    ...Object.fromEntries(given.map(([name, asked]) => [name, (asked as (of: object) => unknown)(report)])),
    ...report,
    markdown: whyreplace.toMarkdown(report),
    rules: whyreplace.toRules(report, findingsOf(report)),
    ...("resources" in report ? {} : { normalizer: whyreplace.toPython({}, report) }),
  };
  const texts = Object.entries(said).map(([name, value]) => [name, JSON.stringify(value) ?? ""]);
  const shows = (text = "") => [SECRET, BASE64, SECRET.slice(1)].some((canary) => text.includes(canary));
  expect(texts.filter(([, text]) => shows(text))).toEqual([]);
  expect(JSON.stringify(report)).toContain("(secret)");
  report.dispose();
});

test("changedProperties has a value whole or not at all", () => {
  const side = (value: string) => ({ secretName: value, script: `TOKEN=${SECRET}\nrun ${value}` });
  const pair = whyreplace.compare(side("a"), side("b"));
  expect(pair.changedProperties).toEqual([
    { property: "secretName", action: "update", oldValue: "a", newValue: "b" },
    { property: "script", action: "update", masked: true },
  ]);
});

test("reading a withheld value of changedProperties throws, and an absent side is undefined", () => {
  const rules = { "*": { api_key: "immutable" } };
  const old = { password: "otter", token: "heron" };
  const { changedProperties } = whyreplace.compare(old, { password: "badger", api_key: "stoat" }, { rules });
  const entry = (name: string) => changedProperties.find(({ property }) => property === name);

  expect(() => entry("password")?.oldValue).toThrow("reveal");
  expect(() => entry("password")?.newValue).toThrow("reveal");
  expect(() => entry("token")?.oldValue).toThrow("reveal");
  expect(entry("token")?.newValue).toBeUndefined();
  expect(() => entry("api_key")?.newValue).toThrow("reveal");
  expect(entry("api_key")?.oldValue).toBeUndefined();

  const listed = { property: "api_key", action: "replace", masked: true };
  expect({ ...entry("api_key") }).toStrictEqual(listed);
  expect(JSON.parse(JSON.stringify(changedProperties))).toContainEqual(listed);
});

test("the verdict of a replacement hides a key that repeats a guessed secret", () => {
  const side = (value: number) => ({ password: "Zq7hunterPassX", Zq7hunterPassX: value });
  const { verdict } = whyreplace.compare(side(1), side(2), { rules: { "*": { "*": "immutable" } } });
  expect(verdict.replaces).toEqual(["(secret)"]);
});
