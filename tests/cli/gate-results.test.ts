// The result of every gate on the project's own inputs, and on deleting each type of the data-loss catalog. A changed line of the
// snapshot belongs in the changelog.
/** @module-tag slow */

import { mkdtempDisposableSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable, Writable } from "node:stream";
import { expect, test } from "vitest";
import { type GateCondition, gate, type Plan, review, reviewTemplates } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { facts } from "whyreplace/provider-facts";
import { UserError } from "#package/cli/exit.js";
import { runGate } from "#package/cli/gate.js";
import { setIo } from "#package/cli/io.js";
import { reportsOf } from "#package/cli/reports.js";
import { parseRequest } from "#package/cli/request.js";
import { combinedRules } from "#package/cli/rule-files.js";
import { CONDITIONS } from "#package/gate/conditions.js";
import { caseNames, readCase, unpackCase } from "../support/cli-cases.js";
import { TEMPLATE_PAIRS } from "../support/cloudformation.js";
import { readPlan } from "../support/corpus.js";
import { RECORDINGS } from "../support/plan-text.js";
import { DELETIONS, pulumiDeletion, terraformDeletion } from "../support/spellings.js";

const GATES = Object.keys(CONDITIONS) as GateCondition[];
const EXIT_CODES = { passed: 0, failed: 1, undecided: 2 };

const readJson = (path: string) => JSON.parse(readFileSync(path, "utf8"));

function codesOf(report: Plan): string {
  const codes = GATES.map((each) => EXIT_CODES[gate(report, { failOn: [each] }).result]);
  report.dispose();
  return codes.join("");
}

function refused(error: unknown): undefined {
  if (!(error instanceof UserError)) throw error;
}

/** Reads the input once. Undefined for a command that no gate applies to. */
async function codesOfCommand(args: string[]): Promise<string | undefined> {
  const request = parseRequest(args, false);
  if (typeof request === "string") return undefined;
  const reports = await reportsOf(request, await combinedRules(request.rules));
  if ("saved" in reports) return undefined;

  let codes = "";
  for (const each of GATES) {
    const run = await runGate(reports, { ...request.gate, failOn: [each] }, {}).catch(refused);
    codes += run?.exit ?? EXIT_CODES.undecided;
  }
  return codes;
}

async function cliCases(): Promise<string[]> {
  const discarded = new Writable({ write: (_chunk, _encoding, done) => done() });
  setIo({ stdin: Readable.from([]), stdout: discarded, stderr: discarded, env: {} });

  const lines: string[] = [];
  const previous = process.cwd();
  for (const name of caseNames()) {
    const each = readCase(name);
    using directory = mkdtempDisposableSync(join(tmpdir(), "whyreplace-"));
    unpackCase(each, directory.path);

    process.chdir(directory.path);
    const codes = await codesOfCommand(each.args)
      .catch(refused)
      .finally(() => process.chdir(previous));
    if (codes !== undefined) lines.push(`${codes} ${name}`);
  }
  return lines;
}

function recordings(): string[] {
  const folders = ["cdk-diff", "moves", "pulumi-text", "terraform-aws", "terraform-generated"];
  const files = folders.flatMap((folder) =>
    readdirSync(`tests/corpus/${folder}`).map((file) => `${folder}/${file}`),
  );
  const read = (file: string) =>
    file.endsWith(".gz") ? readPlan(file.slice(0, -3)) : readFileSync(`tests/corpus/${file}`);

  return [
    ...files.map((file) => `${codesOf(review(read(file), { facts }))} ${file}`),
    ...Object.entries(RECORDINGS).map(([name, { text }]) => `${codesOf(review(text, { facts }))} ${name}`),
    ...TEMPLATE_PAIRS.map(
      (pair) => `${codesOf(reviewTemplates(pair.old, pair.new, { schemas }))} templates/${pair.name}`,
    ),
  ];
}

/** The Terraform types and Pulumi tokens that the catalog names. */
function catalogTypes(): string[] {
  const categories: { types: Record<string, string> }[] = readJson("data/impact/categories.json");
  const listed = categories.flatMap(({ types }) =>
    Object.entries(types).flatMap(([prefix, names]) =>
      names.split(" ").map((name) => `${prefix}${prefix.includes(":") ? ":" : "_"}${name}`),
    ),
  );
  const aliases = Object.keys(readJson("data/impact/tools.json").pulumi.aliases);
  return [...listed, ...aliases].filter((type) => !type.startsWith("AWS:")).sort();
}

/** The token that Pulumi's bridge derives from a type, unless an alias says otherwise. */
function bridgedToken(type: string): string {
  const [provider = "", ...words] = type.split("_");
  const module = words.length > 1 ? words.shift() : "index";
  const name = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("");
  return `${{ google: "gcp", azurerm: "azure" }[provider] ?? provider}:${module}:${name}`;
}

function deletionLine(type: string): string {
  const plans = type.includes(":")
    ? [pulumiDeletion(type)]
    : [terraformDeletion(type), pulumiDeletion(bridgedToken(type))];
  return `${plans.map(codesOf).join(" ")} ${type}`;
}

/** Leaves out the types that hold no data, or are unknown, in all three spellings. */
function cloudFormationDeletions(): string[] {
  return (schemas.match(/^AWS::\w+::\w+/gm) ?? []).flatMap((type) => {
    const plans = Object.values(DELETIONS).map((deletion) => deletion(type, {}));
    const isInCatalog = plans.some(({ resources }) => resources.some(({ atStake }) => atStake));
    const codes = plans.map(codesOf);
    return isInCatalog || new Set(codes).size > 1 ? [`${codes.join(" ")} ${type}`] : [];
  });
}

test("the gates keep their results", async () => {
  const lines = [
    `# The exit codes of --fail-on ${GATES.join(", ")}. \`npm run update\` rewrites this file.`,
    "\n# CLI cases, with their other options",
    ...(await cliCases()),
    "\n# Recordings",
    ...recordings(),
    "\n# Deletions in Terraform and Pulumi",
    ...catalogTypes().map(deletionLine),
    `\n# Deletions as ${Object.keys(DELETIONS).join(", ")}`,
    ...cloudFormationDeletions(),
  ];
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("../snapshots/gate-results.txt");
});
