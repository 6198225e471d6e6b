// @ts-check
// Runs the CLI with the given arguments, and creates or updates a merge request note.

import { parseArgs } from "node:util";
import { CommentApi } from "./comments.mjs";
import { footer } from "./footer.mjs";
import { stepMarker } from "./marker.mjs";
import { originOf } from "./ownership.mjs";
import { createReport, logLine } from "./report.mjs";

/** @typedef {import("./host.mjs").Host} Host */
/** @typedef {import("./ownership.mjs").Origin} Origin */

const SHARED_MARKER =
  "note: another job or command posts under the same name. Pass --title to keep their notes apart.";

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

  await comment(host, body, originIn(host, cliArgs, markdown), skipsEmpty && isEmpty).catch((error) => {
    const warning = `warning: could not comment: ${error.message}. Any earlier note is stale.`;
    host.stderr.write(`${logLine(warning)}\n`);
  });
  return exitCode;
}

/**
 * A child pipeline belongs to the run of its parent. Before GitLab 18.9, only the commit identifies that run.
 * @param {Host} host
 * @param {string[]} args
 * @param {string} report
 * @returns {Origin}
 */
function originIn({ env }, args, report) {
  const { CI_PIPELINE_SOURCE, CI_PIPELINE_ID, CI_UPSTREAM_PIPELINE_ID, CI_COMMIT_SHA, CI_JOB_ID } = env;
  const { CI_PROJECT_DIR } = env;
  const isChild = CI_PIPELINE_SOURCE === "parent_pipeline";
  return originOf({
    paths: args.filter((arg) => !arg.startsWith("-")),
    roots: [CI_PROJECT_DIR],
    report,
    commit: CI_COMMIT_SHA,
    run: isChild ? CI_UPSTREAM_PIPELINE_ID || CI_COMMIT_SHA : CI_PIPELINE_ID,
    pipeline: CI_PIPELINE_ID,
    attempt: CI_JOB_ID,
  });
}

/**
 * @param {Host} host
 * @param {string} body
 * @param {Origin} origin
 * @param {boolean} updateOnly
 * @returns {Promise<void>}
 */
async function comment(host, body, origin, updateOnly) {
  const { env } = host;
  const { CI_API_V4_URL, CI_MERGE_REQUEST_PROJECT_ID, CI_MERGE_REQUEST_IID, COMMENT_TOKEN = "" } = env;
  if (!CI_API_V4_URL || !CI_MERGE_REQUEST_IID) throw new Error("this is not a merge request pipeline");
  if (COMMENT_TOKEN === "") throw new Error("COMMENT_TOKEN is not set, or is a protected variable");

  const api = new CommentApi(CI_API_V4_URL, COMMENT_TOKEN.trim(), host, "COMMENT_TOKEN");
  const notes = `/projects/${CI_MERGE_REQUEST_PROJECT_ID}/merge_requests/${CI_MERGE_REQUEST_IID}/notes`;
  // The job's name includes its matrix values.
  const { CI_JOB_NAME, CI_PROJECT_DIR } = env;
  const account = await api.account();
  const { isShared } = await api.publish(
    {
      path: notes,
      edit: (id) => ["PUT", `${notes}/${id}`],
      isOwn: ({ author }) => author?.id === account.id,
      stepMarker: stepMarker([CI_JOB_NAME], CI_PROJECT_DIR),
      origin,
    },
    body,
    { updateOnly },
  );
  if (isShared) host.stderr.write(`${logLine(SHARED_MARKER)}\n`);
}
