// @ts-check
// Runs the CLI for a CI integration.

import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { commentMarker } from "whyreplace";

export const CLI = fileURLToPath(new URL("../dist/package/cli.js", import.meta.url));

/**
 * @typedef {object} CiReport
 * @property {string} body
 * @property {string[]} messages
 * @property {number} exitCode
 * @property {Record<string, number>} counts Lacks the counts that the input does not determine.
 * @property {boolean} isEmpty Whether all input was read, the gate passed and nothing changes.
 * @property {Buffer | undefined} html
 */

/**
 * Always returns a comment, so that a failed run replaces the previous result.
 * @param {string[]} args
 * @param {string | undefined} title
 * @param {{ withHtml?: boolean }} [options]
 * @returns {CiReport}
 */
export function createReport(args, title, { withHtml = false } = {}) {
  const directory = mkdtempSync(join(tmpdir(), "whyreplace-"));
  const [summaryFile, htmlFile] = [join(directory, "summary.json"), join(directory, "report.html")];
  try {
    const { status, stdout, stderr } = spawnSync(process.execPath, [CLI, "--markdown", ...args], {
      encoding: "utf8",
      // See js/cli/ci-files.ts.
      env: {
        ...process.env,
        WHYREPLACE_INTERNAL_SUMMARY: summaryFile,
        WHYREPLACE_INTERNAL_HTML: withHtml ? htmlFile : "",
      },
      stdio: ["inherit", "pipe", "pipe"],
      maxBuffer: Number.POSITIVE_INFINITY,
    });
    const summary =
      stdout && existsSync(summaryFile) ? JSON.parse(readFileSync(summaryFile, "utf8")) : undefined;
    return {
      body: stdout || `${commentMarker(title)}\n**whyreplace could not check this plan.** See the job log.\n`,
      messages: (stderr ?? "").split("\n").filter(Boolean).map(logLine),
      exitCode: status ?? 2,
      counts: summary?.counts ?? {},
      isEmpty: status === 0 && summary?.isEmpty === true,
      html: summary && withHtml ? readFileSync(htmlFile) : undefined,
    };
  } finally {
    rmSync(directory, { recursive: true });
  }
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
