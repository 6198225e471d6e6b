// The pipelines of docs/pipeline.md, command by command. What needs a network is stood in for, and notes what it was asked.

import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { describe, expect, test } from "vitest";
import { packed } from "../support/packed.js";
import { planOf, replaced } from "../support/plans.js";

const { folder } = packed();
const tools = join(folder, "tools");
const documentation = readFileSync(join(import.meta.dirname, "..", "..", "docs", "pipeline.md"), "utf8");

const PLAN = planOf([replaced("aws_db_instance.main", "engine", '"mysql"', '"postgres"')]);
const APPROVED = [
  { address: "aws_db_instance.main", action: "replace", reason: "moves to new disks", until: "2999-01-31" },
];
const TOOLS = {
  whyreplace: `exec "${process.execPath}" "${join(folder, "node_modules/whyreplace/dist/package/cli.js")}" "$@"`,
  terraform: '[ "$1" = show ] && cat given.json; exit 0',
  npm: "exit 0",
  gh: 'echo "gh $@" >> asked.txt',
  curl: 'echo "curl $@" >> asked.txt',
};

mkdirSync(tools);
for (const [name, text] of Object.entries(TOOLS)) {
  writeFileSync(join(tools, name), `#!/bin/sh\n${text}\n`);
  chmodSync(join(tools, name), 0o755);
}

/** The commands of a recipe, in order. */
function commandsOf(title: string): string[] {
  const [, recipe = ""] = documentation.split(`## ${title}\n`);
  const [, yaml = ""] = recipe.split("```");
  const lines = title === "GitHub" ? /^ {6}- run: (.+)$/gm : /^ {4}- (?!if: )(.+)$/gm;
  return [...yaml.matchAll(lines)].map(([, command = ""]) => command.replace(/^'(.*)'$/, "$1"));
}

function run(title: string, approved: unknown) {
  const place = join(folder, title);
  mkdirSync(place, { recursive: true });
  for (const name of ["given.json", "plan.json"]) writeFileSync(join(place, name), PLAN);
  writeFileSync(join(place, "approved.json"), JSON.stringify(approved));
  writeFileSync(join(place, "asked.txt"), "");
  const script = commandsOf(title).join("\n");
  const { PATH = "" } = process.env;
  const env = { PATH: tools + delimiter + PATH, REQUEST: "7", NOTES: "the notes" };
  const { status, stdout, stderr } = spawnSync("bash", ["-e", "-c", script], {
    cwd: place,
    env,
    encoding: "utf8",
  });
  const read = (name: string) => readFileSync(join(place, name), "utf8");
  return { status, said: stdout + stderr, comment: read("comment.md"), asked: read("asked.txt") };
}

describe.each([
  ["GitHub", "gh pr comment 7 --edit-last --create-if-none --body-file comment.md", "::error::"],
  ["GitLab", "--form body=<comment.md the notes", ""],
])("%s", (title, asked, mark) => {
  test("comments, and fails where data is lost", () => {
    const result = run(title, []);
    expect(result.comment).toContain("aws_db_instance.main");
    expect(result.asked).toContain(asked);
    expect(result.status).toBe(1);
    expect(result.said).toMatch(new RegExp(`^${mark}.*aws_db_instance\\.main`, "m"));
  });

  test("passes what was approved", () => expect(run(title, APPROVED).status).toBe(0));
});
