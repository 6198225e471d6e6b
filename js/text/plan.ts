// What a whole plan comes to: what is destroyed and why comes first, and one cause in many resources is told once.

import type { Action, Event, Tool } from "../generated/types.js";
import { isDestroyed, isLost, isUnknownLoss } from "../impact.js";
import type { PlainPlan, Resource } from "../report.js";
import { addressKey, toolOf } from "../stacks.js";
import { avoidableIf, happensTo, isAvoidable, isDetailed, isPast, verbOf } from "./answer.js";
import type { Notation } from "./differences.js";
import {
  changeSentence,
  differenceLines,
  FOLLOWERS,
  LISTED,
  NAMED,
  nameOf,
  namesOf,
  predicateOf,
  type ToldResource,
} from "./resource.js";
import { isCareful, SAFE_ORDER, safeOrderText, stakeText, stakeWeight } from "./stakes.js";
import { firstOf, joined, unlessEmpty } from "./strings.js";

/** A plan in the order in which it is told. */
export interface ToldPlan {
  /** The most dangerous first. */
  changes: ToldResource[];
  /** Those that the opening sentence tells: what is destroyed if that is little, else what of it holds data. */
  named: ReadonlySet<ToldResource>;
  /** What needs no lines of its own. */
  others: string[];
}

/** The root of the cascade that a resource follows, if it changes for nothing else. */
function leaderOf({ because }: Resource): string | null {
  const [first] = because;
  const follows =
    first !== undefined &&
    because.every(({ of, event }) => of === first.of && (event === null || event === "dependency"));
  return follows ? first.of : null;
}

export function toldPlan(resources: readonly Resource[], notation: Notation, tool?: Tool): ToldPlan {
  const all = resources
    .filter((resource) => resource.deferred === null && isDetailed(resource))
    .map((resource): ToldResource => ({ resource, alike: [], followers: [] }));
  // A deposed object has the address of the living one.
  const living = new Map(
    all.filter(({ resource }) => resource.deposed === null).map((told) => [addressKey(told.resource), told]),
  );
  const changes: ToldResource[] = [];
  const sentences = new Map<string, ToldResource>();
  for (const told of all) {
    const { resource } = told;
    const leader = living.get(addressKey(resource, leaderOf(resource) ?? ""));
    const isLed = leader !== undefined && leader !== told && leaderOf(leader.resource) === null;
    // In a circle each follows another one: then each is told by itself. So is what holds data.
    if (isLed && stakeWeight(resource) === 0) {
      leader.followers.push(resource);
      continue;
    }
    // Of updates each says what it changes; of a loss the reason is enough.
    const details = isDestroyed(resource) ? "" : differenceLines(resource, notation).join("\n");
    const stake = stakeText(resource, true, notation);
    const sentence = [
      ...[resource.stack, resource.type, predicateOf(resource, notation), stake],
      ...[resource.reallyChanges, details],
    ].join("\n");
    const like = sentences.get(sentence);
    like?.alike.push(resource);
    if (like !== undefined) continue;
    sentences.set(sentence, told);
    changes.push(told);
  }
  // Those who follow one of several that are alike follow all of them.
  for (const { alike, followers } of changes) {
    followers.push(...alike.flatMap((each) => living.get(addressKey(each))?.followers ?? []));
  }
  changes.sort(byDanger);
  const lost = changes.filter(hasLoss);
  const withData = lost.filter(({ resource }) => stakeWeight(resource) > 0);
  const named = new Set(lost.length > NAMED ? withData.slice(0, NAMED) : lost);
  const careful = changes.filter(({ resource }) => isCareful(resource));
  const isFew = careful.length <= FEW;
  if (isFew) for (const told of careful) told.safeOrder = safeOrderText(told.resource);
  const others = othersOf(resources, notation, tool);
  return { changes, named, others: isFew ? others : [SAFE_ORDER, ...others] };
}

/** Replaces of which each is told how to keep the data; of more it is told once. */
const FEW = 2;

const hasLoss = ({ resource, followers }: ToldResource) => [resource, ...followers].some(isLost);

/** What holds data first, then what else is destroyed, and of that what takes most with it. */
function byDanger(a: ToldResource, b: ToldResource): number {
  return (
    stakeWeight(b.resource) - stakeWeight(a.resource) ||
    Number(hasLoss(b)) - Number(hasLoss(a)) ||
    Number(isDestroyed(b.resource)) - Number(isDestroyed(a.resource)) ||
    b.followers.length + b.alike.length - a.followers.length - a.alike.length
  );
}

