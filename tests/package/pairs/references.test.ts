// A scalar against a list or an object is a real change, unless the values show that it may be another form.

import { describe, expect, test } from "vitest";
import { compare, toRules, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

const compared = (old: unknown, now: unknown, options = {}) =>
  compare({ target: old }, { target: now }, options);

test.each<[object, unknown, string[]]>([
  [{ id: "n-1", name: "net" }, "n-1", ["ref"]],
  [{ id: 41, units: 41 }, 41, ["ref"]],
  [{ id: 41 }, "41", ["ref", "integer"]],
  [{ rack_id: 41, units: 42 }, 41, ["ref(rack_id)"]],
  [{ sha: "c0ffee", type: "commit" }, "c0ffee", ["ref(sha)"]],
  [{ name: "a", id: "a" }, "a", ["ref"]],
  [{ "full name": "a/b" }, "a/b", ['ref("full name")']],
])("%j may be what %j refers to", (object, scalar, rule) => {
  for (const [old, now] of [
    [object, scalar],
    [scalar, object],
  ]) {
    const report = compared(old, now);
    expect(report.findings).toMatchObject([
      { cause: "reference", reallyChanges: "unknown", suggestion: { grade: "likely", rule } },
    ]);
    expect(report.conclusion.normalized.action).toBe("update");
    expect(
      compared(old, now, { rules: toRules(report, report.findings), rulesApplied: true }).verdict.action,
    ).toBe("no-op");
  }
});

test.each<[unknown, unknown]>([
  ["lan1,lan2", ["lan1", "lan2"]],
  [[443, 80], "80 443"],
  ["team=ops;tier=gold", { team: "ops", tier: "gold" }],
])("%j may be another form of %j", (old, now) => {
  const { findings, conclusion } = compared(old, now);
  expect(findings).toMatchObject([{ reallyChanges: "unknown", suggestion: null }]);
  expect(conclusion.normalized.action).toBe("update");
});

test.each<[unknown, unknown]>([
  [{ id: 41, units: 42 }, 42],
  [{ id: 41, units: 42 }, "42"],
  [{ id: 41, site_id: 42 }, 42],
  [{ id: 41, note: "" }, ""],
  [{ enabled: true }, true],
  ["lan1,lan2", ["lan1", "lan3"]],
  ["lan10,lan2", ["lan1", "lan2"]],
  ["lan1", []],
  ["lan1", [""]],
  ['["lan1", "lan2"]', ["lan1"]],
])("%j to %j is a real change", (old, now) => {
  expect(compared(old, now).findings).toMatchObject([{ reallyChanges: "yes" }]);
});

test.each<[unknown, unknown]>([
  [{ id: 41, name: "R41" }, 41],
  ["lan1,lan2", ["lan1", "lan2"]],
])("no fix copies the response's %j over %j", (old, now) => {
  expect(compared(old, now).conclusion.fix).toBeNull();
});

test("a secret object gets no rule that names its keys", () => {
  const { findings } = compared({ token: "t-1" }, "t-1", { rules: { "*": { target: "secret" } } });
  expect(findings).toMatchObject([{ suggestion: null }]);
});

test.each<[object, object[], string[] | undefined]>([
  [{ port: 80, tls: true }, [{ port: 81, tls: true }], ["one-or-many"]],
  [{ stage: { value: "won" } }, [{ name: "stage", value: "won" }], undefined],
  [{ name: { value: "a" } }, [{ name: "name", value: "a" }], undefined],
])("%j against %j gets the rule %j", (old, now, rule) => {
  expect(compared(old, now).findings[0]?.suggestion?.rule).toEqual(rule);
});

describe("an object in the place of its ID", () => {
  const old = { image: "u22", network: "main", subnets: ["a"] };
  const now = { image: "u22", network: { id: "main" }, subnets: [{ id: "a" }] };

  test("is told to pass the ID, and not to migrate or to write a literal", () => {
    const report = compare(
      old,
      { ...now, image: "u24" },
      { rules: { "*": { image: "immutable", network: "immutable" } } },
    );

    expect(report.conclusion.fix).toMatchObject({ unavoidable: [], remaining: ["subnets[0]"] });
    expect(report.conclusion.fix?.edits).toMatchObject([
      { path: "image", kind: "restore" },
      { path: "network", kind: "pass-id", when: "if-unintended" },
    ]);
    expect(toText(report)).toContain("In network, pass the object's ID");
    expect(toText(report)).not.toMatch(/migrate|Set network/);
  });

  test("is part of the fix under a rule, even if it forces nothing", () => {
    const report = compare(old, now, {
      rules: { "*": { network: ["immutable", "ref"], "subnets[*]": "ref" } },
    });

    expect(toText(report)).toContain("Your rules already normalize network and subnets");
    expect(JSON.parse(report.correctedNew() ?? "")).toEqual(old);
  });

  test.each<[unknown, object, string[], string, string | undefined]>([
    ["a", { name: "a", id: "a" }, [], "pass-id", undefined],
    ["arn:1", { id: "r-1", arn: "arn:1" }, [], "pass-id", "arn"],
    ["a", { region: "a", selfLink: "a" }, [], "pass-id", "selfLink"],
    ["a", { id: "b", login: "a" }, ["ref(login)"], "pass-id", "login"],
    [41, { rack_id: 41 }, [], "pass-id", "rack_id"],
    ["a", { id: "a", name: "a" }, ["ref(name)"], "pass-id", "name"],
    ["a", { id: "b", name: "a" }, ["ref"], "restore", undefined],
    ["41", { id: 41 }, ["ref", "integer"], "restore", undefined],
    [{ id: "a" }, { id: "a", size: 2 }, ["ref"], "restore", undefined],
    ["a", { id: "b", name: "a" }, ["secret"], "restore-secret", undefined],
  ])("from %j to %j under %j, the edit is %s, of the member %s", (before, after, rule, kind, member) => {
    const { fix } = compared(before, after, {
      rules: { "*": { target: ["immutable", ...rule] } },
    }).conclusion;
    expect(fix?.edits.map((edit) => [edit.kind, edit.member])).toEqual([[kind, member]]);
  });

  test.each(["region", "createdBy", "site_id"])("gets no edit if Old equals only its %s", (key) => {
    const { fix } = compared(
      "a",
      { id: "b", name: "c", [key]: "a" },
      { rules: { "*": { target: "immutable" } } },
    ).conclusion;
    expect(fix).toMatchObject({ edits: [], unavoidable: ["target"] });
  });

  test("is told to pass another member by its name, also in a security setting", () => {
    const [before, after] = [{ kms_key_id: "arn:1" }, { kms_key_id: { id: "k-1", arn: "arn:1" } }];
    const report = compare(before, after, { type: "aws_db_instance", facts });

    expect(report.conclusion.fix?.unavoidable).toEqual([]);
    expect(toText(report)).toContain("In kms_key_id, pass the object's arn");
  });

  test("is part of the fix even if it has no edit", () => {
    const report = compare(
      old,
      { ...now, subnets: [{ id: "a", arn: "{{resolve:ssm:arn}}" }] },
      { rules: { "*": { network: ["immutable", "ref"], "subnets[*]": "ref" } } },
    );

    expect(report.conclusion.fix?.remaining).toEqual(["subnets[0]"]);
    expect(toText(report)).toContain("Your rules already normalize network and subnets");
  });

  test("is kept if it holds a dynamic reference", () => {
    const report = compare(
      old,
      { ...old, network: { id: "main", arn: "{{resolve:ssm:arn}}" } },
      { rules: { "*": { network: "immutable" } } },
    );
    expect(report.correctedNew()).toBeNull();
  });
});

test.each<[unknown[], object[]]>([
  [
    ["sg-1", "sg-2"],
    [{ id: "sg-1", peer: "sg-2" }, { id: "sg-2" }],
  ],
  [
    ["a", "b"],
    [{ arn: "a", name: "a" }, { arn: "b" }],
  ],
  [
    [41, 42],
    [{ id: 41 }, { id: 42 }],
  ],
])("the list %j is paired with %j", (scalars, objects) => {
  const kinds = (old: unknown, now: unknown) => compared(old, now).rows.map(({ kind }) => kind);

  expect(kinds(scalars, objects)).toEqual(["update", "update"]);
  expect(kinds(objects, scalars)).toEqual(["update", "update"]);
  expect(kinds(scalars, [{ id: "other" }, ...objects])).toEqual(["add", "update", "update"]);
});
