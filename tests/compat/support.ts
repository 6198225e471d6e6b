// Fixtures recorded with earlier releases, and the packed package to run them against. Never regenerate the fixtures.

import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { packed } from "../support/packed.js";
import { type CliResult, runCliIn } from "../support/run-cli.js";

export const FIXTURES = join(import.meta.dirname, "fixtures");
const archive = packed();

/** The two releases numbered 0.1.0, whose fixtures have the same layout. */
export const RELEASES = ["0.1.0-first", "0.1.0-second"] as const;
export const api = await archive.load();
/** A user's project, with the package installed. */
export const PROJECT = archive.folder;
export const require = createRequire(join(PROJECT, "program.js"));
export const fixture = (name: string): string => readFileSync(join(FIXTURES, name), "utf8");
export const input = (name: string): string => fixture(`input/${name}`);

export const old = input("old.json");
export const now = input("new.json");
export const state = input("state.json");
export const rules = input("rules.json");
export const plan = input("plan.json");
export const topic = { type: "topic", rules };
export const TOPIC = "--type topic --rules rules.json";

/** Runs the command line in fixtures/input. */
export const cli = (args: string, input: string | Uint8Array = ""): CliResult =>
  runCliIn(join(FIXTURES, "input"), args.split(" "), { input });

/** Imports the packed `whyreplace/diff`. Vitest would resolve a direct import to the sources. */
export function loadDiff(): Promise<typeof import("whyreplace/diff")> {
  const entry = join(PROJECT, "node_modules", "diff-entry.mjs");
  writeFileSync(entry, 'export * from "whyreplace/diff";\n');
  return import(/* @vite-ignore */ pathToFileURL(entry).href);
}

/** The current names of each kind that a release's `surface.json` records. */
export const publicNames = (): [string, string[]][] =>
  Object.entries({
    exports: Object.keys(api),
    subpaths: Object.keys(require("whyreplace/package.json").exports),
    words: api.catalogue().map(({ name }) => name),
  });

export const missingNames = (saved: readonly string[], current: readonly string[]): string[] =>
  saved.filter((name) => !current.includes(name));

/** The paths in `saved` that `current` lacks. New fields and different values are compatible. */
export function missingFields(saved: unknown, current: unknown, path = ""): string[] {
  if (current === undefined) return [path];
  // 0.1.0-second withdrew some suggestions of 0.1.0-first; the field was always nullable.
  if (typeof saved !== "object" || saved === null || (current === null && path.endsWith(".proposal")))
    return [];
  // Advice and diagnostics may be corrected, so only the shape of their first entry counts.
  const isAdvice = /\.(fixes|snippets|diagnostics|notes)$/.test(path) && Array.isArray(current);
  return Object.entries(saved)
    .slice(0, isAdvice ? Math.min(1, current.length) : undefined)
    .flatMap(([key, value]) => missingFields(value, Object(current)[key], `${path}.${key}`));
}

/** Advice, evidence and assessments may be corrected, so they may also disappear. */
const JUDGMENTS = /\.(fixes|diagnostics|notes|evidence|suggestion|atStake|because)$/;

/** The paths in `saved` that `current` lacks, apart from those inside judgments. */
export function lostFields(saved: unknown, current: unknown, judgments = JUDGMENTS, path = ""): string[] {
  if (current === undefined) return [path];
  if (typeof saved !== "object" || saved === null) return [];
  if (judgments.test(path) && (current === null || Array.isArray(current))) return [];
  return Object.entries(saved).flatMap(([key, value]) =>
    lostFields(value, Object(current)[key], judgments, `${path}.${key}`),
  );
}
