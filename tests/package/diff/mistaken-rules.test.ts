// A replacement never rests on a mistaken rule, and a real edit is not refused.

import { expect, test } from "vitest";
import { compare, secret } from "whyreplace";
import { type DiffOptions, diff, unknown } from "whyreplace/diff";
import { correctedRules, refusalOf, replacementUnder } from "../../support/mistaken-rules.js";
import { seeded } from "../../support/normalizers.js";
import { scaled } from "../../support/sampling.js";

type Paths = Record<string, string | string[]>;
type Row = [name: string, paths: Paths, old: object, now: object];

const I = "immutable";
const optionsFor = (paths: Paths): DiffOptions => ({ rules: { "*": paths }, oldIs: "inputs" });

const ENV = { env: ["string", I] };
const PORTS = { ports: ["keyed(port)", I] };
const STATEMENTS = { list: ["keyed(sid)", I] };
const [tcp, udp, web] = [{ port: 53, via: "tcp" }, { port: 53, via: "udp" }, { port: 80 }];
const [named, read, write] = [{ sid: "a" }, { action: "read" }, { action: "write" }];

/** Each has the rule that the refusal names, and the action once its remedy is followed. */
const MISTAKES: [...Row, rule: string, action: string][] = [
  ["a keyword on an object", ENV, { env: { A: "1" } }, { env: { A: 1 } }, "env", "no-op"],
  ["a keyword on a list", { ids: ["integer", I] }, { ids: ["1"] }, { ids: [1] }, "ids", "no-op"],
  ["a keyword two levels up", ENV, { env: [{ A: "1" }] }, { env: [{ A: 1 }] }, "env", "no-op"],
  ["a keyword at two levels", ENV, { env: ["1", ["2"]] }, { env: [1, [2]] }, "env", "no-op"],
  ["a keyword on a secret", ENV, { env: secret({ A: "1" }) }, { env: secret({ A: 1 }) }, "env", "no-op"],
  ["a wildcard's conversion", { "*": ["string", I] }, { env: ["1"] }, { env: [1] }, "*", "no-op"],
  ["two keywords", { env: ["trim", "case-insensitive", I] }, { env: [" a"] }, { env: ["A"] }, "env", "no-op"],
  [
    "a keyword beside one for keys",
    { env: ["keys-case-insensitive", "string", I] },
    { env: { a: "1" } },
    { env: { A: 1 } },
    "env",
    "no-op",
  ],
  ["a misfit beside an update", ENV, { env: ["1"], a: 1 }, { env: [1], a: 2 }, "env", "update"],
  ["a repeated key", PORTS, { ports: [tcp, udp, web] }, { ports: [web, tcp, udp] }, "ports", "no-op"],
  [
    "absent keys",
    STATEMENTS,
    { list: [named, read, write] },
    { list: [named, write, read] },
    "list",
    "no-op",
  ],
  [
    "a repeated key in a string",
    { ports: ["json", "keyed(port)", I] },
    { ports: JSON.stringify([tcp, udp]) },
    { ports: JSON.stringify([udp, tcp]) },
    "ports",
    "no-op",
  ],
  ["a misspelled keyword's path", { "*": I, szie: "integer" }, { size: "3" }, { size: 3 }, "szie", "no-op"],
  ["a misspelled cost's path", { "*": I, tgas: "mutable" }, { tags: 1 }, { tags: 2 }, "tgas", "update"],
  [
    "a missing [*] before a wildcard",
    { a: I, "a.env.*": "string" },
    { a: [{ env: { A: "1" } }] },
    { a: [{ env: { A: 1 } }] },
    "a.env.*",
    "no-op",
  ],
  [
    "a missing [*] before another",
    { a: I, "a.ids[*]": "integer" },
    { a: [{ ids: ["1"] }] },
    { a: [{ ids: [1] }] },
    "a.ids[*]",
    "no-op",
  ],
  ["another case", { "*": I, eTag: "ignore" }, { etag: 1 }, { etag: 2 }, "eTag", "no-op"],
  [
    "a missing [*]",
    { a: I, "a.from": "integer" },
    { a: [{ from: "1" }] },
    { a: [{ from: 1 }] },
    "a.from",
    "no-op",
  ],
  [
    "missing quotes",
    { a: I, "a.b.c": "mutable" },
    { a: { "b.c": 1 } },
    { a: { "b.c": 2 } },
    "a.b.c",
    "update",
  ],
  [
    "a typo beside a harmless misfit",
    { "*": ["string", I], tgas: "mutable" },
    { tags: ["a"] },
    { tags: ["b"] },
    "tgas",
    "update",
  ],
];

