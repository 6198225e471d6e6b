// Runs the command of a CLI case, and checks what its output must and must not contain. The archive also has the whole output, as a
// snapshot. Of the JSON outputs, only one for each kind of report is kept, because a new field would change them all.

import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import { COLUMNS } from "#package/render/text/lines.js";
import { archiveWith, readCase, unpackCase } from "./cli-cases.js";
import { runCliIn } from "./run-cli.js";

export const printsHtml = (name: string): boolean => readCase(name).args.includes("--html");

/** Joins each line with the next if the first word of that one would not have fit. */
export function unwrapped(text: string): string {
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

export async function checkCase(name: string): Promise<void> {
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
  const output = printsHtml(name) ? withoutBundle(stdout) : stdout;
  await expect(archiveWith(each, output, stderr)).toMatchFileSnapshot(each.path);
}
