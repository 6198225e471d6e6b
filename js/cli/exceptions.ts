// A file of approved exceptions to --fail-on.

import { happensTo } from "../actions.js";
import { buffer, call } from "../core/module.js";
import type { Action, Diagnostic } from "../generated/types.js";
import { diagnosticLine } from "../plain/diagnostics.js";
import type { PlainReport, Resource } from "../report.js";
import { isPlan, resourcesOf } from "../resources.js";
import { ACTION } from "../text/verdict.js";
import { displayName, readInput } from "./documents.js";
import { UserError } from "./exit.js";

/** An approved change. */
export interface Exception {
  /** Required if several stacks plan this action for this address. */
  stack?: string;
  address: string;
  action: Action;
  reason: string;
  /** The last valid day, in UTC. */
  until: string;
  /** The allow file that lists it. */
  file: string;
}

export const ACTIONS = Object.keys(ACTION).filter((action) => action !== "no-op");

const isText = (value: unknown) => typeof value === "string" && value.trim() !== "";

/** A validator and a description for each field. */
const FIELDS: Record<
  Exclude<keyof Exception, "file">,
  [is: (value: unknown) => boolean, expected: string]
> = {
  address: [isText, "the address of a resource"],
  action: [(value) => ACTIONS.includes(value as string), `one of ${ACTIONS.join(", ")}`],
  reason: [isText, "a non-empty string"],
  until: [isDay, "a date, such as 2027-01-31"],
  stack: [(value) => value === undefined || isText(value), "the name of a stack"],
};

/** Returns a test for approved resources, and a message for each exception that approves nothing. */
export function applyExceptions(
  exceptions: readonly Exception[],
  report: PlainReport,
): { isAllowed: (resource: Resource) => boolean; unused: string[] } {
  const approvals: ((resource: Resource) => boolean)[] = [];
  const unused: string[] = [];
  for (const { stack, address, action, until, file } of exceptions) {
    const isMatch = (each: Resource) =>
      each.address === address && happensTo(each).action === action && (stack ?? each.stack) === each.stack;
    const matches = resourcesOf(report).filter(isMatch);
    // Count the report's stacks, not distinct names: masking can make two names equal.
    const names = new Set(matches.map((each) => each.stack));
    const stacks = (isPlan(report) ? report.stacks : [])
      .map(({ name }) => name)
      .filter((name) => names.has(name));
    const entry = `${displayName(file)}: ${action} ${address}${stack === undefined ? "" : ` in stack ${stack}`}`;
    if (until < new Date().toISOString().slice(0, 10)) {
      unused.push(`warning: ${entry}: the exception expired on ${until}.`);
    } else if (matches.length === 0) {
      unused.push(`warning: ${entry}: the exception matches no change and can be removed.`);
      // It may still approve a change in the earlier of two compared plans.
      approvals.push((each) => isMatch(each) && (stack !== undefined || each.qualifiedAddress === undefined));
    } else if (stacks.length > 1) {
      unused.push(
        `warning: ${entry} matches several stacks and approves none. Set "stack" to one of: ${stacks.join(", ")}.`,
      );
    } else {
      approvals.push((each) => isMatch(each) && names.has(each.stack));
    }
  }
  return { isAllowed: (resource) => approvals.some((approves) => approves(resource)), unused };
}

/** Reads and merges allow files. */
export async function exceptionsIn(files: readonly string[]): Promise<Exception[]> {
  return (await Promise.all(files.map(readAllowFile))).flat();
}

/** Throws on the first invalid entry. */
async function readAllowFile(file: string): Promise<Exception[]> {
  const name = displayName(file);
  const list = parseDocument(await readInput(file), name);
  if (!Array.isArray(list)) {
    const fields = Object.keys(FIELDS)
      .filter((field) => field !== "stack")
      .join(", ");
    throw new UserError(`${name}: expected a list of exceptions, each an object with ${fields}.`);
  }
  for (const [index, entry] of list.entries()) {
    for (const [field, [is, expected]] of Object.entries(FIELDS)) {
      if (is((entry as Record<string, unknown> | null)?.[field])) continue;
      throw new UserError(`${name}: "${field}" of exception ${index + 1} must be ${expected}.`);
    }
  }
  return (list as Exception[]).map((exception) => ({ ...exception, file }));
}

function parseDocument(bytes: Uint8Array, name: string): unknown {
  const result = call((module) => module.toJson(buffer(bytes))) as { Ok: string } | { Err: Diagnostic[] };
  if ("Ok" in result) return JSON.parse(result.Ok);
  throw new UserError(result.Err.map((error) => diagnosticLine(error, name)).join("\n"));
}

function isDay(value: unknown): boolean {
  if (typeof value !== "string" || !/^\d{4}-\d\d-\d\d$/.test(value)) return false;
  const time = Date.parse(value);
  // Date.parse rolls February 30 over into March.
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(value);
}
