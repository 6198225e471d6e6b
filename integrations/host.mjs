// @ts-check
// The environment of an integration. Tests supply one that starts no process.

import { spawnSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

const CLI = fileURLToPath(new URL("../dist/package/cli.js", import.meta.url));

/**
 * @typedef {object} Host
 * @property {NodeJS.ProcessEnv} env
 * @property {{ write(text: string): unknown }} stdout
 * @property {{ write(text: string): unknown }} stderr
 * @property {(milliseconds: number) => Promise<unknown>} sleep
 * @property {(args: string[], env: NodeJS.ProcessEnv) => { status: number | null, stdout: string, stderr: string }} runCli
 */

/**
 * The CLI has a process of its own, so that even its crash replaces the earlier comment.
 * @type {Host}
 */
export const PROCESS_HOST = {
  env: process.env,
  stdout: process.stdout,
  stderr: process.stderr,
  sleep,
  runCli: (args, env) =>
    spawnSync(process.execPath, [CLI, ...args], {
      encoding: "utf8",
      env,
      stdio: ["inherit", "pipe", "pipe"],
      maxBuffer: Number.POSITIVE_INFINITY,
    }),
};
