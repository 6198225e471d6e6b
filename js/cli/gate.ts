// What --fail-on asks: whether something happens that nobody approved. Where that cannot be known, the run does not pass.

import type { ComparedPlans } from "../compared-plans.js";
import type { Action } from "../generated/types.js";
import { isUnknownLoss } from "../impact.js";
import { type DocumentNames, diagnosticText } from "../plain/diagnostics.js";
import type { Report, Resource } from "../report.js";
import { resourcesOf } from "../resources.js";
import { happensTo, isPast } from "../text/answer.js";
import { firstOf, joined } from "../text/strings.js";
import { actionRank } from "../text/verdict.js";
import { applyExceptions, exceptionsIn } from "./exceptions.js";
import { EXIT, type Exit, SEVERAL_PLANS, UserError } from "./exit.js";

/** What a run can be told to fail for, and what that means. */
export const FAIL_ON = {
  replace: "a resource is destroyed and created again",
  delete: "a resource is destroyed for good",
  update: "a resource is changed in place",
  "data-loss": "a resource that holds data is deleted or replaced, and no copy is left, or may be",
  any: "anything happens to a resource",
} as const;

export type FailOn = keyof typeof FAIL_ON;

/** What a run is to fail for. */
export interface Gate {
  failOn: readonly FailOn[];
  /** Patterns of types and addresses that count; without any, all do. */
  only: readonly string[];
  /** Files of approved exceptions. */
  allow: readonly string[] | undefined;
  /** Whether rules, or the answer of a provider, say what a change costs: documents alone do not. */
  knowsCosts: boolean;
}

/** What says which resources hold data, and what will happen to them. */
const TELLS_OF_DATA: ReadonlySet<Report["format"]> = new Set([
  "terraform-plan",
  "terraform-text",
  "terraform-stream",
  "pulumi-text",
  "pulumi-preview",
  "pulumi-events",
  "pulumi-grpc-log",
]);

/** How many resources or problems are named; a plan may have thousands. */
const NAMED = 10;

/** What happens to a resource: of a plan what it says, which no rule changes; of two documents the verdict. */
const actionOf = (resource: Resource): Action => happensTo(resource).action;

/** What a report cannot answer, and what to do instead. The first that holds is told. */
const REFUSALS: readonly (readonly [holds: (report: Report, gate: Gate) => boolean, message: string])[] = [
  [
    ({ format }, { only, allow }) => format === "pair" && (only.length > 0 || allow !== undefined),
    "--only and --allow choose among the resources of a plan, and here is one resource: leave them out.",
  ],
  [
    ({ format }) => format === "diff-log",
    "A log of differences does not say what happens: --fail-on needs the plan.",
  ],
  [
    ({ format }, { failOn }) => failOn.includes("data-loss") && !TELLS_OF_DATA.has(format),
    "--fail-on data-loss is for plans of Terraform, OpenTofu and Pulumi: use --fail-on replace and --fail-on delete here.",
  ],
  [
    (report, { failOn, knowsCosts }) =>
      failOn.includes("replace") &&
      !knowsCosts &&
      isByRules(report) &&
      resourcesOf(report).some((resource) => actionOf(resource) === "update"),
    "Without --rules nothing says which changes replace a resource: --fail-on replace needs them here.",
  ],
  [
    (report, { failOn }) => failOn.includes("data-loss") && resourcesOf(report).some(isPast),
    "This has happened already: --fail-on data-loss needs a plan or a preview.",
  ],
];

