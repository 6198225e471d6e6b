// Access to real plans: those committed in tests/corpus, and an optional external corpus of third-party plans.

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { gunzipSync } from "node:zlib";

const COMMITTED = join(import.meta.dirname, "..", "corpus");

/** The JSON files beside the plans that are not plans. */
const EXPECTED_RESULTS = ["expectations.json", "truth.json"];

/** The folder of third-party data. Tests that read it are registered only if it is set. */
export const EXTERNAL_CORPUS = externalCorpus();

function externalCorpus(): string | undefined {
  const { WHYREPLACE_CORPUS } = process.env;
  if (!WHYREPLACE_CORPUS) return undefined;

  const folder = resolve(import.meta.dirname, "..", "..", WHYREPLACE_CORPUS);
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new Error(`WHYREPLACE_CORPUS: no such folder: ${folder}`);
  return folder;
}

export function externalPath(name: string): string {
  if (EXTERNAL_CORPUS === undefined)
    throw new Error(`${name} is not in tests/corpus, and WHYREPLACE_CORPUS is not set`);
  return join(EXTERNAL_CORPUS, name);
}

const committedPath = (name: string): string => join(COMMITTED, `${name}.gz`);

export const isCommitted = (name: string): boolean => existsSync(committedPath(name));

export function isAvailable(name: string): boolean {
  return isCommitted(name) || EXTERNAL_CORPUS !== undefined;
}

export function readPlan(name: string): Buffer {
  const path = existsSync(committedPath(name)) ? committedPath(name) : externalPath(name);
  return path.endsWith(".gz") ? gunzipSync(readFileSync(path)) : readFileSync(path);
}

/** The JSON plans in a folder of either corpus, by their names for `readPlan`. */
export function plansIn(folder: string): string[] {
  const filesIn = (corpus?: string): string[] =>
    corpus && existsSync(join(corpus, folder)) ? readdirSync(join(corpus, folder)) : [];

  // `readPlan` reads only the compressed files of the committed corpus.
  const files = [...filesIn(COMMITTED).filter((file) => file.endsWith(".gz")), ...filesIn(EXTERNAL_CORPUS)];

  const names = new Set(files.map((file) => file.replace(/\.gz$/, "")));
  const plans = [...names].filter((name) => name.endsWith(".json") && !EXPECTED_RESULTS.includes(name));
  return plans.map((name) => `${folder}/${name}`);
}

/** The recorded Pulumi previews of the external corpus, if there is one. */
export function externalPreviews(): string[] {
  if (EXTERNAL_CORPUS === undefined) return [];

  const directories = ["pulumi", "pulumi-text", "pulumi-text-only"].map(externalPath);
  return directories.filter(existsSync).flatMap((directory) =>
    readdirSync(directory)
      .filter((name) => /\.(diff\.txt|preview\.json|ndjson)$/.test(name))
      .map((name) => readFileSync(join(directory, name), "utf8")),
  );
}
