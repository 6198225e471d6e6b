// Decides a gate on two streams of manifests. With `failOn: replace`, rules and `except: Job`:
//
//   Deployment yard/crane   a changed selector   fails, as it does alone, and so does the stream
//   ConfigMap yard/horn     an update            passes
//   Service yard/old        removed              undecided, because it may have been renamed
//   Job yard/migrate        a changed template   exempt
//   Pulled: yard:1.4.0      no manifest          undecided, despite any pattern

import type { PairedObject, StreamPairing } from "../bridge/pairing.js";
import { redacted } from "../bridge/source.js";
import type { GateReason, GateResult, GateWarning } from "../model/gate.js";
import { isStream } from "../model/line-diff.js";
import { objectDiagnostics } from "../model/manifests.js";
import type { Comparison } from "../model/report.js";
import { groupBy } from "../text/collections.js";
import { joined } from "../text/strings.js";
import { applyApprovals } from "./approvals.js";
import { matchReason, mostDestructiveFirst, undecided, withFactsNote } from "./evaluate.js";
import { type GateRequest, reason, unsupported } from "./obstacles.js";
import { wholeText } from "./patterns.js";
import { type GatedObject, gatedObjects } from "./stream-objects.js";

/** Deleting one of these deletes objects of other kinds. */
const CONTAINER_KINDS = ["Namespace", "CustomResourceDefinition"];

const MAX_NAMED_OBJECTS = 5;

export function evaluateStream(
  whole: Comparison,
  pairing: StreamPairing,
  request: GateRequest,
  factsAreRules: boolean,
): GateResult {
  const { failOn, name, only = [], except = [], allow = [] } = request;
  const refusal = unsupported(whole, { failOn, name }) ?? unmatchedOnly(whole, pairing, request);
  if (refusal !== undefined) return undecided(reason("unsupported", refusal));

  const unread = inputObstacles(whole, pairing, request);
  if (!isStream(whole)) return undecided(...unread);

  const all = gatedObjects(whole, pairing.objects, request, factsAreRules);
  const approvals = applyApprovals(allow, whole, changesOf(all));
  const approvalOf = ({ resource }: GatedObject) => resource && approvals.approvalOf(resource);

  const included = all.filter((object) => isIncluded(object, only));
  const gated = included.filter((object) => !isExempt(object, except));
  const failing = gated.filter((object) => object.fails && !approvalOf(object));
  const obstacles = withNames(gated, (each) => (approvalOf(each) ? each.lastingObstacles : each.obstacles));

  // The obstacles of other objects can only hide further failures.
  const reasons = [...(failing.length > 0 ? [failure(failing, request)] : obstacles), ...unread];
  const resultWithoutFailure = reasons.length > 0 ? "undecided" : "passed";

  return {
    result: failing.length > 0 ? "failed" : resultWithoutFailure,
    resources: mostDestructiveFirst(changesOf(failing)),
    reasons,
    approved: approvals.approvedAmong(changesOf(gated.filter(stopsGate))),
    exempted: changesOf(included.filter((object) => stopsGate(object) && isExempt(object, except))),
    warnings: [
      ...unusedExcepts(whole, pairing, request),
      ...approvals.warnings,
      ...(reasons.length === 0 ? withNames(gated, ({ warnings }) => warnings) : []),
    ],
  };
}

const changesOf = (objects: readonly GatedObject[]) => objects.flatMap(({ resource }) => resource ?? []);

const stopsGate = ({ fails, obstacles }: GatedObject): boolean => fails || obstacles.length > 0;

function failure(failing: readonly GatedObject[], request: GateRequest): GateReason {
  const matched = matchReason(changesOf(failing), request);
  return failing.some(({ passesWithFacts }) => passesWithFacts) ? withFactsNote(matched) : matched;
}

function inputObstacles(whole: Comparison, { obstacle }: StreamPairing, { name }: GateRequest): GateReason[] {
  const problems = objectDiagnostics(whole).filter(({ severity }) => severity !== "note");
  if (obstacle === null && problems.length === 0) return [];

  const cause = obstacle ?? "the input is incomplete or invalid";
  return [reason("incomplete", `${name("failOn")} cannot check every object, because ${cause}.`, problems)];
}

/** States each distinct message once, after the names of the objects that have it. */
function withNames<Note extends GateReason | GateWarning>(
  objects: readonly GatedObject[],
  notesOf: (object: GatedObject) => Note[],
): Note[] {
  const all = objects.flatMap((object) => notesOf(object).map((note) => ({ note, address: object.address })));

  return [...groupBy(all, ({ note }) => note.message)].map(([message, group]) => {
    const names = [...new Set(group.map(({ address }) => address))];
    const omitted = names.splice(MAX_NAMED_OBJECTS).length;
    if (omitted > 0) names.push(`${omitted} more`);
    return { ...group[0].note, message: `${joined(names)}: ${message}` };
  });
}

const matches = (pattern: string, { kind, titles }: PairedObject): boolean =>
  [kind, ...titles].some((text) => wholeText(pattern).test(text));

function isIncluded(object: GatedObject, only: readonly string[]): boolean {
  const mayBeDeleted = object.resource?.verdict.action === "delete" || object.changesHook;
  if (mayBeDeleted && CONTAINER_KINDS.includes(object.kind)) return true;
  return only.length === 0 || only.some((pattern) => matches(pattern, object));
}

/** Like a moved resource, a guessed pair must be exempt under both of its titles. */
const isExempt = (object: PairedObject, except: readonly string[]): boolean =>
  object.titles.every((title) => except.some((pattern) => matches(pattern, { ...object, titles: [title] })));

const unusedAmong = (patterns: readonly string[], { objects }: StreamPairing): string[] =>
  patterns.filter((pattern) => !objects.some((object) => matches(pattern, object)));

/** The files have every object, so such a pattern is a mistake, and would switch the gate off. */
function unmatchedOnly(
  whole: Comparison,
  pairing: StreamPairing,
  { only = [], name }: GateRequest,
): string | undefined {
  const [pattern] = unusedAmong(only, pairing);
  if (pattern === undefined || !isStream(whole)) return undefined;

  const option = name("only", redacted(pattern, whole));
  return `${option} matches no object. Use a kind or a whole title, such as 'Deployment shop/cart'.`;
}

function unusedExcepts(
  whole: Comparison,
  pairing: StreamPairing,
  { except = [], name }: GateRequest,
): GateWarning[] {
  return unusedAmong(except, pairing).map((pattern) => ({
    code: "unused-pattern",
    message: `${name("except", redacted(pattern, whole))} matches no object.`,
  }));
}
