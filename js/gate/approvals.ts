// Validates approvals, and matches them to the changes of a plan or of two streams of manifests.

import { realAddresses, redacted } from "../bridge/source.js";
import { happensTo } from "../model/actions.js";
import type { Approval, GateResult, GateWarning } from "../model/gate.js";
import type { Report, Resource } from "../model/report.js";
import { isPlan, resourcesOf } from "../model/resources.js";
import { ACTION } from "../model/verdict.js";
import { groupBy } from "../text/collections.js";
import type { AllowField } from "./approval-keys.js";

const ACTIONS = Object.keys(ACTION).filter((action) => action !== "no-op");

const isText = (value: unknown): boolean => typeof value === "string" && value.trim() !== "";

function isDay(value: unknown): boolean {
  if (typeof value !== "string" || !/^\d{4}-\d\d-\d\d$/.test(value)) return false;
  const time = Date.parse(value);
  // Date.parse rolls February 30 over into March, so check that the date is still the same.
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(value);
}

/** A validator and a description for each field. */
export const APPROVAL_FIELDS: Record<AllowField, [is: (value: unknown) => boolean, expected: string]> = {
  address: [isText, "the address of a resource"],
  action: [(value) => ACTIONS.includes(value as string), `one of ${ACTIONS.join(", ")}`],
  reason: [isText, "a non-empty string"],
  until: [isDay, "a date, such as 2027-01-31"],
  stack: [(value) => value === undefined || isText(value), "the name of a stack"],
};

export interface AppliedApprovals {
  approvalOf(resource: Resource): Approval | undefined;
  approvedAmong(resources: readonly Resource[]): GateResult["approved"];
  /** One for each entry that approves nothing. */
  warnings: GateWarning[];
}

/**
 * Returns a lookup of each resource's approval, and warnings for the approvals that are expired, unused or
 * ambiguous.
 */
export function applyApprovals(
  all: readonly Approval[],
  report: Report,
  changes = resourcesOf(report),
): AppliedApprovals {
  const addressOf = (resource: Resource) => realAddresses(resource, report).address;
  const byAddress = groupBy(all.length === 0 ? [] : changes, addressOf);
  const stackNames = isPlan(report) ? report.stacks.map(({ name }) => name) : [];
  const today = new Date().toISOString().slice(0, 10);

  const tests = new Map<Approval, (resource: Resource) => boolean>();
  const warnings: GateWarning[] = [];
  for (const approval of all) {
    const { stack, address, deposed, action, until } = approval;
    const isSameChange = (each: Resource) =>
      happensTo(each).action === action &&
      addressOf(each) === address &&
      (deposed === undefined || deposed === each.deposed);
    const isMatch = (each: Resource) => isSameChange(each) && (stack ?? each.stack) === each.stack;

    const atAddress = byAddress.get(address) ?? [];
    const shown = atAddress[0]?.address ?? redacted(address, report);
    const entry = `${action} ${shown}${stack === undefined ? "" : ` in stack ${stack}`}`;
    const warn = (code: GateWarning["code"], problem: string) =>
      warnings.push({ code, message: `${entry}${problem}`, approval });

    const matching = new Set(atAddress.filter(isMatch).map((each) => each.stack));
    // Count the report's stacks, not distinct names: two inputs can have the same name.
    const stacks = stackNames.filter((name) => matching.has(name));
    if (until < today) {
      warn("expired-approval", `: the exception expired on ${until}.`);
    } else if (matching.size === 0) {
      warn("unused-approval", `: ${whyUnmatched(atAddress.filter(isSameChange), stackNames.length)}`);
      // Register the unused approval anyway: it may approve a change in the earlier of two compared plans.
      tests.set(
        approval,
        (each) => isMatch(each) && (stack !== undefined || each.qualifiedAddress === undefined),
      );
    } else if (!isPlan(report) && atAddress.filter(isMatch).length > 1) {
      warn("unused-approval", " matches objects of several API groups and approves none.");
    } else if (stacks.length <= 1 && new Set(atAddress.filter(isMatch).map(({ type }) => type)).size > 1) {
      warn(
        "unused-approval",
        " matches resources of several types and approves none. Give each its own address.",
      );
    } else if (stacks.length > 1) {
      warn(
        "unused-approval",
        ` matches several stacks and approves none. Set "stack" to one of: ${stacks.join(", ")}.`,
      );
    } else {
      tests.set(approval, (each) => isMatch(each) && matching.has(each.stack));
    }
  }

  const approvalOf = (resource: Resource) => all.find((each) => tests.get(each)?.(resource));
  const withApproval = (resource: Resource) => {
    const approval = approvalOf(resource);
    return approval ? [{ resource, approval }] : [];
  };
  return { approvalOf, approvedAmong: (resources) => resources.flatMap(withApproval), warnings };
}

/** A stack's name depends on how its file is passed. */
function whyUnmatched(inOtherStacks: readonly Resource[], stackCount: number): string {
  const names = [...new Set(inOtherStacks.map(({ stack }) => stack))];
  if (names.length === 0) return "the exception matches no change and can be removed.";
  const found = `the change is planned, but not in that stack. It is in ${names.join(", ")}.`;
  return `${found} If that is the same stack, ${stackCount === 1 ? "remove" : "update"} "stack".`;
}
