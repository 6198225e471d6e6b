// A "Types only" link contains no value, in any field of the report.

import { describe, expect, test } from "vitest";
import type { Options, PlainComparison, PlainPlan, PlainReport } from "whyreplace";
import * as whyreplace from "whyreplace";
import PACKAGE from "../../../package.json" with { type: "json" };
import { typesOnly, withoutRanges } from "../../../www/src/share/redaction.js";
import { allCases, normalizerVectors, planCases } from "../../support/cases.js";

const plain = <Kind extends PlainReport>(report: Kind) => JSON.parse(JSON.stringify(report)) as Kind;
const compared = (old: string, now: string, options: Options): PlainComparison =>
  plain(whyreplace.compare(old, now, options));

/** Report fields with enum values. */
const CLOSED = new Set(
  "format action atLeast certainty kind side class cause order grade severity document embedded code masked".split(
    " ",
  ),
);
/** Plan fields that name resources and actions. */
const NAMES = new Set(
  "address previous_address type name urn key op mode actions action reason action_reason replaceReasons index references resource depends_on logicalResourceId LogicalResourceId resourceType ResourceType".split(
    " ",
  ),
);
const TYPES = "null boolean number string list map asset archive secret unknown output reference".split(" ");

/** The strings in a value, except in the given fields. */
function textsIn(value: unknown, skipped: ReadonlySet<string>): string[] {
  if (Array.isArray(value)) return value.flatMap((each) => textsIn(each, skipped));
  if (typeof value === "object" && value !== null) {
    const fields = Object.entries(value).filter(([name]) => !skipped.has(name));
    return fields.flatMap(([, each]) => textsIn(each, skipped));
  }
  return typeof value === "string" || typeof value === "number" ? [String(value)] : [];
}

function keysIn(value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [];
  const inner = Object.values(value).flatMap(keysIn);
  return Array.isArray(value) ? inner : [...Object.keys(value), ...inner];
}

function read(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? "null");
  } catch {
    return null;
  }
}

/** Document values longer than three characters that appear in a report's strings. Keys are exempt. */
function leaked(report: PlainReport, documents: readonly (string | undefined)[]): string[] {
  const all = documents.map(read);
  const keys = all.flatMap(keysIn).join("\n");
  const values = new Set(all.flatMap((each) => textsIn(each, NAMES)));
  // Numbers in a report are counts. Its version is the package's, and can contain a value such as "0.25".
  const counts = (value: unknown) => (typeof value === "number" ? undefined : value);
  const { version, ...fields } = report;
  expect(version).toBe(PACKAGE.version);
  const bare = JSON.parse(JSON.stringify(fields, (_, value: unknown) => counts(value))) as unknown;
  const texts = textsIn(bare, CLOSED).join("\n");
  const isOwn = (value: string) => value.length <= 3 || keys.includes(value) || TYPES.includes(value);
  return [...values].filter((value) => !isOwn(value) && texts.includes(value));
}

describe("no document value is included", () => {
  test("for any corpus case", { tags: "slow" }, () => {
    const cases = allCases().filter(({ fails }) => fails === undefined);
    const found = cases.flatMap(
      ({ name, old, now, plan, remote, rules, providerDiff, updateOutputs, options }) => {
        const given = Object.entries({ rules, providerDiff, updateOutputs, remote }).filter(
          ([, text]) => text !== undefined,
        );
        const all = { ...options, ...Object.fromEntries(given) } as Options;
        const report = plan === undefined ? compared(old, now, all) : plain(whyreplace.review(plan, all));
        return leaked(typesOnly(report), [old, now, plan, remote]).map((value) => `${name}: ${value}`);
      },
    );
    expect(found).toEqual([]);
    expect(cases.length).toBeGreaterThan(500);
  });

  test("through any normalizer", () => {
    const found = normalizerVectors().flatMap(({ id, rules, old, now }) =>
      leaked(typesOnly(compared(old, now, { rules })), [old, now]).map((value) => `${id}: ${value}`),
    );
    expect(found).toEqual([]);
  });

  test("for any plan", () => {
    const found = planCases().flatMap(({ name, plan, expectations }) =>
      expectations.flatMap(({ rules }) => {
        const report = plain(whyreplace.review(plan, rules === undefined ? {} : { rules }));
        return leaked(typesOnly(report), [plan]).map((value) => `${name}: ${value}`);
      }),
    );
    expect(found).toEqual([]);
  });

  test("and the check detects a leak", () => {
    const [old, now] = ['{"a": "value"}', '{"a": "other"}'];
    expect(leaked(compared(old, now, {}), [old, now])).toEqual(["value", "other"]);
  });
});

