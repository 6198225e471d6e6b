#!/usr/bin/env node
// The CLI entry point.

import { once } from "node:events";
import { fstatSync, readFileSync } from "node:fs";
import { plansToMarkdown } from "../markdown/compared-plans.js";
import { toMarkdown } from "../markdown/report.js";
import { bySeverity, type DocumentNames, diagnosticText } from "../plain/diagnostics.js";
import { COLUMNS } from "../plain/lines.js";
import { renderText } from "../plain/report.js";
import { comparedPlansView } from "../view/compared-plans.js";
import { reportView } from "../view/report.js";
import { displayName } from "./documents.js";
import { EXIT, type Exit, UserError } from "./exit.js";
import { passGate, type Reports } from "./gate.js";
import { asJson } from "./json.js";
import { help } from "./options.js";
import { startProgress, stopProgress } from "./progress.js";
import { reportsOf } from "./reports.js";
import { parseRequest, type Request } from "./request.js";
import { type CombinedRules, combinedRules } from "./rule-files.js";
import { printMessages, supportsColor } from "./terminal.js";
import { delayOptimization } from "./v8.js";

process.stdout.on("error", ({ code, message }: NodeJS.ErrnoException) => {
  // Ignore EPIPE, as in `whyreplace plan.json | head`.
  if (code === "EPIPE") process.exit();
  printMessages([`cannot write to standard output: ${message}`]);
  process.exit(EXIT.refused);
});
// A closed standard error must not change the exit code.
process.stderr.on("error", () => {});
process.exitCode = await run(process.argv.slice(2)).catch(reportError);

async function run(args: readonly string[]): Promise<Exit> {
  const request = parseRequest(args, process.stdin.isTTY !== true);
  if (request === "help") return print([help()], EXIT.fine);
  if (request === "version") return print([`${version()}\n`], EXIT.fine);
  delayOptimization();
  const rules = await combinedRules(request.rules);
  printMessages(rules.messages);
  const reports = await reportsOf(request, rules);
  const { shown, gated } = reports;
  const names = namesOf(request, rules);
  const gatedNames = shown === gated ? names : { ...names, plan: names.new };
  const { exit, messages } = await passGate(reports, request.gate, gatedNames);
  printMessages(messages);
  startProgress();
  return print(printed(shown, request, names), exit);
}

/** Formats the report. In text mode, errors about refused input go to standard error instead. */
function printed(
  shown: Reports["shown"],
  { output, title, verbose, noColor }: Request,
  names: DocumentNames,
): Iterable<string> {
  if (output === "json") return asJson(shown);
  const isAboutPlans = "losses" in shown;
  if (output === "markdown")
    return [
      isAboutPlans ? plansToMarkdown(shown, { title, verbose }) : toMarkdown(shown, { title, verbose }),
    ];
  if ((isAboutPlans ? shown.obstacle : shown.format) !== "refused") {
    const { columns = COLUMNS } = process.stdout;
    const view = isAboutPlans ? comparedPlansView(shown, { verbose }) : reportView(shown, { verbose });
    const color = !noColor && supportsColor(process.stdout, process.env);
    return [
      renderText(view, { color, columns, names, verboseHint: "Use --verbose to show hidden details." }),
    ];
  }
  printMessages(bySeverity(shown.diagnostics).map((each) => diagnosticText(each, names)));
  return [];
}

function namesOf({ documents, extra }: Request, { file }: CombinedRules): DocumentNames {
  const name = (of: string, file: string | undefined) =>
    file === undefined ? {} : { [of]: displayName(file) };
  return {
    ...("plan" in documents && name("plan", documents.plan)),
    ...("old" in documents && { ...name("old", documents.old), ...name("new", documents.now) }),
    ...name("remote", extra.remote),
    ...name("provider-diff", extra.providerDiff),
    ...name("update-outputs", extra.updateOutputs),
    ...name("rules", file),
  };
}

/** Sets the exit code first, so that it survives EPIPE. */
async function print(parts: Iterable<string>, exit: Exit): Promise<Exit> {
  process.exitCode = exit;
  // Output to a pipe may reach the same terminal.
  if (!fstatSync(1).isFile()) stopProgress();
  for (const part of parts) {
    if (!process.stdout.write(part)) await once(process.stdout, "drain");
  }
  stopProgress();
  return exit;
}

/** Exit code 1 is reserved for the gate, so every error exits with 2. */
function reportError(error: unknown): Exit {
  const isExpected = error instanceof UserError || error instanceof RangeError;
  const message = isExpected
    ? error.message
    : `this is a bug in whyreplace; please report it: ${String(error)}`;
  printMessages([message.startsWith("error: ") ? message : `error: ${message}`]);
  return EXIT.refused;
}

function version(): string {
  const about = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8")) as {
    version: string;
  };
  return about.version;
}
