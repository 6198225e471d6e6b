// A file of approved exceptions to --fail-on.

import type { Action } from "../generated/types.js";
import type { PlainReport, Resource } from "../report.js";
import { isPlan, resourcesOf } from "../resources.js";
import { happensTo } from "../text/answer.js";
import { ACTION } from "../text/verdict.js";
import { bytesOf, displayName } from "./documents.js";
import { UserError } from "./exit.js";

/** Something that may happen to a resource, and until when. */
export interface Exception {
  /** Required if several stacks plan this action for this address. */
  stack?: string;
  address: string;
  action: Action;
  reason: string;
  /** Its last day, in UTC. */
  until: string;
  /** The allow file that lists it. */
  file: string;
}

/** What can happen to a resource, weakest first. */
export const ACTIONS = Object.keys(ACTION).filter((action) => action !== "no-op");

const isText = (value: unknown) => typeof value === "string" && value.trim() !== "";

/** What each field must be, and how that is called. */
const FIELDS: Record<
  Exclude<keyof Exception, "file">,
  [is: (value: unknown) => boolean, expected: string]
> = {
  address: [isText, "the address of a resource"],
  action: [(value) => ACTIONS.includes(value as string), `one of ${ACTIONS.join(", ")}`],
  reason: [isText, "a text that says why it may happen"],
  until: [isDay, "its last day, such as 2027-01-31"],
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
      unused.push(`${entry} was allowed until ${until}, and is not any more.`);
    } else if (matches.length === 0) {
      unused.push(`${entry} is allowed, and the plan has no such change: take it out.`);
      // It may still approve a change in the earlier of two compared plans.
      approvals.push((each) => isMatch(each) && (stack !== undefined || each.qualifiedAddress === undefined));
    } else if (stacks.length > 1) {
      unused.push(
        `${entry} matches several stacks and approves none. Set "stack" to one of: ${stacks.join(", ")}.`,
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

/** Reads a file of exceptions; one mistake refuses it. */
async function readAllowFile(file: string): Promise<Exception[]> {
  const list = parsed(await bytesOf(file));
  const name = displayName(file);
  if (!Array.isArray(list)) {
    const fields = Object.keys(FIELDS)
      .filter((field) => field !== "stack")
      .join(", ");
    throw new UserError(`${name} must be a JSON list of exceptions, each an object with ${fields}.`);
  }
  for (const [index, entry] of list.entries()) {
    for (const [field, [is, expected]] of Object.entries(FIELDS)) {
      if (is((entry as Record<string, unknown> | null)?.[field])) continue;
      throw new UserError(`${name}: "${field}" of exception ${index + 1} must be ${expected}.`);
    }
  }
  return (list as Exception[]).map((exception) => ({ ...exception, file }));
}

/** The value of a JSON text; of any other text nothing. */
function parsed(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    return undefined;
  }
}

function isDay(value: unknown): boolean {
  if (typeof value !== "string" || !/^\d{4}-\d\d-\d\d$/.test(value)) return false;
  const time = Date.parse(value);
  // 30 February is another day.
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(value);
}