/** What is created, imported, forgotten, put off, moved or unchanged, in a line for each kind. */
function othersOf(resources: readonly Resource[], notation: Notation, tool?: Tool): string[] {
  const has = ({ because }: Resource, wanted: Event) => because.some(({ event }) => event === wanted);
  const lines = OTHERS.map(([action, what]) => {
    const found = resources.filter(
      (resource) =>
        resource.deferred === null &&
        happensTo(resource).action === action &&
        has(resource, "gone") === (what === GONE),
    );
    return countedNames(found, what, notation);
  });
  const deferred = resources.filter((resource) => resource.deferred !== null);
  const moved = resources.filter(({ previousAddress }) => previousAddress !== null);
  const movedLines = moved.slice(0, FOLLOWERS).map((resource) => {
    const before = notation.code(resource.previousAddress ?? "");
    return `${before} is now ${notation.code(nameOf(resource))}.`;
  });
  const otherMoved = countedNames(moved.slice(FOLLOWERS), "more with another address", notation);
  const stay = resources.filter((resource) => happensTo(resource).action === "no-op");
  const unchanged = tool?.countsUnchanged ? stay.length : 0;
  const stays = unchanged === 0 ? "" : `${unchanged} unchanged.`;
  const putOff = countedNames(deferred, "put off to a later run", notation);
  const refused = tool?.strictImports ? refusedImports(resources, notation) : [];
  return [...lines, ...refused, putOff, ...movedLines, otherMoved, stays].flatMap(unlessEmpty);
}

/** Imports whose configuration differs from the existing object. */
function refusedImports(resources: readonly Resource[], notation: Notation): string[] {
  const refused = resources.filter(
    (resource) =>
      happensTo(resource).action === "import" &&
      resource.findings.some((finding) => finding.class === "real"),
  );
  const lines = refused.slice(0, FOLLOWERS).map((resource) => {
    const changes = differenceLines(resource, notation).join(" ");
    return `The import of ${notation.code(nameOf(resource))} will fail until the program says what there is. ${changes}`;
  });
  return [...lines, countedNames(refused.slice(FOLLOWERS), "more imports that will fail", notation)];
}

const countedNames = (resources: readonly Resource[], what: string, notation: Notation): string =>
  resources.length === 0 ? "" : `${resources.length} ${what}: ${namesOf(resources, NAMED, notation)}.`;

const GONE = "not found any more, and created again";

const OTHERS = [
  ["create", GONE],
  ["create", "new"],
  ["import", "imported"],
  ["forget", "no longer managed, and not deleted"],
] as const satisfies readonly (readonly [Action, string])[];

/** Whether nothing changes: to read is no change. */
const isUnchanged = (resource: Resource) => ["no-op", "read"].includes(happensTo(resource).action);

/** What a plan comes to: the loss first, with names and cause where they are few. */
export const planSentence = (report: PlainPlan, plan: ToldPlan, notation: Notation): string =>
  planSentences(report, plan, notation).join(" ");

export function planSentences(report: PlainPlan, { named }: ToldPlan, notation: Notation): string[] {
  const { outputs, drift } = report;
  const resources = report.resources.filter(({ deferred }) => deferred === null);
  const lost = resources.filter(isLost);
  const isSame = [...report.resources, ...outputs, ...drift].every(isUnchanged);
  const isOnlyOutputs =
    outputs.some((output) => happensTo(output).action !== "no-op") &&
    resources.every((each) => happensTo(each).action === "no-op");
  const told = new Set([...named].flatMap(({ resource, alike }) => [resource, ...alike]));
  const others = resources.filter((resource) => !told.has(resource));
  // What is missing may do anything.
  const isWhole = !isIncomplete(report);
  const isOver = resources.some(isPast);
  const [will, has] = isSame ? ["changes", "changed"] : ["is destroyed", "left the state"];
  const deferred = deferredSentences(report.resources, notation);
  const nothing = `${isWhole ? "Nothing" : "In the rest nothing"} ${isOver ? has : will}${deferred.length > 0 ? " in this run" : ""}.`;
  const more = lost.length > 0 ? ", and may destroy more" : "";
  const hasFailed =
    toolOf(report)?.appliesPlan && report.diagnostics.some(({ code }) => code === "plan-incomplete");
  const missing = isWhole || hasFailed ? [] : [`A part of this plan is missing or cannot be read${more}.`];
  const isHarmless = ({ impact, atStake }: Resource) =>
    impact.dataLoss === "no" && (atStake?.holdsData ?? "no") === "no";
  return [
    ...(hasFailed ? ["Planning failed: nothing happens before that is mended. As far as it got:"] : []),
    ...(lost.length > 0 ? lossSentences(named, lost, notation) : []),
    ...(lost.length > 0 && !isOver && lost.every(isHarmless)
      ? ["Nothing of this is known to hold data."]
      : []),
    ...(isOver ? [] : unknownTypeSentence(lost, notation)),
    ...missing,
    ...(lost.length > 0 ? [] : [nothing]),
    ...deferred,
    ...unlessEmpty(countsSentence(others, lost.length > 0)),
    ...(isOnlyOutputs ? ["Only outputs change."] : []),
    ...(drift.length > 0 && report.resources.length === 0 ? ["It only updates the state."] : []),
  ];
}

