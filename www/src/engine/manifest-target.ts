// Chooses the type under which the menus write the rules for manifests. Rules under another name would not apply.

import { ANY_TYPE, rulesIn } from "#package/bridge/rules.js";
import { nameForManifests } from "#package/model/manifest-types.js";
import type { RuleTarget } from "./rule-edits.js";

/** Gives untyped manifests the name that the `rules` have for their `tokens`, or else `*`. Other targets stay as they are. */
export function withManifestType(target: RuleTarget, rules: string, tokens: readonly string[]): RuleTarget {
  if (target.type !== "" || tokens.length === 0) return target;

  const names = (rulesIn(rules) ?? []).map(({ type }) => type);
  return { ...target, type: nameForManifests(names, tokens) ?? ANY_TYPE };
}
