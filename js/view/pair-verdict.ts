// The headline and verdict for two documents.

import type { Outcome, ReallyChanges } from "../generated/types.js";
import type { Resource } from "../report.js";
import { type Difference, diagnosisOf } from "../text/differences.js";
import { isCleared, isTypeMismatch } from "../text/labels.js";
import { pluralize } from "../text/strings.js";
import { ACTION, isLess, ORDER, outcomeText } from "../text/verdict.js";
import { normalize } from "./normalized-outcome.js";
import { code, enumerate, joinRich, rich } from "./rich-text.js";
import type { OutcomeView, PairVerdict, RichText } from "./types.js";

/** The longest value that the fix quotes. */
const MAX_VALUE_LENGTH = 40;

export function pairVerdict(
  resource: Resource,
  differences: readonly Difference[],
  isIdentical = false,
): PairVerdict {
  const compared = differences.filter((difference) => difference.class !== "ignored");
  const { ignored } = resource.counts;
  return {
    headline: headline(resource, differences, isIdentical),
    explanation: joinRich([
      assessment(compared),
      ignored === 0 ? [] : rich`${pluralize(ignored, "difference")} ignored by rule.`,
      assumption(resource, compared.length),
    ]),
    outcomes: outcomes(resource, compared),
    fix: fix(compared),
  };
}

const keys = (paths: readonly string[]): RichText =>
  enumerate(paths, (path) => (path === "" ? ["the document"] : code(path)));

const pathsOf = (differences: readonly Difference[]): string[] => differences.map(({ path }) => path);

function headline(
  { verdict, counts }: Resource,
  differences: readonly Difference[],
  isIdentical: boolean,
): string {
  if (verdict.action === "create" && differences.length === 0) return "There is no old document";
  if (verdict.action === "delete") return "There is no new document";
  if (differences.length === 0) {
    if (isIdentical) return "The documents are identical";
    const skipped = counts.ignored + counts.unmanaged;
    if (skipped > 0) return `No changes, ${pluralize(skipped, "key")} not compared`;
    return counts.spelling > 0
      ? `No changes, ${pluralize(counts.spelling, "value")} in a different notation`
      : "No changes";
  }
  const mismatches = differences.map(diagnosisOf).filter(isTypeMismatch).length;
  const others = differences.length - mismatches;
  if (mismatches === 0) return pluralize(others, "difference");
  return (
    pluralize(mismatches, "type mismatch", "type mismatches") +
    (others === 0 ? "" : `, ${pluralize(others, "other difference")}`)
  );
}

function assessment(differences: readonly Difference[]): RichText {
  const assessedAs = (answer: ReallyChanges) =>
    pathsOf(differences.filter((difference) => diagnosisOf(difference).reallyChanges === answer));
  const [real, undecided] = [assessedAs("yes"), assessedAs("unknown")];
  if (differences.length > 0 && real.length + undecided.length === 0)
    return rich`The compared values are ${assessedAs("probably-not").length > 0 ? "likely " : ""}equivalent.`;
  return joinRich([
    real.length > 0 ? rich`Changed: ${keys(real)}.` : [],
    undecided.length > 0 ? rich`Possibly changed: ${keys(undecided)}.` : [],
  ]);
}

/** Two documents do not say which keys are immutable, so an update is only an assumption. */
function assumption({ plain }: Resource, changes: number): RichText {
  if (plain.action !== "update" || changes === 0) return [];
  const which = changes === 1 ? "this key" : "any of these keys";
  return rich`A strict comparison sees ${pluralize(changes, "change")}, and replaces the resource if ${which} is immutable.`;
}

function outcomes(resource: Resource, differences: readonly Difference[]): OutcomeView[] {
  const { plain, verdict } = resource;
  const unresolved = differences.filter((difference) => difference.class !== "spurious");
  const { outcome, remaining, isLikely } = normalize(resource, unresolved);
  const prefix = isLess(outcome.action, plain.action) ? `${isLikely ? "likely " : ""}spurious: ` : "";
  const strict = outcomeView("Strict comparison", resource, plain, differences, prefix);
  if (remaining.length === differences.length && outcome.action === plain.action) return [strict];
  const isDistinct = verdict.action !== plain.action && verdict.action !== outcome.action;
  return [
    strict,
    ...(isDistinct ? [outcomeView("With your rules", resource, verdict, unresolved)] : []),
    outcomeView("Normalized", resource, outcome, remaining),
  ];
}

function outcomeView(
  name: string,
  { verdict }: Resource,
  outcome: Outcome,
  causes: readonly Difference[],
  prefix = "",
): OutcomeView {
  const { action, certainty, atLeast, replaces } = outcome;
  const pathOf = (key: string) => (key === "" && !causes.some(({ path }) => path === "") ? '[""]' : key);
  const paths = action === "update" ? pathsOf(causes) : replaces.map(pathOf);
  const details = [
    paths.length === 0 ? [] : rich`${prefix}${keys(paths)}`,
    action === "replace" && verdict.deleteBeforeReplace ? [ORDER["delete-first"]] : [],
    certainty === "possible" ? rich`at least ${ACTION[atLeast]}` : [],
  ];
  return { name, action, certainty, text: outcomeText(outcome), detail: joinRich(details, "; ") };
}

function fix(differences: readonly Difference[]): RichText {
  const mismatches = differences.flatMap(({ finding }) =>
    finding?.class === "real" && finding.path !== "" && isTypeMismatch(finding) && isCleared(finding)
      ? finding
      : [],
  );
  if (mismatches.length === 0) return [];
  const conversions = enumerate(mismatches, ({ path, old }) => {
    const text = old?.text;
    const isShort = text != null && text.length <= MAX_VALUE_LENGTH && !text.includes("\n");
    return rich`${code(path)} as ${isShort ? code(text) : `a ${old?.type}`}`;
  });
  return rich`Pass ${conversions}, or normalize both sides`;
}
