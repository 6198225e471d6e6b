// @ts-check
// Runs the CLI for a CI integration.

import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { commentMarker } from "whyreplace";

export const CLI = fileURLToPath(new URL("../dist/package/cli.js", import.meta.url));

/**
 * Always returns a comment, so that a failed run replaces the previous result.
 * @param {string[]} args
 * @param {string | undefined} title
 * @returns {{ body: string, messages: string[], exitCode: number }}
 */
export function createReport(args, title) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [CLI, "--markdown", ...args], {
    encoding: "utf8",
    stdio: ["inherit", "pipe", "pipe"],
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  const exitCode = status ?? 2;
  return {
    body: stdout || `${commentMarker(title)}\n**whyreplace could not check this plan.** See the job log.\n`,
    messages: (stderr ?? "").split("\n").filter(Boolean).map(logLine),
    exitCode,
  };
}

/**
 * Formats a message so that it cannot be a logging command. The CLI's own messages are unchanged.
 * @param {string} message
 * @returns {string}
 */
export function logLine(message) {
  const text = message.replace(/^whyreplace: /, "").replace(/\p{C}/gu, " ");
  return `whyreplace: ${text.replace(/(##\w*)\[/g, "$1\\u005b")}`;
}
