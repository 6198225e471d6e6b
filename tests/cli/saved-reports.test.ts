// The CLI displays the output of an earlier `--json` run, and never gates it.

import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { runCliIn, runCliWith } from "../support/run-cli.js";

const FIXTURES = "tests/stored/fixtures";
const RELEASED = readdirSync(FIXTURES, { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith("-report.json"))
  .map((name) => `${FIXTURES}/${name}`);

const run = (...args: string[]) => runCliIn(".", args);
const open = (input: string | Uint8Array, ...args: string[]) => runCliIn(".", args, { input });
const saved = run("examples/plan.json", "--json").stdout;
const sorted = JSON.stringify(
  Object.fromEntries(Object.entries(JSON.parse(saved)).sort(([a], [b]) => a.localeCompare(b))),
);

test.each(["plan.json", "cascade.json"])("the report of %s prints like the plan", (name) => {
  const report = run(`examples/${name}`, "--json").stdout;
  for (const flag of ["--verbose", "--markdown"])
    expect(open(report, flag)).toEqual(run(`examples/${name}`, flag));
  expect(JSON.parse(open(report, "--json").stdout)).toEqual(JSON.parse(report));
});

test.each(RELEASED)("opens %s", (file) => {
  for (const flag of ["--verbose", "--markdown", "--json", "--html"])
    expect(run(file, flag)).toMatchObject({ status: 0, stderr: "" });
});

test.each(
  Object.entries({
    "sorted keys": sorted,
    "a code fence": ["```json", saved, "```"].join("\n"),
    "messages before the report": `whyreplace: note: skipped 1 path.\n${saved}`,
    gzip: gzipSync(saved),
    "UTF-16": Buffer.from(`\uFEFF${saved}`, "utf16le"),
    "a large file": saved + " ".repeat(5_000_000),
  }),
)("reads %s", (_, report) => {
  expect(runCliWith({ report }, ["report"])).toEqual(open(saved));
});

test.each(["a", "a b", "--stacks a b"])("the gate refuses `%s`", (args) => {
  for (const a of [saved, sorted]) {
    const { status, stdout, stderr } = runCliWith({ a, b: a }, [...args.split(" "), "--fail-on=delete"]);
    expect(status).toBe(2);
    expect(stdout + stderr).toContain("saved report");
  }
});

test.each([
  [/is truncated at line \d+, column \d+/, saved.slice(0, 500)],
  [/Upgrade whyreplace/, saved.replace('"schema": 2', '"schema": 3')],
  [/resources\[0\]\.id must be/, saved.replace('"id": 0', '"id": "x"')],
  [/comparison of two plans/, run("examples/plan.json", "examples/new-plan.json", "--json").stdout],
])("reports %s", (error, text) => {
  expect(open(text)).toEqual({ status: 2, stdout: "", stderr: expect.stringMatching(error) });
});

function fieldsOf(value: unknown): [owner: object, key: string][] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, child]): [object, string][] => [
    [value, key],
    ...fieldsOf(child),
  ]);
}

test("a damaged report is displayed or refused, without a crash", () => {
  const texts = [saved, ...RELEASED.map((file) => readFileSync(file, "utf8"))].filter(
    ({ length }) => length < 200_000,
  );
  const values = [undefined, null, 0, 1, 999, -1, "", "other", "constructor", true, [], [null], [999], {}];
  let state = 1;
  const pick = <Item>(items: readonly Item[]): Item => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return items[(state >>> 8) % items.length] as Item;
  };
  const crashes: string[] = [];
  for (let round = 0; round < 300; round++) {
    const report = JSON.parse(pick(texts));
    const [owner, key] = pick(fieldsOf(report));
    const value = pick(values);
    Reflect.set(owner, key, value);
    const { stderr } = open(JSON.stringify(report), pick(["--verbose", "--markdown", "--json"]));
    if (/this is a bug|call stack/.test(stderr))
      crashes.push(`${round}: ${key} = ${JSON.stringify(value)}: ${stderr}`);
  }
  expect(crashes).toEqual([]);
});
