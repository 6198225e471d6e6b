// Stored reports keep their meaning, and invalid ones are rejected with a position.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { PlainPlan, Resource } from "whyreplace";
import { migrateReport } from "#package/saved/migrate.js";
import { pathSteps } from "#package/saved/path-steps.js";
import { api, cli, fixture, parsed, RELEASES } from "./support.js";

const storedPlan = (release: string): PlainPlan => JSON.parse(fixture(`${release}/plan-report.json`));

describe.each(RELEASES)("release %s", (release) => {
  test.each(["pair", "plan"])(
    "migrating a %s report is idempotent and leaves the input unchanged",
    (kind) => {
      const text = fixture(`${release}/${kind}-report.json`);
      const stored: unknown = JSON.parse(text);
      const migrated = migrateReport(stored);
      expect(migrateReport(migrated)).toEqual(migrated);
      expect(stored).toEqual(JSON.parse(text));
    },
  );

  test("a plan keeps its action, cause, cascade and data loss", () => {
    const { resources } = migrateReport(storedPlan(release)) as PlainPlan;
    expect(resources[0]).toMatchObject({
      happens: { action: "replace", order: "delete-first", certainty: "definite" },
      because: [{ path: "port" }],
      // The first release stored no assessment.
      ...(release === "0.1.0-first"
        ? { impact: { destruction: "now", dataLoss: "possible", unknownType: true } }
        : {
            impact: { destruction: "now", dataLoss: "yes" },
            atStake: { kind: "database", ending: "deleted" },
          }),
      affects: { total: 1, listed: [{ address: "aws_instance.web" }] },
    });
    expect(resources[1]?.because[0]?.of).toBe("aws_db_instance.main");
  });

  test("every function that takes a report accepts it", () => {
    const stored = storedPlan(release);
    const database = stored.resources[0] as Resource;
    const compared = api.comparePlans(stored, api.review(fixture("input/plan-fixed.json")));
    expect(compared.losses.map(({ fate }) => fate)).toEqual(["gone", "gone"]);
    expect(api.replacementOrder(database)).toBe("delete-first");
    for (const text of [api.toText(stored), api.toText(database), api.plansToMarkdown(compared)])
      expect(text).toContain(database.address);
  });

  test("its suggestions become rules", () => {
    const stored = storedPlan(release);
    const rules = api.toRules(stored, stored.resources[0]?.findings ?? []);
    expect(JSON.parse(rules)).toEqual({ aws_db_instance: { port: "integer" } });
  });

  test("a newer schema is rejected", () => {
    expect(() => api.toMarkdown({ ...storedPlan(release), schema: 3 })).toThrow(RangeError);
  });

  test("a malformed report names the field", () => {
    const stored = storedPlan(release);
    Object.assign(stored.resources[1] ?? {}, { findings: [null] });
    expect(() => api.toMarkdown(stored)).toThrow(
      expect.objectContaining({ path: "resources[1].findings[0]" }),
    );
  });
});

test("the fixes that a cause supersedes are no longer primary", () => {
  const stored: PlainPlan = parsed("0.4.0/modules-report.json");
  const live = api.review(fixture("0.4.0/modules-plan.json"));
  const primaryKinds = ({ resources }: PlainPlan) =>
    resources.map(({ fixes }) => fixes.filter(({ primary }) => primary).map(({ kind }) => kind));

  expect(primaryKinds(stored)).not.toEqual(primaryKinds(live));
  expect(primaryKinds(migrateReport(stored) as PlainPlan)).toEqual(primaryKinds(live));
});

test("a revision and an access change keep their wording", () => {
  expect(cli("../0.7.0/revision-report.json").stdout).toMatch(/1 new revision/);
  expect(cli("../0.7.0/access-report.json").stdout).toMatch(/Allow Courier\/Role/);
});

test("a new report names its release", () => {
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  const reports = [api.compare({}, {}), api.compare({ a: 1 }, {}), api.review(fixture("input/plan.json"))];
  expect(reports.map((report) => report.toJSON().version)).toEqual([version, version, version]);
});

test("path steps agree with the core", () => {
  const keys = ["plain", "", "a.b", "*", "x=y", "0", 'q"[\\]', "a,b", "é\n"];
  const document = (value: number): object => ({
    ...Object.fromEntries(keys.map((key) => [key, [{ [key]: value }]])),
    list: keys.map((name, port) => ({ name, port, value })),
  });
  const { findings } = api.compare(document(1), document(2), {
    rules: { "*": { list: "keyed(name, port)" } },
  });
  expect(findings).toHaveLength(keys.length * 2);
  expect(findings.map(({ path }) => pathSteps(path))).toEqual(findings.map(({ steps }) => steps));
});
