// @ts-check
// Reads code from the manual, so that the checks run what a reader copies.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../process.mjs";

/**
 * Returns the first fenced block of a Markdown file that contains `text`.
 * @type {(file: string, text: string) => string}
 */
export function sample(file, text) {
  const blocks = readFileSync(join(root, file), "utf8").matchAll(/^```\w+\n([\s\S]*?)^```/gm);
  const found = [...blocks].map(([, code = ""]) => code).find((code) => code.includes(text));
  if (found === undefined) throw new Error(`${file} has no sample with "${text}".`);
  return found;
}

/**
 * Replaces the rules of a sample, from the one for `name` to the end of their object.
 * @type {(source: string, rules: object) => string}
 */
export function withRules(source, rules) {
  const own = /^ +name: .*"immutable".*\n(?: +\w+: .*,\n)*/m;
  if (!own.test(source)) throw new Error("The sample has no rule for `name`.");
  return source.replace(own, `${JSON.stringify(rules).slice(1, -1)}\n`);
}
