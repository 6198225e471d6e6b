// Evaluates --fail-on. The gate fails closed: if it cannot decide, the exit code is 2.

import { realAddresses } from "../bridge/source.js";
import type { Action, Tool } from "../generated/types.js";
import { happensTo, isPast } from "../model/actions.js";
import type { ComparedPlans } from "../model/compared-plans.js";
import { deletesData, isUnknownLoss } from "../model/impact.js";
import type { Report, Resource } from "../model/report.js";
import { isPlan, resourcesOf } from "../model/resources.js";
import { actionRank } from "../model/verdict.js";
import { type DocumentNames, diagnosticText } from "../render/text/diagnostics.js";
import { type NonEmpty, sumBy } from "../text/collections.js";
import { joined } from "../text/strings.js";
import { WITHOUT_DATA_LOSS_FACTS } from "../tools/index.js";
import { setName } from "../view/captions.js";
import { collapse, resourceSet } from "../view/plan/collapse.js";
import type { GateOutcome } from "../view/plan/gate.js";
import { plainText } from "../view/rich-text.js";
import { readAllowFiles } from "./allow-file.js";
import { applyExceptions } from "./exceptions.js";
import { EXIT, type Exit, UserError } from "./exit.js";
import { stackCountErrors } from "./stack-count.js";

export const FAIL_ON = {
  replace: "A resource is replaced",
  delete: "A resource is destroyed and not replaced",
  update: "A resource is updated in place",
  "data-loss": "Data is lost, or an unknown type is destroyed",
  any: "Any change to a resource",
} as const;

export type FailOn = keyof typeof FAIL_ON;

export interface Gate {
  failOn: readonly FailOn[];
  /** Type or address patterns. Empty matches every resource. */
  only: readonly string[];
  /** Files of approved exceptions. */
  allow: readonly string[] | undefined;
  /** Whether rules or a provider response say which changes force replacement. */
  knowsCosts: boolean;
}

/** With two plans, the comparison is printed and the new plan is gated, unless the old one is unreadable. */
export interface Reports {
  shown: Report | ComparedPlans;
  gated: Report;
  /** Two documents as they compare without provider facts, if any apply. */
  withoutFacts?: Report;
}

const MAX_LISTED = 10;

const GATE_EXIT = { passed: EXIT.fine, failed: EXIT.failed, undecided: EXIT.refused };

/** The planned action, which no rule changes. For two documents, the verdict. */
const actionOf = (resource: Resource): Action => happensTo(resource).action;

/** Gates that an input cannot support. The first match is reported. */
const REFUSALS: readonly (readonly [holds: (report: Report, gate: Gate) => boolean, message: string])[] = [
  [
    ({ format }, { only, allow }) => format === "pair" && (only.length > 0 || allow !== undefined),
    "--only and --allow require a plan, but the input is a single resource.",
  ],
  [({ format }) => format === "diff-log", "--fail-on requires a plan: a log of differences has no actions."],
  [
    (report, { failOn }) =>
      failOn.includes("data-loss") && usesTool(report, ({ id }) => WITHOUT_DATA_LOSS_FACTS.includes(id)),
    "--fail-on data-loss does not support this input. Use --fail-on replace --fail-on delete.",
  ],
  [
    (report, { failOn }) => failOn.includes("data-loss") && resourcesOf(report).some(isPast),
    "--fail-on data-loss requires a plan or preview, but these changes were already applied.",
  ],
];

interface GateResult {
  exit: Exit;
  /** For standard error. */
  messages: string[];
  /** For the report. Absent if there is no gate and no error. */
  outcome?: GateOutcome;
}

/** Provider facts can fail a gate, but never pass one: they describe a single provider version, and not all of its behavior. */
export async function passGate(
  { shown, gated, withoutFacts }: Reports,
  gate: Gate,
  names: DocumentNames,
): Promise<GateResult> {
  const result = await evaluate(gated, gate, names, "losses" in shown ? shown : undefined);
  if (result.exit !== EXIT.fine || withoutFacts === undefined) return result;
  const second = await evaluate(withoutFacts, gate, names);
  const note = "note: provider facts never pass a gate, so it also compares the documents without them.";
  return second.exit === EXIT.fine ? result : { ...second, messages: [...second.messages, note] };
}

