// Compares the inputs with a state that outputs() did not write, as the option `oldIs` describes it.

import { compareKeys } from "./compare.js";
import { ownRule, type Rule, UPDATE } from "./rule.js";
import { isNull, member, type Props } from "./values.js";

/** Ignore the old properties that the new inputs omit. */
export function withoutOmitted(old: Props, now: Props, rule: Rule): Map<string, number> {
  const isGiven = (name: string) =>
    rule.pulumi ? !isNull(member(now, name)) : member(now, name) !== undefined;
  const compared = Object.entries(old).filter(
    ([name]) => isGiven(name) || ownRule(rule, name).optional,
  );
  return withAddedWriteOnly(Object.fromEntries(compared), now, rule);
}

/** The state may lack a write-only value, so adding one updates, but does not replace. */
export function withAddedWriteOnly(old: Props, now: Props, rule: Rule): Map<string, number> {
  const actions = compareKeys(old, now, rule);
  const names = [...compareKeys(old, now, { ...rule, seesAdded: true }).keys()];
  return new Map(names.map((name) => [name, actions.get(name) ?? UPDATE]));
}
