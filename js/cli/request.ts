// What the command line asks for.

import { parseArgs } from "node:util";
import type { Dialect, OldIs } from "../generated/types.js";
import { EXITS, SEVERAL_PLANS, UserError } from "./exit.js";
import { FAIL_ON, type FailOn, type Gate } from "./gate.js";
import { MAX_DEPTH, MAX_MEBIBYTES } from "./limits.js";

/** How the report is printed. */
export type Output = "text" | "json" | "markdown";

/** A plan, or two documents; `-` is the standard input. */
export type Documents = { plan: string } | { old: string; now: string };

/** A report that is asked for. */
export interface Request {
  documents: Documents;
  output: Output;
  rules: readonly string[];
  gate: Gate;
  /** Of a pair only. */
  pair: { type?: string; oldIs?: OldIs; dialect?: Dialect; ignoreChanges?: string[] };
  /** Files of what else is known, of a pair only. */
  extra: Partial<Record<ExtraDocument, string>>;
}

/** Documents that may stand beside a pair, as the option of `compare` is called that takes them. */
export type ExtraDocument = "remote" | "providerDiff" | "updateOutputs";

/** What a run is to do. */
export type Invocation = Request | "help" | "version";

const OLD_IS: readonly OldIs[] = ["inputs", "state"];
const DIALECTS: readonly Dialect[] = ["json", "pulumi"];
const FAIL_ON_WORDS = Object.keys(FAIL_ON) as FailOn[];

/** Every option: what stands behind it, and what it does. */
const OPTIONS = {
  json: { type: "boolean", value: "", help: "print the whole report as JSON" },
  markdown: { type: "boolean", value: "", help: "print a comment for a pull request" },
  rules: {
    type: "string",
    multiple: true,
    value: "FILE",
    help: "a rule set as JSON, or a rule file of another tool; the first comes first",
  },
  "fail-on": {
    type: "string",
    multiple: true,
    value: "WHAT",
    help: "end with 1 if that happens, or may: see below",
  },
  only: {
    type: "string",
    multiple: true,
    value: "PATTERN",
    help: "of --fail-on: the types or addresses that count, such as 'aws_db_*'; may be repeated",
  },
  allow: {
    type: "string",
    multiple: true,
    value: "FILE",
    help: "of --fail-on: exceptions, a JSON list of {address, action, reason, until, stack?}; may be repeated",
  },
  type: { type: "string", value: "TYPE", help: "of OLD and NEW: the resource type, which selects rules" },
  "old-is": {
    type: "string",
    value: OLD_IS.join("|"),
    help: "of OLD and NEW: what OLD is; state: what the service returned",
  },
  dialect: {
    type: "string",
    value: DIALECTS.join("|"),
    help: "of OLD and NEW: what equal means without rules",
  },
  remote: { type: "string", value: "FILE", help: "of OLD and NEW: what the service reports now" },
  "provider-diff": {
    type: "string",
    value: "FILE",
    help: "of OLD and NEW: what a provider of Pulumi answered to Diff",
  },
  "update-outputs": { type: "string", value: "FILE", help: "of OLD and NEW: what its update returned" },
  "ignore-changes": {
    type: "string",
    multiple: true,
    value: "PATH",
    help: "of OLD and NEW: a path in Pulumi's ignoreChanges",
  },
  olds: { type: "string", value: OLD_IS.join("|"), help: "deprecated alias of --old-is" },
  help: { type: "boolean", value: "", help: "print this" },
  version: { type: "boolean", value: "", help: "print the version" },
} as const;

/** Options that say something of one resource. */
const OF_A_PAIR = [
  "type",
  "old-is",
  "olds",
  "dialect",
  "ignore-changes",
  "remote",
  "provider-diff",
  "update-outputs",
] as const;

