// The text of a rule set → the rules of one type.

import type { RuleSet } from "../options.js";
import { ANY_TYPE, checkRules, rulesIn, type TypeRules } from "../rules.js";
import { ANY, ELEMENT, type PatternStep, stepsOf } from "./pattern.js";

/** A rule as it is written, with the steps of its path. */
export interface WrittenRule {
  path: string;
  steps: readonly PatternStep[];
  words: readonly string[];
}

/**
 * The rules that hold for a type, the most specific ones first. Without a type the rule set must leave no choice; the empty one is
 * that of a comparison of which none was told, for which the rules of the only type hold, as they do in the core.
 *
 * @throws TypeError for a rule set with an error in it, and for one about several types of which none is named.
 */
export function rulesFor(rules: RuleSet | string | Uint8Array, type: string | undefined): WrittenRule[] {
  const error = checkRules(rules).find(({ severity }) => severity === "error");
  if (error !== undefined) throw new TypeError(`invalid rules: ${error.message}`);
  const types = rulesIn(rules) ?? [];
  const names = new Set([type === "" ? toldType(types) : (type ?? onlyType(types)), ANY_TYPE]);
  const holding = [...names].flatMap((name) => types.filter((each) => each.type === name));
  return holding
    .flatMap((each) => each.rules.map((rule) => ({ ...rule, steps: stepsOf(rule.path) })))
    .sort(bySpecificity);
}

const namedTypes = (types: readonly TypeRules[]) =>
  types.map(({ type }) => type).filter((type) => type !== ANY_TYPE);

/** The only type of a rule set; of several, none. */
function toldType(types: readonly TypeRules[]): string {
  const [only = ANY_TYPE, ...others] = namedTypes(types);
  return others.length === 0 ? only : ANY_TYPE;
}

function onlyType(types: readonly TypeRules[]): string {
  const named = namedTypes(types);
  if (named.length > 1) {
    throw new TypeError(
      `the rules cover several types (${named.join(", ")}); pass a comparison to select one`,
    );
  }
  return named[0] ?? ANY_TYPE;
}

/** Of equally long patterns the one that is first more specific comes first; else they stay as they are written. */
function bySpecificity(a: WrittenRule, b: WrittenRule): number {
  const [one, other] = [ranks(a), ranks(b)];
  return one < other ? -1 : Number(one > other);
}

const ranks = ({ steps }: WrittenRule) =>
  steps.map((step) => (step === ANY ? "2" : step === ELEMENT ? "1" : "0")).join("");
