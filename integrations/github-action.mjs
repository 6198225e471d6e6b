// @ts-check
// The GitHub Action. A failure to comment, as with a fork's read-only token, never changes the gate's result.

import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { CommentApi } from "./comments.mjs";
import { footer } from "./footer.mjs";
import { stepMarker } from "./marker.mjs";
import { originOf } from "./ownership.mjs";
import { createReport, logLine } from "./report.mjs";
import { RequestError } from "./retry.mjs";

/** The runner cuts an annotation to 4,096 characters, in the log too. */
const MAX_ANNOTATION = 4000;
const COUNTS = ["create", "update", "replace", "delete", "import", "move", "forget", "data-loss", "stateful"];
const NO_REPORT =
  "<!doctype html>\n<title>whyreplace</title>\n<p>whyreplace could not check this plan. See the job log.</p>\n";
const SHARED_MARKER =
  "Another job or step comments under the same name. Set `title` to keep their comments apart, also if one is run again.";
const STALE = `
> [!WARNING]
> The pull request comment could not be updated. Any earlier comment is stale; this summary is current.
`;

/** @typedef {import("./host.mjs").Host} Host */
/** @typedef {import("./report.mjs").CiReport} CiReport */

/** @type {(host: Host, name: string) => string} */
const variable = (host, name) => host.env[name]?.trim() ?? "";
/** @type {(host: Host, name: string) => string} */
const input = (host, name) => variable(host, `INPUT_${name.toUpperCase().replaceAll("-", "_")}`);
/** @type {(host: Host, name: string, separator?: RegExp) => string[]} */
const inputList = (host, name, separator = /\s*\n\s*/) => input(host, name).split(separator).filter(Boolean);
/** @type {(host: Host, name: string, value: string | number) => void} */
const setOutput = (host, name, value) =>
  appendFileSync(variable(host, "GITHUB_OUTPUT"), `${name}=${value}\n`);

/**
 * @param {Host} host
 * @returns {Promise<number>} The exit code.
 */
export async function runAction(host) {
  const args = cliArguments(host);
  if (args === undefined) {
    annotate(host, "error", "Set `plan` to at least one path, or `plan` and `baseline` to one path each.");
    setOutput(host, "exit-code", 2);
    return 2;
  }

  const withHtml = input(host, "html") !== "";
  const report = createReport(host, args, input(host, "title") || undefined, { withHtml });
  const body = report.body + footer(runUrl(host), plannedCommit(host));
  logMessages(host, report);

  const summaryFile = variable(host, "GITHUB_STEP_SUMMARY");
  appendFileSync(summaryFile, body);
  setOutput(host, "exit-code", report.exitCode);
  for (const name of COUNTS) setOutput(host, name, report.counts[name] ?? "unknown");
  if (withHtml) writeHtml(host, report);

  if (input(host, "comment").toLowerCase() !== "false") {
    await comment(host, body, report).catch((error) => {
      annotate(
        host,
        "warning",
        logLine(`Could not comment: ${error.message}. The report is in the job summary.`),
      );
      writeFileSync(summaryFile, `${STALE}\n${readFileSync(summaryFile)}`);
    });
  }
  return report.exitCode;
}

/**
 * Annotates the job with the first error and what follows it. Anything that does not fit is logged as plain lines.
 * @param {Host} host
 * @param {CiReport} report
 * @returns {void}
 */
function logMessages(host, { messages, exitCode }) {
  const firstError = messages.findIndex((message) => message.startsWith("whyreplace: error: "));
  const annotation = messages.slice(Math.max(0, firstError)).join("\n").slice(0, MAX_ANNOTATION);
  if (annotation !== messages.join("\n")) host.stdout.write(`${messages.join("\n")}\n`);
  if (annotation !== "") annotate(host, exitCode === 0 ? "notice" : "error", annotation);
}

/**
 * A failed run also writes the file, so that an earlier report is not uploaded.
 * @param {Host} host
 * @param {CiReport} report
 * @returns {void}
 */
function writeHtml(host, report) {
  const path = input(host, "html");
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, report.html ?? NO_REPORT);
  } catch (error) {
    annotate(
      host,
      "warning",
      logLine(`Could not write the HTML report: ${/** @type {Error} */ (error).message}.`),
    );
  }
}

/**
 * @param {Host} host
 * @returns {string | undefined}
 */
function runUrl(host) {
  const [server, repository, id] = ["GITHUB_SERVER_URL", "GITHUB_REPOSITORY", "GITHUB_RUN_ID"].map((name) =>
    variable(host, name),
  );
  return id ? `${server}/${repository}/actions/runs/${id}` : undefined;
}

/**
 * GITHUB_SHA is a temporary merge on `pull_request`, and the default branch on `workflow_run`. On events such as
 * `issue_comment` and `pull_request_target`, the workflow chooses what to check out, so the commit is unknown.
 * @param {Host} host
 * @returns {string | undefined}
 */
