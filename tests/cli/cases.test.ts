// Runs the command of each archive in cases/, and checks what its output must and must not contain. The expectations are model-labelled.
// The archive also has the whole output, as a snapshot. Of the JSON outputs, only one for each kind of report is kept, because a new field
// would change them all.

import { mkdtempDisposableSync, readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { COLUMNS } from "#package/render/text/lines.js";
import { archiveWith, CASES, caseNames, readCase, unpackCase } from "../support/cli-cases.js";
import { runCliIn } from "../support/run-cli.js";

const NAMES = caseNames();

/** Joins each line with the next if the first word of that one would not have fit. */
function unwrapped(text: string): string {
  return text.replace(/(?<=^(.+))\n *(?=(\S+))/gm, (lineBreak, line: string, word: string) =>
    line.length + 1 + word.length > COLUMNS ? " " : lineBreak,
  );
}

const isFound = (pattern: string, ...texts: string[]) => texts.some((text) => RegExp(pattern).test(text));

/** An HTML report embeds the element, whose bundle and hash change with every edit of the page. */
const withoutBundle = (html: string) =>
  html
    .replace(/(?<=<script type="module">).*?(?=<\/script>)/s, "…")
    .replace(/(?<=script-src 'sha256-)[^']+/, "…");

test("forbidden text is found across a wrapped line, but not across two statements", () => {
  expect(unwrapped(`${"x".repeat(COLUMNS - 4)} no\n  change`)).toMatch(/no change/);
  expect(unwrapped("no\n  change")).not.toMatch(/no change/);
});

test("each plain file is the input of a case", () => {
  const used = new Set(
    NAMES.map(readCase).flatMap(({ path, args }) => [path, ...args.map((each) => join(dirname(path), each))]),
  );
  const isUsed = (path: string): boolean => path !== CASES && (used.has(path) || isUsed(dirname(path)));

  const files = readdirSync(CASES, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
  expect(files.map(({ parentPath, name }) => join(parentPath, name)).filter((path) => !isUsed(path))).toEqual(
    [],
  );
});

test.each(NAMES)("%s", async (name) => {
  const each = readCase(name);
  const { purpose, args, exit, matches, lacks, errors } = each;
  using directory = mkdtempDisposableSync(join(tmpdir(), "whyreplace-"));
  unpackCase(each, directory.path);

  const { status, stdout, stderr } = runCliIn(directory.path, args);
  const isWrapped = !args.some((flag) => ["--markdown", "--json", "--html"].includes(flag));
  expect(
    {
      status,
      missing: matches.filter((pattern) => !isFound(pattern, stdout, stdout.replace(/\s+/g, " "))),
      forbidden: lacks.filter((pattern) => isFound(pattern, stdout, isWrapped ? unwrapped(stdout) : "")),
      missingErrors: errors.filter((pattern) => !isFound(pattern, stderr)),
    },
    purpose,
  ).toEqual({ status: exit, missing: [], forbidden: [], missingErrors: [] });

  if (args.includes("--json") && !each.hasOutput) {
    expect(matches, "a case without a snapshot must assert its output").not.toEqual([]);
    return;
  }
  const output = args.includes("--html") ? withoutBundle(stdout) : stdout;
  await expect(archiveWith(each, output, stderr)).toMatchFileSnapshot(each.path);
});
