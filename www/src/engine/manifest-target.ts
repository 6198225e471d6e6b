// Chooses the type under which the menus write the rules for manifests. Rules under another name would not apply.

import { ANY_TYPE, rulesIn } from "#package/bridge/rules.js";
import { objectsOf } from "#package/model/line-diff.js";
import type { Report } from "#package/model/report.js";
import { isPlan } from "#package/model/resources.js";
import type { RuleTarget } from "./rule-edits.js";

/** Gives untyped manifests the name that the `rules` have for their kind, or else `*`. Other targets stay as they are. */
export function withManifestType(target: RuleTarget, rules: string, report: Report | undefined): RuleTarget {
  if (target.type !== "" || report === undefined || isPlan(report)) return target;

  const tokens = [report, ...objectsOf(report).map((object) => object.report)]
    .map(({ coverage }) => coverage?.type ?? "")
    .filter((type) => type.startsWith("kubernetes:"));
  if (tokens.length === 0) return target;

  const names = (rulesIn(rules) ?? []).map(({ type }) => type);
  const own = names.find((name) => tokens.every((token) => token === name || token.endsWith(`:${name}`)));
  return { ...target, type: own ?? ANY_TYPE };
}
