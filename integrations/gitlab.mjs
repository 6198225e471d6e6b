#!/usr/bin/env node
// @ts-check
// Runs the CLI with the given arguments, and creates or updates a merge request note. Exits with the gate's result.

import { spawnSync } from "node:child_process";
import { parseArgs } from "node:util";
import { CommentApi } from "./comments.mjs";
import { CLI, createReport, logLine } from "./report.mjs";

const { CI_API_V4_URL, CI_MERGE_REQUEST_PROJECT_ID, CI_MERGE_REQUEST_IID, COMMENT_TOKEN = "" } = process.env;

const HELP = `whyreplace-gitlab runs \`whyreplace --markdown\` with the same arguments, and
creates or updates a merge request note. Set COMMENT_TOKEN to an access token
with the api scope.

`;

const { title, help, version } = parseArgs({
  // Node reads `-no-color` as short options, of which `-` ends the options.
  args: process.argv.slice(2).filter((arg) => arg !== "-no-color"),
  options: { title: { type: "string" }, help: { type: "boolean", short: "h" } },
  strict: false,
}).values;

if (help || version) {
  const { status, stdout } = spawnSync(process.execPath, [CLI, help ? "--help" : "--version"]);
  process.stdout.write(`${help ? HELP : ""}${stdout}`);
  process.exitCode = status ?? 2;
} else {
  const { body, messages, exitCode } = createReport(process.argv.slice(2), title?.toString());
  process.exitCode = exitCode;
  process.stdout.write(body);
  for (const message of messages) process.stderr.write(`${message}\n`);
  await comment(body).catch((error) => {
    const warning = `warning: could not comment: ${error.message}. Any earlier note is stale.`;
    process.stderr.write(`${logLine(warning)}\n`);
  });
}

/**
 * @param {string} body
 * @returns {Promise<void>}
 */
async function comment(body) {
  if (!CI_API_V4_URL || !CI_MERGE_REQUEST_IID) throw new Error("this is not a merge request pipeline");
  const api = new CommentApi(CI_API_V4_URL, COMMENT_TOKEN.trim());
  const notes = `/projects/${CI_MERGE_REQUEST_PROJECT_ID}/merge_requests/${CI_MERGE_REQUEST_IID}/notes`;
  const account = await api.account();
  await api.publish(
    {
      path: notes,
      edit: (id) => ["PUT", `${notes}/${id}`],
      isOwn: ({ author }) => author?.id === account.id,
    },
    body,
  );
}
