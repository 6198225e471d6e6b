// @ts-check
// The GitHub Action. A failure to comment, as with a fork's read-only token, never changes the gate's result.

import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { CommentApi } from "./comments.mjs";
import { footer } from "./footer.mjs";
import { createReport, logLine } from "./report.mjs";
import { RequestError } from "./retry.mjs";

/** The runner cuts an annotation to 4,096 characters, in the log too. */
const MAX_ANNOTATION = 4000;
const COUNTS = ["create", "update", "replace", "delete", "import", "move", "forget", "data-loss", "stateful"];
const NO_REPORT =
  "<!doctype html>\n<title>whyreplace</title>\n<p>whyreplace could not check this plan. See the job log.</p>\n";
const STALE = `
> [!WARNING]
> The pull request comment could not be updated. Any earlier comment is stale; this summary is current.
`;

/** @type {(name: string) => string} */
const variable = (name) => process.env[name]?.trim() ?? "";
/** @type {(name: string) => string} */
const input = (name) => variable(`INPUT_${name.toUpperCase().replaceAll("-", "_")}`);
/** @type {(name: string, separator?: RegExp) => string[]} */
const inputList = (name, separator = /\s*\n\s*/) => input(name).split(separator).filter(Boolean);

const title = input("title") || undefined;
const report = createReport(cliArguments(), title, { withHtml: input("html") !== "" });
const { messages, exitCode } = report;
const body = report.body + footer(runUrl(), plannedCommit());
process.exitCode = exitCode;
logMessages();
appendFileSync(variable("GITHUB_STEP_SUMMARY"), body);
appendFileSync(variable("GITHUB_OUTPUT"), `exit-code=${exitCode}\n`);
for (const name of COUNTS)
  appendFileSync(variable("GITHUB_OUTPUT"), `${name}=${report.counts[name] ?? "unknown"}\n`);
if (input("html") !== "") writeHtml(input("html"));
if (input("comment").toLowerCase() !== "false") {
  await comment().catch((error) => {
    annotate("warning", logLine(`Could not comment: ${error.message}. The report is in the job summary.`));
    writeFileSync(
      variable("GITHUB_STEP_SUMMARY"),
      `${STALE}\n${readFileSync(variable("GITHUB_STEP_SUMMARY"))}`,
    );
  });
}

/**
 * Annotates the job with the first error and what follows it. Anything that does not fit is logged as plain lines.
 * @returns {void}
 */
function logMessages() {
  const firstError = messages.findIndex((message) => message.startsWith("whyreplace: error: "));
  const annotation = messages.slice(Math.max(0, firstError)).join("\n").slice(0, MAX_ANNOTATION);
  if (annotation !== messages.join("\n")) process.stdout.write(`${messages.join("\n")}\n`);
  if (annotation !== "") annotate(exitCode === 0 ? "notice" : "error", annotation);
}

/**
 * A failed run also writes the file, so that an earlier report is not uploaded.
 * @param {string} path
 * @returns {void}
 */
function writeHtml(path) {
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, report.html ?? NO_REPORT);
  } catch (error) {
    annotate("warning", logLine(`Could not write the HTML report: ${/** @type {Error} */ (error).message}.`));
  }
}

/** @returns {string | undefined} */
function runUrl() {
  const [server, repository, id] = ["GITHUB_SERVER_URL", "GITHUB_REPOSITORY", "GITHUB_RUN_ID"].map(variable);
  return id ? `${server}/${repository}/actions/runs/${id}` : undefined;
}

/**
 * GITHUB_SHA is a temporary merge on `pull_request`, and the default branch on `workflow_run`. On events such as
 * `issue_comment` and `pull_request_target`, the workflow chooses what to check out, so the commit is unknown.
 * @returns {string | undefined}
 */
function plannedCommit() {
  try {
    const {
      pull_request: pull,
      workflow_run: run,
      head_commit: pushed,
    } = JSON.parse(readFileSync(variable("GITHUB_EVENT_PATH"), "utf8"));
    switch (variable("GITHUB_EVENT_NAME")) {
      case "pull_request":
        return !pull.merged && ["", String(pull.number)].includes(input("pull-request"))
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

/** @returns {string[]} */
function cliArguments() {
  const [plans, baseline] = [inputList("plan"), inputList("baseline")];
  if (plans.length === 0 || (baseline.length > 0 && plans.length + baseline.length > 2)) {
    annotate("error", "Set `plan` to at least one path, or `plan` and `baseline` to one path each.");
    appendFileSync(variable("GITHUB_OUTPUT"), "exit-code=2\n");
    process.exit(2);
  }
  return [
    ...inputList("fail-on", /[\s,]+/).map((value) => `--fail-on=${value}`),
    ...["only", "except", "allow", "rules", "expect-stacks"].flatMap((name) =>
      inputList(name).map((value) => `--${name}=${value}`),
    ),
    ...(title ? [`--title=${title}`] : []),
    ...(plans.length > 1 ? ["--stacks"] : []),
    "--",
    ...baseline,
    ...plans,
  ];
}

/** @returns {Promise<void>} */
async function comment() {
  const number = pullRequestNumber();
  if (number === undefined) return;
  const api = new CommentApi(variable("GITHUB_API_URL"), input("token"));
  const issues = `/repos/${variable("GITHUB_REPOSITORY")}/issues`;
  const account = await api.account().catch((error) => {
    // Workflow and app tokens cannot look up their own account. They comment as a bot.
    if (error instanceof RequestError && error.status !== undefined) return undefined;
    // After any other failure, guessing the author could add a second comment.
    throw error;
  });
  await api.publish(
    {
      path: `${issues}/${number}/comments`,
      edit: (id) => ["PATCH", `${issues}/comments/${id}`],
      isOwn: ({ user }) => (account ? user?.id === account.id : user?.type === "Bot"),
    },
    body,
    { updateOnly: report.isEmpty && input("skip-empty").toLowerCase() === "true" },
  );
}

/** @returns {string | number | undefined} */
function pullRequestNumber() {
  const given = input("pull-request");
  if (/^\d+$/.test(given)) return given;
  if (given !== "") throw new Error("`pull-request` must be a number");
  const event = JSON.parse(readFileSync(variable("GITHUB_EVENT_PATH"), "utf8"));
  if (!event.workflow_run) return event.issue?.pull_request ? event.issue.number : event.pull_request?.number;
  // The list also has pull requests from this branch to other repositories, and none from forks.
  /** @type {{ number: number, base?: { repo?: { id: number } } }[]} */
  const all = event.workflow_run.pull_requests ?? [];
  const [first, second] = all.filter(({ base }) => base?.repo?.id === event.repository?.id);
  if (first && !second) return first.number;
  annotate(
    "warning",
    "No comment: this workflow_run event does not identify one pull request. Set `pull-request`.",
  );
  return undefined;
}

/**
 * @param {"notice" | "warning" | "error"} level
 * @param {string} message
 * @returns {void}
 */
function annotate(level, message) {
  process.stdout.write(`::${level}::${message.replace(/[%\r\n]/g, encodeURIComponent)}\n`);
}
