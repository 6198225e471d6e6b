// Runs the command line on the inputs in cases/, and checks what its output must and must not contain. The expectations are model-labelled.
// The whole output of each case is a snapshot beside its input. Of the JSON outputs, one for each kind of report is, because a new field
// would change them all.

import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";
import { COLUMNS } from "#package/render/text/lines.js";
import { CASE_FOLDERS, CASES } from "../support/cli-cases.js";
import { type CliResult, runCliIn } from "../support/run-cli.js";

/** An entry of a cases.json. `matches` and `lacks` are patterns for standard output, and `errors` for standard error. */
interface CliCase {
  id: string;
  purpose: string;
  args: string[];
  keepsJson?: boolean;
  expect: { exit: [number]; matches?: string[]; lacks?: string[]; errors?: string[] };
}

/** Joins each line with the next if the first word of that one would not have fit. */
function unwrapped(text: string): string {
  return text.replace(/(?<=^(.+))\n *(?=(\S+))/gm, (lineBreak, line: string, word: string) =>
    line.length + 1 + word.length > COLUMNS ? " " : lineBreak,
  );
}

const hasSnapshot = ({ args, keepsJson = false }: CliCase) => keepsJson || !args.includes("--json");

const isFound = (pattern: string, ...texts: string[]) => texts.some((text) => RegExp(pattern).test(text));

/** An HTML report embeds the element, whose bundle and hash change with every edit of the page. */
const withoutBundle = (html: string) =>
  html
    .replace(/(?<=<script type="module">).*?(?=<\/script>)/s, "…")
    .replace(/(?<=script-src 'sha256-)[^']+/, "…");

/** An allow entry names its stack from the repository's root. A copy of the sources has no such root. */
const withoutCasePath = (text: string) =>
  text
    .replace(/"stack": "tests\/cli\/cases\/[\w-]+\/[\w-]+", /g, "")
    .replace(/tests\/cli\/cases\/[\w-]+\/[\w-]+\//g, "");

function transcript(args: string[], { status, stdout, stderr }: CliResult): string {
  const output = args.includes("--html") ? withoutBundle(stdout) : stdout;
  const errors = stderr && `[standard error]\n${stderr}`;
  return `$ whyreplace ${args.join(" ")}\n${withoutCasePath(output + errors)}[exit code ${status}]\n`;
}

test("forbidden text is found across a wrapped line, but not across two statements", () => {
  expect(unwrapped(`${"x".repeat(COLUMNS - 4)} no\n  change`)).toMatch(/no change/);
  expect(unwrapped("no\n  change")).not.toMatch(/no change/);
});

describe.each(CASE_FOLDERS)("%s", (name) => {
  const folder = join(CASES, name);
  const cases: CliCase[] = JSON.parse(readFileSync(join(folder, "cases.json"), "utf8"));

  test("each snapshot belongs to one case", () => {
    const ids = cases.map(({ id }) => id);
    const snapshots = readdirSync(folder).filter((file) => file.endsWith(".out"));
    expect(new Set(ids).size).toBe(ids.length);
    const expected = cases.filter(hasSnapshot).map(({ id }) => id);
    expect(snapshots.filter((file) => !expected.includes(basename(file, ".out")))).toEqual([]);
  });

  test("a case without a snapshot asserts its output", () => {
    expect(cases.filter((each) => !hasSnapshot(each) && !each.expect.matches?.length)).toEqual([]);
  });

  test.each(cases)("$id", async (each) => {
    const { id, purpose, args, expect: expected } = each;
    const { exit, matches = [], lacks = [], errors = [] } = expected;
    const result = runCliIn(folder, args);
    const { status, stdout, stderr } = result;
    const isWrapped = !args.some((flag) => ["--markdown", "--json", "--html"].includes(flag));

    expect([status], purpose).toEqual(exit);
    expect(
      {
        missing: matches.filter((pattern) => !isFound(pattern, stdout, stdout.replace(/\s+/g, " "))),
        forbidden: lacks.filter((pattern) => isFound(pattern, stdout, isWrapped ? unwrapped(stdout) : "")),
        missingErrors: errors.filter((pattern) => !isFound(pattern, stderr)),
      },
      purpose,
    ).toEqual({ missing: [], forbidden: [], missingErrors: [] });
    if (hasSnapshot(each))
      await expect(transcript(args, result)).toMatchFileSnapshot(join(folder, `${id}.out`));
  });
});