test.each(MISTAKES)("%s is refused, and its remedy works", (_, paths, old, now, rule, action) => {
  const options = optionsFor(paths);
  expect(refusalOf(old, now, options)).toContain(`rules["*"]["${rule}"]: `);
  expect(diff(old, now, { ...options, rules: correctedRules(old, now, options) }).action).toBe(action);
});

test.each([
  ["certainty", { ...ENV, zone: I }, unknown(), { isCertain: false, deleteBeforeReplace: false }],
  ["order", { env: ["string", I, "unique"], zone: I }, "b", { isCertain: true, deleteBeforeReplace: false }],
])("a mistake that decides a replacement's %s is refused", (_, paths, zone, expected) => {
  const old = { env: { A: "1" }, zone: "a" };
  const now = { env: { A: 1 }, zone };
  const options = optionsFor(paths);
  const corrected = { ...options, rules: correctedRules(old, now, options) };

  expect(() => diff(old, now, options)).toThrow(TypeError);
  expect(replacementUnder(old, now, corrected)).toEqual(expected);
});

test("the remedy names each depth, because a deeper edit may be real", () => {
  const options = optionsFor({ ...ENV, "env.A": "unique" });
  const old = { env: { A: "1", B: [1] } };
  const now = { env: { A: 1, B: [2] } };
  const corrected = { ...options, rules: correctedRules(old, now, options) };

  expect(() => diff(old, now, options)).toThrow(TypeError);
  expect(diff(old, now, corrected)).toMatchObject({ action: "replace", deleteBeforeReplace: false });
});

const sized = (name: string, size: number) => ({ name, size });

const REAL_EDITS: Row[] = [
  ["an edited member", ENV, { env: { A: "1", B: "x" } }, { env: { A: 1, B: "y" } }],
  ["an added member", ENV, { env: { A: "1" } }, { env: { A: "1", B: "2" } }],
  ["an unknown member", ENV, { env: { A: "1" } }, { env: { A: unknown() } }],
  ["another key beside a mismatch", { ...ENV, zone: I }, { env: ["1"], zone: 1 }, { env: [1], zone: 2 }],
  ["a member with its own keyword", { ...ENV, "env.*": "trim" }, { env: ["1"] }, { env: [1] }],
  ["a nested case under a wildcard", { "*": ["case-insensitive", I] }, { env: ["abc"] }, { env: ["ABC"] }],
  ["a nested space under [*]", { a: I, "a[*]": "trim" }, { a: [{ b: " x" }] }, { a: [{ b: "x" }] }],
  ["a keyword for the text of JSON", { a: ["trim", "json", I] }, { a: { b: " x" } }, { a: { b: "x" } }],
  ["JSON with a duplicate key", { a: ["json", I] }, { a: '{"b":1,"b":2}' }, { a: '{"b":1, "b":2}' }],
  ["an element added to repeated keys", PORTS, { ports: [tcp, udp] }, { ports: [udp, tcp, web] }],
  ["an edited element without its key", STATEMENTS, { list: [named, read] }, { list: [named, write] }],
  [
    "sound keys that swap their values beside an absent one",
    { disks: "keyed(name)", "disks[*].size": I },
    { disks: [sized("a", 1), sized("b", 2), { size: 3 }] },
    { disks: [sized("b", 1), sized("a", 2), { size: 3 }] },
  ],
  ["an edit under a misspelled keyword", { "*": I, szie: "integer" }, { size: "3" }, { size: 4 }],
  ["a similar key with its own cost", { "*": I, form: I, from: "mutable" }, { form: 1 }, { form: 2 }],
  [
    "a similar key beside the rule's own",
    { "*": I, from: "mutable" },
    { form: 1, from: 1 },
    { form: 2, from: 1 },
  ],
  [
    "a type in a parsed string",
    { "*": ["string", I], "chart.values": "yaml" },
    { chart: { values: 'debug: "false"' } },
    { chart: { values: "debug: false" } },
  ],
  [
    "an ordered list under a wildcard",
    { "*": ["keyed(name)", I] },
    { command: ["a", "b"] },
    { command: ["b", "a"] },
  ],
  [
    "a similar key with its own keyword",
    { "*": I, httpPort: "mutable", httpsPort: "integer" },
    { httpsPort: 1 },
    { httpsPort: 2 },
  ],
  [
    "a dotted key with its own cost",
    { a: I, "a.log.*": "mutable", 'a["log.*"]': I },
    { a: { "log.dir": 1 } },
    { a: { "log.dir": 2 } },
  ],
  ["a singular", { "*": I, tags: "mutable", etag: "ignore" }, { tag: 1 }, { tag: 2 }],
  ["another word", { "*": I, state: "ignore" }, { stage: 1 }, { stage: 2 }],
  ["a removed list without elements", { "*": I, "zones[*]": "mutable" }, { zones: [] }, {}],
];

