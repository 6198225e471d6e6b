// Runs the command line on the inputs in cases/, and checks what its output must and must not contain. The expectations are model-labelled.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { COLUMNS } from "#package/render/text/lines.js";
import { runCliIn } from "../support/run-cli.js";

/** An entry of a cases.json. `matches` and `lacks` are patterns for standard output, and `errors` for standard error. */
interface CliCase {
  id: string;
  purpose: string;
  args: string[];
  expect: { exit: number[]; matches?: string[]; lacks?: string[]; errors?: string[] };
}

const CASES = join(import.meta.dirname, "cases");

/** Joins each line with the next if the first word of that one would not have fit. */
function unwrapped(text: string): string {
  return text.replace(/(?<=^(.+))\n *(?=(\S+))/gm, (lineBreak, line: string, word: string) =>
    line.length + 1 + word.length > COLUMNS ? " " : lineBreak,
  );
}

const isFound = (pattern: string, ...texts: string[]) => texts.some((text) => RegExp(pattern).test(text));

test("forbidden text is found across a wrapped line, but not across two statements", () => {
  expect(unwrapped(`${"x".repeat(COLUMNS - 4)} no\n  change`)).toMatch(/no change/);
  expect(unwrapped("no\n  change")).not.toMatch(/no change/);
});

describe.each(readdirSync(CASES))("%s", (name) => {
  const folder = join(CASES, name);
  const cases: CliCase[] = JSON.parse(readFileSync(join(folder, "cases.json"), "utf8"));

  test.each(cases)("$id", ({ purpose, args, expect: { exit, matches = [], lacks = [], errors = [] } }) => {
    const { status, stdout, stderr } = runCliIn(folder, args);
    const isWrapped = !args.some((flag) => ["--markdown", "--json", "--html"].includes(flag));

    expect(exit, purpose).toContain(status);
    expect(
      {
        missing: matches.filter((pattern) => !isFound(pattern, stdout, stdout.replace(/\s+/g, " "))),
        forbidden: lacks.filter((pattern) => isFound(pattern, stdout, isWrapped ? unwrapped(stdout) : "")),
        missingErrors: errors.filter((pattern) => !isFound(pattern, stderr)),
      },
      purpose,
    ).toEqual({ missing: [], forbidden: [], missingErrors: [] });
  });
});
