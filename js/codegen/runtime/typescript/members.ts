// The costs inside a value that is added, removed or unknown as a whole.

import { hasOnlyExtraKeys, isExcused, isExtra } from "./compare.js";
import { convert, ownRule, partsOf, type Rule, UPDATE } from "./rule.js";
import { isContainer, isEmpty, isUnknown, serialize } from "./values.js";

type Change = "added" | "removed" | "unknown" | "edited";

/** Return the rules that force replacement inside a value that changes as a whole. */
export function forcingMembers(old: unknown, now: unknown, rule: Rule): Rule[] {
  const change = changeOf(old, now);
  // If the state names its inputs, no scope excuses an added one.
  const names = change === "added" && rule.names !== undefined ? {} : undefined;
  return [old, now].flatMap((side) => forcingIn(side, { ...rule, names }, change));
}

/** Return what happens to the members of a value that changes as a whole. */
function changeOf(old: unknown, now: unknown): Change {
  if (isEmpty(old)) return "added";
  if (isEmpty(now)) return "removed";
  return isUnknown(old) || isUnknown(now) ? "unknown" : "edited";
}

function forcingIn(value: unknown, rule: Rule, change: Change): Rule[] {
  const causes = partsOf(value, rule).flatMap(([part, own, key]) => {
    if (key !== undefined && isAbsent(part, own, change)) return [];
    if (key !== undefined && change === "removed" && isExtraMember(key, part, rule)) return [];
    if (change === "added" && isExcused(undefined, part, own)) return [];
    if (change === "removed" && isExcused(part, undefined, own)) return [];

    const isSet = key === undefined || !own.optional?.(part, own);
    const inner = forcingIn(part, own, change);
    return isSet && isForcing(part, own, change) ? [own, ...inner] : inner;
  });

  const isOneSided = change === "added" || change === "removed";
  return isOneSided && rule.comesAndGoes ? rule.comesAndGoes(causes) : causes;
}

/** Check whether a member's keywords make it equal to none. */
function isAbsent(part: unknown, own: Rule, change: Change): boolean {
  if (own.pulumi && part === null && (change === "added" || change === "removed")) return true;
  if (change === "removed" && own.optional?.(part, own)) return true;
  return change !== "unknown" && isMissing(part, own);
}

function isExtraMember(key: string, part: unknown, rule: Rule): boolean {
  // A pattern for every key also takes the user's keys.
  return hasOnlyExtraKeys(part, ownRule(rule, key)) || (isExtra(key, rule) && !isExtra("", rule));
}

function isForcing(part: unknown, own: Rule, change: Change): boolean {
  if (typeof own.cost !== "function") return own.cost === "immutable";
  if (change !== "added" && change !== "removed") return true;

  // Without a default to compare it with, any value counts as a number.
  const [value, rule] = own.default === undefined ? [0, {}] : [part, own];
  const [old, now] = change === "added" ? [undefined, value] : [value, undefined];
  return own.cost(old, now, rule) > UPDATE;
}

/** Check whether the normalizers make a value equal to a missing one. */
export function isMissing(value: unknown, rule: Rule): boolean {
  if (isContainer(value) && !isEmpty(value)) return false;
  if (rule.same?.some((holds) => holds(undefined, value))) return true;
  return serialize(convert(value, rule)) === serialize(convert(undefined, rule));
}
