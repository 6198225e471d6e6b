// @ts-check
// Runs the CLI with the given arguments, and creates or updates a merge request note.

import { parseArgs } from "node:util";
import { CommentApi } from "./comments.mjs";
import { footer } from "./footer.mjs";
import { stepMarker } from "./marker.mjs";
import { createReport, logLine } from "./report.mjs";

/** @typedef {import("./host.mjs").Host} Host */

const HELP = `whyreplace-gitlab runs \`whyreplace --markdown\` with the same arguments, and
creates or updates a merge request note. Set COMMENT_TOKEN to an access token
with the api scope. With --skip-empty, it creates no note if nothing changes.

`;

/**
 * @param {Host} host
 * @param {string[]} args
 * @returns {Promise<number>} The exit code, which is the gate's result.
 */
export async function runJob(host, args) {
  const optionsEnd = args.includes("--") ? args.indexOf("--") : args.length;
  const cliArgs = args.filter((arg, index) => arg !== "--skip-empty" || index > optionsEnd);
  const skipsEmpty = cliArgs.length < args.length;

  const { title, help, version } = parseArgs({
    // Node reads `-no-color` as short options, of which `-` ends the options.
    args: cliArgs.filter((arg) => arg !== "-no-color"),
    options: { title: { type: "string" }, help: { type: "boolean", short: "h" } },
    strict: false,
  }).values;

  if (help || version) {
    const helpFlag = args.includes("--help") ? "--help" : "-h";
    const { status, stdout } = host.runCli([help ? helpFlag : "--version"], host.env);
    host.stdout.write(`${help ? HELP : ""}${stdout}`);
    return status ?? 2;
  }

  const { body: markdown, messages, exitCode, isEmpty } = createReport(host, cliArgs, title?.toString());
  const { CI_JOB_URL, CI_MERGE_REQUEST_SOURCE_BRANCH_SHA, CI_COMMIT_SHA } = host.env;
  // In a merged results pipeline, CI_COMMIT_SHA is a temporary merge.
  const body = markdown + footer(CI_JOB_URL, CI_MERGE_REQUEST_SOURCE_BRANCH_SHA || CI_COMMIT_SHA);
  host.stdout.write(body);
  for (const message of messages) host.stderr.write(`${message}\n`);

  await comment(host, body, skipsEmpty && isEmpty).catch((error) => {
    const warning = `warning: could not comment: ${error.message}. Any earlier note is stale.`;
    host.stderr.write(`${logLine(warning)}\n`);
  });
  return exitCode;
}

/**
 * @param {Host} host
 * @param {string} body
 * @param {boolean} updateOnly
 * @returns {Promise<void>}
 */
async function comment({ env }, body, updateOnly) {
  const { CI_API_V4_URL, CI_MERGE_REQUEST_PROJECT_ID, CI_MERGE_REQUEST_IID, COMMENT_TOKEN = "" } = env;
  if (!CI_API_V4_URL || !CI_MERGE_REQUEST_IID) throw new Error("this is not a merge request pipeline");
  if (COMMENT_TOKEN === "") throw new Error("COMMENT_TOKEN is not set, or is a protected variable");

  const api = new CommentApi(CI_API_V4_URL, COMMENT_TOKEN.trim(), env, "COMMENT_TOKEN");
  const notes = `/projects/${CI_MERGE_REQUEST_PROJECT_ID}/merge_requests/${CI_MERGE_REQUEST_IID}/notes`;
  // The job's name includes its matrix values.
  const { CI_JOB_NAME, CI_PROJECT_DIR } = env;
  const account = await api.account();
  await api.publish(
    {
      path: notes,
      edit: (id) => ["PUT", `${notes}/${id}`],
      isOwn: ({ author }) => author?.id === account.id,
      stepMarker: stepMarker([CI_JOB_NAME], CI_PROJECT_DIR),
    },
    body,
    { updateOnly },
  );
}