const OLD = `{"env": [{"name": "PORT", "value": "1", "zone": "eu-west-1"}, {"name": "HOME", "value": "/root"}],
  "size": 30, "a.b": "x1234", "mode": "USER"}`;
const NEW = `{"env": [{"name": "HOME", "value": "/home"}, {"name": "PORT", "value": 2, "zone": "EU-WEST-1"}],
  "a.b": "y5678", "mode": "DEDICATED"}`;
const RULES = {
  "*": {
    env: "keyed(name)",
    size: "default(30)",
    "env[*].zone": "case-insensitive",
    'env[name="PORT"].value': 'immutable("because of \\"(this)\\": x, y")',
    mode: 'alias("USER", "DEDICATED")',
  },
};

describe("the reduced report", () => {
  const bare = () => typesOnly(compared(OLD, NEW, { rules: RULES })) as PlainComparison;

  test("keeps paths, and gives equal values the same number", () => {
    expect(
      bare()
        .findings.map(({ path }) => path)
        .sort(),
    ).toEqual([
      '["a.b"]',
      "env",
      "env[name=…1].value",
      "env[name=…1].zone",
      "env[name=…2].value",
      "mode",
      "size",
    ]);
  });

  test("has the same steps as its paths", () => {
    const { steps } = bare().findings.find(({ path }) => path === "env[name=…1].zone") ?? {};
    expect(steps).toEqual(["env", { name: "…1" }, "zone"]);
  });

  test("keeps types, causes and rule keywords", () => {
    const findings = bare().findings;
    const told = findings.map(({ path, old, new: now, cause, settledBy }) =>
      [path, old?.type, now?.type, cause, settledBy?.text].join(" | "),
    );
    expect(told.sort()).toEqual([
      '["a.b"] | string | string | real | ',
      "env | list | list | keyed-order | keyed",
      "env[name=…1].value | string | number | real | ",
      "env[name=…1].zone | string | string | case | case-insensitive",
      "env[name=…2].value | string | string | real | ",
      "mode | string | string | identity | alias",
      "size | number |  | default | default",
    ]);
  });

  test("has the verdict and the counts", () => {
    const [whole, reduced] = [compared(OLD, NEW, { rules: RULES }), bare()];
    expect(reduced).toMatchObject({
      verdict: { action: "replace", replaces: ["env"] },
      counts: whole.counts,
    });
  });

  test("drops instance keys from addresses, consistently", () => {
    const plan = plain(whyreplace.review([{ address: "a", old: JSON.parse(OLD), new: JSON.parse(NEW) }]));
    const [resource] = plan.resources;
    if (resource === undefined) throw new Error("no resource");
    const report: PlainPlan = {
      ...plan,
      resources: [
        {
          ...resource,
          address: 'module.m["eu"].user.a["alice@example.com"]',
          previousAddress: "user.a[0]",
          deposed: "abcd1234",
          causedBy: { address: 'user.b["alice@example.com"]', property: 'tags["k"]' },
          affects: {
            total: 2,
            hasMore: false,
            listed: [
              {
                address: 'user.b["eu"]',
                action: "update",
                via: [{ from: 'user.b["alice@example.com"]', property: 'l[id="alice"]', kind: "property" }],
              },
            ],
          },
        },
      ],
    };
    expect((typesOnly(report) as PlainPlan).resources[0]).toMatchObject({
      address: "module.m[…1].user.a[…2]",
      previousAddress: "user.a[0]",
      deposed: "…",
      causedBy: { address: "user.b[…2]", property: 'tags["k"]' },
      affects: {
        total: 2,
        listed: [{ address: "user.b[…1]", via: [{ from: "user.b[…2]", property: "l[id=…3]" }] }],
      },
    });
  });
});

test("source positions, which reveal a value's length, are removed", () => {
  const report = compared('{"password": "correct horse"}', '{"password": "battery staple"}', {});
  expect(JSON.stringify(withoutRanges(report))).not.toMatch(/offset|horse|staple/);
});

test("spellings lose their source ranges", () => {
  const report = compared('{"a": 2.0}', '{"a": 2}', {});
  expect(withoutRanges(report)).toMatchObject({
    spellings: [{ old: { text: "2.0", range: null }, new: { text: "2", range: null } }],
  });
  expect(typesOnly(report)).not.toHaveProperty("spellings");
});

test("a link does not name the member to pass, which is part of a value", () => {
  const report = compared('{"role": "a"}', '{"role": {"canary_id": "a"}}', {
    rules: { "*": { role: "immutable" } },
  });

  expect(report.conclusion?.fix?.edits).toMatchObject([{ kind: "pass-id", member: "canary_id" }]);
  expect(JSON.stringify(typesOnly(report))).not.toContain("canary");
});