/** Names the destroyed types that may or may not hold data. */
function unknownTypeSentence(resources: readonly Resource[], { code }: Notation): string[] {
  const unknown = resources.filter(
    (resource) => isUnknownLoss(resource) && resource.type !== "" && resource.atStake === null,
  );
  const types = [...new Set(unknown.map(({ type }) => type))].map((type) => code(type));
  if (types.length === 0) return [];
  return [
    `It is unknown whether ${joined(firstOf(types, NAMED))} ${types.length === 1 ? "holds" : "hold"} data.`,
  ];
}

/** Reports destructive changes that the plan defers. Gates count them too. */
function deferredSentences(resources: readonly Resource[], notation: Notation): string[] {
  const deferred = resources.filter((resource) => resource.deferred !== null);
  const destroyed = deferred.filter(({ impact }) => impact.destruction === "deferred");
  const lossy = deferred.filter(({ impact }) => impact.dataLoss === "yes");
  return [
    countedNames(destroyed, "to be destroyed in a later run", notation),
    countedNames(lossy, "with deferred data loss", notation),
    ...unknownTypeSentence(destroyed, notation),
  ].flatMap(unlessEmpty);
}

/** What is lost and why: by names where there is little, or data. The rest is counted. */
export function lossSentences(
  named: ToldPlan["named"],
  lost: readonly Resource[],
  notation: Notation,
): string[] {
  const told = new Set(
    [...named].flatMap(({ resource, alike, followers }) => [resource, ...alike, ...followers]),
  );
  const rest = lost.filter((resource) => isDestroyed(resource) && !told.has(resource));
  const updated = lost.filter((resource) => !isDestroyed(resource) && !told.has(resource));
  const stakes = [...named].map(({ resource }) => stakeText(resource, true, notation));
  const sentences = [...named].flatMap((each, index) => {
    const { resource, alike, followers } = each;
    // Of several to whose data the same happens it is told once, behind the last.
    const isOne = alike.length === 0 && stakes[index - 1] !== stakes[index];
    const stake = stakes[index + 1] === stakes[index] ? "" : stakeText(resource, isOne, notation);
    const lostToo = followers.filter(isDestroyed);
    return [changeSentence(each, notation), stake, followerSentence(resource, lostToo, notation)];
  });
  const all = [
    ...sentences,
    restSentence(rest, named.size > 0),
    countedNames(updated, "with data deleted by an update", notation),
    avoidableSentence(lost, notation),
  ];
  return all.flatMap(unlessEmpty);
}

/** What has happened to those that are gone, or are others now. */
const LOST = "left the state or became other objects";

function restSentence(rest: readonly Resource[], isRest: boolean): string {
  if (rest.length === 0) return "";
  const deleted = rest.filter((resource) => happensTo(resource).action === "delete").length;
  const replaced = rest.length - deleted;
  const some = replaced === 0 ? "" : `, ${replaced} of them to be created again`;
  const withData = rest.filter((resource) => stakeWeight(resource) > 0).length;
  const which = rest.length === 1 ? "it" : `${withData} of them`;
  const data = withData === 0 ? "" : `; ${which} ${withData === 1 ? "holds" : "hold"} data, too`;
  const who = isRest ? (rest.length === 1 ? "other" : "others") : "resources";
  if (rest.some(isPast)) return `${rest.length} ${who} ${LOST}.`;
  return `${rest.length} ${who} will be destroyed${deleted === 0 ? " and created again" : some}${data}.`;
}

