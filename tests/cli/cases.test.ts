// Runs the command line on small inputs, and checks what its output must and must not contain.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readPlan } from "../support/corpus.js";
import { type CliResult, runCliIn, runCliWith } from "../support/run-cli.js";

interface CliCase {
  id: string;
  args: string[];
  expect: { exit: number[]; matches?: string[]; lacks?: string[] };
}

function check({ status, stdout }: CliResult, { exit, matches = [], lacks = [] }: CliCase["expect"]) {
  const texts = [stdout, stdout.replace(/\s+/g, " ")];

  expect(exit).toContain(status);
  expect(matches.filter((pattern) => !texts.some((text) => RegExp(pattern).test(text)))).toEqual([]);
  expect(lacks.filter((pattern) => RegExp(pattern).test(stdout))).toEqual([]);
}

describe.each(["safety", "guards", "diffs", "risks", "effects"])("%s", (name) => {
  const cases: (CliCase & { files: Record<string, string> })[] = JSON.parse(
    String(readPlan(`cli/${name}.json`)),
  );

  test.each(cases)("$id", ({ args, files, expect }) => check(runCliWith(files, args), expect));
});

describe.each(["safeguards", "lists", "constructs", "complete", "keys"])("%s", (name) => {
  const folder = join(import.meta.dirname, "..", "corpus", "cli", name);
  const cases: CliCase[] = JSON.parse(readFileSync(join(folder, "cases.json"), "utf8"));

  test.each(cases)("$id", ({ args, expect }) => check(runCliIn(folder, args), expect));
});
