// The edits to the new document that remove a replacement or a spurious update, even from a strict comparison.

import type { Action, Coverage, PathStep, ShownValue } from "../generated/types.js";
import type { ComparedResource } from "../report.js";
import { type Difference, diagnosisOf, isSettledByFacts } from "../text/differences.js";
import { isCleared, isTypeMismatch } from "../text/labels.js";
import { groupBy } from "./collections.js";
import { listedIn } from "./pair-basis.js";

/** Gives one path of the new document its old value. */
export interface PairEdit {
  path: string;
  /** Null if Old lacks the key. A value without text is too large or too sensitive to print. */
  old: ShownValue | null;
  /** Whether converting the new value to the old type is enough. */
  isConversion: boolean;
}

export interface PairFix {
  /** Equivalent values, and values that a conversion has damaged, at keys that force replacement. */
  forcing: PairEdit[];
  /** Other changes that force replacement, which the user may have intended. */
  reverts: PairEdit[];
  others: PairEdit[];
  /** The paths that still differ after all edits. */
  remaining: { forcing: string[]; others: string[] };
  /** The strict outcome after all edits. */
  action: Action;
}

/** A difference, or a whole top-level property whose differences cannot be edited separately. */
interface FixUnit {
  edit: PairEdit;
  forces: boolean;
  use: "fix" | "revert" | "leave";
}

export function pairFix(
  resource: ComparedResource,
  differences: readonly Difference[],
  coverage: Coverage,
): PairFix {
  const forcing = strictlyForcing(resource, differences, coverage);
  const risky = new Set(listedIn(coverage.security, differences));
  const canRevert = (part: Difference) => isNoise(part) || (part.class === "real" && !risky.has(part));
  const units = [...groupBy(differences, propertyOf).values()]
    .flatMap((inside) => [...groupBy(inside, hostFinder(inside))])
    .map(([path, parts]): FixUnit => {
      // The provider does not replace for values that it treats as equal.
      const forces = parts.some((part) => forcing.has(part) && !isSettledByFacts(part));
      const isWhole = parts.length === 1 && parts[0].path === path;
      return {
        edit: isWhole ? editOf(parts[0]) : { path, old: UNPRINTED, isConversion: false },
        forces,
        use: parts.every(isNoise) ? "fix" : forces && parts.every(canRevert) ? "revert" : "leave",
      };
    });
  const edits = (use: FixUnit["use"], forces: boolean) =>
    units.flatMap((unit) => (unit.use === use && unit.forces === forces ? unit.edit : []));
  const left = (forces: boolean) => edits("leave", forces).map(({ path }) => path);
  const remaining = { forcing: left(true), others: left(false) };
  return {
    forcing: edits("fix", true),
    reverts: edits("revert", true),
    others: edits("fix", false),
    remaining,
    action: remaining.forcing.length > 0 ? "replace" : remaining.others.length > 0 ? "update" : "no-op",
  };
}

/** The differences that force replacement in a strict comparison, including those that a rule resolves. */
export function strictlyForcing(
  { plain }: ComparedResource,
  differences: readonly Difference[],
  coverage: Coverage,
): ReadonlySet<Difference> {
  const replaces = new Set(plain.replaces);
  const resolved = new Set(listedIn(coverage.resolvedForcing, differences));
  const isProperty = ({ finding }: Difference) => finding?.steps.length === 1;
  const forces = (each: Difference) =>
    each.forcesReplace || resolved.has(each) || isProperty(each) || isRematched(each);
  return new Set(
    differences.filter((each) => each.class !== "ignored" && replaces.has(propertyOf(each)) && forces(each)),
  );
}

/** The top-level key, as `replaces` names it. */
function propertyOf({ findings }: Difference): string {
  const [step = ""] = findings[0]?.steps ?? [];
  return typeof step === "number" ? `[${step}]` : typeof step === "string" ? step : "";
}

const UNPRINTED: ShownValue = { type: "map", text: null, masked: null, range: null };

const NUMBER = /^"?([+-]?[\d.]+)"?$/;

/** Whether the new value should be the old one: it is equivalent, or a conversion has changed it, as from `"14.10"` to `14.1`. */
function isNoise(difference: Difference): boolean {
  const diagnosis = diagnosisOf(difference);
  if (isCleared(diagnosis)) return true;
  const [old, now] = [diagnosis.old, diagnosis.new].map((side) => NUMBER.exec(side?.text ?? "")?.[1]);
  return isTypeMismatch(diagnosis) && (diagnosis.reallyChanges === "unknown" || Number(old) === Number(now));
}

/** Whether a rule has matched the parts of a value differently from a strict comparison. */
const isRematched = ({ finding }: Difference): boolean =>
  finding !== undefined && (finding.embedded !== null || finding.steps.some(isKeyed));

const isKeyed = (step: PathStep): boolean => typeof step === "object";

/** Returns a function that gives the path to edit for a difference: its own, or that of an enclosing value that must be copied whole. */
function hostFinder(differences: readonly Difference[]): (difference: Difference) => string {
  const hosts = new Set(differences.flatMap((difference) => hostOf(difference) ?? []));
  return ({ path }) => {
    const ancestors = [...path.matchAll(/[.[]/g)].map(({ index }) => path.slice(0, index));
    return ancestors.find((ancestor) => hosts.has(ancestor)) ?? path;
  };
}

/** Paths inside a rematched value or a resized list do not mean the same in both documents. */
function hostOf(difference: Difference): string | undefined {
  const { path, finding } = difference;
  if (isRematched(difference)) return FIRST_STEP.exec(path)?.[0] ?? "";
  if (finding?.class === "spurious") return path;
  const isElement =
    finding !== undefined && finding.kind !== "update" && typeof finding.steps.at(-1) === "number";
  return isElement ? path.slice(0, path.lastIndexOf("[")) : undefined;
}

const FIRST_STEP = /^(?:\["(?:[^"\\]|\\.)*"\]|\[\d+\]|[^.[]+)/;

function editOf(difference: Difference): PairEdit {
  const diagnosis = diagnosisOf(difference);
  const { old, new: now } = diagnosis;
  if (difference.group !== undefined)
    return { path: difference.path, old: old ?? UNPRINTED, isConversion: false };
  const isQuoted = (text?: string | null, bare?: string | null) => bare != null && text === `"${bare}"`;
  const isConversion =
    isTypeMismatch(diagnosis) && (isQuoted(old?.text, now?.text) || isQuoted(now?.text, old?.text));
  return { path: difference.path, old, isConversion };
}
