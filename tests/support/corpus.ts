// Access to real plans: those committed in tests/corpus, and an optional external corpus of third-party plans.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

const COMMITTED = join(import.meta.dirname, "..", "corpus");
const EXTERNAL = join(import.meta.dirname, "..", "..", "..", "shared", "corpus");

const committedPath = (name: string): string => join(COMMITTED, `${name}.gz`);

export function isAvailable(name: string): boolean {
  return existsSync(committedPath(name)) || existsSync(EXTERNAL);
}

export function readPlan(name: string): Buffer {
  const path = existsSync(committedPath(name)) ? committedPath(name) : join(EXTERNAL, name);
  return path.endsWith(".gz") ? gunzipSync(readFileSync(path)) : readFileSync(path);
}

/** The JSON plans in a folder of either corpus, by their names for `readPlan`. */
export function plansIn(folder: string): string[] {
  const directories = [COMMITTED, EXTERNAL].map((corpus) => join(corpus, folder)).filter(existsSync);
  const files = directories.flatMap((directory) => readdirSync(directory));

  const names = files.map((file) => `${folder}/${file.replace(/\.gz$/, "")}`);
  return [...new Set(names)].filter((name) => name.endsWith(".json") && !name.endsWith("/expectations.json"));
}

/** The recorded Pulumi previews of the external corpus, if it is present. */
export function externalPreviews(): string[] {
  const directories = ["pulumi", "pulumi-text", "pulumi-text-only"].map((name) => join(EXTERNAL, name));
  return directories.filter(existsSync).flatMap((directory) =>
    readdirSync(directory)
      .filter((name) => /\.(diff\.txt|preview\.json|ndjson)$/.test(name))
      .map((name) => readFileSync(join(directory, name), "utf8")),
  );
}
