// What is told of one resource of a plan, and of those that are like it or follow it.

import type { Action } from "../generated/types.js";
import { isDestroyed } from "../impact.js";
import type { Resource } from "../report.js";
import { configuredPath, shortAddress } from "../tools/names.js";
import { becauseOf, happensTo, isPast, reallyText, verbOf } from "./answer.js";
import {
  type Difference,
  diagnosisOf,
  differencesOf,
  differenceText,
  mayBeRealChange,
  type Notation,
} from "./differences.js";
import { labelOf } from "./labels.js";
import { stakeText } from "./stakes.js";
import { firstOf, joined, unlessEmpty } from "./strings.js";

/** Resources that a sentence names; more are counted. */
export const NAMED = 3;
/** Followers that are listed with the root of their cascade; the rest is counted. */
export const FOLLOWERS = 8;
/** Differences of one resource that are listed; the rest is counted. */
export const LISTED = 10;

/** A resource by its address, and by the key of a deposed object. */
export function nameOf({ address, qualifiedAddress, deposed }: Resource): string {
  const name = qualifiedAddress ?? shortAddress(address);
  return deposed === null ? name : `${name} (deposed ${deposed})`;
}

/** One resource, with those to which the same happens for the same reason, and those that change only because of it. */
export interface ToldResource {
  resource: Resource;
  alike: Resource[];
  followers: Resource[];
  /** How the replace keeps the data, where few need that. */
  safeOrder?: string;
}

/** What happens and why. */
export function predicateOf(resource: Resource, notation: Notation): string {
  const because = becauseOf(resource.because, notation);
  const isUnexplained = because === "" && isDestroyed(resource) && !isPast(resource);
  const why = isUnexplained ? `, and the plan does not say why${onlyChange(resource, notation)}` : "";
  return `${verbOf(resource)}${because === "" ? why : `, because ${because}`}`;
}

/** The one property that changes, if it is one: a reader would take it for the reason. */
function onlyChange({ findings }: Resource, { code }: Notation): string {
  const changed = findings.filter((finding) => finding.class === "real" && !finding.consequence);
  const [only, ...others] = new Set(changed.map(({ steps }) => String(steps[0])));
  return only === undefined || others.length > 0 ? "" : `. What changes is ${code(only)}`;
}

/** Some names, and how many more there are. */
export function namesOf(resources: readonly Resource[], most: number, { code }: Notation): string {
  const names = resources.map((resource) => code(nameOf(resource)));
  return joined(firstOf(names, most));
}

/** What happens to a resource, and to those that are like it, and why. */
export const changeSentence = ({ resource, alike }: ToldResource, notation: Notation): string =>
  `${namesOf([resource, ...alike], NAMED, notation)} ${predicateOf(resource, notation)}.`;

/** The same, what that does to data, and whether anything really changes. */
export function resourceSentence(told: ToldResource, notation: Notation): string {
  const { resource, alike } = told;
  const stake = stakeText(resource, alike.length === 0, notation);
  return [changeSentence(told, notation), stake, reallyText(resource)].flatMap(unlessEmpty).join(" ");
}

export function outputSentence(output: Resource, { code }: Notation): string {
  const { action } = happensTo(output);
  return `${code(output.qualifiedAddress ?? output.address)} ${action === "create" ? "is new" : action === "delete" ? "goes" : "changes"}.`;
}

/** What differs in a resource, and who changes because of it. */
export function resourceLines(told: ToldResource, notation: Notation): string[] {
  const { resource, alike, followers, safeOrder = "" } = told;
  const lines = differenceLines(resource, notation);
  const isExample = alike.length > 0 && isDestroyed(resource) && lines.length > 0;
  return [
    ...(isExample ? [`For example, in ${notation.code(nameOf(resource))}:`] : []),
    ...lines,
    ...followerLines(followers, notation),
    ...unlessEmpty(safeOrder),
  ];
}

export function differenceLines(resource: Resource, notation: Notation): string[] {
  const all = differencesOf(resource).filter(({ finding }) => finding?.consequence !== true);
  const causes = new Set(resource.because.map(({ path }) => path));
  // What several resources set, and what AWS has twice, is told by its cause.
  const shared = resource.because.flatMap(({ event, path }) => (event === "rival" ? (path ?? []) : []));
  const isShared = shared.length > 0;
  const isTold = (path: string) =>
    shared.some((name) => path === name || [".", "["].some((next) => path.startsWith(name + next))) ||
    resource.because.some((cause) => configuredPath(cause.path) === configuredPath(path));
  const isReal = (difference: Difference) => mayBeRealChange(difference) && !isTold(difference.path);
  const wanted = [...all.filter(({ path }) => causes.has(path)), ...all.filter(isReal)];
  const shown = wanted.slice(0, LISTED).map((difference) => differenceText(difference, notation));
  const more = wanted.length - shown.length;
  const listed = new Set(wanted);
  const others = all.filter((difference) => !listed.has(difference));
  return [
    ...shown,
    ...(more > 0 ? [`${more} more ${more === 1 ? "difference" : "differences"}.`] : []),
    ...(others.length > 0
      ? [`${others.length} more: ${isShared ? "in what both set" : collapsedText(others)}.`]
      : []),
  ];
}

/** Why differences are not listed. A real change is collapsed only if it repeats a listed one. */
function collapsedText(differences: readonly Difference[]): string {
  const reason = (difference: Difference) =>
    mayBeRealChange(difference) ? "mirrors the tags" : labelOf(diagnosisOf(difference)).toLowerCase();
  return [...new Set(differences.map(reason))].join(", ");
}

function followerLines(followers: readonly Resource[], notation: Notation): string[] {
  const lines = FOLLOWS.map(([action, what]) => {
    const found = followers.filter((resource) => happensTo(resource).action === action);
    return found.length === 0 ? "" : `${what} because of it: ${namesOf(found, FOLLOWERS, notation)}.`;
  });
  return lines.flatMap(unlessEmpty);
}

const FOLLOWS = [
  ["delete", "Destroyed"],
  ["replace", "Destroyed and created again"],
  ["update", "Updated"],
] as const satisfies readonly (readonly [Action, string])[];
