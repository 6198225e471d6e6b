// Runs the command line on small inputs, and checks what its output must and must not contain.

import { describe, expect, test } from "vitest";
import { readPlan } from "../support/corpus.js";
import { runCliWith } from "../support/run-cli.js";

interface CliCase {
  id: string;
  args: string[];
  files: Record<string, string>;
  expect: { exit: number[]; matches?: string[]; lacks?: string[] };
}

describe.each(["safety", "guards", "diffs", "risks", "effects"])("%s", (name) => {
  const cases: CliCase[] = JSON.parse(String(readPlan(`cli/${name}.json`)));

  test.each(cases)("$id", ({ args, files, expect: { exit, matches = [], lacks = [] } }) => {
    const { status, stdout } = runCliWith(files, args);
    const texts = [stdout, stdout.replace(/\s+/g, " ")];

    expect(exit).toContain(status);
    expect(matches.filter((pattern) => !texts.some((text) => RegExp(pattern).test(text)))).toEqual([]);
    expect(lacks.filter((pattern) => RegExp(pattern).test(stdout))).toEqual([]);
  });
});
