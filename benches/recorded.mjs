// @ts-check
// Recorded inputs for the benchmarks. They are third-party data, in the folder that WHYREPLACE_CORPUS names.

import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { gunzipSync } from "node:zlib";

const { WHYREPLACE_CORPUS = "" } = process.env;

export const HAS_RECORDINGS = WHYREPLACE_CORPUS !== "";

/** @typedef {{ kind: string, name: string }} ObjectName */
/** @typedef {{ old: string, new: string, objects: ObjectName[] }} ManifestPair */

/** @returns {string[][]} The JSON of each response and its request. */
export function apiPairs() {
  const folder = resolve(WHYREPLACE_CORPUS, "live-pairs");
  const files = readdirSync(folder).filter((name) => name.endsWith(".json"));

  /** @type {{ old: object, new: object }[]} */
  const pairs = files.flatMap((name) => JSON.parse(readFileSync(resolve(folder, name), "utf8")));
  return pairs.map((pair) => [JSON.stringify(pair.old), JSON.stringify(pair.new)]);
}

/**
 * Joins the recorded files of manifests, apart from those that would repeat an object.
 * @returns {{ old: string, now: string }}
 */
export function manifestFiles() {
  const file = resolve(WHYREPLACE_CORPUS, "manifest-streams", "streams.json.gz");
  /** @type {ManifestPair[]} */
  const recorded = JSON.parse(String(gunzipSync(readFileSync(file))));

  const names = new Set();
  const pairs = [];
  for (const pair of recorded) {
    const own = pair.objects.map(({ kind, name }) => `${kind} ${name}`);
    if (own.some((name) => names.has(name))) continue;
    for (const name of own) names.add(name);
    pairs.push(pair);
  }

  const old = pairs.map((pair) => pair.old).join("\n---\n");
  const now = pairs.map((pair) => pair.new).join("\n---\n");
  return { old, now };
}
