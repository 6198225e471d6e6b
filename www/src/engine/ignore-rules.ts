// Writes the option "Ignored changes" into the exported rule file.

import { generatorRulesOf } from "#package/bridge/generator-rules.js";
import { mergeRules, rulesIn, setWords } from "#package/bridge/rules.js";
import { refusedRules } from "#package/bridge/valid-rules.js";
import { isIgnored, isInexact } from "#package/codegen/package/ignored.js";
import type { Options } from "#package/model/options.js";
import type { Comparison } from "#package/model/report.js";
import { MASKING_KEYWORDS } from "./keywords.js";

type IgnoringOptions = Options & { rules: string };

/**
 * Moves each ignored path from the option into `section` of the rules. A path stays in the option if the rules
 * would then be refused, or may give another verdict.
 */
export function withIgnoreRules(
  report: Comparison,
  options: IgnoringOptions,
  section: string,
): IgnoringOptions {
  const withOption = report.decide(options);
  const { rules: applied, ignoreChanges } = generatorRulesOf(withOption);
  const expected = takeActions(withOption);

  let current = options;
  for (const ignored of ignoreChanges.filter((each) => each.steps && !isInexact(applied, [each]))) {
    const covered = applied.filter((rule) => isIgnored(rule, [ignored])).map(({ path }) => path);
    const remaining = withoutRules(current.rules, section, covered);
    const next = {
      ...current,
      rules: mergeRules(remaining, [{ [section]: { [ignored.path]: "ignore" } }]),
      ignoreChanges: current.ignoreChanges?.filter((path) => path !== ignored.path),
    };
    if (refusedRules(next.rules).length === 0 && takeActions(report.decide(next)) === expected)
      current = next;
  }
  return current;
}

/** `secret` and `unique` stay. */
function withoutRules(rules: string, section: string, paths: readonly string[]): string {
  const own = rulesIn(rules)?.find(({ type }) => type === section)?.rules ?? [];
  let remaining = rules;
  for (const { path, words } of own.filter(({ path }) => paths.includes(path))) {
    const isMasked = words.some((word) => MASKING_KEYWORDS.includes(word));
    const kept = [...(isMasked ? ["secret"] : []), ...words.filter((word) => word === "unique")];
    remaining = setWords(remaining, section, path, kept);
  }
  return remaining;
}

/** The actions as written and after normalizing. Takes ownership of the comparison. */
function takeActions(decided: Comparison): string {
  const { expected, normalized } = decided.conclusion;
  decided.dispose();
  return `${expected.action} ${normalized.action}`;
}
