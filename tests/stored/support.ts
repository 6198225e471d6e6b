// Fixtures recorded with earlier releases, and the packed package to run them against. Never regenerate the fixtures.

import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { packed } from "../support/packed.js";
import { type CliResult, runCliIn } from "../support/run-cli.js";

export const FIXTURES = join(import.meta.dirname, "fixtures");
const archive = packed();

/** The two releases numbered 0.1.0, whose fixtures have the same layout. */
export const RELEASES = ["0.1.0-first", "0.1.0-second"] as const;
export const api = await archive.load();
export const require = createRequire(join(archive.folder, "program.js"));
export const fixture = (name: string): string => readFileSync(join(FIXTURES, name), "utf8");
export const parsed = (name: string) => JSON.parse(fixture(name));

const FILES = readdirSync(FIXTURES, { recursive: true, encoding: "utf8" }).map((file) =>
  file.replaceAll("\\", "/"),
);

export const fixturesNamed = (pattern: RegExp): string[] => FILES.filter((file) => pattern.test(file)).sort();

export const REPORTS = fixturesNamed(/-report\.json$/);
export const LINKS = fixturesNamed(/links\.json$/).flatMap((file) =>
  Object.entries<string>(parsed(file)).map(([name, fragment]) => [`${file} ${name}`, fragment] as const),
);

/** Runs the command line in fixtures/input. */
export const cli = (args: string, input: string | Uint8Array = ""): CliResult =>
  runCliIn(join(FIXTURES, "input"), args.split(" "), { input });

export const missingNames = (saved: readonly string[], current: readonly string[]): string[] =>
  saved.filter((name) => !current.includes(name));
