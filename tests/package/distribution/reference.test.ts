// The API and CLI references cover the published package.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, inject, test } from "vitest";
import * as whyreplace from "whyreplace";
import * as diffEntry from "whyreplace/diff";

const directory = join(inject("package"), "dist", "package");

/** Requires each name in the first column of a table on the page. */
function expectDocumented(page: string, names: string[]): void {
  const text = readFileSync(join(import.meta.dirname, "..", "..", "..", "docs", page), "utf8");
  const cells = text.match(/^\|[^|]+/gm) ?? [];
  const documented = new Set(cells.join("").match(/(?<=`)[\w-]+/g));
  expect(names).not.toEqual([]);
  expect(names.filter((name) => !documented.has(name))).toEqual([]);
}

/** Lists the members of a published interface or object type. */
function membersOf(name: string, file: string): string[] {
  const source = readFileSync(join(directory, "types-commonjs", file), "utf8");
  const body = new RegExp(`^(?:export )?(?:interface|type) ${name}[ <].*?^}`, "ms").exec(source)?.[0] ?? "";
  return body.match(/(?<=^ {4}(?:readonly )?)\w+(?=\??:)/gm) ?? [];
}

test("every runtime export is documented", () => {
  expectDocumented("api.md", Object.keys({ ...whyreplace, ...diffEntry }));
});

test.each([
  ["Options", "model/options.d.ts"],
  ["TemplateOptions", "api/cloudformation.d.ts"],
  ["TextOptions", "render/text/report.d.ts"],
  ["MarkdownOptions", "render/markdown/report.d.ts"],
  ["SharedOptions", "share/links.d.ts"],
])("every member of %s is documented", (name, file) => {
  expectDocumented("api.md", membersOf(name, file));
});

test.each([
  ["CommonOptions", "diff/types.d.ts"],
  ["WithLive", "diff/types.d.ts"],
  ["Diff", "generated/types.d.ts"],
  ["TypeMismatch", "generated/types.d.ts"],
])("every member of %s is in the reference of diff", (name, file) => {
  expectDocumented("diff.md", membersOf(name, file));
});

test("every flag is documented", () => {
  const help = execFileSync(process.execPath, [join(directory, "cli.js"), "--help"], { encoding: "utf8" });
  expectDocumented("command-line.md", help.match(/(?<=^ {2})--\S+/gm) ?? []);
});
