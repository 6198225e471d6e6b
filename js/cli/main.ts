#!/usr/bin/env node
// The command line: reads documents and rules, prints the report, and says by its exit code how it went.

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { plansToMarkdown } from "../markdown/compared-plans.js";
import { toMarkdown } from "../markdown/report.js";
import { bySeverity, type DocumentNames, diagnosticText } from "../plain/diagnostics.js";
import { COLUMNS, rendered } from "../plain/lines.js";
import { renderText } from "../plain/report.js";
import { comparedPlansView } from "../view/compared-plans.js";
import { reportView } from "../view/report.js";
import { displayName } from "./documents.js";
import { EXIT, type Exit, UserError } from "./exit.js";
import { passGate } from "./gate.js";
import { asJson } from "./json.js";
import { type Reports, reportsOf } from "./reports.js";
import { help, parseRequest, type Request } from "./request.js";
import { type CombinedRules, combinedRules } from "./rule-files.js";
import { isColoured } from "./terminal.js";

process.stdout.on("error", ({ code, message }: NodeJS.ErrnoException) => {
  // Ignore EPIPE, as in `whyreplace plan.json | head`.
  if (code === "EPIPE") process.exit();
  printError([`cannot write to standard output: ${message}`]);
  process.exit(EXIT.refused);
});
// A closed standard error must not change the exit code.
process.stderr.on("error", () => {});
process.exitCode = await run(process.argv.slice(2)).catch(refused);

async function run(args: readonly string[]): Promise<Exit> {
  const request = parseRequest(args, process.stdin.isTTY !== true);
  if (request === "help") return print([help()], EXIT.fine);
  if (request === "version") return print([`${version()}\n`], EXIT.fine);
  const rules = await combinedRules(request.rules);
  printError(rules.messages);
  const { shown, gated } = await reportsOf(request, rules);
  const names = namesOf(request, rules);
  const gatedNames = shown === gated ? names : { ...names, plan: names.new };
  const { exit, messages } = await passGate(
    gated,
    request.gate,
    gatedNames,
    "losses" in shown ? shown : undefined,
  );
  printError(messages);
  return print(printed(shown, request, names), exit);
}

/** The report as it was asked for. In text, why a document was refused is no report, and goes where errors go. */
function printed(shown: Reports["shown"], { output }: Request, names: DocumentNames): Iterable<string> {
  if (output === "json") return asJson(shown);
  const isAboutPlans = "losses" in shown;
  if (output === "markdown") return [isAboutPlans ? plansToMarkdown(shown) : toMarkdown(shown)];
  if ((isAboutPlans ? shown.obstacle : shown.format) !== "refused") {
    const { columns = COLUMNS } = process.stdout;
    const view = isAboutPlans ? comparedPlansView(shown) : reportView(shown);
    const color = isColoured(process.stdout, process.env);
    return [
      renderText(view, { color, columns, names, verboseHint: "Use --verbose to show hidden details." }),
    ];
  }
  printError(bySeverity(shown.diagnostics).map((each) => diagnosticText(each, names)));
  return [];
}

function namesOf({ documents, extra }: Request, { file }: CombinedRules): DocumentNames {
  const name = (of: string, file: string | undefined) =>
    file === undefined ? {} : { [of]: displayName(file) };
  const sides =
    "plan" in documents
      ? name("plan", documents.plan)
      : { ...name("old", documents.old), ...name("new", documents.now) };
  return {
    ...sides,
    ...name("remote", extra.remote),
    ...name("provider-diff", extra.providerDiff),
    ...name("update-outputs", extra.updateOutputs),
    ...name("rules", file),
  };
}

/** Prints, and ends so even if nobody reads all of it. */
async function print(parts: Iterable<string>, exit: Exit): Promise<Exit> {
  process.exitCode = exit;
  for (const part of parts) {
    if (!process.stdout.write(part)) await once(process.stdout, "drain");
  }
  return exit;
}

/** Prints on the standard error, away from the report. */
function printError(lines: readonly string[]) {
  const all = lines.flatMap((line) => line.split("\n")).map((line) => [`whyreplace: ${line}`]);
  process.stderr.write(rendered(all, false));
}

/** The exit code of a run that could not be carried out; 1 is for `--fail-on` alone. */
function refused(error: unknown): Exit {
  const isExpected = error instanceof UserError || error instanceof RangeError;
  printError([isExpected ? error.message : `a fault of whyreplace, please report it: ${String(error)}`]);
  return EXIT.refused;
}

function version(): string {
  const about = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8")) as {
    version: string;
  };
  return about.version;
}