/** How a run ends, and what is to be said about that. */
export async function passGate(
  report: Report,
  gate: Gate,
  names: DocumentNames,
  plans?: ComparedPlans,
): Promise<{ exit: Exit; messages: string[] }> {
  const { failOn, only, allow } = gate;
  const exceptions = allow === undefined ? [] : await exceptionsIn(allow);
  if (report.format === "refused") return { exit: EXIT.refused, messages: [] };
  if (failOn.length === 0) return { exit: isUsedWhole(report) ? EXIT.fine : EXIT.refused, messages: [] };
  const [, refusal] = REFUSALS.find(([holds]) => holds(report, gate)) ?? [];
  if (refusal !== undefined) throw new UserError(refusal);
  const resources = resourcesOf(report);
  const matches = (pattern: string) => resources.some(matcher(pattern));
  const idle = only.filter((pattern) => !matches(pattern));
  const list = idle.find((pattern) => pattern.includes(",") && pattern.split(",").some(matches));
  if (list !== undefined) {
    throw new UserError(
      `--only ${list} matches nothing: it takes one pattern, and can be given several times.`,
    );
  }
  const patterns = only.map(matcher);
  const isMeant = (resource: Resource) =>
    failOn.some((named) => isNamed(resource, named)) &&
    (patterns.length === 0 || patterns.some((matches) => matches(resource)));
  const { isAllowed, unused } = applyExceptions(exceptions, report);
  const isFailing = (resource: Resource) => isMeant(resource) && !isAllowed(resource);
  const failing = resources.filter(isFailing);
  const unread = [
    ...unreadParts(report, names),
    ...(plans === undefined ? [] : unrelatedPlans(plans, resources, isFailing)),
  ];
  const messages = [
    ...idle.map((pattern) => `--only ${pattern} matches no resource of the plan.`),
    ...unused,
    ...(failing.length === 0 ? [] : [`failed, as --fail-on asks: ${listed(failing)}.`]),
    ...(failOn.includes("data-loss") ? unknownTypes(failing.filter(isUnknownLoss)) : []),
    ...unread,
  ];
  const exit = unread.length > 0 ? EXIT.refused : failing.length > 0 ? EXIT.failed : EXIT.fine;
  return { exit, messages };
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
      ? `the second plan does not account for: ${listed(unaccounted)}`
      : "the files are not two complete plans of the same state";
  return [
    `--fail-on cannot be answered: ${cause}.`,
    `To gate only the second plan, pass it alone. ${SEVERAL_PLANS}.`,
  ];
}

/** The types of which it is not known whether they hold data. */
function unknownTypes(resources: readonly Resource[]): string[] {
  const types = [...new Set(resources.map(({ type }) => `\`${type}\``))].sort();
  if (types.length === 0) return [];
  return [
    `nothing here knows whether ${joined(types)} ${types.length === 1 ? "holds" : "hold"} data: --allow takes what you approve.`,
  ];
}

function isNamed(resource: Resource, named: FailOn): boolean {
  if (named === "data-loss") return resource.impact.dataLoss === "yes" || isUnknownLoss(resource);
  const action = actionOf(resource);
  return named === action || (named === "any" && action !== "no-op");
}

/** Whether only rules say what a change comes to. */
const isByRules = ({ format }: Report) => format === "pair" || format === "pairs";

/** Whether what was given beside two documents could be used. */
const isUsedWhole = ({ diagnostics }: Report) =>
  diagnostics.every(
    ({ severity, document }) =>
      severity !== "error" || !["provider-diff", "update-outputs"].includes(document),
  );

/** What cannot be read, or is newer than what is known, and may be anything. Where only rules say what happens, there must be some. */
function unreadParts(report: Report, names: DocumentNames): string[] {
  const obstacles = report.diagnostics.filter(
    ({ severity, code }) =>
      severity === "error" ||
      code === "plan-version" ||
      code === "many-resources" ||
      (isByRules(report) && code === "type-without-rules"),
  );
  if (obstacles.length === 0) return [];
  const lines = obstacles.slice(0, NAMED).map((obstacle) => diagnosticText(obstacle, names));
  return ["--fail-on cannot be answered, because not everything can be read or used:", ...lines];
}

/** Whether a type or an address is what a pattern says, in which `*` stands for any text. */
function matcher(pattern: string): (resource: Resource) => boolean {
  const parts = pattern.split("*").map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  const expression = new RegExp(`^${parts.join(".*")}$`, "s");
  return ({ type, address }) => expression.test(type) || expression.test(address);
}

/** The first of the resources, the most dangerous changes first. */
function listed(resources: readonly Resource[]): string {
  const rank = (resource: Resource) => actionRank(actionOf(resource));
  const sorted = [...resources].sort((a, b) => rank(b) - rank(a));
  const names = sorted.map((resource) =>
    `${actionOf(resource)} ${resource.qualifiedAddress ?? resource.address}`.trim(),
  );
  return firstOf(names, NAMED).join(", ");
}