async function evaluate(
  report: Report,
  gate: Gate,
  names: DocumentNames,
  plans?: ComparedPlans,
): Promise<GateResult> {
  const { failOn, only, allow } = gate;
  const exceptions = allow === undefined ? [] : await readAllowFiles(allow);
  const undecided: GateOutcome = { result: "undecided", conditions: failOn, report };
  if (report.format === "refused") return { exit: EXIT.refused, messages: [], outcome: undecided };
  if (failOn.length === 0) {
    const messages = stackCountErrors(report).map((error) => diagnosticText(error, names));
    if (isUsedWhole(report) && messages.length === 0) return { exit: EXIT.fine, messages };
    return { exit: EXIT.refused, messages, outcome: undecided };
  }
  const [, refusal] = REFUSALS.find(([holds]) => holds(report, gate)) ?? [];
  if (refusal !== undefined) throw new UserError(refusal);
  const resources = resourcesOf(report);
  const matches = (pattern: string) => resources.some(matcher(pattern, report));
  const idle = only.filter((pattern) => !matches(pattern));
  const list = idle.find((pattern) => pattern.includes(",") && pattern.split(",").some(matches));
  if (list !== undefined) {
    throw new UserError(`--only ${list} matches nothing. Repeat --only for each pattern.`);
  }
  const patterns = only.map((pattern) => matcher(pattern, report));
  const isMeant = (resource: Resource) =>
    failOn.some((named) => isNamed(resource, named)) &&
    (patterns.length === 0 || patterns.some((matches) => matches(resource)));
  const { approvalOf, unused } = applyExceptions(exceptions, report);
  const isFailing = (resource: Resource) => isMeant(resource) && !approvalOf(resource);
  const failing = mostDestructiveFirst(resources.filter(isFailing));
  const unlisted = unlistedDependents(report, gate, names);
  const unread = [
    ...unreadParts(report, gate, names),
    ...unknownCosts(report, gate),
    ...(failing.length === 0 ? unlisted : []),
    ...(plans === undefined ? [] : unrelatedPlans(plans, resources, isFailing)),
  ];
  const matched = failOn.filter((named) => failing.some((resource) => isNamed(resource, named)));
  const messages = [
    ...idle.map((pattern) => `warning: --only ${pattern} matches no resource.`),
    ...unused,
    ...(failing.length + unread.length === 0 ? assumedUpdate(report, gate) : []),
    ...(failing.length === 0 || isOnlyLikely(report, gate)
      ? []
      : [`error: --fail-on ${matched.join(", ")} matched: ${listed(failing)}.`]),
    ...(failOn.includes("data-loss") ? unknownTypes(failing.filter(isUnknownLoss)) : []),
    ...unread,
  ];
  const approved = resources.filter(isMeant).flatMap((resource) => {
    const approval = approvalOf(resource);
    return approval ? { ...approval, resource } : [];
  });
  const result = unread.length > 0 ? "undecided" : failing.length > 0 ? "failed" : "passed";
  const isApprovable = result === "failed" && unlisted.length === 0;
  return {
    exit: GATE_EXIT[result],
    messages,
    outcome: { result, conditions: failOn, report, failing, approved, isApprovable },
  };
}

/** Without rules, an update may be a replacement, and a likely replacement may be no change. */
function unknownCosts(report: Report, gate: Gate): string[] {
  if (!gate.failOn.includes("replace") || gate.knowsCosts || !isByRules(report)) return [];
  if (isOnlyLikely(report, gate))
    return ["error: --fail-on replace cannot decide, because the replacement is only likely."];
  return resourcesOf(report).some((resource) => actionOf(resource) === "update")
    ? ["error: --fail-on replace requires --rules for this input, to identify the immutable properties."]
    : [];
}

/** The user's rules decide the gate, even if they leave the verdict open. */
function assumedUpdate(report: Report, { failOn, knowsCosts }: Gate): string[] {
  const isOpen = !isPlan(report) && report.conclusion.expected.verdict === "update-or-replace";
  return isOpen && knowsCosts && failOn.includes("replace")
    ? ["warning: --fail-on replace assumes an update, because no rule marks a changed key as immutable."]
    : [];
}

const isOnlyLikely = (report: Report, { failOn, knowsCosts }: Gate): boolean =>
  failOn.includes("replace") &&
  !knowsCosts &&
  !isPlan(report) &&
  report.conclusion.expected.verdict === "likely-replace";

/** A replacement can update or replace other resources, but never deletes one. */
function unlistedDependents({ diagnostics }: Report, { failOn }: Gate, names: DocumentNames): string[] {
  const note = diagnostics.find(({ code }) => code === "plan-dependents");
  if (note === undefined || failOn.every((named) => named === "delete")) return [];
  return [
    "error: --fail-on cannot decide, because a replacement may have other effects:",
    diagnosticText(note, names),
  ];
}

