// Chooses the type under which the menus write the rules for manifests. Rules under another name would not apply.

import { ANY_TYPE, ruleNames, rulesIn } from "#package/bridge/rules.js";
import type { RuleTarget } from "./rule-edits.js";

/** Gives untyped manifests the names that the `rules` have for all their `tokens`. Other targets stay as they are. */
export function withManifestType(target: RuleTarget, rules: string, tokens: readonly string[]): RuleTarget {
  if (target.type !== "" || tokens.length === 0) return target;

  const distinct = [...new Set(tokens)];
  const [first = [], ...others] = distinct.map((token) => ruleNames(rules, token));
  const [name, ...aliases] = first.filter((each) => others.every((names) => names.includes(each)));
  return { ...target, type: name ?? newName(rules, distinct), aliases };
}

/** If other types share the rules under `*`, the manifests of one kind need a name of their own. */
function newName(rules: string, [token = ANY_TYPE, ...others]: readonly string[]): string {
  const names = (rulesIn(rules) ?? []).map(({ type }) => type);
  const isShared = names.includes(ANY_TYPE) && names.length > 1;
  return isShared && others.length === 0 ? token : ANY_TYPE;
}
