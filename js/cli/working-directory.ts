// Finds the directory in which a saved plan was made. `show -json` loads the providers and the encryption settings from there.

import { type Dirent, existsSync, readdirSync, statSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { stackNames } from "../model/stack-names.js";

const CONFIGURATION = /\.(?:tf|tofu)(?:\.json)?$/;
const SKIPPED_DIRECTORY = /^(?:\.(?!terragrunt-).*|node_modules)$/;
/** Terragrunt copies a unit's source below two levels of hashes. */
const TERRAGRUNT_CACHE = /(?:^|\/)\.terragrunt-cache\/.*/;
/** Bounds the search if the current directory is not a project. */
const MAX_DIRECTORIES = 20_000;
const STICKY_BIT = 0o1000;

/** Yields candidates relative to the current directory, the most likely first. */
export function* workingDirectories(file: string, { TF_DATA_DIR }: NodeJS.ProcessEnv): Generator<string> {
  // Recognize an initialized directory by its data directory. If TF_DATA_DIR is absolute, that is the same
  // for every configuration, so look for the lock file instead.
  const marker = isAbsolute(TF_DATA_DIR ?? "") ? ".terraform.lock.hcl" : TF_DATA_DIR || ".terraform";
  const isInitialized = (directory: string) => existsSync(join(directory, marker));
  const parents = file === "-" ? [] : ancestors(resolve(dirname(file)));
  const nearest = parents.find(isInitialized) ?? parents.find(hasConfiguration);
  const nearby = new Set([relative(".", nearest ?? ".") || ".", "."]);
  yield* nearby;
  const others = [...subdirectories()].filter((each) => !nearby.has(each) && isInitialized(each));
  // Try another directory only if it is the sole candidate, or its path ends like the plan's. An unrelated
  // one may have other provider versions, which mark other values as sensitive.
  yield* nearest === undefined && others.length === 1 ? others : namesakes(file, others);
}

/** Lists a directory and its parents up to the repository's root. Shared ones, such as /tmp, could hold anyone's providers. */
function ancestors(directory: string): string[] {
  const parent = dirname(directory);
  const isLast = parent === directory || existsSync(join(directory, ".git")) || isShared(parent);
  return [directory, ...(isLast ? [] : ancestors(parent))];
}

const isShared = (directory: string): boolean =>
  ((statSync(directory, { throwIfNoEntry: false })?.mode ?? 0) & STICKY_BIT) !== 0;

const hasConfiguration = (directory: string): boolean =>
  entriesOf(directory).some(({ name }) => CONFIGURATION.test(name));

/** Searches breadth first, without following links. */
function subdirectories(): Set<string> {
  const found = new Set(["."]);
  for (const directory of found) {
    if (found.size > MAX_DIRECTORIES) break;
    for (const entry of entriesOf(directory))
      if (entry.isDirectory() && !SKIPPED_DIRECTORY.test(entry.name)) found.add(join(directory, entry.name));
  }
  return found;
}

function entriesOf(directory: string): Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch {
    return [];
  }
}

/** Selects the directories whose path ends most like the stack's name: `live/prod/db` for `out/prod/db/tfplan.tfplan`. */
function namesakes(file: string, directories: readonly string[]): string[] {
  const portable = (path: string) => resolve(path).replaceAll(sep, "/");
  const [stack = ""] = stackNames([portable(file)]);
  const names = [stack, portable(dirname(file))];
  const scores = directories.map((directory) =>
    Math.max(...names.map((name) => commonSuffix(name, portable(directory).replace(TERRAGRUNT_CACHE, "")))),
  );
  const best = Math.max(1, ...scores);
  return directories.filter((_, index) => scores[index] === best);
}

/** Counts the equal segments at the end of two paths. */
function commonSuffix(a: string, b: string): number {
  const [left, right] = [a.split("/").reverse(), b.split("/").reverse()];
  const count = left.findIndex((segment, index) => segment !== right[index]);
  return count < 0 ? left.length : count;
}
