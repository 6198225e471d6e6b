// @ts-check
// Times the whole CLI process against a Node process that only reads and parses the same plan.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { median, printRow } from "./measure.mjs";
import { minimums, printPair } from "./paired.mjs";

const ROOT = fileURLToPath(new URL("..", import.meta.url));
const PARSE = "JSON.parse(fs.readFileSync(process.argv[1], 'utf8'))";
const PRINT_USAGE =
  "data:text/javascript,process.on('exit',()=>console.error(JSON.stringify(process.resourceUsage())))";
const FORMATS = { text: [], Markdown: ["--markdown"], JSON: ["--json"] };
const PLANS = [
  { megabytes: 15, step: 100, rounds: 5 },
  { megabytes: 15, step: 1, rounds: 3 },
  { megabytes: 150, step: 1, rounds: 1 },
];

/** @typedef {{ seconds: number, cpuSeconds: number, peak: number, start: string }} Run The peak memory is in MB; `start` is the beginning of the output. */
/** @typedef {{ name: string, rounds: number, review: (root: string) => Run, parse: () => Run }} CliRow */

/**
 * @param {string} filter Only rows whose name contains it are measured.
 * @returns {void}
 */
export function benchmarkCli(filter) {
  for (const { name, rounds, review, parse } of cliRows(filter, PLANS)) {
    const runs = Array.from({ length: rounds }, () => {
      const ours = review(ROOT);
      return { ...ours, ratio: ours.seconds / parse().seconds };
    });
    /** @type {(field: "seconds" | "ratio" | "peak", digits: number) => string} */
    const figure = (field, digits) => median(runs.map((run) => run[field])).toFixed(digits);
    printRow(
      name,
      `${figure("seconds", 2)} s`,
      `${figure("ratio", 1)} x parsing`,
      `${figure("peak", 0)} MB peak`,
    );
  }
}

/**
 * Times the CLIs of two builds. The 150 MB rows take minutes, so they run only if the filter names that size.
 * @param {string} filter
 * @param {string[]} roots The project directories of this build and the other.
 * @returns {void}
 */
export function pairCli(filter, roots) {
  const plans = PLANS.filter(({ megabytes }) => megabytes < 150 || filter.includes(`${megabytes} MB`));
  for (const { name, rounds, review } of cliRows(filter, plans)) {
    const measurements = roots.map((root) => () => review(root).cpuSeconds);
    printPair(name, minimums(measurements, { rounds, seconds: 8 }), "s");
  }
}

/**
 * Writes the plan of each selected row in turn.
 * @param {string} filter
 * @param {typeof PLANS} plans
 * @returns {Generator<CliRow>}
 */
function* cliRows(filter, plans) {
  const folder = mkdtempSync(join(tmpdir(), "whyreplace-"));
  const [plan, output] = [join(folder, "plan.json"), join(folder, "output")];
  for (const { megabytes, step, rounds } of plans) {
    for (const [format, flags] of Object.entries(FORMATS)) {
      const name = `CLI, ${format}, ${megabytes} MB, ${100 / step} % replaced`;
      if (!name.includes(filter)) continue;
      const replaced = writePlan(plan, megabytes, step);
      /** @type {CliRow["review"]} */
      const review = (root) => {
        const run = measure([join(root, "dist", "package", "cli.js"), plan, ...flags], output);
        assert.match(
          run.start.replaceAll(",", ""),
          new RegExp(` ${replaced} to replace|"replace": ${replaced}\\b`),
        );
        return run;
      };
      yield { name, rounds, review, parse: () => measure(["-e", PARSE, plan], output) };
    }
  }
  rmSync(folder, { recursive: true });
}

/**
 * @param {string[]} args
 * @param {string} output
 * @returns {Run}
 */
function measure(args, output) {
  const file = openSync(output, "w+");
  const began = performance.now();
  const { status, stderr } = spawnSync(process.execPath, ["--import", PRINT_USAGE, ...args], {
    stdio: ["ignore", file, "pipe"],
  });
  const seconds = (performance.now() - began) / 1000;
  assert.equal(status, 0, String(stderr));
  const start = Buffer.alloc(1000);
  readSync(file, start, { position: 0 });
  closeSync(file);
  /** @type {NodeJS.ResourceUsage} */
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(String(stderr));
  const cpuSeconds = (userCPUTime + systemCPUTime) / 1e6;
  return { seconds, cpuSeconds, peak: (maxRSS * 1024) / 1e6, start: String(start) };
}

/**
 * Writes a Terraform plan that replaces every `step`th database.
 * @param {string} file
 * @param {number} megabytes
 * @param {number} step
 * @returns {number} The number of replacements.
 */
function writePlan(file, megabytes, step) {
  const settings = Object.fromEntries(Array.from({ length: 20 }, (_, n) => [`setting_${n}`, `value-${n}`]));
  const entries = [];
  for (let index = 0, size = 0; size < megabytes * 1e6; index++) {
    const before = {
      id: `db-${index}`,
      identifier: `orders-${index}`,
      skip_final_snapshot: true,
      tags: { team: "shop" },
      ...settings,
    };
    const after = { ...before, id: undefined, identifier: `sales-${index}` };
    const change =
      index % step === 0
        ? {
            actions: ["delete", "create"],
            before,
            after,
            after_unknown: { id: true },
            replace_paths: [["identifier"]],
          }
        : { actions: ["no-op"], before, after: before, after_unknown: {} };
    const entry = JSON.stringify({
      address: `aws_db_instance.r${index}`,
      mode: "managed",
      type: "aws_db_instance",
      name: `r${index}`,
      change,
    });
    entries.push(entry);
    size += entry.length;
  }
  writeFileSync(file, `{"format_version":"1.2","resource_changes":[${entries.join()}]}`);
  return Math.ceil(entries.length / step);
}
