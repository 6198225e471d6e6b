// Reads the manual, and runs its examples in a project that has the packed package.

import { spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import MarkdownIt from "markdown-it";
import { expect } from "vitest";
import { packed } from "./packed.js";

export const root = join(import.meta.dirname, "..", "..");
export const read = (file: string) => readFileSync(join(root, file), "utf8");

/** The code of each fenced block that has one of these languages, or of all blocks. */
export function blocksIn(page: string, ...languages: string[]): string[] {
  const fences = new MarkdownIt().parse(page, {}).filter(({ type }) => type === "fence");
  const wanted = fences.filter(({ info }) => languages.length === 0 || languages.includes(info));
  return wanted.map(({ content }) => content);
}

/** "Save this as `NAME`:" and the file's block. */
export const SAVED_FILE = /\bas\s`([\w-]+\.\w+)`:\n\n```\w+\n([\s\S]*?)^```$/gm;

/** Keeps the manual's approvals from expiring. */
const FIXED_CLOCK = `import { mock } from "node:test";
mock.timers.enable({ apis: ["Date"], now: Date.UTC(2027, 0, 1) });`;

const SHELL_COMMANDS = `node() { "$NODE" "$@"; }
whyreplace() { node --import ./clock.mjs node_modules/whyreplace/dist/package/cli.js "$@"; }`;

/** A project with the package, the examples and the files that the page says to save. */
export function projectFor(page: string): string {
  const { folder } = packed();
  cpSync(join(folder, "node_modules", "whyreplace", "examples"), join(folder, "examples"), {
    recursive: true,
  });
  writeFileSync(join(folder, "clock.mjs"), FIXED_CLOCK);
  for (const [, name = "", text = ""] of page.matchAll(SAVED_FILE)) writeFileSync(join(folder, name), text);
  return folder;
}

/** Returns the exit code, and both streams as a terminal shows them. */
export function run(command: string, cwd: string) {
  const script = `exec 2>&1\n${SHELL_COMMANDS}\n${command}`;
  const env = { NO_COLOR: "1", NODE: process.execPath };
  return spawnSync("bash", ["-c", script], { cwd, env, encoding: "utf8" });
}

export function outputOf(command: string, project: string): string {
  const { status, stdout } = run(command, project);
  expect(status, stdout).toBe(0);
  return stdout;
}

export function printedBy(code: string, project: string): string {
  writeFileSync(join(project, "program.mjs"), code);
  return outputOf("node program.mjs", project).trimEnd();
}

export const PAGES = readdirSync(join(root, "docs"))
  .filter((name) => name.endsWith(".md"))
  .map((name) => `docs/${name}`)
  .concat("README.md");
