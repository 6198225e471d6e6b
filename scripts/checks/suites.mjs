// @ts-check
// Selects the test files of `npm test` and `npm run test:release`. Vitest reads tags only after it has
// imported a file, by which time a browser test has opened its browser.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../process.mjs";
import { BROWSER_HELP, installedBrowser } from "../serve/browser.mjs";

/** @type {(file: string) => string} */
const sourceOf = (file) => readFileSync(join(root, file), "utf8");

/** @type {(source: string, tag: string) => boolean} */
const hasFileTag = (source, tag) => source.includes(`@module-tag ${tag}`);

/** @type {(source: string, tag: string) => boolean} */
const hasTag = (source, tag) =>
  hasFileTag(source, tag) || new RegExp(`tags: (?:\\[[^\\]]*)?"${tag}"`).test(source);

/** @type {(source: string) => boolean} */
const needsBrowser = (source) => hasFileTag(source, "browser") || source.includes("Site.open(");

/** @param {string} source */
function runsInDevelopment(source) {
  if (hasFileTag(source, "slow")) return false;
  return !hasFileTag(source, "browser") || hasTag(source, "journey") || hasTag(source, "smoke");
}

/** The exports of tests/support/corpus.ts that give a file more to test if WHYREPLACE_CORPUS is set. */
const READS_EXTERNAL_CORPUS = /\b(?:EXTERNAL_CORPUS|externalPreviews|isAvailable|plansIn)\b/;

/**
 * The release suite runs these files whole.
 * @param {string} source
 */
function runsInRelease(source) {
  const isSampled = source.includes('/sampling.js"');
  const isTagged = ["slow", "browser", "smoke"].some((tag) => hasTag(source, tag));
  return isSampled || isTagged || READS_EXTERNAL_CORPUS.test(source);
}

/**
 * Without a suite, it returns every test file. Only the development suite can do without a browser.
 * @param {string} [suite]
 * @returns {string[]} Paths from the root of the project.
 */
export function testFiles(suite, hasBrowser = installedBrowser() !== undefined) {
  const files = readdirSync(join(root, "tests"), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".test.ts"))
    .map((file) => `tests/${file.replaceAll("\\", "/")}`);
  if (suite === undefined) return files;
  if (suite === "release") return files.filter((file) => runsInRelease(sourceOf(file)));

  const selected = files.filter((file) => runsInDevelopment(sourceOf(file)));
  return hasBrowser ? selected : selected.filter((file) => !needsBrowser(sourceOf(file)));
}

/**
 * Says what `npm test` leaves out without a browser. Vitest does not import or count those files.
 * @returns {string}
 */
export function skippedBrowserNote() {
  const all = testFiles("development", true).length;
  const skipped = all - testFiles("development", false).length;
  return `Skipped ${skipped} of the ${all} test files, because they need a browser.\n${BROWSER_HELP}`;
}
