// Checks the refusals of mistaken rules against `compare`, which refuses nothing. crates/resource-diff/tests has
// the cases.

import { expect, test } from "vitest";
import { compare } from "whyreplace";
import { type DiffOptions, unknown } from "whyreplace/diff";
import { refusalOf, replacementUnder } from "../../support/mistaken-rules.js";
import { seeded } from "../../support/normalizers.js";
import { scaled } from "../../support/sampling.js";

type Paths = Record<string, string | string[]>;
type Row = [name: string, paths: Paths, old: object, now: object];

const I = "immutable";
const optionsFor = (paths: Paths): DiffOptions => ({ rules: { "*": paths }, oldIs: "inputs" });

const ENV = { env: ["string", I] };
const [tcp, udp, web] = [{ port: 53, via: "tcp" }, { port: 53, via: "udp" }, { port: 80 }];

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