/** Only the second of two plans is gated. That is safe only if it supersedes the first, which `plans/*.json` does not promise. */
function unrelatedPlans(
  { obstacle, losses }: ComparedPlans,
  second: readonly Resource[],
  isFailing: (resource: Resource) => boolean,
): string[] {
  // A preview without steps does not name its stack.
  const unaccounted = losses.flatMap(({ fate, old }) =>
    (fate === "open" || second.length === 0) && old !== null && isFailing(old) ? [old] : [],
  );
  if (obstacle === null && unaccounted.length === 0) return [];
  const cause =
    obstacle === null
      ? `the second plan does not account for: ${listed(mostDestructiveFirst(unaccounted))}`
      : "the files are not two complete plans of the same state";
  return [
    `error: --fail-on cannot decide: ${cause}.`,
    "To gate only the second plan, pass it alone. To gate both, add --stacks.",
  ];
}

function unknownTypes(resources: readonly Resource[]): string[] {
  const types = [...new Set(resources.map(({ type }) => `\`${type}\``))].sort();
  if (types.length === 0) return [];
  return [`note: data loss cannot be ruled out for ${joined(types)}. Approve safe changes with --allow.`];
}

function isNamed(resource: Resource, named: FailOn): boolean {
  if (named === "data-loss") return deletesData(resource) || isUnknownLoss(resource);
  const action = actionOf(resource);
  return named === action || (named === "any" && action !== "no-op");
}

/** Two documents count as a custom tool's input. An unreadable stack has no tool; `unreadParts` reports it. */
const usesTool = (report: Report, test: (tool: Tool) => boolean): boolean =>
  !isPlan(report) || report.stacks.some(({ tool, complete }) => complete && test(tool));

/** Whether actions come from rules rather than from a plan. */
const isByRules = (report: Report): boolean => usesTool(report, ({ cli }) => cli === null);

/** Whether the provider responses passed with two documents are valid. */
const isUsedWhole = ({ diagnostics }: Report) =>
  diagnostics.every(
    ({ severity, document }) =>
      severity !== "error" || !["provider-diff", "update-outputs"].includes(document),
  );

/** Describes input that could hide any change: unreadable, in an unknown version, or without the rules that it needs. */
function unreadParts(report: Report, { failOn }: Gate, names: DocumentNames): string[] {
  const obstacles = report.diagnostics.filter(
    ({ severity, code }) =>
      severity === "error" ||
      code === "plan-version" ||
      code === "many-resources" ||
      (isByRules(report) && code === "type-without-rules") ||
      (failOn.includes("replace") && code === "rule-misspelled"),
  );
  if (obstacles.length === 0) return [];
  const lines = obstacles.slice(0, MAX_LISTED).map((obstacle) => diagnosticText(obstacle, names));
  const hidden = obstacles.length - lines.length;
  return [
    "error: --fail-on cannot decide, because the input is incomplete or invalid:",
    ...lines,
    ...(hidden > 0 ? [`${hidden} more not shown.`] : []),
  ];
}

/** Matches a type or address against a pattern with `*` wildcards. */
function matcher(pattern: string, report: Report): (resource: Resource) => boolean {
  const parts = pattern.split("*").map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  const expression = new RegExp(`^${parts.join(".*")}$`, "s");
  return (resource) =>
    expression.test(resource.type) || expression.test(realAddresses(resource, report).address);
}

const mostDestructiveFirst = (resources: Resource[]): Resource[] =>
  resources.sort((a, b) => actionRank(actionOf(b)) - actionRank(actionOf(a)));

/** In a long list, instances share a name. */
function listed(resources: readonly Resource[]): string {
  const sets =
    resources.length > MAX_LISTED ? collapse(resources) : resources.map((each): NonEmpty<Resource> => [each]);
  const shown = sets.slice(0, MAX_LISTED);
  const names = shown.map((all) => {
    const [first] = all;
    const name =
      all.length > 1 ? plainText(setName(resourceSet(all, true))) : (first.qualifiedAddress ?? first.address);
    return `${actionOf(first)} ${name}`.trim();
  });
  const more = resources.length - sumBy(shown, ({ length }) => length);
  return [...names, ...(more > 0 ? [`${more} more`] : [])].join(", ");
}
