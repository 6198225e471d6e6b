// A `secret` rule hides what its author meant, and changes no decision.

import { expect, test } from "vitest";
import { compare, review } from "whyreplace";

/** Each value is too short for its copies to be hidden, so only a path can hide it. */
const side = (mark: string) => ({
  name: `n0${mark}`,
  tags: { license: `t0${mark}`, name: `t1${mark}` },
  environment: [{ variables: { LICENSE: `e0${mark}`, MODE: `e1${mark}` } }],
  disks: [{ key: `d0${mark}` }, { key: `d1${mark}` }],
  boot: { image: `b0${mark}` },
  config: { "sasl.login": `c0${mark}`, "tls.mode": `c1${mark}` },
  settings: JSON.stringify({ users: [{ pin: `s0${mark}`, role: `s1${mark}` }] }),
});
const VALUES = ["n0", "t0", "t1", "e0", "e1", "d0", "d1", "b0", "c0", "c1", "s0", "s1"];

const plan = (members: object, rules: object) =>
  review(JSON.stringify({ format_version: "1.2", resource_changes: [], ...members }), {
    rules: JSON.stringify({ "*": rules }),
  });
const planned = (before: object, after: object, rules: object) =>
  plan(
    { resource_changes: [{ address: "a.b", type: "a", change: { actions: ["update"], before, after } }] },
    rules,
  );

function hiddenIn(report: object): string[] {
  const text = JSON.stringify(report);
  return VALUES.filter((value) => !text.includes(`${value}X`) && !text.includes(`${value}Y`));
}

test.each([
  ["environment.variables.LICENSE", ["e0"]],
  ["environment.*.LICENSE", ["e0"]],
  ["variables.*", ["e0", "e1"]],
  ['variables["LIC*"]', ["e0"]],
  ["license", ["t0"]],
  ["**.name", ["n0", "t1"]],
  ["environment.**.MODE", ["e1"]],
  ["tags.**", ["t0", "t1"]],
  ["$.tags.license", ["t0"]],
  ["$.name", ["n0"]],
  ["$..name", ["n0", "t1"]],
  ["$.environment..MODE", ["e1"]],
  ["name", ["n0"]],
  ["disks.key", ["d0", "d1"]],
  ["disks.0.key", ["d0"]],
  ["$.disks[1].key", ["d1"]],
  ["disks[2].key", []],
  ["boot[0].image", ["b0"]],
  ["config.sasl", ["c0"]],
  ["users.pin", ["s0"]],
  ["environment.LICENSE", []],
  ["licence", []],
])("%s hides %j", (path, hidden) => {
  const rules = { [path]: "secret" };
  const [old, now] = [side("X"), side("Y")];
  const pair = compare(old, now, { rules: { "*": rules } });

  expect(hiddenIn(pair)).toEqual(hidden);
  expect(hiddenIn(planned(old, now, rules))).toEqual(hidden);
  expect(pair.verdict).toEqual(compare(old, now, { rules: { "*": { other: "secret" } } }).verdict);
});

test("a selector still selects", () => {
  const env = (mark: string) => [
    { id: "A", text: `otter-${mark}` },
    { id: "B", text: `heron-${mark}` },
  ];
  const rules = { 'env[id="A"].text': "secret" };
  const text = JSON.stringify(planned({ pods: [{ env: env("1") }] }, { pods: [{ env: env("2") }] }, rules));

  expect(text).not.toContain("otter");
  expect(text).toContain("heron");
});

test("the copies of such a value are hidden", () => {
  const before = { environment: [{ license: "cedar-gate" }], note: "a" };
  const report = planned(before, { ...before, note: "use cedar-gate" }, { "environment.license": "secret" });
  expect(JSON.stringify(report)).not.toContain("cedar-gate");
});

test("a path may start with the name of an output", () => {
  const door = {
    actions: ["update"],
    before: { locks: [{ pin: "heron" }], side: "east" },
    after: { locks: [{ pin: "otter" }], side: "west" },
  };
  const text = JSON.stringify(plan({ output_changes: { door } }, { "door.locks.pin": "secret" }));

  expect(text).not.toMatch(/otter|heron/);
  expect(text).toContain("west");
});

test("only a rule that hides nothing is reported as unused", () => {
  const rules = { "*": { license: "secret", licence: "secret" } };
  expect(compare(side("X"), side("Y"), { rules }).diagnostics).toMatchObject([
    { code: "rule-unused", message: expect.stringContaining("licence") },
  ]);
});

test("the rule's other keywords keep the written path", () => {
  const report = compare(side("X"), side("Y"), { rules: { "*": { license: ["secret", "ignore"] } } });

  expect(hiddenIn(report)).toEqual(["t0"]);
  expect(report.counts.ignored).toBe(0);
});

test.each([150, 200, 998])("a rule that matches by its keys hides a value below %i levels", (levels) => {
  const deep = (value: string) => `{"a": ${'{"a":'.repeat(levels)}{"pin": "${value}"}${"}".repeat(levels)}}`;
  for (const old of [deep("s0X"), "{}"]) {
    const comparison = compare(old, deep("s0Y"), { rules: { "*": { pin: "secret" } } });
    expect(comparison.verdict.action).toBe("update");
    expect(JSON.stringify(comparison)).not.toMatch(/s0[XY]/);
  }
});

function inModules(name: string, rules: object) {
  const change = { actions: ["update"], before: side("X"), after: side("Y") };
  const resource_changes = [{ address: 'module.app["eu"].module.api.a.b[0]', type: "a", change }];
  return review(JSON.stringify({ format_version: "1.2", resource_changes }), {
    rules: JSON.stringify({ [name]: rules }),
  });
}

test.each([
  ["a.b", ["e0"], []],
  ["a.b[0]", ["e0"], []],
  ["module.api.a.b", ["e0"], []],
  ["a.b[1]", [], ["type-unused"]],
  ["module.app.a.b", [], ["type-unused"]],
  ["A.b", [], ["type-unused"]],
])("in two modules, a rule under %s hides %j", (name, hidden, codes) => {
  const report = inModules(name, { LICENSE: "secret" });
  expect([hiddenIn(report), report.diagnostics.map(({ code }) => code)]).toEqual([hidden, codes]);
});

test("no other keyword applies under an address without its modules", () => {
  const report = inModules("a.b", { name: ["secret", "ignore"] });

  expect(hiddenIn(report)).toEqual(["n0"]);
  expect(report.resources[0]?.counts.ignored).toBe(0);
  expect(report.diagnostics.map(({ code }) => code)).toEqual(["type-unused"]);
});