function plannedCommit(host) {
  try {
    const {
      pull_request: pull,
      workflow_run: run,
      head_commit: pushed,
    } = JSON.parse(readFileSync(variable(host, "GITHUB_EVENT_PATH"), "utf8"));
    switch (variable(host, "GITHUB_EVENT_NAME")) {
      case "pull_request":
        return !pull.merged && ["", String(pull.number)].includes(input(host, "pull-request"))
          ? pull.head.sha
          : undefined;
      case "workflow_run":
        return ["pull_request", "push"].includes(run.event) ? run.head_sha : undefined;
      case "push":
        return pushed.id;
      default:
        return undefined;
    }
  } catch {
    // An unreadable event must not change the gate's result.
    return undefined;
  }
}

/**
 * @param {Host} host
 * @returns {string[] | undefined} Undefined if the inputs name no plan, or too many.
 */
function cliArguments(host) {
  const [plans, baseline] = [inputList(host, "plan"), inputList(host, "baseline")];
  if (plans.length === 0 || (baseline.length > 0 && plans.length + baseline.length > 2)) return undefined;

  const title = input(host, "title");
  return [
    ...inputList(host, "fail-on", /[\s,]+/).map((value) => `--fail-on=${value}`),
    ...["only", "except", "allow", "rules", "expect-stacks"].flatMap((name) =>
      inputList(host, name).map((value) => `--${name}=${value}`),
    ),
    ...(title ? [`--title=${title}`] : []),
    ...(plans.length > 1 ? ["--stacks"] : []),
    "--",
    ...baseline,
    ...plans,
  ];
}

/**
 * @param {Host} host
 * @param {string} body
 * @param {CiReport} report
 * @returns {Promise<void>}
 */
async function comment(host, body, report) {
  const number = pullRequestNumber(host);
  if (number === undefined) return;
  const api = new CommentApi(variable(host, "GITHUB_API_URL"), input(host, "token"), host);
  const issues = `/repos/${variable(host, "GITHUB_REPOSITORY")}/issues`;
  const account = await api.account().catch((error) => {
    // Workflow and app tokens cannot look up their own account. They comment as a bot.
    if (error instanceof RequestError && error.status !== undefined) return undefined;
    // After any other failure, guessing the author could add a second comment.
    throw error;
  });
  const { isShared } = await api.publish(
    {
      path: `${issues}/${number}/comments`,
      edit: (id) => ["PATCH", `${issues}/comments/${id}`],
      isOwn: ({ user }) => (account ? user?.id === account.id : user?.type === "Bot"),
      stepMarker: stepMarker(stepNames(host), variable(host, "GITHUB_WORKSPACE")),
      origin: originOf({
        paths: [...inputList(host, "baseline"), ...inputList(host, "plan")],
        roots: [variable(host, "RUNNER_TEMP"), variable(host, "GITHUB_WORKSPACE")],
        report: report.body,
        commit: variable(host, "GITHUB_SHA"),
        run: variable(host, "GITHUB_RUN_ID"),
        attempt: variable(host, "GITHUB_RUN_ATTEMPT"),
      }),
    },
    body,
    { updateOnly: report.isEmpty && input(host, "skip-empty").toLowerCase() === "true" },
  );
  if (isShared) annotate(host, "notice", SHARED_MARKER);
}

/**
 * GITHUB_ACTION is the step's `id`, or else the action's name, numbered from its second use in the job.
 * @param {Host} host
 * @returns {string[]} The workflow, job, matrix values and step.
 */
function stepNames(host) {
  // Two workflows can have one name, so prefer the file in `OWNER/REPO/.github/workflows/FILE@REF`.
  const file = /([^/@]+)@/.exec(variable(host, "GITHUB_WORKFLOW_REF"))?.[1];
  const workflow = file ?? variable(host, "GITHUB_WORKFLOW");
  return [workflow, ...["GITHUB_JOB", "MATRIX_VALUES", "GITHUB_ACTION"].map((name) => variable(host, name))];
}

/**
 * @param {Host} host
 * @returns {string | number | undefined}
 */
function pullRequestNumber(host) {
  const given = input(host, "pull-request");
  if (/^\d+$/.test(given)) return given;
  if (given !== "") throw new Error("`pull-request` must be a number");
  const event = JSON.parse(readFileSync(variable(host, "GITHUB_EVENT_PATH"), "utf8"));
  if (!event.workflow_run) return event.issue?.pull_request ? event.issue.number : event.pull_request?.number;
  // The list also has pull requests from this branch to other repositories, and none from forks.
  /** @type {{ number: number, base?: { repo?: { id: number } } }[]} */
  const all = event.workflow_run.pull_requests ?? [];
  const [first, second] = all.filter(({ base }) => base?.repo?.id === event.repository?.id);
  if (first && !second) return first.number;
  annotate(
    host,
    "warning",
    "No comment: this workflow_run event does not identify one pull request. Set `pull-request`.",
  );
  return undefined;
}

/**
 * @param {Host} host
 * @param {"notice" | "warning" | "error"} level
 * @param {string} message
 * @returns {void}
 */
function annotate(host, level, message) {
  host.stdout.write(`::${level}::${message.replace(/[%\r\n]/g, encodeURIComponent)}\n`);
}