test.each(REAL_EDITS)("%s still replaces", (_, paths, old, now) => {
  expect(diff(old, now, optionsFor(paths)).action).toBe("replace");
});

test.each<Row>([
  ["a keyword on an object", { env: "string" }, { env: ["1"] }, { env: [1] }],
  ["a repeated key", { ports: "keyed(port)" }, { ports: [tcp, udp] }, { ports: [udp, tcp] }],
  ["a misspelled path", { szie: "integer" }, { size: "3" }, { size: 3 }],
])("%s that forces nothing still updates", (_, paths, old, now) => {
  expect(diff(old, now, optionsFor(paths)).action).toBe("update");
});

test.each<Row>([
  ["a keyword on an object", ENV, { env: ["1"] }, { env: [1] }],
  ["a misspelled exception", { "*": I, szie: "integer" }, { size: "3" }, { size: 3 }],
])("compare does not warn of %s, because a warning can stop a gate", (_, paths, old, now) => {
  const { verdict, diagnostics } = compare(old, now, optionsFor(paths));
  expect(verdict.action).toBe("replace");
  expect(diagnostics.filter(({ severity }) => severity !== "note")).toEqual([]);
});

/** One property: its correct and its mistaken rules, its old value, and an equivalent and an edited one. */
const PROPERTIES = [
  {
    key: "env",
    right: { "env.*": "string" },
    wrong: { env: "string" },
    values: [
      { A: "1", B: "x" },
      { A: 1, B: "x" },
      { A: 1, B: "y" },
    ],
  },
  {
    key: "ports",
    right: { ports: "keyed(port, via)" },
    wrong: { ports: "keyed(port)" },
    values: [
      [tcp, udp, web],
      [web, udp, tcp],
      [udp, tcp],
    ],
  },
  {
    key: "partitions",
    right: { partitions: "integer" },
    wrong: { partitons: "integer" },
    values: ["3", 3, 4],
  },
  {
    key: "rules",
    right: { "rules[*].from": "integer" },
    wrong: { "rules.from": "integer" },
    values: [[{ from: "1" }], [{ from: 1 }], [{ from: 2 }]],
  },
  { key: "zone", right: {}, wrong: {}, values: ["a", unknown(), "b"] },
];

test("with planted mistakes, diff throws exactly if the correct rules give another replacement", () => {
  const outcomes = new Set<boolean>();
  for (let seed = 1; seed <= scaled(700); seed++) {
    const random = seeded(Math.imul(seed, 2_654_435_761));
    const old: Record<string, unknown> = {};
    const now: Record<string, unknown> = {};
    const right: Paths = { "*": random() < 0.3 ? [I, "unique"] : I };
    const written = { ...right };
    for (const property of PROPERTIES) {
      old[property.key] = property.values[0];
      now[property.key] = property.values[random() < 0.1 ? 2 : Number(random() < 0.4)];
      Object.assign(right, property.right);
      Object.assign(written, random() < 0.5 ? property.right : property.wrong);
    }

    const [asWritten, corrected] = [written, right].map((paths) =>
      replacementUnder(old, now, optionsFor(paths)),
    );
    const matters = JSON.stringify(asWritten) !== JSON.stringify(corrected);
    expect(refusalOf(old, now, optionsFor(written)) !== undefined, `seed ${seed}`).toBe(matters);
    expect(refusalOf(old, now, optionsFor(right)), `seed ${seed}`).toBeUndefined();
    outcomes.add(matters);
  }
  expect(outcomes).toEqual(new Set([true, false]));
});