/** Who is destroyed because of a resource, which may itself only be updated. */
function followerSentence(leader: Resource, lost: readonly Resource[], notation: Notation): string {
  const [first] = lost;
  if (first === undefined) return "";
  const verbs = new Set(lost.map((resource) => verbOf(resource)));
  const who =
    lost.length === 1
      ? `${notation.code(nameOf(first))}, which depends on it`
      : `${lost.length} others that depend on it`;
  if (verbs.size === 1 && verbs.has(verbOf(leader))) return `So ${isPast(first) ? "did" : "will"} ${who}.`;
  const comma = lost.length === 1 ? "," : "";
  return `${who}${comma} ${verbs.size === 1 ? verbOf(first) : isPast(first) ? LOST : "will be destroyed"}.`;
}

/** What of a loss need not be. */
function avoidableSentence(destroyed: readonly Resource[], notation: Notation): string {
  const avoidable = destroyed.filter(isAvoidable);
  if (avoidable.length === 0) return "";
  // Those that follow are avoidable with their root.
  const roots = avoidable.filter(({ because }) =>
    because.every(({ of, event }) => of === null || event !== null),
  );
  const why = avoidableIf(roots);
  // Where the items of a list moved, another object goes than the one at the address that is gone.
  const shifted = destroyed.filter(({ because }) => because.some(({ event }) => event === "shifted"));
  const isShifted = shifted.length > 0;
  if (avoidable.length === destroyed.length) {
    if (shifted.some((resource) => happensTo(resource).action === "delete"))
      return "Only what was taken out of the list has to go.";
    return `${destroyed.length === 1 ? "This" : "All of this"} is avoidable${why}.`;
  }
  const others = destroyed.filter((resource) => !avoidable.includes(resource));
  const areReal = !isShifted && others.every(({ reallyChanges }) => reallyChanges === "yes");
  const rest = areReal ? `; the other${others.length === 1 ? " one is" : "s are"} real` : "";
  return avoidable.length > NAMED
    ? `${avoidable.length} of these losses are avoidable${why}${rest}.`
    : `The loss of ${namesOf(avoidable, NAMED, notation)} is avoidable${why}${rest}.`;
}

const COUNTED = [
  ["update", "update"],
  ["create", "new"],
  ["import", "imported"],
  ["forget", "no longer managed"],
  // What is destroyed is told before.
  ["replace", "replaced, with the old one kept"],
] as const satisfies readonly (readonly [Action, string])[];

function countsSentence(resources: readonly Resource[], isAlso: boolean): string {
  const counted = resources.filter((resource) => !isDestroyed(resource));
  const parts = COUNTED.flatMap(([action, what]) => {
    const count = counted.filter((resource) => happensTo(resource).action === action).length;
    return count === 0 ? [] : [`${count} ${what}${action === "update" && count > 1 ? "s" : ""}`];
  });
  return parts.length === 0 ? "" : `${isAlso ? "Also " : ""}${joined(parts)}.`;
}

/** Whether something in the plan is wrong, so that not all of it was read. */
export const isIncomplete = ({ diagnostics }: PlainPlan) =>
  diagnostics.some(({ document, severity }) => document === "plan" && severity === "error");

/** Outputs that change. */
export function changedOutputs({ outputs }: PlainPlan): Resource[] {
  return outputs.filter((output) => happensTo(output).action !== "no-op");
}

/** What somebody else changed and the plan leaves as it is: the rest is told where it is taken back. */
export function outsideLines({ drift, resources }: PlainPlan, notation: Notation): string[] {
  const changing = resources.filter((resource) => !isUnchanged(resource));
  const addresses = new Set(changing.map((each) => addressKey(each)));
  const real = drift.filter((resource) => !addresses.has(addressKey(resource)) && isNotableDrift(resource));
  const lines = real.slice(0, LISTED).map((resource) => {
    const changes = differenceLines(resource, notation).join(" ");
    return `${notation.code(nameOf(resource))} was ${happensTo(resource).action === "delete" ? "deleted" : "changed"} outside. ${changes}`.trim();
  });
  const more = real.length - LISTED;
  return [...lines, ...(more > 0 ? [`${more} more were changed outside.`] : [])];
}

/** Drift that may be real. A refresh routinely turns null into an empty value, which is left out. */
const isNotableDrift = ({ reallyChanges, findings }: Resource): boolean =>
  reallyChanges === "yes" ||
  findings.some(
    (finding) =>
      finding.class === "real" &&
      finding.reallyChanges === "unknown" &&
      !["empty", "null-missing"].includes(finding.cause),
  );
