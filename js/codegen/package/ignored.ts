// Turns the option `ignoreChanges` into rules, because neither `diff` nor a rule file has options.
//
//   net: immutable, net.key: secret, net.cidr: trim     with `net` ignored     net: ignore, net.key: secret
//
// Beside `ignore`, `diff` refuses a cost or a normalizer, and a scope keyword below it would override it.

import type { AppliedRule, AppliedRules } from "../../bridge/applied-rules.js";
import { IGNORE } from "../material.js";
import { ANY } from "../pattern.js";
import { isOneOf } from "../terms.js";

type Paths = AppliedRules["ignoreChanges"];

/** An invalid path has no effect, and so no rule. */
export const ignoreRules = (ignored: Paths): AppliedRule[] =>
  ignored.flatMap(({ path, steps }) => (steps ? { path, steps, terms: [IGNORE] } : []));

/** Whether a rule is at or below an ignored path. */
export const isIgnored = (rule: AppliedRule, ignored: Paths): boolean =>
  ignored.some(({ steps }) =>
    steps?.every((step, index) => index < rule.steps.length && [ANY, rule.steps[index]].includes(step)),
  );

export function withIgnored(rules: readonly AppliedRule[], ignored: Paths): AppliedRule[] {
  const kept = (rule: AppliedRule) =>
    isIgnored(rule, ignored) ? { ...rule, terms: rule.terms.filter(isOneOf("secret")) } : rule;
  return [...ignoreRules(ignored), ...rules.map(kept).filter(({ terms }) => terms.length > 0)];
}
