// @ts-check
// Compares this build with another one: `npm run bench -- peers --against DIR`.

import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { printRow } from "./measure.mjs";

/** @typedef {typeof import("../dist/package/types/index.js")} Build */

/** A row is flagged if this build's cost exceeds the other's by this factor. */
const TOLERANCE = 1.1;

/**
 * @param {string} root A project directory in which the package has been built.
 * @returns {Promise<Build>}
 */
export function loadBuild(root) {
  const entry = join(root, "dist", "package", "index.js");
  if (!existsSync(entry)) throw new Error(`${entry} not found. Run \`npm run build\` in ${root}.`);
  return import(pathToFileURL(entry).href);
}

/**
 * @param {() => void} task
 * @returns {number} Its CPU time in ms, which excludes waiting for other processes.
 */
export function cpuTime(task) {
  const before = process.cpuUsage();
  task();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e3;
}

/**
 * Interleaves measurements, reversing their order in every other round. Noise only adds time, so the minimum is the
 * best estimate, and it discards warm-up rounds.
 * @param {(() => number)[]} measurements
 * @param {{ rounds: number, seconds: number }} effort Measuring continues until both are reached.
 * @returns {number[]} The minimum of each measurement.
 */
export function minimums(measurements, { rounds, seconds }) {
  const entries = measurements.map((measure) => ({ measure, least: Number.POSITIVE_INFINITY }));
  const end = performance.now() + seconds * 1000;
  for (let round = 0; round < rounds || performance.now() < end; round++) {
    for (const entry of round % 2 === 0 ? entries : [...entries].reverse())
      entry.least = Math.min(entry.least, entry.measure());
  }
  return entries.map(({ least }) => least);
}

/**
 * @param {string} name
 * @param {number[]} costs The costs of this build and of the other.
 * @param {string} unit
 * @returns {void}
 */
export function printPair(name, [ours = Number.NaN, theirs = Number.NaN], unit) {
  const ratio = ours / theirs;
  const costs = [ours, theirs].map((cost) => `${cost.toFixed(cost < 100 ? 2 : 0)} ${unit}`);
  printRow(name, ...costs, ratio.toFixed(2) + (ratio > TOLERANCE ? " (WORSE)" : ""));
}