/** What the arguments ask for. Without a document a plan is read from the standard input, if something is piped into it. */
export function parseRequest(args: readonly string[], isPiped: boolean): Invocation {
  const { values, positionals } = parsedArguments(args);
  if (values.help === true) return "help";
  if (values.version === true) return "version";
  const documents = documentsOf(positionals, isPiped);
  const foreign = OF_A_PAIR.filter((name) => values[name] !== undefined);
  if ("plan" in documents && foreign.length > 0) {
    throw usage(`--${foreign[0]} is for two documents, and there is one: name OLD and NEW, or leave it out`);
  }
  if (values.json === true && values.markdown === true) throw usage("choose one of --json and --markdown");
  const {
    type,
    olds,
    "old-is": oldIs = olds,
    dialect,
    "ignore-changes": ignoreChanges,
    remote,
    "provider-diff": providerDiff,
    "update-outputs": updateOutputs,
    rules = [],
    "fail-on": failOn = [],
    only = [],
    allow,
  } = values;
  if (olds !== undefined && oneOf("olds", olds, OLD_IS) !== oldIs)
    throw usage("--olds and --old-is disagree: use only --old-is");
  if (failOn.length === 0 && (only.length > 0 || allow !== undefined)) {
    throw usage("--only and --allow say what --fail-on leaves out: add --fail-on");
  }
  const request: Request = {
    documents,
    output: values.json === true ? "json" : values.markdown === true ? "markdown" : "text",
    rules,
    gate: {
      failOn: failOn.map((value) => oneOf("fail-on", value, FAIL_ON_WORDS)),
      only: only.map((pattern) => notEmpty("only", pattern)),
      allow,
      knowsCosts: rules.length > 0 || values["provider-diff"] !== undefined,
    },
    pair: {
      ...(type === undefined ? {} : { type: notEmpty("type", type) }),
      ...(oldIs === undefined ? {} : { oldIs: oneOf("old-is", oldIs, OLD_IS) }),
      ...(dialect === undefined ? {} : { dialect: oneOf("dialect", dialect, DIALECTS) }),
      ...(ignoreChanges === undefined ? {} : { ignoreChanges }),
    },
    extra: {
      ...(remote === undefined ? {} : { remote }),
      ...(providerDiff === undefined ? {} : { providerDiff }),
      ...(updateOutputs === undefined ? {} : { updateOutputs }),
    },
  };
  const files = [...Object.values(documents), ...rules, ...Object.values(request.extra), ...(allow ?? [])];
  if (files.filter((file) => file === "-").length > 1) {
    throw usage("the standard input can be one document: name a file for the other");
  }
  return request;
}

function parsedArguments(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    // What Node says first is what is wrong; then it explains how positional arguments begin.
    throw usage((error as Error).message.split(". ")[0] ?? "");
  }
}

function documentsOf(positionals: readonly string[], isPiped: boolean): Documents {
  const [first, second, ...more] = positionals;
  if (more.length > 0)
    throw usage(`there are ${positionals.length} documents: name a plan, or OLD and NEW. ${SEVERAL_PLANS}`);
  if (first !== undefined && second !== undefined) return { old: first, now: second };
  if (first !== undefined) return { plan: first };
  if (isPiped) return { plan: "-" };
  throw usage("there is nothing to read: name a plan, or OLD and NEW, or pipe a plan into it");
}

function oneOf<Word extends string>(name: string, value: string, words: readonly Word[]): Word {
  const found = words.find((word) => word === value);
  if (found === undefined) throw usage(`--${name} must be ${words.join(" or ")}`);
  return found;
}

function notEmpty(name: string, value: string): string {
  if (value === "") throw usage(`--${name} must not be empty`);
  return value;
}

const usage = (message: string) => new UserError(`${message}.\nRun \`whyreplace --help\` for what there is.`);

/** What there is. */
export function help(): string {
  const options = Object.entries(OPTIONS).map(([name, { value, help }]): [string, string] => [
    value === "" ? `--${name}` : `--${name} ${value}`,
    help,
  ]);
  const exits = EXITS.map(([code, meaning]): [string, string] => [String(code), meaning]);
  return `Explains why a preview wants to replace a resource.

  whyreplace PLAN       a whole plan, as \`terraform show -json\` writes it
  whyreplace OLD NEW    two plans, before and after a change: which losses are gone, and which are new
  whyreplace OLD NEW    two JSON documents: the old and the new properties of one resource

A document is a file, or - for the standard input. Without one, a plan is read from what is piped in.

Options
${columns(options)}

With --fail-on
${columns(Object.entries(FAIL_ON))}

Of a plan counts what it says, whatever the rules are; of two plans what NEW says; of two documents of one resource what
the provider answered, or else the verdict. What may happen counts too.

Limits
  Each input may have up to ${MAX_MEBIBYTES} MiB and ${MAX_DEPTH} levels of nesting.

Exit codes
${columns(exits)}

Colours are used on a terminal, unless NO_COLOR is set.
`;
}

function columns(rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(...rows.map(([name]) => name.length));
  return rows.map(([name, text]) => `  ${name.padEnd(width)}   ${text}`).join("\n");
}
