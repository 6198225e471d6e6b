// Reads and writes the cases in tests/cli/cases/. Each is one text archive:
//
//   # Its purpose.
//   $ whyreplace plan.json --only 'module.db[*]'
//   exit 0
//   lacks /Data loss/
//   -- plan.json --
//   {}
//   -- stdout --
//   No changes.
//
// An argument that names no file of the archive can name a plain file beside it.

import { cpSync, existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, sep } from "node:path";

export interface CliCase {
  path: string;
  /** The text before the first file. */
  header: string;
  purpose: string;
  args: string[];
  exit: number;
  /** Patterns for standard output. */
  matches: string[];
  lacks: string[];
  /** Patterns for standard error. */
  errors: string[];
  inputs: Record<string, string>;
  hasOutput: boolean;
}

export const CASES = join(import.meta.dirname, "..", "cli", "cases");

const EXTENSION = ".txtar";
const FILE_MARKER = /^-- (.+) --\n/m;
const HEADER = /^((?:# .*\n)+)\$ whyreplace(.*)\nexit (\d)\n((?:(?:matches|lacks|errors) \/.+\/\n)*)$/;

/** The names of all cases, or of those in one folder, as `subject/feature/id`. */
export const caseNames = (folder = "*/*"): string[] =>
  globSync(`${folder}/*${EXTENSION}`, { cwd: CASES })
    .map((file) => file.slice(0, -EXTENSION.length).replaceAll(sep, "/"))
    .sort();

export const readCase = (name: string): CliCase => readArchive(join(CASES, name + EXTENSION));

export function readArchive(path: string): CliCase {
  const [header = "", ...parts] = readFileSync(path, "utf8").split(FILE_MARKER);
  const [, comment = "", command, exit, expectations = ""] = HEADER.exec(header) ?? [];
  if (command === undefined)
    throw new Error(`${path}: expected a purpose, a command, an exit code and patterns, in this order`);

  const files: Record<string, string> = {};
  for (let index = 0; index < parts.length; index += 2) files[`${parts[index]}`] = `${parts[index + 1]}`;
  const { stdout, stderr: _, ...inputs } = files;

  const patterns = (keyword: string) => expectations.match(RegExp(`(?<=^${keyword} /).+(?=/$)`, "gm")) ?? [];
  return {
    path,
    header,
    purpose: comment.replace(/^# /gm, "").trim(),
    args: [...command.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word),
    exit: Number(exit),
    matches: patterns("matches"),
    lacks: patterns("lacks"),
    errors: patterns("errors"),
    inputs,
    hasOutput: stdout !== undefined,
  };
}

/** The text of the archive, with this output. */
export function archiveWith({ header, inputs }: CliCase, stdout: string, stderr: string): string {
  const files = Object.entries({ ...inputs, stdout, ...(stderr && { stderr }) });
  return header + files.map(([name, text]) => `-- ${name} --\n${text}`).join("");
}

/** Writes the inputs of a case into a directory, where its command can then run. */
export function unpackCase({ path, args, inputs }: CliCase, directory: string): void {
  for (const argument of args) {
    const plain = join(dirname(path), argument);
    if (existsSync(plain)) cpSync(plain, join(directory, argument), { recursive: true });
  }

  for (const [name, text] of Object.entries(inputs)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
}
