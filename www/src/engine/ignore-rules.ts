// Writes the option "Ignored changes" into the exported rule file.

import { generatorRulesOf } from "#package/bridge/generator-rules.js";
import { mergeRules, rulesIn, setWords } from "#package/bridge/rules.js";
import { refusedRules } from "#package/bridge/valid-rules.js";
import { ignoreRules, isIgnored, isInexact } from "#package/codegen/package/ignored.js";
import type { Options } from "#package/model/options.js";
import type { Comparison } from "#package/model/report.js";
import { MASKING_KEYWORDS } from "./keywords.js";

/** Edits only `section`. Undefined if the rules would then be refused, or may give another verdict than the option. */
export function withIgnoreRules(
  report: Comparison,
  options: Options & { rules: string },
  section: string,
): string | undefined {
  const withOption = report.decide(options);
  const { rules: applied, ignoreChanges } = generatorRulesOf(withOption);
  const expected = takeActions(withOption);
  if (isInexact(applied, ignoreChanges)) return undefined;

  const covered = new Set(applied.filter((rule) => isIgnored(rule, ignoreChanges)).map(({ path }) => path));
  const own = rulesIn(options.rules)?.find(({ type }) => type === section)?.rules ?? [];
  let remaining = options.rules;
  for (const { path, words } of own.filter(({ path }) => covered.has(path))) {
    const isMasked = words.some((word) => MASKING_KEYWORDS.includes(word));
    const kept = [...(isMasked ? ["secret"] : []), ...words.filter((word) => word === "unique")];
    remaining = setWords(remaining, section, path, kept);
  }

  const added = ignoreRules(ignoreChanges).map(({ path }) => ({ [section]: { [path]: "ignore" } }));
  const rules = mergeRules(remaining, added);
  if (added.length === 0 || refusedRules(rules).length > 0) return undefined;
  return takeActions(report.decide({ ...options, rules, ignoreChanges: undefined })) === expected
    ? rules
    : undefined;
}

/** The actions as written and after normalizing. Takes ownership of the comparison. */
function takeActions(decided: Comparison): string {
  const { expected, normalized } = decided.conclusion;
  decided.dispose();
  return `${expected.action} ${normalized.action}`;
}
